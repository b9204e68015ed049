//===- Explain.h - Why a loop is not proved ---------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The explanation is a model of one iteration in which the loop's variables stay
// as they are, or else wrap around, or else move both ways. The slice
// over-approximates, so that iteration may be impossible.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_EXPLAIN_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_EXPLAIN_H

#include "engines/loops/analysis/LoopCandidates.h"

namespace transver::loops {

/// Sets the reason, the path and the suspicion of \p Result. \p Z must hold the
/// facts of \p S, and \p Remaining describes the iterations that have no ranking.
void explainFailure(Slice &S, Solver &Z, llvm::ArrayRef<Ref> Remaining,
                    LoopResult &Result);

/// Likewise for a slice that is too large for the solver.
void explainTooLarge(LoopResult &Result);

/// Returns what to add to LoopResult::Suspicion, whatever the explanation. Hangs are more likely where
/// input is read, where a loop has no condition of its own, and where much code must make the progress.
unsigned rateSurroundings(Program &P, Effects &Writes, const Cycle &C);

} // namespace transver::loops

#endif
