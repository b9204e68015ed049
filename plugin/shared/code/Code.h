//===- Code.h - Trees of generated C code -----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Generated C is kept as a tree until it is printed. Leaves are names, numbers
// and token ranges of the program. Code that no pass needs to inspect is
// written as a quotation with placeholders, so that it reads like C:
//
//   Code Fits = c::quote("(long long)$0 + $1 <= $2", Left, Right, Max);
//   Code Check = c::check(Fits, c::error(c::call("reach_error")));
//
// Control flow has its own nodes, so the same tree can be printed as a
// statement or as an expression:
//
//   c::statement(Check)   if (!((long long)a + b <= 9)) reach_error();
//   Check                 ((long long)a + b <= 9 ? (void)0 : reach_error())
//
// Later passes query the tree (does it make a nondeterministic choice? can it
// fail?). Searching the printed code instead could match a string literal of
// the program. A tree with holes is a template; filling it copies nothing.
//
// Trees are immutable and share subtrees. There is no concatenation operator.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_CODE_CODE_H
#define TRANSVER_SHARED_CODE_CODE_H

#include "shared/code/Tokens.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <type_traits>
#include <utility>

namespace transver::c {

/// The kind of a node. See the function below that creates each kind.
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

/// Bit flags for the verifier primitives and runtime support that generated
/// code uses. A tree uses everything that its subtrees use.
enum Use : unsigned char {
  UsesError = 1,  ///< reports a violation
  UsesChoice = 2, ///< a nondeterministic Boolean
  UsesNumber = 4, ///< a nondeterministic number
  UsesAssume = 8,
  UsesStop = 16,   ///< ends the path
  UsesExplain = 32 ///< calls into utils/runtime/replay/explain.h
};

/// A fragment of generated C code, represented as a tree that may be empty.
/// Nodes are reference-counted, so copies are cheap, but not thread-safe.
class Code {
public:
  Code() = default;
  /// A name or other verbatim text. An empty string gives the empty tree.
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
  /// Returns true if both trees are the same node. Distinct nodes that print
  /// the same text are not considered the same.
  bool isSame(const Code &Other) const { return N == Other.N; }
  bool uses(Use Usage) const { return N && N->Uses & Usage; }
  unsigned uses() const { return N ? N->Uses : 0; }
  /// Returns true if the tree contains at least one statement. A block that
  /// consists only of empty blocks contains none.
  bool acts() const { return N && N->Acts; }
  /// Returns the characters of a Text node, or an empty string.
  llvm::StringRef text() const {
    return is(Kind::Text)
               ? llvm::StringRef(reinterpret_cast<char *>(N + 1), N->Size)
               : llvm::StringRef();
  }
  /// Returns the range of a Tokens or LineOf node. For a Hole, Begin is its
  /// number.
  TokenRange tokens() const { return {N->Range[0], N->Range[1]}; }
  /// Returns the children, some of which may be empty.
  llvm::ArrayRef<Code> parts() const {
    if (!N || N->K == Kind::Text)
      return {};
    return {reinterpret_cast<Code *>(N + 1), N->Size};
  }
  /// Returns the tree as C source. The tree must not refer to tokens of the
  /// program, which can be printed only as part of an edit
  /// (support/source/Edits.h).
  std::string str() const;

private:
  friend struct Nodes;
  /// A node of the tree. Its text or its children are stored in the same
  /// allocation, directly after this struct.
  struct Node {
    unsigned Owners, Size;
    Kind K;
    unsigned char Uses;
    bool Acts;
    union {
      /// The format string of quote(), or the separator of list().
      const char *Form;
      TokenIndex Range[2];
    };
  };
  static void destroy(Node *N);
  Node *N = nullptr;
};

using Codes = llvm::SmallVector<Code, 4>;

// References to the program's source.

/// Returns code that stands for the program's tokens in \p Range. Edits that
/// apply to those tokens are also applied when the code is printed.
Code tokens(TokenRange Range);
/// endOfLine() starts a new output line. lineOf() makes the output continue on
/// the source line of the token \p At.
Code endOfLine();
Code lineOf(TokenIndex At);

// C fragments with placeholders.

/// Returns Form, which must be a string literal, with Parts substituted for
/// `$0` to `$9`. `$$` stands for `$`.
Code quoteOf(const char *Form, llvm::ArrayRef<Code> Parts,
             Kind K = Kind::Quote);
template <typename... Ts> Code quote(const char *Form, const Ts &...Parts) {
  return quoteOf(Form, {Code(Parts)...});
}
/// Like quote(), for complete statements or declarations: no `;` is added.
template <typename... Ts>
Code statements(const char *Form, const Ts &...Parts) {
  return quoteOf(Form, {Code(Parts)...}, Kind::Statements);
}
/// Text as a string literal.
Code literal(llvm::StringRef Text);
/// The non-empty Items, separated by the string literal Between. With an empty
/// separator, a space is inserted where two tokens would merge.
Code list(llvm::ArrayRef<Code> Items, const char *Between = ", ");
/// The concatenation of Items, without any separator.
Code paste(llvm::ArrayRef<Code> Items);

// Expressions. None of them adds parentheses to its operands unless it says so.

/// Returns \p E in parentheses.
Code parens(const Code &E);
/// `(E)`, or just E if it is an identifier or a number.
Code primary(const Code &E);
/// `!(E)`, with redundant parentheses around E removed.
Code negated(const Code &E);
/// Returns the cast `(Type)E`.
Code cast(const Code &Type, const Code &E);
/// `Callee(…)`, with the non-empty Arguments.
Code call(const Code &Callee, llvm::ArrayRef<Code> Arguments = {});
/// Returns the assignment `Target = Value`.
Code assign(const Code &Target, const Code &Value);

// Control flow. Each can be printed as a statement or as an expression.

/// Returns code that executes \p Steps in order. When printed as an expression,
/// it has the value of the last step.
Code sequence(llvm::ArrayRef<Code> Steps);
/// Like sequence(), but void: as an expression it ends with `(void)0`.
Code block(llvm::ArrayRef<Code> Steps);
Code ifThen(const Code &Condition, const Code &Then, const Code &Else = {});
/// Like ifThen() without `else` and braces. Step must be a single statement.
Code when(const Code &Condition, const Code &Step);
/// An `if … else if …` chain from alternating conditions and bodies.
Code cases(llvm::ArrayRef<Code> ConditionsAndBodies);
/// Executes Failure if Condition is false. For `negated(X)`, X itself is tested, so it must bind more tightly than `?:`.
Code check(const Code &Condition, const Code &Failure);
/// Returns Step as statements on one line, or empty code if Step contains no
/// statement.
Code statement(const Code &Step);
/// Like statement(), in braces, which are printed even if Step is empty.
Code braces(const Code &Step);

// Verifier primitives.

/// Returns E, marked as using the verifier primitive Usage.
Code withUse(Use Usage, const Code &E);
inline Code error(const Code &Call) { return withUse(UsesError, Call); }
inline Code choice(const Code &Call) { return withUse(UsesChoice, Call); }
/// Returns the call `__VERIFIER_assume(Condition)`.
Code assume(const Code &Condition);

// Returns a placeholder that fill() replaces with the value at index Number.

Code hole(unsigned Number);
/// Returns Template with Values substituted for its placeholders. Placeholders
/// inside Values are not substituted.
Code fill(const Code &Template, llvm::ArrayRef<Code> Values);

/// Returns true if Part is a subtree of Tree, by identity.
bool contains(const Code &Tree, const Code &Part);

/// Returns Tree with each Tokens node replaced by the result of By.
Code replaceTokens(const Code &Tree, llvm::function_ref<Code(TokenRange)> By);

/// Appends Tree to Out as C. Tokens, LineEnd and LineOf nodes are passed to
/// Layout, which may consume the text accumulated in Out.
void print(const Code &Tree, std::string &Out,
           llvm::function_ref<void(const Code &Leaf)> Layout);

} // namespace transver::c

namespace transver {
using c::Code;
using c::Codes;
} // namespace transver

#endif
