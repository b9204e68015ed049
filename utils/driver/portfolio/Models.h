//===- Models.h - Library models and their assumptions ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// With --models, functions that the program does not define get their bodies
// from the user's model files or from share/transver/models. A proof is then
// valid only under the assumptions of those models.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_MODELS_H
#define TRANSVER_DRIVER_PORTFOLIO_MODELS_H

#include "driver/program/InstrumentedProgram.h"
#include <string>
#include <vector>

namespace transver {

/// Adds plugin options that make the program call the real C library, for
/// programs that will be executed.
void withRealLibrary(std::vector<std::string> &PluginArgs);

/// Adds to \p V the assumptions on which a proof for \p T rests: those of
/// library models, and those of stubs for undefined functions. With --strict,
/// a proof that uses a stub becomes `unknown`. \p HasEngine is true if an engine
/// explored the executions. Assumptions about the program become conditions, except in
/// a verification task.
void addAssumptions(const ProgramOptions &Source, const struct Task &T,
                    struct Verdict &V, bool HasEngine = true);

/// Withdraws a proof if the harness (--entry) covers only some of the possible
/// arguments.
void rejectIncompleteProof(const reported::LinkedCode &Linked,
                           struct Verdict &V);

/// Returns true if a proof for \p T assumes that memory and threads can be allocated, although neither
/// \p Request nor the conventions of verification tasks allow that.
bool overlooksFailingAllocations(const CheckRequest &Request, const Task &T);

/// Changes the options for library models, if any, so that each such allocation may fail.
void withFailingAllocations(std::vector<std::string> &PluginArgs);

} // namespace transver

#endif
