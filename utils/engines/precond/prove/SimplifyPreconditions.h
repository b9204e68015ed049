//===- SimplifyPreconditions.h - Weakening and cleanup ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Preconditions are inferred twice. The rough pass keeps only a few premises,
// which makes proofs fast and preconditions short but may exclude valid calls.
// The exact pass keeps all premises. The short form is reported wherever the
// exact preconditions imply it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_SIMPLIFYPRECONDITIONS_H
#define TRANSVER_ENGINES_PRECOND_PROVE_SIMPLIFYPRECONDITIONS_H

#include "engines/precond/prove/ProofContext.h"
#include <optional>

namespace transver::precond {

bool shareSymbols(Ref A, Ref B);
/// Returns the array offsets in \p T that vary with the loop iteration. A
/// printed precondition can quantify over only one of them (`for each i`).
llvm::SetVector<Ref> indicesIn(Ref T);
/// Returns true if every array element or list node in \p Premise that varies
/// with the loop iteration also occurs in the conclusion \p Holds. Any other
/// such element would be printed with the same index name and be mistaken for
/// the one in \p Holds.
bool variesWith(Ref Premise, Ref Holds);
Ref allOf(llvm::ArrayRef<Precondition> Preconditions);

/// Removes each precondition that the other preconditions imply for the inputs
/// for which it was inferred (Precondition::Context). Returns true if the
/// conjunction of the preconditions became weaker; the caller must then repeat
/// the proof.
bool dropOvergeneralized(std::vector<Precondition> &Preconditions,
                         Deadline Until);

/// Removes redundant preconditions and premises, preserving equivalence.
void simplify(std::vector<Precondition> &Preconditions, Deadline Until);

/// Combines the preconditions \p Rough, inferred with few premises, and
/// \p Exact, inferred with all premises. The result implies \p Exact and admits
/// some call that \p Rough excludes; returns std::nullopt if no such result is
/// found. Inference for loops is heuristic, so if \p HasLoops is set, the
/// result must also admit every call that \p Rough admits.
std::optional<std::vector<Precondition>>
combinePreconditions(llvm::ArrayRef<Precondition> Rough,
                     std::vector<Precondition> Exact, bool HasLoops,
                     Deadline Until);

} // namespace transver::precond

#endif
