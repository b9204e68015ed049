//===- Validate.h - What others say of a program is checked -----*- C++ -*-===//
//
// Nothing that a user or a witness says is believed. Invariants become candidates
// of a proof by one round (plugin/induction/Candidates.h), which asserts them. The
// waypoints of a run without end become an automaton that keeps runs to them, and
// that waits for ever in its cycle (plugin/automaton/Liveness.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_COMMANDS_VALIDATE_H
#define TRANSVER_DRIVER_COMMANDS_VALIDATE_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// `transver check --validate FILE`; the exit status.
int validate(const Arguments &Args);

/// What a proof by one round shows of a program that others have proved without a word.
std::vector<Invariant> inferInvariants(const Arguments &Args);

/// Leaves out of Invariants the transition invariants that cannot be proved of the
/// program itself.
void keepProved(const Arguments &Args, std::vector<Invariant> &Invariants);

} // namespace transver

#endif
