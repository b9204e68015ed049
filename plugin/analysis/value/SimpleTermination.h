//===- SimpleTermination.h - Termination of simple loops --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Most loops terminate for one of three simple reasons: every iteration moves a
// variable in one direction without wrapping around, divides a non-zero number,
// or consumes part of a finite input. This analysis recognizes these patterns
// in the AST, using the results of the interval analysis. A recognized loop
// never repeats a state, so it needs neither instrumentation nor an engine.
//
// The analysis is sound but incomplete. Each argument assumes that the loop's
// nested loops and calls terminate; those are checked separately. Loops that
// contain labels, backward jumps or inline assembly are not recognized.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_SIMPLETERMINATION_H
#define TRANSVER_ANALYSIS_VALUE_SIMPLETERMINATION_H

#include "shared/Reported.h"
#include "support/Fits.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/MapVector.h"

namespace transver {

/// How a write changes a variable. Shrinks means that its magnitude decreases.
enum class Monotonicity { Unknown, Up, Down, Shrinks };

/// The reason why a loop terminates.
struct TerminationArgument {
  /// A description of the ranking function for the user, such as "n - i".
  std::string RankingFunction;
  /// The variable that changes monotonically, and a C expression that relates
  /// its current value to its value in any earlier iteration. They are null and
  /// empty if the loop terminates because it consumes input.
  const clang::VarDecl *Variable = nullptr;
  std::string TransitionInvariant = {};
  Monotonicity Moves =
      Monotonicity::Unknown; ///< How each iteration changes Variable.
};

/// The loops that terminate if their bodies do, in source order.
using TerminatingLoops =
    llvm::MapVector<const clang::Stmt *, TerminationArgument>;
TerminatingLoops findTerminatingLoops(clang::ASTContext &Unit,
                                      const KnownValues &Known);

/// Returns the interval bounds and transition invariants of the user's loops,
/// for the report (support/InvariantExport.h).
std::vector<reported::Loop>
exportLoopInvariants(const clang::ASTContext &Unit, const KnownValues &Known,
                     const TerminatingLoops &Terminating);

/// Returns the counter of \p Loop, or null if it has none. A counter is a local
/// variable that the loop condition compares and that every iteration
/// increments or decrements. The loop cannot repeat a state before the counter
/// overflows, unless the counter is also written through a pointer.
const clang::VarDecl *counterOf(const clang::Stmt &Loop,
                                clang::ASTContext &Context);

/// Returns the operands of the `&&` operators of the condition \p E, which may be
/// null, without parentheses.
llvm::SmallVector<const clang::Expr *, 4> conjunctsOf(const clang::Expr *E);

/// Returns the loops in \p Body that consume input in every iteration but the
/// last. \p Known holds the intervals of the variables in \p Body.
llvm::DenseSet<const clang::Stmt *> loopsTakingInput(const clang::Stmt &Body,
                                                     clang::ASTContext &Context,
                                                     const KnownValues &Known);

} // namespace transver

#endif
