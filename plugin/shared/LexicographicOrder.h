//===- LexicographicOrder.h - Ranking known iterations ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Searches for a lexicographic ranking function, given how each candidate changes in
// each of finitely many iterations. These may be samples, or abstract iterations that
// cover all real ones. Only in the second case is the result a proof.
//
// The search is greedy (Alias, Darte, Feautrier and Gonnord, SAS 2010). A candidate that
// never increases accounts for the iterations in which it surely decreases, and the next
// component for the rest. It finds an order whenever the candidates have one.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_LEXICOGRAPHICORDER_H
#define TRANSVER_SHARED_LEXICOGRAPHICORDER_H

#include "llvm/ADT/STLFunctionalExtras.h"
#include <optional>
#include <vector>

namespace transver {

/// The ways in which an iteration may change a candidate, as bits of a set.
enum MeasureChange : unsigned {
  MeasureDecreases = 1,
  MeasureStays = 2,
  MeasureIncreases = 4
};

/// Returns the indices of candidates that together decrease in each iteration, the most
/// significant first. Prefers early candidates. \p ChangeOf takes the indices of a
/// candidate and an iteration, and returns a set of MeasureChange.
std::optional<std::vector<size_t>>
findLexicographicOrder(size_t Candidates, size_t Iterations,
                       llvm::function_ref<unsigned(size_t, size_t)> ChangeOf);

} // namespace transver

#endif
