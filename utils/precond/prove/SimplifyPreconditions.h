//===- SimplifyPreconditions.h - Weakening and cleanup ----------*- C++ -*-===//
//
// Preconditions are inferred twice. The rough pass keeps only a few premises,
// which makes proofs fast and preconditions short but may exclude valid calls.
// The exact pass keeps all premises. The short form is reported wherever the
// exact preconditions imply it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_PROVE_SIMPLIFYPRECONDITIONS_H
#define TRANSVER_PRECOND_PROVE_SIMPLIFYPRECONDITIONS_H

#include "precond/prove/ProofContext.h"
#include <optional>

namespace transver::precond {

bool shareSymbols(Ref A, Ref B);
/// Returns the loop-dependent indices in \p T. A printed `for each i` can
/// quantify over only one.
llvm::SetVector<Ref> indicesIn(Ref T);
/// Returns true if \p Premise mentions no loop-dependent element or node beyond
/// those in \p Holds. Others would be printed with the same name.
bool variesWith(Ref Premise, Ref Holds);
Ref allOf(llvm::ArrayRef<Precondition> Preconditions);

/// Removes each precondition that the others imply within its Context. Returns
/// true if the conjunction became weaker; the caller must then repeat the
/// proof.
bool dropOvergeneralized(std::vector<Precondition> &Preconditions,
                         Deadline Until);

/// Removes redundant preconditions and premises, preserving equivalence.
void simplify(std::vector<Precondition> &Preconditions, Deadline Until);

/// Returns preconditions that imply \p Exact and admit some call that \p Rough
/// excludes, or std::nullopt if there are none. Inference for loops is
/// heuristic, so with \p HasLoops the result must also admit every call that
/// Rough admits.
std::optional<std::vector<Precondition>>
combinePreconditions(llvm::ArrayRef<Precondition> Rough,
                     std::vector<Precondition> Exact, bool HasLoops,
                     Deadline Until);

} // namespace transver::precond

#endif
