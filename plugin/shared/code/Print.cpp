//===- Print.cpp - Prints a tree as C -------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Prints control flow either as statements or with `?:` and `,`, and omits
// redundant parentheses.
//
//===----------------------------------------------------------------------===//

#include "shared/code/Nodes.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include <cstring>

using llvm::ArrayRef;
using llvm::StringRef;

namespace transver::c {
namespace {

/// The values that fill() substitutes for the placeholders (holes) of a
/// template. The values may contain placeholders themselves, which are looked
/// up in \c Outer.
struct Bindings {
  ArrayRef<Code> Values;
  const Bindings *Outer;
};

/// A tree together with the bindings of its holes.
struct Closure {
  const Code *Tree;
  const Bindings *In;

  Closure part(size_t I) const { return {&Tree->parts()[I], In}; }
  size_t size() const { return Tree->parts().size(); }
  /// Resolves a bound hole to its value.
  Closure value() const {
    Closure C = *this;
    while (C.In && C.Tree->is(Kind::Hole))
      C = {&C.In->Values[C.Tree->tokens().Begin], C.In->Outer};
    return C;
  }
  /// Like value(), but also skips parentheses.
  Closure bare() const {
    Closure C = value();
    while (C.Tree->is(Kind::Parens))
      C = C.part(0).value();
    return C;
  }
};

class TreePrinter {
public:
  TreePrinter(std::string &Out, llvm::function_ref<void(const Code &)> Layout)
      : Out(Out), Layout(Layout) {}

  void expression(Closure C) {
    C = C.value();
    if (C.Tree->empty())
      return;
    switch (Nodes::kind(*C.Tree)) {
    case Kind::Text:
      return write(C.Tree->text());
    case Kind::Tokens:
    case Kind::LineEnd:
    case Kind::LineOf:
      return Layout(*C.Tree);
    // Unfilled placeholders are printed so that templates can be compared.
    case Kind::Hole:
      write("@");
      return write(llvm::utostr(C.Tree->tokens().Begin));
    case Kind::Filled: {
      const Bindings In{C.Tree->parts().drop_front(), C.In};
      return expression({&C.Tree->parts()[0], &In});
    }
    case Kind::Quote:
    case Kind::Statements:
      return quotation(Nodes::form(*C.Tree), C);
    case Kind::Paste:
    case Kind::List:
      return items(C, 0, Nodes::form(*C.Tree));
    case Kind::Parens:
      return quotation("($0)", C);
    case Kind::Primary:
      return quotation(isWord(C.part(0).value()) ? "$0" : "($0)", C);
    case Kind::Negated:
      return negation(C.part(0));
    case Kind::Call:
      quotation("$0(", C);
      items(C, 1, ", ");
      return write(")");
    case Kind::Assign:
      return quotation("$0 = $1", C);
    case Kind::Statement:
      return statement(C.part(0));
    case Kind::Sequence:
      return commas(C);
    case Kind::Block:
      items(C, 0, ", ");
      return write(C.size() ? ", (void)0" : "(void)0");
    case Kind::If:
      quotation("($0 ? ", C);
      arm(C.part(1));
      write(" : ");
      arm(C.part(2));
      return write(")");
    case Kind::When:
    case Kind::Cases:
      return casesAsExpression(C);
    case Kind::Check:
      if (const Closure Holds = C.part(0).bare();
          Holds.Tree->is(Kind::Negated)) {
        quotation("($0 ? ", Holds);
        return quotation("$1 : (void)0)", C);
      }
      return quotation("($0 ? (void)0 : $1)", C);
    case Kind::Using:
      return expression(C.part(0));
    }
  }

private:
  /// Prints C as a statement. Requires C.Tree->acts().
  void statement(Closure C) {
    C = C.value();
    switch (Nodes::kind(*C.Tree)) {
    case Kind::Statement:
    case Kind::Statements:
      return expression(C);
    case Kind::Filled: {
      const Bindings In{C.Tree->parts().drop_front(), C.In};
      return statement({&C.Tree->parts()[0], &In});
    }
    case Kind::Sequence:
    case Kind::Block:
      for (size_t I = 0, Written = 0; I < C.size(); ++I)
        if (C.part(I).Tree->acts()) {
          write(Written++ ? " " : "");
          statement(C.part(I));
        }
      return;
    case Kind::If:
      guarded("if (", C.part(0), C.part(1));
      if (!C.part(2).Tree->acts())
        return;
      write(" else ");
      return body(C.part(2));
    case Kind::When:
      quotation("if ($0) ", C);
      return statement(C.part(1));
    case Kind::Cases:
      for (size_t I = 0; I < C.size(); I += 2)
        guarded(I ? " else if (" : "if (", C.part(I), C.part(I + 1));
      return;
    case Kind::Check:
      write("if (");
      if (const Closure Holds = C.part(0).bare(); Holds.Tree->is(Kind::Negated))
        expression(Holds.part(0));
      else
        negation(Holds);
      write(") ");
      return statement(C.part(1));
    default:
      expression(C);
      return write(";");
    }
  }

