//===- Blame.h - Type errors in the user's automata -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_FRONTEND_BLAME_H
#define TRANSVER_FRONTEND_BLAME_H

#include "frontend/Job.h"

namespace transver {

/// Returns true if the user wrote or changed one of \p Automata.
bool hasCustomAutomata(const LoadedAutomata &Automata);

/// Call this when the output of \p J does not compile. If C in a user's
/// automaton is at fault, reports Clang's error there with \p Level and returns
/// true. weave/Origins.h describes how it is found.
bool blameAutomaton(const Job &J, clang::DiagnosticsEngine::Level Level);

} // namespace transver

#endif
