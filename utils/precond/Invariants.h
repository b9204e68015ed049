//===- Invariants.h - What holds in each round, and why it ends -*- C++ -*-===//
//
// Candidates are made of what the loop itself compares, and of how its numbers step. Those
// that do not hold at first, or that a round does not keep, are dropped until the rest keep
// each other (Houdini: Flanagan and Leino, FME 2001). One that is kept but need not hold at
// first, as `i <= n` of `for (i = 0; i != n; i++)`, may become a need.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_INVARIANTS_H
#define TRANSVER_PRECOND_INVARIANTS_H

#include "Knowledge.h"
#include <map>

namespace transver::precond {

class Invariants {
public:
  Invariants(Knowledge &K, llvm::ArrayRef<Step> Steps);
  /// Lets K, which is that of the step Begin, know of the loop that begins there; its
  /// invariants only if they are Wanted.
  void enter(size_t Begin, bool AreWanted = true);

private:
  struct Found {
    std::vector<Ref> Always, Sometimes; ///< the latter if Requires holds
    Ref Requires = nullptr;
    std::vector<Lemma> All;
  };
  std::vector<Ref> candidates(size_t Begin) const;
  void keepInductive(size_t Begin, std::vector<Ref> &Kept);
  void solve(size_t Begin);
  /// Assumes the steps of a round; whether there is a loop among them.
  bool assumeRound(size_t Begin);

  Knowledge &K;
  const llvm::ArrayRef<Step> Steps;
  llvm::DenseSet<Ref> Used; ///< terms on which some step depends
  std::map<size_t, Found> ByBegin;
};

/// Whether some numbers of R fall in each round, in lexicographic order, if If holds.
bool isRanked(Knowledge &K, const Round &R, Ref If = truth(true));
/// C said of the first and of the next round of R, if it speaks of an index that goes round a ring there; else null.
Ref aroundRing(const Round &R, Ref C);
/// Conditions of which each lets R end if it holds in all rounds.
std::vector<Ref> waysToEnd(const Round &R);

} // namespace transver::precond

#endif
