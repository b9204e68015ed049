//===- Frame.h - The statement around an expression -------------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_PLACE_FRAME_H
#define TRANSVER_WEAVE_PLACE_FRAME_H

#include "weave/write/Operands.h"
#include "clang/AST/StmtOpenMP.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// A statement in which full expressions are evaluated, and what is inserted
/// around it.
struct Frame {
  const clang::Stmt *S = nullptr;
  const clang::Stmt *Parent =
      nullptr; ///< the statement that contains S directly
  const clang::Stmt *Labels = nullptr; ///< the first label of S, if it has any
  Frame *TempOwner = nullptr;          ///< whose block declares the temporaries
  bool CanInsert =
      false; ///< what is evaluated now runs once per execution of S
  bool ImpureSeen = false;    ///< something with an effect was evaluated before
  bool IsValue = false;       ///< its value is that of a statement expression
  bool WithPragmas = false;   ///< pragmas right before it belong to it
  /// How many events of the unit (source/TokenBuffer.h) are not its own: pragmas that are
  /// statements by themselves.
  unsigned EventsBefore = 0;
  Codes Temps, Before, After; ///< whole lines
  /// Those of Before that have been compared with a new one, as text, and how many.
  llvm::StringSet<> Said;
  size_t SaidCount = 0;
};

/// How an expression is evaluated.
struct Use {
  Frame *F = nullptr;
  bool Conditional = false; ///< not at every evaluation of the full expression
  bool ValueUsed = true;
  /// The expression's tokens must stay free of effects: all checks stand
  /// before the statement. (A range designator's value initialises several
  /// elements.)
  bool AheadOnly = false;
  Use conditional() const { return {F, true, ValueUsed, AheadOnly}; }
  Use used(bool B) const { return {F, Conditional, B, AheadOnly}; }
  Use aheadOnly() const { return {F, Conditional, ValueUsed, true}; }
  /// Why what cannot be checked ahead is refused there.
  const char *whyAhead() const {
    return F && llvm::isa<clang::OMPExecutableDirective>(F->S)
               ? "what OpenMP evaluates can be checked before the directive "
                 "only"
               : "the value of a range designator can be checked before the "
                 "statement only";
  }
  /// Whether there is a block for temporaries.
  bool hasBlock() const { return F && F->TempOwner; }
  /// Whether it is evaluated once whenever its statement is, so that a statement before
  /// or behind that can speak of it.
  bool isOnce() const { return F && !Conditional && F->CanInsert; }
  /// The same, and nothing with an effect is evaluated before it.
  bool isFirst() const { return isOnce() && !F->ImpureSeen; }
};

} // namespace transver

#endif
