//===- Operands.h - A function's own text, for who repeats it ---*- C++ -*-===//
//
// A reaction names parts of the program: `$1`, a variable. This is how they are spelled
// at the place where the walk (weave/place) is just now: by their own tokens where these
// can be evaluated once more, else by the temporary that holds them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_OPERANDS_H
#define TRANSVER_WEAVE_WRITE_OPERANDS_H

#include "weave/unit/UnitWeave.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

/// Longer operands are held in a temporary, to be written and evaluated once.
constexpr unsigned MaxRepeatedTokens = 24;

/// What an expression does besides giving a value.
struct ExprInfo {
  bool Writes = false;   ///< assigns, calls, …: evaluating it twice is wrong
  bool Volatile = false; ///< reads what may change by itself
  bool Woven = false;    ///< something is checked in it
  bool Replaced =
      false; ///< not only by checks that can be made ahead of its own tokens
  unsigned Depth = 0; ///< of the parentheses in its text
  bool isPure() const { return !Writes && !Volatile && !Woven; }
  void join(const ExprInfo &Other) {
    Writes |= Other.Writes;
    Volatile |= Other.Volatile;
    Woven |= Other.Woven;
    Replaced |= Other.Replaced;
    Depth = std::max(Depth, Other.Depth);
  }
  /// The same, for an operand that is not always evaluated.
  void joinConditional(const ExprInfo &Other) {
    join(Other);
    Replaced |= Other.Woven;
  }
};

/// Whether E needs no parentheses as an operand.
bool isPrimary(const clang::Expr &E);

class Operands {
public:
  Operands(UnitWeave &Unit, const clang::FunctionDecl &F) : Unit(Unit), F(F) {}

  /// E as a primary expression: its capture's temporary, or its own tokens.
  Code textOf(const clang::Expr *E) const;
  /// The same unless Text is given, which knows better.
  Code textOf(const clang::Expr *E, const OperandText &Text) const {
    return Text ? Text(E) : textOf(E);
  }
  /// The same for a part of an lvalue, which may be held.
  Code partText(const clang::Expr *E, const OperandText &Text) const;
  Code nameOf(const clang::VarDecl *V) const;
  /// What Name means here; nothing if it is neither a variable nor a constant.
  /// Local is set if it is a variable of the function.
  Code variableHere(llvm::StringRef Name, const clang::VarDecl *&Local) const;

  /// Whether E, which has been visited, can be evaluated twice, and is short.
  bool isRepeatable(const clang::Expr *E) const;
  /// True if the value of E can be written: it has no side effect, or is held.
  bool isAskable(const clang::Expr *E) const;
  /// True if only code of this function that names V reads or writes it.
  bool isPrivate(const clang::VarDecl *V);
  /// Whether another thread may write LValue between two reads of it, where that
  /// counts: then it is read once, as what is volatile.
  bool changesByTurns(const clang::Expr *LValue);

  UnitWeave &Unit;
  const clang::FunctionDecl &F;
  // What the walk has found so far.
  llvm::DenseMap<const clang::Expr *, ExprInfo> InfoOf;
  std::vector<const clang::VarDecl *> Scope; ///< locals that are visible now
  bool InClause = false; ///< in an OpenMP clause, which has no tokens
  /// An operand that operations ask for after it may have changed.
  struct Capture {
    bool IsLValue = false; ///< they write it
    llvm::SmallVector<const Site *, 1> Sites;
    Code Text; ///< the temporary, once the operand has been visited
  };
  llvm::DenseMap<const clang::Expr *, Capture> Captured;
  /// Operands that were held, by the temporary.
  llvm::DenseMap<const clang::Expr *, Code> HeldParts;
  /// A variable that is being initialised, and the temporary that has its value
  /// already.
  std::pair<const clang::VarDecl *, Code> Initialised;

private:
  std::optional<llvm::SetVector<const clang::VarDecl *>> AddressTaken;
};

} // namespace transver

#endif
