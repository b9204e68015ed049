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

/// Returns the block that tests the condition of \p L. Returns null for `for (;;)` and for a `goto`.
const llvm::BasicBlock *findCondition(const llvm::Loop &L);

} // namespace transver::loops

#endif
