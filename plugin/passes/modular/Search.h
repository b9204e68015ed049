//===- Search.h - Asking the loop prover for clauses ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Most loops need no invariant, and few need a callee's summary or a caller's
// precondition. So the search runs in rounds, each with more candidates and only for
// the cycles that remain. What a round chooses is inductive by itself, and later
// rounds take it as given.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_MODULAR_SEARCH_H
#define TRANSVER_PASSES_MODULAR_SEARCH_H

#include "passes/modular/Program.h"
#include "llvm/Support/Error.h"

namespace transver::modular {

/// Sets Clause::IsChosen and Cycle::Ranking throughout \p P. A cycle for which nothing
/// is found keeps the user's clauses, or else its first measure, for the verifier to try.
llvm::Error chooseClauses(Program &P);

} // namespace transver::modular

#endif
