//===- Vacuity.h - Detecting vacuous proofs ---------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `__VERIFIER_assume(n < 0 && n > 9)` makes every property true. A proof is
// considered vacuous if the program has assumptions and provably no execution
// reaches its exit.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_VACUITY_H
#define TRANSVER_DRIVER_PORTFOLIO_VACUITY_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Withdraws the proofs of \p V if no execution satisfies the program's
/// assumptions.
void rejectVacuousProof(const ProgramOptions &Source,
                        const InstrumentedProgram &P,
                        const TemporaryDirectory &Dir, Verdict &V);

/// Returns true if it can be proved within \p Seconds that no call of the entry
/// function (--entry) returns without a violation. Preconditions are ignored.
bool alwaysViolates(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const TemporaryDirectory &Dir, double Seconds);

/// Returns true if it can be proved that no call of the entry function
/// satisfies the preconditions of \p P.
bool hasUnsatisfiablePreconditions(const ProgramOptions &Source,
                                   const InstrumentedProgram &P,
                                   const TemporaryDirectory &Dir);

} // namespace transver

#endif
