//===- Code.h - C that we write, as a tree ----------------------*- C++ -*-===//
//
// All C that is added to a program is a tree until it is printed. Its leaves
// are names, numbers and the program's own text; what has no meaning to any
// pass is a quotation with holes, so that it reads as the C that it is:
//
//   Code Fits = c::quote("(long long)$0 + $1 <= $2", Left, Right, Max);
//   Code Check = c::check(Fits, c::error(c::call("reach_error")));
//
// Control has nodes of its own, and with that the same tree can stand in two
// places:
//
//   c::statement(Check)     if (!((long long)a + b <= 9)) reach_error();
//   Check                   ((long long)a + b <= 9 ? (void)0 : reach_error())
//
// What a later step wants to know (does this choose? can it fail?) it asks of
// the tree, never of the text, where a string literal of the program could give
// the same answer. A tree with holes is a template: filling it copies nothing.
//
// Trees do not change, and share their parts. There is no `+`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_CODE_CODE_H
#define TRANSVER_CODE_CODE_H

#include "code/Tokens.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <type_traits>
#include <utility>

namespace transver::c {

/// What a node is; the function that makes it says more.
enum class Kind : unsigned char {
  Text,
  Tokens,
  LineEnd,
  LineOf,
  Hole,
  Filled,
  Quote,
  Statements,
  Paste,
  List,
  Parens,
  Primary,
  Negated,
  Call,
  Assign,
  Statement,
  Sequence,
  Block,
  If,
  When,
  Cases,
  Check,
  Using
};

/// What code needs of whoever reads it. A tree needs what its parts do.
enum Use : unsigned char {
  UsesError = 1,  ///< it reports a violation
  UsesChoice = 2, ///< any truth value
  UsesNumber = 4, ///< any number
  UsesAssume = 8,
  UsesStop = 16,   ///< it ends a path
  UsesExplain = 32 ///< it calls utils/runtime/explain.h
};

/// A tree, or nothing. Copies are cheap; they are not for several threads.
class Code {
public:
  Code() = default;
  /// A name, or text that was written elsewhere; nothing if Text is empty.
  Code(llvm::StringRef Text);
  Code(const std::string &Text) : Code(llvm::StringRef(Text)) {}
  Code(const char *Text) : Code(llvm::StringRef(Text)) {}
  /// A decimal number.
  template <typename T,
            std::enable_if_t<std::is_integral_v<T> && (sizeof(T) > 1), int> = 0>
  Code(T Number) : Code(std::to_string(Number)) {}

  Code(const Code &Other) : N(Other.N) {
    if (N)
      ++N->Owners;
  }
  Code(Code &&Other) noexcept : N(std::exchange(Other.N, nullptr)) {}
  Code &operator=(Code Other) noexcept {
    std::swap(N, Other.N);
    return *this;
  }
  ~Code() {
    if (N && !--N->Owners)
      destroy(N);
  }

