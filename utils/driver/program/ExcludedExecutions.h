//===- ExcludedExecutions.h - Partial verdicts ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// With --condition, --base or --part, the engines check a residual program. Its
// violations are violations of the original, but a proof covers only the
// remaining executions, and the report must state that. `transver join`
// combines the verdicts of all parts.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_EXCLUDEDEXECUTIONS_H
#define TRANSVER_DRIVER_PROGRAM_EXCLUDEDEXECUTIONS_H

#include "driver/support/Request.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// Describes the executions that \p Request excludes; empty if there are none.
std::string describeExcluded(const CheckRequest &Request);

/// Returns true if the plugin option \p Arg excludes executions.
bool excludesExecutions(llvm::StringRef Arg);

/// Adds the JSON attributes that describe the excluded executions and
/// identify the part for `transver join`.
void addExcluded(const CheckRequest &Request, llvm::json::Object &To);

} // namespace transver

#endif
