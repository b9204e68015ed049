//===- Stages.h - A woven text, transformed once more -----------*- C++ -*-===//
//
// Once an automaton is woven, its state and its variables are the program's. So
// what has to know all of the state comes second, and needs to know nothing of
// automata: one round from any state (induction/LoopAbstraction.h), and the search for a
// state that recurs while an automaton waits (automaton/Liveness.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_STAGES_H
#define TRANSVER_STAGES_H

#include "Transform.h"

namespace transver {

/// Leaves in Opts and Automata what is done first, and the rest, if there is any, in
/// Automata.Then. Returns false after an error, which has been reported.
bool planStages(Options &Opts, LoadedAutomata &Automata,
                clang::DiagnosticsEngine &Diags);

/// One report of both stages.
std::string joinReports(llvm::StringRef First, llvm::StringRef Second);

} // namespace transver

#endif
