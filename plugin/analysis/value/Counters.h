//===- Counters.h - What is counted in rounds -------------------*- C++ -*-===//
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

#ifndef TRANSVER_ANALYSIS_VALUE_COUNTERS_H
#define TRANSVER_ANALYSIS_VALUE_COUNTERS_H

#include "analysis/value/IntervalTransfer.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/MapVector.h"

namespace transver {

class Counters {
public:
  /// At has what is known at each location of C; all have to stay.
  Counters(const CFA &C, const Valuation &Values,
           llvm::ArrayRef<std::optional<ValueState>> At,
           clang::ASTContext &Context)
      : C(C), Values(Values), At(At), Context(Context) {}

  /// Each of these goes on for no more than Most rounds.
  void bound(llvm::DenseSet<const clang::Stmt *> Those, Wide Most) {
    Bounded = std::move(Those);
    MaxRounds = Most;
  }

  /// What is known before E, to which control comes. If E counts a variable that may
  /// have no room in its type then: without what its rounds cannot have made. Valid
  /// until the next call.
  const ValueState &before(const Edge &E);

private:
  /// What an edge does to a variable: it adds By, or leaves another value there.
  struct Write {
    const Edge *At;
    int Number;
    bool Adds;
    Range By;
  };
  struct Loop {
    LocationId Head;
    llvm::BitVector Region;
    /// One that goes on in each round by Step at least, always in the same direction,
    /// and what it begins with; -1 if there is none.
    int Number = -1;
    bool GoesUp = false;
    Wide Step = 1;
    Range First = {0, 0};
    Wide Most = 0; ///< rounds; 0 if only Number says it

    bool isBounded() const { return Number >= 0 || Most; }
  };

  llvm::SmallVector<Write, 2> writesOf(const Edge &E) const;
  void narrow(const Edge &E, const Write &Own, Range &Value);
  /// Finds them, and all writes to variables.
  void findLoops();
  void findNumber(Loop &L) const;
  /// Of the variable when control comes to the head of L from elsewhere.
  std::optional<Range> atEntry(const Loop &L, int Number) const;
  /// How often E is passed at most from one entry of L to its end.
  std::optional<Wide> timesOf(const Edge &E, const Loop &L) const;

  const CFA &C;
  const Valuation &Values;
  const llvm::ArrayRef<std::optional<ValueState>> At;
  clang::ASTContext &Context;
  llvm::DenseSet<const clang::Stmt *> Bounded;
  Wide MaxRounds = 0;
  ValueState Narrowed;
  llvm::MapVector<int, llvm::SmallVector<Write, 2>> Writes; ///< by variables
  /// Inner ones first; if somebody has asked.
  std::optional<std::vector<Loop>> Loops;
};

} // namespace transver

#endif
