//===- Path.h - Case splits within one operation ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An operation may have several outcomes on an abstract state: a list segment
// is empty or not, an index lies in one array segment or another. Transfer
// functions are nevertheless written as if they were deterministic. They call
// Path::choose() at each case split, and Path::explore() re-executes them on a
// fresh copy of the state until all combinations of choices are covered.
//
// Once a path is over, because it is infeasible or the analysis has given up,
// its state and any further alarms on it are discarded.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_DOMAIN_PATH_H
#define TRANSVER_ENGINES_SHAPES_DOMAIN_PATH_H

#include "engines/shapes/domain/ShapeContext.h"

namespace transver::shape {

class Path {
public:
  /// Executes Operation on From for every combination of choices, and appends
  /// the resulting states to Into.
  static void explore(ShapeContext &Ctx, const State &From,
                      llvm::function_ref<void(Path &)> Operation,
                      std::vector<State> &Into);

  ShapeContext &Ctx;
  State S;

  const Polyhedron &numbers() const { return S.numbers(); }
  LinearExpr fresh(Interval Bounds) { return S.editNumbers().fresh(Bounds); }
  /// Returns an arbitrary integer from Lo to Hi. Ends the path if there is
  /// none.
  LinearExpr between(const LinearExpr &Lo, const LinearExpr &Hi);
  /// These two functions return a value that is at most, or at least, both \p A
  /// and \p B. If the order of \p A and \p B is known, the result is their
  /// exact minimum or maximum.
  LinearExpr lowerBoundOf(const LinearExpr &A, const LinearExpr &B);
  LinearExpr upperBoundOf(const LinearExpr &A, const LinearExpr &B);
  /// Returns A / N, rounded down. N must be positive.
  LinearExpr quotient(const LinearExpr &A, Int N);

  /// Splits the path into Count cases and returns the index of the current one.
  unsigned choose(unsigned Count);
  void assumeAtMost(const LinearExpr &A, const LinearExpr &B);
  /// Returns whether A <= B on this path. Splits the path if both are possible.
  bool decideAtMost(const LinearExpr &A, const LinearExpr &B);
  bool decideZero(const LinearExpr &L);

  bool isOver() const { return IsOver || Ctx.isOver(); }
  /// Marks the path as infeasible.
  void end() { IsOver = true; }
  void reportAlarm(const llvm::Twine &Check, const llvm::Twine &Message);
  void giveUp(const llvm::Twine &Reason);
  /// Abandons the analysis with the message \p Else if \p Holds is false.
  /// Returns true if execution of this path continues.
  bool require(bool Holds, const llvm::Twine &Else) {
    if (!Holds)
      giveUp(Else);
    return !isOver();
  }

private:
  struct Choice {
    unsigned Taken, Count;
  };
  using Choices = llvm::SmallVector<Choice, 8>;
  Path(ShapeContext &Ctx, const State &S, Choices &Made)
      : Ctx(Ctx), S(S), Made(Made) {}

  Choices &Made;
  unsigned Next = 0;
  bool IsOver = false;
};

} // namespace transver::shape

#endif
