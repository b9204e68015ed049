//===- LoopCandidates.h - Guessing ranking functions and invariants -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Candidates come from the comparisons in a slice and from the steps of its
// variables. None is trusted. Since all variables have finite types, any term over
// them that keeps decreasing is a ranking function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_LOOPCANDIDATES_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_LOOPCANDIDATES_H

#include "engines/loops/analysis/Slice.h"
#include "engines/loops/term/Solver.h"

namespace transver::loops {

/// Returns \p T with the variables of \p L at their Entry or Next.
Ref evaluateAt(Ref T, const AbstractLoop &L, Ref SliceVariable::*When);
/// Returns by how much an iteration of \p L changes \p T if nothing overflows.
Ref stepOf(Slice &S, Ref T, const AbstractLoop &L);
/// Returns partsOf(T) without the coefficients.
llvm::SmallVector<Ref> summandsOf(Ref T);
/// Returns true if \p Part occurs in \p T.
bool mentions(Ref T, Ref Part);

struct RankingCandidate {
  Ref Value;
  std::string Text;
  std::string Assumes = {}; ///< The assumption to report with it, or empty.
  bool IsGhost = false;     ///< The program does not compute it.
};
/// Returns candidates for the main loop of \p S, the most natural first.
std::vector<RankingCandidate> guessRankingFunctions(Slice &S);

/// Drops candidates of all loops until the rest are inductive together (Houdini),
/// and asserts those in \p Z, which must hold the facts of \p S. \p Stated are
/// further candidates for the main loop. \p OnlyMonotone restricts the others to the directions in which variables move.
void assumeInvariants(Slice &S, Solver &Z, llvm::ArrayRef<Ref> Stated,
                      bool OnlyMonotone = false);

/// Returns conditions that hold in the main loop from its second iteration on.
std::vector<Ref> findEventualInvariants(Slice &S, Solver &Z);

} // namespace transver::loops

#endif
