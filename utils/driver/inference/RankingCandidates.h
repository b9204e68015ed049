//===- RankingCandidates.h - Guessing ranking functions -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The candidates are differences of compared values, variables, and sums of these.
// shared/LexicographicOrder.h combines those that fit the samples. Each has a lower
// bound near 0 rather than the minimum of its type, so that a loop that exits
// only through overflow is not proved to terminate.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_RANKINGCANDIDATES_H
#define TRANSVER_DRIVER_INFERENCE_RANKINGCANDIDATES_H

#include "shared/sketch/Fill.h"

namespace transver {

/// How many candidate ranking functions to try. Each level includes the
/// previous one.
enum class Effort { Plain, Pairs, All };

/// Returns the simplest lexicographic ranking function found for the cut point
/// \p P that decreases in each of \p Iterations, from the state AtEntry to the
/// state Now. Returns nothing if the candidates up to the level \p Most yield
/// none.
std::optional<std::vector<Measure>>
findRanking(const CutPoint &P, llvm::ArrayRef<Sample> Iterations, Effort Most);

/// Returns true if the loop \p P only tests changing values for equality.
bool testsOnlyEquations(const CutPoint &P);

} // namespace transver

#endif
