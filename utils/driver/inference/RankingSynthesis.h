//===- RankingSynthesis.h - What falls in all rounds that were seen -*- C++ -*-===//
//
// Candidates are the distances of what the program compares, its variables, and
// then sums of them. One that never grows, and sometimes falls, takes care of the
// rounds in which it falls; the others need the next one (a lexicographic order,
// found greedily: Alias et al., SAS 2010). Each has a floor near 0, and not the
// least number of its type: a counter that only ends by overflowing is no argument.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_RANKINGSYNTHESIS_H
#define TRANSVER_DRIVER_INFERENCE_RANKINGSYNTHESIS_H

#include "sketch/Fill.h"

namespace transver {

/// How far-fetched an order may be.
enum class Effort { Plain, Pairs, All };

/// The simplest order in which each of Rounds falls, from AtEntry to Now; nothing if
/// none is thought of.
std::optional<std::vector<Measure>>
findOrder(const CutPoint &P, llvm::ArrayRef<Sample> Rounds, Effort Most);

} // namespace transver

#endif
