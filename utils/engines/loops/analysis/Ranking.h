//===- Ranking.h - Lexicographic ranking functions --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The search is greedy (Alias, Darte, Feautrier and Gonnord, SAS 2010). It picks a
// candidate that decreases in some iteration and increases in none. The later
// components must cover the iterations that leave it unchanged.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_RANKING_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_RANKING_H

#include "engines/loops/term/Solver.h"
#include <optional>

namespace transver::loops {

/// A quantity at the start of an iteration, and at the start of the next.
struct Measure {
  Ref Now, Next;
};

/// Returns the indices of \p Candidates that form a lexicographic ranking function
/// for the iterations that satisfy \p Conditions. Prefers early candidates. After
/// a failure, \p Conditions describe the iterations that remain.
std::optional<std::vector<size_t>>
findRanking(Solver &S, std::vector<Ref> &Conditions,
            llvm::ArrayRef<Measure> Candidates);

} // namespace transver::loops

#endif