  void guarded(StringRef Begin, Closure Condition, Closure Then) {
    write(Begin);
    expression(Condition);
    write(") ");
    body(Then);
  }

  void body(Closure C) {
    if (!C.Tree->acts())
      return write("{ }");
    write("{ ");
    statement(C);
    write(" }");
  }

  /// Prints a void operand of `?:`.
  void arm(Closure C) {
    write("(");
    expression(C);
    write(C.Tree->empty() ? "(void)0)" : ", (void)0)");
  }

  void casesAsExpression(Closure C) {
    for (size_t I = 0; I < C.size(); I += 2) {
      write("(");
      expression(C.part(I));
      write(" ? ");
      arm(C.part(I + 1));
      write(" : ");
    }
    write("(void)0");
    Out.append(C.size() / 2, ')');
  }

  void negation(Closure C) {
    write("!(");
    expression(C.bare());
    write(")");
  }

  static bool isWord(Closure C) {
    return C.Tree->is(Kind::Text) && llvm::all_of(C.Tree->text(), [](char Ch) {
             return llvm::isAlnum(Ch) || Ch == '_';
           });
  }

  static void addSteps(Closure C, llvm::SmallVectorImpl<Closure> &Steps) {
    if (!C.Tree->is(Kind::Sequence))
      return Steps.push_back(C);
    for (size_t I = 0; I < C.size(); ++I)
      addSteps(C.part(I), Steps);
  }

  /// Prints a sequence of steps as a comma expression. Thousands of comma
  /// operators nest too deeply for a compiler, so long sequences are
  /// parenthesized in groups. The last step, which gives the value, stays
  /// outside the groups.
  void commas(Closure C) {
    constexpr size_t Longest = 1000, GroupSize = 500;
    llvm::SmallVector<Closure, 8> Steps;
    addSteps(C, Steps);
    const size_t Grouped = Steps.size() > Longest ? Steps.size() - 1 : 0;
    for (size_t I = 0; I < Steps.size(); ++I) {
      write(I ? ", " : "");
      write(I < Grouped && I % GroupSize == 0 ? "(" : "");
      expression(Steps[I]);
      if (I < Grouped && (I + 1 == Grouped || (I + 1) % GroupSize == 0))
        write(")");
    }
  }

  void items(Closure C, size_t First, StringRef Between) {
    for (size_t I = First; I < C.size(); ++I) {
      if (I > First) {
        write(Between);
        KeepsApart = Between.empty() && C.Tree->is(Kind::List);
      }
      expression(C.part(I));
    }
  }

  void quotation(const char *Form, Closure C) {
    while (const char *At = std::strchr(Form, '$')) {
      write({Form, size_t(At - Form)});
      if (At[1] == '$')
        write("$");
      else
        expression(C.part(At[1] - '0'));
      Form = At + 2;
    }
    write(Form);
  }

  void write(StringRef Text) {
    if (Text.empty())
      return;
    if (std::exchange(KeepsApart, false) && !Out.empty() &&
        wouldJoin(Out.back(), Text.front()))
      Out += ' ';
    Out.append(Text.data(), Text.size());
  }

  std::string &Out;
  llvm::function_ref<void(const Code &)> Layout;
  bool KeepsApart = false; ///< True if the next write must start a new token.
};

} // namespace

void print(const Code &Tree, std::string &Out,
           llvm::function_ref<void(const Code &)> Layout) {
  TreePrinter(Out, Layout).expression({&Tree, nullptr});
}

std::string Code::str() const {
  if (is(Kind::Text))
    return text().str();
  // Growing the result in steps would cost more time and memory than a copy.
  static thread_local std::string Out;
  Out.clear();
  print(*this, Out, [](const Code &) {
    llvm::report_fatal_error(
        "transver: internal error: source tokens printed outside of an edit");
  });
  return Out;
}

} // namespace transver::c
