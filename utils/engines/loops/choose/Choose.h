//===- Choose.h - Choosing the clauses of the plugin's output ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The searches for a slice also serve the plugin, which has a program of its own
// (shared/sketch/ClauseProtocol.h). Clauses are dropped until the rest are inductive together
// (Houdini), across all functions. Then each cycle gets a ranking function (Ranking.h).
// Of the clauses, only those that unsatisfiable cores show to be needed are chosen, so
// that a person can read the proof. The work is bounded independently of the machine.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_CHOOSE_CHOOSE_H
#define TRANSVER_ENGINES_LOOPS_CHOOSE_CHOOSE_H

#include "shared/sketch/ClauseProtocol.h"

namespace transver::loops {

/// Answers \p Request. Fails if its program does not compile.
llvm::Expected<ClauseAnswer> chooseClauses(const ClauseRequest &Request);

} // namespace transver::loops

#endif
