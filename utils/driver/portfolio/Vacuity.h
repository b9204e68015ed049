//===- Vacuity.h - Proofs about no run --------------------------*- C++ -*-===//
//
// `__VERIFIER_assume(n < 0 && n > 9)` makes every property true. A program that
// has assumptions, and of which it is proved that no run comes to its end, has
// not been checked.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_VACUITY_H
#define TRANSVER_DRIVER_PORTFOLIO_VACUITY_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Takes back the proof V if no execution satisfies the program's assumptions.
void rejectVacuousProof(const ProgramOptions &Source, const InstrumentedProgram &P,
                  const TemporaryFolder &Folder, Verdict &V);

/// Whether it is proved within Seconds that no call of the function of P (--entry)
/// returns without a violation, whatever it needs.
bool alwaysViolates(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const TemporaryFolder &Folder, double Seconds);

/// Whether it is proved that no call of that function keeps to what P says it needs.
bool hasUnsatisfiablePreconditions(const ProgramOptions &Source, const InstrumentedProgram &P,
               const TemporaryFolder &Folder);

} // namespace transver

#endif
