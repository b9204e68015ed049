//===- Abduce.h - Abduction of preconditions --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Infers a precondition under which a check cannot fail. The solver provides a
// counterexample. In that model every `?:` is resolved and wrap-around is
// ignored, so the check becomes an inequality such as `i < capacity(a)`.
// Symbols that are not inputs of the function are eliminated by substituting
// their bounds, as in Fourier-Motzkin elimination: `i < n` leaves `n <=
// capacity(a)`. The result is assumed, and the solver is queried for the next
// counterexample.
//
// Soundness does not depend on these heuristics: a precondition is accepted
// only if the solver finds no further counterexample and the check is still
// reachable.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_ABDUCE_H
#define TRANSVER_ENGINES_PRECOND_PROVE_ABDUCE_H

#include "engines/precond/prove/ProofContext.h"

namespace transver::precond {

enum class Abduced {
  Found,   ///< Preconditions that imply the check were added.
  Nothing, ///< No sufficient precondition was found.
  /// No precondition can help: the derived condition is false for all inputs,
  /// which indicates that a loop runs past the end of an object.
  Refuted
};
Abduced abduce(ProofContext &K, const Step &Check);

} // namespace transver::precond

#endif
