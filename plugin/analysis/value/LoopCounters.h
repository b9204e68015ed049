//===- LoopCounters.h - What is counted in rounds ---------------*- C++ -*-===//
//
//     for (int i = 0; i < n; i++)
//       if (lines[i][0] == '#')
//         comments++;
//
// An interval has no end for `comments`: each round makes it larger. But there are
// no more rounds than i has values, and each adds 1 at most. So before it is counted
// again it is no larger than i, which is less than n, and there is room for one more.
//
// The same holds for sums, for what is counted down, and for loops within loops, whose
// rounds multiply.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_LOOPCOUNTERS_H
#define TRANSVER_ANALYSIS_VALUE_LOOPCOUNTERS_H

#include "analysis/value/IntervalTransfer.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/MapVector.h"

namespace transver {

class LoopCounters {
public:
  /// At has what is known at each location of C; all have to stay.
  LoopCounters(const CFA &C, const IntervalTransfer &Values,
               llvm::ArrayRef<std::optional<ValueState>> At,
               clang::ASTContext &Context)
      : C(C), Values(Values), At(At), Context(Context) {}

  /// Each of these goes on for no more than Most rounds.
  void setIterationLimit(llvm::DenseSet<const clang::Stmt *> Statements,
                         Wide Limit) {
    Bounded = std::move(Statements);
    MaxIterations = Limit;
  }

  /// What is known before E, to which control comes. If E counts a variable that may
  /// have no room in its type then: without what its rounds cannot have made. Valid
  /// until the next call.
  const ValueState &before(const Edge &E);

private:
  /// What an edge does to a variable: it adds By, or leaves another value there.
  struct Write {
    const Edge *At;
    int Slot;
    bool Adds;
    AbstractValue By;
  };
  struct Loop {
    LocationId Head;
    llvm::BitVector Region;
    /// One that goes on in each round by Step at least, always in the same direction,
    /// and what it begins with; -1 if there is none.
    int Slot = -1;
    bool IsIncreasing = false;
    Wide Step = 1;
    AbstractValue Initial = {0, 0};
    Wide Limit = 0; ///< rounds; 0 if only Number says it

    bool isBounded() const { return Slot >= 0 || Limit; }
  };

  llvm::SmallVector<Write, 2> writesOf(const Edge &E) const;
  void narrow(const Edge &E, const Write &Own, AbstractValue &Value);
  /// Finds them, and all writes to variables.
  void findLoops();
  void findInductionVariable(Loop &L) const;
  /// Of the variable when control comes to the head of L from elsewhere.
  std::optional<AbstractValue> atEntry(const Loop &L, int Slot) const;
  /// How often E is passed at most from one entry of L to its end.
  std::optional<Wide> maxExecutions(const Edge &E, const Loop &L) const;

  const CFA &C;
  const IntervalTransfer &Values;
  const llvm::ArrayRef<std::optional<ValueState>> At;
  clang::ASTContext &Context;
  llvm::DenseSet<const clang::Stmt *> Bounded;
  Wide MaxIterations = 0;
  ValueState Narrowed;
  llvm::MapVector<int, llvm::SmallVector<Write, 2>> Writes; ///< by variables
  /// Inner ones first; if somebody has asked.
  std::optional<std::vector<Loop>> Loops;
};

} // namespace transver

#endif
