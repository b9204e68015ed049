//===- Models.h - The world outside a program -------------------*- C++ -*-===//
//
// The option --models: whether what a program does not define gets a body from
// share/transver/models, and which files of the user's come before these.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_MODELS_H
#define TRANSVER_DRIVER_PORTFOLIO_MODELS_H

#include "driver/program/InstrumentedProgram.h"
#include <string>
#include <vector>

namespace transver {

/// Lets functions of the library be without a body in the world of Words: the
/// program is to run, and then has the real ones.
void withRealLibrary(std::vector<std::string> &Words);

/// Adds to \p V the assumptions on which a proof for \p T rests: those of
/// library models, and those of stubs for undefined functions. With --strict,
/// a proof that uses a stub becomes `unknown`. \p HasEngine is true if an engine
/// explored the executions, which assumes that thread creation succeeds.
void addAssumptions(const ProgramOptions &Source, const struct Task &T,
                     struct Verdict &V, bool HasEngine = true);

/// Withdraws a proof if the harness (--entry) covers only some of the possible
/// arguments.
void rejectIncompleteProof(const reported::LinkedCode &Linked, struct Verdict &V);

/// The word with which each allocation asks whether it fails.
constexpr char FailuresAreInputs[] = "allocations=all-fail";

/// What a verdict says of functions of which nothing is known.
std::string assumptionAbout(llvm::ArrayRef<std::string> Names);

} // namespace transver

#endif
