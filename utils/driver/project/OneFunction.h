//===- OneFunction.h - Checking one function --------------------*- C++ -*-===//
//
// The `preconditions` engine (Modular.h) runs first. If it cannot decide, the
// portfolio checks a harness that calls the function with arbitrary arguments
// (Preconditions.cpp), provided that the portfolio sees all its callees.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_ONEFUNCTION_H
#define TRANSVER_DRIVER_PROJECT_ONEFUNCTION_H

#include "driver/support/Arguments.h"
#include "driver/support/Process.h"
#include <optional>

namespace transver {

/// The name of an environment variable that tells a child process to skip the
/// `preconditions` engine, because the parent process has already run it.
inline constexpr char SkipPreconditionEngine[] = "TRANSVER_HAS_ASKED_NEEDS";

/// Removes `preconditions` from `--engine`. Sets \p HasOthers to false if no
/// engine remains.
Arguments withoutPreconditionEngine(Arguments Args, bool &HasOthers);

/// Reports an error and returns true if `preconditions` is the only selected
/// engine but does not support the options.
bool diagnoseUnusableEngine(const Arguments &Args);

/// Runs the `preconditions` engine on the function of --entry. Returns the exit
/// status if its result is final; otherwise adapts \p Args for the portfolio.
/// The input files of \p Args may then be in \p Dir, which this function creates.
std::optional<int> checkEntry(Arguments &Args, TemporaryDirectory &Dir);

} // namespace transver

#endif
