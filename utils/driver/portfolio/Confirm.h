//===- Confirm.h - An alarm counts if a run shows it ------------*- C++ -*-===//
//
// Engines err: they know a library function by half, they take what C leaves
// undefined for something, their inputs are no inputs. So each alarm is run
// (Replay.h) before it is an answer. What a run refutes is none; the engine's
// word alone counts only where no run can speak for it: it does not tell the
// inputs, or turns of threads or failing allocations decide.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_CONFIRM_H
#define TRANSVER_DRIVER_PORTFOLIO_CONFIRM_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Runs the alarm F.What, if it is one, and puts what is seen into F.Run; an
/// alarm that does not count becomes an unknown with the reason.
/// Last: what is not confirmed by then stays open.
void confirm(const ProgramOptions &Source, const InstrumentedProgram &P,
             const TemporaryFolder &Folder, const Limits &Within, EngineResult &F,
             Clock::time_point Last = Clock::time_point::max());

/// A fault that ended the run R is the violation, if an automaton of P describes
/// what the compiler's own check calls so.
void acceptFaultAsViolation(const InstrumentedProgram &P, Replayed &R);

} // namespace transver

#endif
