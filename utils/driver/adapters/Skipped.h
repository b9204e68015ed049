//===- Skipped.h - Proofs that skip part of the program ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Some verifiers answer "true" after ignoring part of the program, and at most
// print a warning. Such an answer is not a proof.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_SKIPPED_H
#define TRANSVER_DRIVER_ADAPTERS_SKIPPED_H

#include "driver/adapters/Engine.h"

namespace transver {

/// Returns the answer \p A that \p E gave in \p S, or "unknown" if it is a proof
/// and the engine skipped part of the program.
Answer unlessSkipped(Answer A, const Engine &E, const Session &S);

/// Returns true if the program of \p T may exceed a bound of a library model
/// (shared/ModelLimits.h) and the engine \p E would not notice. The program
/// must then be generated with `bounds=error`, which makes exceeding a bound
/// call reach_error(), and the engine's alarms need confirmation by replay.
/// Records both requirements in T.Prepared.
bool mustFailAtBounds(const Engine &E, Task &T);

} // namespace transver

#endif
