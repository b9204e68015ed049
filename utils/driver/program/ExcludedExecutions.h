//===- ExcludedExecutions.h - Partial verdicts ------------------*- C++ -*-===//
//
// With --condition, --base or --part, the engines check a residual program. Its
// violations are violations of the original, but `true` covers only the
// remaining executions, and the report must state that. `transver join`
// combines the verdicts of all parts.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_EXCLUDEDEXECUTIONS_H
#define TRANSVER_DRIVER_PROGRAM_EXCLUDEDEXECUTIONS_H

#include "driver/support/Arguments.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// Describes the executions that \p Args excludes; empty if there are none.
std::string describeExcluded(const Arguments &Args);

/// Returns true if the plugin option \p Arg excludes executions.
bool excludesExecutions(llvm::StringRef Arg);

/// Prints the JSON attributes that describe the excluded executions and
/// identify the part for `transver join`.
void printLeftOut(const Arguments &Args, llvm::json::OStream &JSON);

} // namespace transver

#endif
