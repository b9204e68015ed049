//===- SecondStage.h - Two-stage transformation -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// After an automaton is woven, its state and variables are ordinary program
// variables. Transformations that need the complete state therefore run as a
// second stage on the instrumented program, and know nothing about automata.
// There are two: loop abstraction (passes/induction/LoopAbstraction.h), and the
// search for a lasso in a pending state (automaton/Liveness.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_FRONTEND_SECONDSTAGE_H
#define TRANSVER_FRONTEND_SECONDSTAGE_H

#include "frontend/LoadAutomata.h"

namespace transver {

/// Decides whether the transformation needs a second stage. If so, restricts \p
/// Opts and \p Automata to the first stage and stores the options of the second
/// stage in Automata.Then. Returns false after reporting an error.
bool planStages(Options &Opts, LoadedAutomata &Automata,
                clang::DiagnosticsEngine &Diags);

/// Returns true if it matters to a property in the JSON \p Report, which may be
/// empty, whether executions terminate.
bool dependsOnTermination(llvm::StringRef Report);

/// Merges the JSON reports of the two stages.
std::string joinReports(llvm::StringRef First, llvm::StringRef Second);

} // namespace transver

#endif
