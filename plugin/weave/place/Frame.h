//===- Frame.h - The statement context of an expression ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_PLACE_FRAME_H
#define TRANSVER_WEAVE_PLACE_FRAME_H

#include "weave/write/Operands.h"
#include "clang/AST/StmtOpenMP.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// A statement that evaluates full expressions, and the code to insert around
/// it.
struct Frame {
  const clang::Stmt *S = nullptr;
  const clang::Stmt *Parent = nullptr; ///< The statement that contains S.
  const clang::Stmt *Labels = nullptr; ///< The first label of S, or null.
  /// The enclosing statement before which temporaries are declared. Usually
  /// this is the frame itself; null if no temporaries can be declared.
  Frame *TempOwner = nullptr;
  bool CanInsert =
      false; ///< True if the current expression runs once per execution of S.
  /// True if a side effect in S precedes the current expression.
  bool ImpureSeen = false;
  /// True if S is the last statement of a GNU statement expression and so
  /// provides its value.
  bool IsValue = false;
  /// True if the pragmas directly before S apply to S, so that code must be
  /// inserted before them.
  bool WithPragmas = false;
  /// The number of pragmas and file changes (LayoutEvent), counted from the
  /// start of the translation unit, that must stay in front of any code
  /// inserted before S. They include pragmas that are statements by themselves,
  /// such as standalone OpenMP directives.
  unsigned EventsBefore = 0;
  /// The lines to insert around S: the declarations of temporaries, the
  /// statements before S, and the statements after S.
  Codes Temps, Before, After;
  /// The spellings of the first NumEmitted lines of Before, for dropping
  /// duplicate checks.
  llvm::StringSet<> Emitted;
  size_t NumEmitted = 0;
};

/// The context in which an expression is evaluated.
struct Use {
  Frame *F = nullptr;
  /// True if the expression may be skipped, like the right operand of `&&`.
  bool Conditional = false;
  bool ValueUsed = true;
  /// True if no code may be inserted into the expression, so that all checks
  /// must precede the statement. For example, the value of a range designator
  /// initializes several elements.
  bool MustHoist = false;
  Use conditional() const { return {F, true, ValueUsed, MustHoist}; }
  Use used(bool B) const { return {F, Conditional, B, MustHoist}; }
  Use mustHoist() const { return {F, Conditional, ValueUsed, true}; }
  /// Returns the message for a check that is unsupported because it cannot be
  /// moved before the statement.
  const char *getHoistingFailure() const {
    return F && llvm::isa<clang::OMPExecutableDirective>(F->S)
               ? "an expression that OpenMP evaluates can only be checked "
                 "before the directive"
               : "the value of a range designator can only be checked before "
                 "the statement";
  }
  /// Returns true if temporaries can be declared.
  bool hasBlock() const { return F && F->TempOwner; }
  /// Returns true if the expression is evaluated exactly once per execution of
  /// its statement, so that it can be checked before or after the statement.
  bool isOnce() const { return F && !Conditional && F->CanInsert; }
  /// Returns true if the expression is evaluated exactly once per execution of
  /// its statement, and no side effect of that statement precedes it.
  bool isFirst() const { return isOnce() && !F->ImpureSeen; }
};

} // namespace transver

#endif
