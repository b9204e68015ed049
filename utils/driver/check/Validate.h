//===- Validate.h - Validating witnesses ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Witnesses are not trusted. Invariants become candidates of an inductive proof
// (plugin/passes/induction/LoopAnnotations.h), which asserts them. The waypoints of
// a non-termination witness become an automaton that restricts executions to
// them and accepts by repeating its cycle (plugin/automaton/Liveness.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_VALIDATE_H
#define TRANSVER_DRIVER_CHECK_VALIDATE_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Implements `transver check --validate FILE`. Returns the exit status.
int validate(const CheckRequest &Request);

/// Infers loop invariants for the program of \p Request by an inductive proof.
/// They go into the witness if the engine that proved the property supplied
/// none.
std::vector<Invariant> inferInvariants(const CheckRequest &Request);

/// Removes the transition invariants that cannot be proved for the original
/// program.
void keepProved(const CheckRequest &Request,
                std::vector<Invariant> &Invariants);

} // namespace transver

#endif
