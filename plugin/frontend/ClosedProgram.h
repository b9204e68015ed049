//===- ClosedProgram.h - Making the environment part of a program -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A verifier sees only the code that it is given. Before the models are linked, these steps turn into code what a compiler, the system or a caller would otherwise contribute: signals, failing allocations, uninitialized values, builtins, and the call of an entry function. Each records token edits in the unit, and adds helper functions around it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_FRONTEND_CLOSEDPROGRAM_H
#define TRANSVER_FRONTEND_CLOSEDPROGRAM_H

#include "frontend/Job.h"
#include "passes/entry/ExternalStubs.h"
#include "passes/link/Models.h"
#include "passes/link/Signals.h"
#include "passes/link/UnitText.h"

namespace transver {

/// Generated code to put before and after the program. A function that the
/// program uses without declaring it must be defined first, since tools
/// disagree about its implicit type.
struct AroundProgram {
  std::string Before, After;
  void add(const clang::FunctionDecl &F, const std::string &Body) {
    (isImplicitlyDeclared(F) ? Before : After) += Body;
  }
};

/// Returns true if the program contains the names that the user's own automata
/// refer to.
bool namesExist(const LoadedAutomata &Automata,
                const clang::ASTContext &Context);

/// Analyzes the program's use of signals. Signals are not modeled if an
/// automaton could observe a handler's execution and not only its effects.
Signals analyzeSignals(const Job &J, AroundProgram &Around);

/// Records in \p Program the rewrites that make implicit behavior explicit in
/// the code: uninitialized reads, failing allocations, scanf formats, builtins
/// and cleanup attributes. The helper functions that the rewritten code calls
/// are added to \p Always. This needs a large stack.
void makeEffectsExplicit(const Job &J, const ModelLibrary &W, UnitText &Program,
                         AroundProgram &Always);

/// Returns the source of a main function that calls the function under check,
/// J.Models.Main.Function, and adds the checks of stated preconditions to \p Edits and \p
/// Before. Returns an empty string after reporting an error.
std::string generateHarness(const Job &J, Options &Opts, Replacements &Edits,
                            std::string &Before);

} // namespace transver

#endif
