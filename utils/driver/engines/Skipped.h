//===- Skipped.h - Proofs that skip part of the program ---------*- C++ -*-===//
//
// Some verifiers answer "true" after ignoring part of the program, and at most
// print a warning. Such an answer is not a proof.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ENGINES_SKIPPED_H
#define TRANSVER_DRIVER_ENGINES_SKIPPED_H

#include "driver/engines/Engine.h"

namespace transver {

/// Returns the answer \p A that \p E gave in \p S, or "unknown" if it is a proof
/// and the engine skipped part of the program.
Answer unlessSkipped(Answer A, const Engine &E, const Session &S);

/// Returns true if the program of \p T has a limit of a library model
/// (shared/ModelLimits.h) that \p E would treat as a no-op. The engine must
/// then get the program with `bounds=error`, and its alarms need confirmation
/// by replay. Records both facts in \p T.
bool mustFailAtBounds(const Engine &E, Task &T);

} // namespace transver

#endif
