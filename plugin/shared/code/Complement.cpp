//===- Complement.cpp - The opposite of a condition -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/code/Complement.h"
#include "shared/code/Literals.h"
#include "llvm/ADT/StringSwitch.h"

using llvm::StringRef;

namespace transver::c {
namespace {

/// In ascending order. Lowest also stands for an unknown precedence.
enum Precedence {
  Lowest,
  Or,
  And,
  Bitwise,
  Equality,
  Relational,
  Arithmetic,
  Unary
};

/// Returns the length of the bracketed group, literal or single character that starts \p Text.
size_t lengthOfGroup(StringRef Text) {
  size_t At = 0;
  int Depth = 0;
  do {
    const char C = Text[At];
    Depth +=
        (C == '(' || C == '[' || C == '{') - (C == ')' || C == ']' || C == '}');
    At = skipCharacterOrLiteral(Text, At);
  } while (Depth > 0 && At < Text.size());
  return At;
}

/// Returns the precedence of \p Operator, a maximal run of operator characters within \p Text.
Precedence precedenceOf(StringRef Operator, StringRef Text) {
  const StringRef Before = Text.take_front(Operator.begin() - Text.begin());
  if (Before.empty() || Operator == "->" || Operator == "!")
    return Unary;
  if (Operator.find_first_not_of("+-*/%!") == StringRef::npos)
    return Arithmetic;
  // `&` takes an address after a comparison or a cast to a pointer.
  if (const StringRef Outside = Before.rsplit('(').first.rtrim();
      Operator == "&" &&
      (Before.take_back(2) == "= " ||
       (Before.take_back(2) == "*)" &&
        Before.rsplit('(').second.count(')') == 1 &&
        (Outside.empty() || !isWordCharacter(Outside.back())))))
    return Unary;
  return llvm::StringSwitch<Precedence>(Operator)
      .Case("||", Or)
      .Case("&&", Text.substr(Before.size() - 1, 4) == " && " ? And : Lowest)
      .Case("&", Bitwise)
      .Case("|", Bitwise)
      .Case("^", Bitwise)
      .Case("==", Equality)
      .Case("!=", Equality)
      .Case("<", Relational)
      .Case("<=", Relational)
      .Case(">", Relational)
      .Case(">=", Relational)
      .Case("<<", Arithmetic)
      .Case(">>", Arithmetic)
      .Default(Lowest);
}

/// An expression without enclosing parentheses, and its outermost operators.
struct Expression {
  explicit Expression(StringRef Whole) : Text(Whole.trim()) {
    while (Text.take_front() == "(" && lengthOfGroup(Text) == Text.size() &&
           Text.drop_front().ltrim().take_front() != "{")
      Text = Text.drop_front().drop_back().trim();
    for (StringRef Rest = Text; !Rest.empty();) {
      const StringRef Operator = Rest.take_while([](char C) {
        return !isWordCharacter(C) && StringRef("|&^?:,=<>!+-*/%").contains(C);
      });
      Rest = Rest.drop_front(Operator.empty() ? lengthOfGroup(Rest)
                                              : Operator.size());
      if (Operator.empty())
        continue;
      const Precedence Own = precedenceOf(Operator, Text);
      if (Own < Level)
        Operators.clear();
      Level = std::min(Level, Own);
      if (Own == Level)
        Operators.push_back(Operator);
    }
  }

  StringRef Text;
  Precedence Level = Unary;
  llvm::SmallVector<StringRef, 4> Operators;
};

struct Negation {
  std::string Text;
  Precedence Level;
};

Negation negate(const Expression &E, bool IsOrdered);

/// Negates a conjunction or disjunction.
Negation applyDeMorgan(const Expression &E, bool IsOrdered) {
  const Precedence Dual = E.Level == Or ? And : Or;
  const char *Neutral = Dual == And ? "1" : "0", *Begin = E.Text.begin();
  llvm::SmallVector<Negation, 4> Parts;
  const auto AddUpTo = [&](const char *End) {
    Negation Part =
        negate(Expression(StringRef(Begin, End - Begin)), IsOrdered);
    if (Part.Text != Neutral)
      Parts.push_back(std::move(Part));
  };
  for (const StringRef Operator : E.Operators) {
    AddUpTo(Operator.begin());
    Begin = Operator.end();
  }
  AddUpTo(E.Text.end());
  if (Parts.size() < 2)
    return Parts.empty() ? Negation{Neutral, Unary} : Parts[0];
  std::string Text;
  for (const Negation &Part : Parts) {
    if (!Text.empty())
      Text += Dual == And ? " && " : " || ";
    // Compilers also ask for parentheses around `&&` within `||`.
    Text += Part.Level == E.Level ? "(" + Part.Text + ")" : Part.Text;
  }
  return {Text, Dual};
}

Negation negate(const Expression &E, bool IsOrdered) {
  if (E.Level == Or || E.Level == And)
    return applyDeMorgan(E, IsOrdered);
  std::string Text = E.Text.str();
  if (E.Level == Equality || (E.Level == Relational && IsOrdered)) {
    const StringRef Last = E.Operators.back();
    return {Text.replace(Last.begin() - E.Text.begin(), Last.size(),
                         llvm::StringSwitch<const char *>(Last)
                             .Case("==", "!=")
                             .Case("!=", "==")
                             .Case("<", ">=")
                             .Case("<=", ">")
                             .Case(">", "<=")
                             .Default("<")),
            E.Level};
  }
  if (E.Level != Unary)
    return {"!(" + Text + ")", Unary};
  if (Text == "0" || Text == "1")
    return {Text == "0" ? "1" : "0", Unary};
  if (Text[0] != '!')
    return {"!" + Text, Unary};
  const Expression Operand(E.Text.drop_front());
  if (Operand.Level == Lowest || Operand.Level == Bitwise ||
      Operand.Level == Arithmetic)
    return {Text.substr(1), Unary};
  return {Operand.Text.str(), Operand.Level};
}

/// Turns the printed holes of \p Text into holes again.
Code restoreHoles(StringRef Text) {
  Codes Parts;
  for (size_t At = 0; At < Text.size();) {
    StringRef Rest = Text.drop_front(At + 1);
    if (unsigned Number; Text[At] == '@' && !Rest.consumeInteger(10, Number)) {
      Parts.append({Text.take_front(std::exchange(At, 0)), hole(Number)});
      Text = Rest;
    } else {
      At = skipCharacterOrLiteral(Text, At);
    }
  }
  Parts.push_back(Text);
  return paste(Parts);
}

} // namespace

Code complement(const Code &Condition, bool IsOrdered) {
  std::string Text;
  bool HasTokens = false;
  print(Condition, Text, [&](const Code &) { HasTokens = true; });
  if (HasTokens)
    return negated(Condition);
  // The condition stays an unprinted part, for uses() and contains().
  return quote("$0", restoreHoles(negate(Expression(Text), IsOrdered).Text),
               Condition);
}

} // namespace transver::c
