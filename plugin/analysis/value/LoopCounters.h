//===- LoopCounters.h - Bounds of counters in loops -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
//      for (int i = 0; i < n; i++)
//        if (lines[i][0] == '#')
//          comments++;
//
// Interval analysis finds no upper bound for `comments`, because it grows in
// each iteration. But `i` bounds the number of iterations, and each one adds at
// most 1. Before the increment, `comments` is therefore at most `i`, which is
// less than `n`, so the increment cannot overflow.
//
// This class refines the fixpoint of the interval analysis in that way. It also
// handles sums, decreasing counters and nested loops, whose iteration counts
// multiply. The result remains an over-approximation. Counters that may have
// wrapped around, loops with several entries, and functions with inline
// assembly are not refined.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_LOOPCOUNTERS_H
#define TRANSVER_ANALYSIS_VALUE_LOOPCOUNTERS_H

#include "analysis/value/IntervalTransfer.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/MapVector.h"
#include <optional>

namespace transver {

class LoopCounters {
public:
  /// \p At is the interval state at each location of \p C. All arguments must
  /// outlive this object.
  LoopCounters(const CFA &C, const IntervalTransfer &Values,
               llvm::ArrayRef<std::optional<ValueState>> At,
               clang::ASTContext &Context)
      : C(C), Values(Values), At(At), Context(Context) {}

  /// Declares that each of the loops \p Statements runs at most \p Limit
  /// iterations.
  void setIterationLimit(llvm::DenseSet<const clang::Stmt *> Statements,
                         Wide Limit) {
    Bounded = std::move(Statements);
    MaxIterations = Limit;
  }

  /// Returns the state before the reachable edge \p E. If \p E adds to a
  /// variable that could overflow in the plain interval state, that variable is
  /// refined. The reference is valid until the next call.
  const ValueState &before(const Edge &E);

private:
  /// A write, at the edge At, to the variable with index Slot in the interval
  /// state. If Adds is true, the write adds a value from the interval By;
  /// otherwise it assigns a new value.
  struct Write {
    const Edge *At;
    int Slot;
    bool Adds;
    AbstractValue By;
  };
  struct Loop {
    LocationId Head;
    llvm::BitVector Region;
    /// The index in the interval state of the loop's induction variable, or -1
    /// if none was found. The variable starts in Initial, and each iteration
    /// changes it by at least Step.
    int Slot = -1;
    bool IsIncreasing = false;
    Wide Step = 1;
    AbstractValue Initial = {0, 0};
    Wide Limit = 0; ///< The limit from setIterationLimit(), or 0.

    bool isBounded() const { return Slot >= 0 || Limit; }
  };

  llvm::SmallVector<Write, 2> writesOf(const Edge &E) const;
  void narrow(const Edge &E, const Write &Own, AbstractValue &Value);
  /// Initializes Loops and Writes.
  void findLoops();
  void findInductionVariable(Loop &L) const;
  /// Returns the interval of the variable with index \p Slot on entry to the
  /// loop \p L, or std::nullopt if the loop is never entered.
  std::optional<AbstractValue> atEntry(const Loop &L, int Slot) const;
  /// Returns an upper bound on how often the edge \p E is executed during one
  /// run of the loop \p L, or std::nullopt if no bound is known.
  std::optional<Wide> maxExecutions(const Edge &E, const Loop &L) const;

  const CFA &C;
  const IntervalTransfer &Values;
  const llvm::ArrayRef<std::optional<ValueState>> At;
  clang::ASTContext &Context;
  llvm::DenseSet<const clang::Stmt *> Bounded;
  Wide MaxIterations = 0;
  ValueState Narrowed;
  /// All writes in the function, grouped by the index of the written variable.
  llvm::MapVector<int, llvm::SmallVector<Write, 2>> Writes;
  /// The loops of the function, inner loops first. Computed on first use.
  std::optional<std::vector<Loop>> Loops;
};

} // namespace transver

#endif
