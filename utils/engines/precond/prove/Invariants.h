//===- Invariants.h - Loop invariants and termination -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Candidate invariants are built from the comparisons in the loop and the steps
// of its variables. Candidates that fail on entry or are not preserved by an
// iteration are dropped until the rest are inductive together (Houdini:
// Flanagan and Leino, FME 2001). A candidate that is preserved but may fail on
// entry, such as `i <= n` in `for (i = 0; i != n; i++)`, may give rise to a
// precondition.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_INVARIANTS_H
#define TRANSVER_ENGINES_PRECOND_PROVE_INVARIANTS_H

#include "engines/precond/prove/ProofContext.h"
#include <map>

namespace transver::precond {

class Invariants {
public:
  Invariants(ProofContext &K, llvm::ArrayRef<Step> Steps);
  /// Adds the loop that starts at step \p Begin to the proof context, which
  /// must have processed exactly the steps before it. Records the values of the
  /// loop variables on entry and, if \p AreWanted is set, infers and assumes
  /// loop invariants.
  void enter(size_t Begin, bool AreWanted = true);

private:
  struct Found {
    /// The invariants of the loop. Those in Always hold unconditionally. Those
    /// in Sometimes hold only if the function's inputs satisfy Requires.
    std::vector<Ref> Always, Sometimes;
    Ref Requires = nullptr;
    std::vector<Lemma> All;
  };
  std::vector<Ref> candidates(size_t Begin) const;
  void keepInductive(size_t Begin, std::vector<Ref> &Surviving);
  void solve(size_t Begin);
  /// Assumes the facts and checks of one iteration of the loop that starts at
  /// step \p Begin. Returns true if the iteration contains an inner loop.
  bool assumeIteration(size_t Begin);

  ProofContext &K;
  const llvm::ArrayRef<Step> Steps;
  llvm::DenseSet<Ref> Used; ///< Terms that some step depends on.
  std::map<size_t, Found> ByBegin;
};

/// Returns true if a lexicographic ranking function for \p R is found under the
/// assumption \p If.
bool isRanked(ProofContext &K, const Iteration &R, Ref If = truth(true));
/// If the condition \p C bounds an index that the loop \p R advances cyclically
/// (with `%` or `&`), returns the conjunction of \p C for the index in the
/// first iteration and for the index in the next iteration. Otherwise returns
/// null.
Ref instantiateForRingIndex(const Iteration &R, Ref C);
/// Returns conditions for the termination of the loop \p R. If any one of them
/// holds in every iteration, the loop terminates.
std::vector<Ref> getTerminationConditions(const Iteration &R);

} // namespace transver::precond

#endif
