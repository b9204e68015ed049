//===- Operands.h - Spelling operands in instrumentation --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The actions of an automaton refer to parts of the program, such as `$1` or a
// variable. Operands spells them for the current position of the traversal
// (weave/place): with their own tokens if they can be evaluated again, and
// otherwise with the temporary that holds their value.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_OPERANDS_H
#define TRANSVER_WEAVE_WRITE_OPERANDS_H

#include "weave/unit/UnitWeave.h"
#include "llvm/ADT/SetVector.h"
#include <optional>

namespace transver {

/// The maximum number of tokens in an operand that a check evaluates a second
/// time. Longer operands are stored in a temporary.
constexpr unsigned MaxRepeatedTokens = 24;

/// The side effects of an expression and the instrumentation inside it.
struct ExprInfo {
  /// The expression has side effects, so it must be evaluated only once.
  bool Writes = false;
  /// The expression reads an object that may change asynchronously.
  bool Volatile = false;
  bool Woven = false; ///< The expression contains instrumentation.
  /// True if the expression contains instrumentation that cannot be moved in
  /// front of it.
  bool Replaced = false;
  unsigned Depth = 0; ///< The nesting depth of parentheses in the output.
  bool isPure() const { return !Writes && !Volatile && !Woven; }
  void join(const ExprInfo &Other) {
    Writes |= Other.Writes;
    Volatile |= Other.Volatile;
    Woven |= Other.Woven;
    Replaced |= Other.Replaced;
    Depth = std::max(Depth, Other.Depth);
  }
  /// Like join(), for an operand that is evaluated conditionally.
  void joinConditional(const ExprInfo &Other) {
    join(Other);
    Replaced |= Other.Woven;
  }
};

/// Returns true if \p E needs no parentheses when used as an operand.
bool isPrimary(const clang::Expr &E);

/// Generates the C code with which checks refer to the expressions and
/// variables of one function.
class Operands {
public:
  Operands(UnitWeave &Unit, const clang::FunctionDecl &F) : Unit(Unit), F(F) {}

  /// Returns true if \p E may as well be evaluated after \p Other: it is plain arithmetic on constants and on private variables that \p Other only reads.
  /// Always false unless the output is for a reader.
  bool isUnaffectedBy(const clang::Expr *E, const clang::Expr *Other);

  /// Returns the C code for \p E as a primary expression. If \p E was saved in
  /// a temporary for an automaton's action, this is the temporary; otherwise it
  /// is the source text of \p E.
  Code textOf(const clang::Expr *E) const;
  /// Returns the C code for \p E, using the callback \p Text if it is set and
  /// the overload above otherwise.
  Code textOf(const clang::Expr *E, const OperandText &Text) const {
    return Text ? Text(E) : textOf(E);
  }
  /// Returns the C code for \p E, a pointer or index inside an lvalue. This is
  /// the temporary that holds \p E, if there is one.
  Code partText(const clang::Expr *E, const OperandText &Text) const;
  Code nameOf(const clang::VarDecl *V) const;
  /// Returns the C code for the variable or enumerator that \p Name denotes at
  /// the current position of the traversal, or empty code if there is none.
  /// Sets \p Local to the declaration if \p Name denotes a local variable, and
  /// to null otherwise.
  Code lookupVariable(llvm::StringRef Name, const clang::VarDecl *&Local) const;

  /// Returns true if the already visited \p E is short and can be evaluated
  /// twice.
  bool isRepeatable(const clang::Expr *E) const;
  /// Returns true if instrumentation can use the value of \p E, because it has
  /// no side effects or is stored in a temporary.
  bool isValueAvailable(const clang::Expr *E) const;
  /// Returns true if \p V is a non-volatile local whose address is never taken.
  bool isPrivate(const clang::VarDecl *V);
  /// Returns true if threads are sequentialized and another thread may write \p
  /// LValue. It must then be read only once, like a volatile object.
  bool mayChangeConcurrently(const clang::Expr *LValue);

  UnitWeave &Unit;
  const clang::FunctionDecl &F;
  // The state of the traversal that instruments the function (weave/place).
  llvm::DenseMap<const clang::Expr *, ExprInfo> InfoOf;
  std::vector<const clang::VarDecl *> Scope; ///< The locals currently in scope.
  /// True inside an OpenMP clause, whose expressions have no tokens.
  bool InClause = false;
  /// An operand that must be saved in a temporary, because it may change before
  /// an action of the automaton uses it.
  struct Capture {
    /// True if the automaton's actions use the operand as an lvalue.
    bool IsLValue = false;
    llvm::SmallVector<const Site *, 1> Sites;
    /// The code that refers to the saved operand. Empty until the traversal has
    /// visited the operand.
    Code Text;
  };
  llvm::DenseMap<const clang::Expr *, Capture> Captured;
  /// Maps operands to the temporaries that hold them.
  llvm::DenseMap<const clang::Expr *, Code> HeldParts;
  /// The variable being initialized, and the temporary that holds its initial
  /// value.
  std::pair<const clang::VarDecl *, Code> Initialized;

private:
  std::optional<llvm::SetVector<const clang::VarDecl *>> AddressTaken;
};

} // namespace transver

#endif
