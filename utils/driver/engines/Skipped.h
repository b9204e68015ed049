//===- Skipped.h - What an engine did not look at ---------------*- C++ -*-===//
//
// Some verifiers say "true" of a program that they have read by half, and tell
// the rest as a warning. Such a proof is none.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ENGINES_SKIPPED_H
#define TRANSVER_DRIVER_ENGINES_SKIPPED_H

#include "driver/engines/Engine.h"

namespace transver {

/// Returns the answer \p A that \p E gave in \p S, or "unknown" if it is a proof
/// and the engine skipped part of the program.
Answer unlessSkipped(Answer A, const Engine &E, const Session &S);

/// Whether E would take a bound of the world (shared/ModelLimits.h)
/// in the program of T for a function that does nothing. Then it is to get the program with
/// `bounds=error`, of whose alarms only a run can tell; T is told so.
bool mustFailAtBounds(const Engine &E, Task &T);

} // namespace transver

#endif