  bool empty() const { return !N; }
  bool is(Kind K) const { return N && N->K == K; }
  /// The same tree, and not only one that is printed alike.
  bool isSame(const Code &Other) const { return N == Other.N; }
  bool uses(Use What) const { return N && N->Uses & What; }
  unsigned uses() const { return N ? N->Uses : 0; }
  /// False if it is no statement at all, as a block of empty blocks.
  bool acts() const { return N && N->Acts; }
  /// Of a Text; else empty.
  llvm::StringRef text() const {
    return is(Kind::Text)
               ? llvm::StringRef(reinterpret_cast<char *>(N + 1), N->Size)
               : llvm::StringRef();
  }
  /// Of Tokens and LineOf; of a Hole, Begin is its number.
  TokenRange tokens() const { return {N->Range[0], N->Range[1]}; }
  /// The children, of which some may be nothing.
  llvm::ArrayRef<Code> parts() const {
    if (!N || N->K == Kind::Text)
      return {};
    return {reinterpret_cast<Code *>(N + 1), N->Size};
  }
  /// As C. It has no Tokens: these only an EditSet can print.
  std::string str() const;

private:
  friend struct Nodes;
  /// The characters, or the children, lie behind it.
  struct Node {
    unsigned Owners, Size;
    Kind K;
    unsigned char Uses;
    bool Acts;
    union {
      const char *Form; ///< of a quotation; what separates a list
      TokenIndex Range[2];
    };
  };
  static void destroy(Node *N);
  Node *N = nullptr;
};

using Codes = llvm::SmallVector<Code, 4>;

// The program's own text.

/// The tokens of Range, with the edits that they have.
Code tokens(TokenRange Range);
/// What follows stands on a line of its own; on that of token At.
Code endOfLine();
Code lineOf(TokenIndex At);

// Quotations.

/// Form, a literal, with Parts for `$0` to `$9`; `$$` is `$`.
Code quoteOf(const char *Form, llvm::ArrayRef<Code> Parts,
             Kind K = Kind::Quote);
template <typename... Ts> Code quote(const char *Form, const Ts &...Parts) {
  return quoteOf(Form, {Code(Parts)...});
}
/// The same for whole statements or declarations, which need no further `;`.
template <typename... Ts>
Code statements(const char *Form, const Ts &...Parts) {
  return quoteOf(Form, {Code(Parts)...}, Kind::Statements);
}
/// Text as a string literal.
Code literal(llvm::StringRef Text);
/// Those of Items that are something, with Between, a literal, between them. If
/// that is empty, a blank stands where two tokens would become one.
Code list(llvm::ArrayRef<Code> Items, const char *Between = ", ");
/// The same with nothing at all between them.
Code paste(llvm::ArrayRef<Code> Items);

// Expressions. None of them adds parentheses to its operands unless it says so.

/// `(E)`
Code parens(const Code &E);
/// The same, unless E is one word.
Code primary(const Code &E);
/// `!(E)`, without further parentheses that E has.
Code negated(const Code &E);
/// `(Type)E`
Code cast(const Code &Type, const Code &E);
/// `Callee(…)`, with those of Arguments that are something.
Code call(const Code &Callee, llvm::ArrayRef<Code> Arguments = {});
/// `Target = Value`
Code assign(const Code &Target, const Code &Value);

// Control. All of it can be an expression of type void, or a statement.

/// One step after the other; as an expression it has the value of the last.
Code sequence(llvm::ArrayRef<Code> Steps);
/// The same without a value: as an expression it ends with `(void)0`.
Code block(llvm::ArrayRef<Code> Steps);
Code ifThen(const Code &Condition, const Code &Then, const Code &Else = {});
/// The same without `else` and braces, for a Step that is one statement.
Code when(const Code &Condition, const Code &Step);
/// `if … else if …`, of conditions and their bodies in turn.
Code cases(llvm::ArrayRef<Code> ConditionsAndBodies);
/// Failure, unless Condition holds.
Code check(const Code &Condition, const Code &Failure);
/// Step as statements, on one line; nothing if it does not act.
Code statement(const Code &Step);
/// The same in braces, which stay if they are empty.
Code braces(const Code &Step);

// What the reader of the text supplies.

/// E, of which it is known that it needs What.
Code withUse(Use What, const Code &E);
inline Code error(const Code &Call) { return withUse(UsesError, Call); }
inline Code choice(const Code &Call) { return withUse(UsesChoice, Call); }
/// `__VERIFIER_assume(Condition)`
Code assume(const Code &Condition);

// Templates.

Code hole(unsigned Number);
/// Template with Values for its holes. Holes in Values stay open.
Code fill(const Code &Template, llvm::ArrayRef<Code> Values);

/// Whether Part itself is somewhere in Tree.
bool contains(const Code &Tree, const Code &Part);

/// Tree with what By gives for each of its Tokens.
Code replaceTokens(const Code &Tree, llvm::function_ref<Code(TokenRange)> By);

/// Appends Tree to Out as C. Layout gets what only the printer of a unit knows:
/// Tokens, LineEnd and LineOf. It may take from Out what has been written.
void print(const Code &Tree, std::string &Out,
           llvm::function_ref<void(const Code &Leaf)> Layout);

} // namespace transver::c

namespace transver {
using c::Code;
using c::Codes;
} // namespace transver

#endif
