//===- OneFunction.h - Checking one function --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The `preconditions` engine (Modular.h) runs first. If it cannot decide, the
// portfolio checks a harness that calls the function with arbitrary arguments
// (Preconditions.cpp), provided that the portfolio sees all its callees.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_ONEFUNCTION_H
#define TRANSVER_DRIVER_CHECK_ONEFUNCTION_H

#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include <optional>

namespace transver {

/// Returns \p Request without the engine `preconditions`.
CheckRequest forPortfolio(CheckRequest Request);

/// Reports an error and returns true if `preconditions` is the only selected
/// engine but does not support the options.
bool diagnoseUnusableEngine(const CheckRequest &Request);

/// Runs the `preconditions` engine on the function of --entry. Returns the exit
/// status if its result is final; otherwise adapts \p Request for the portfolio.
/// The input files of \p Request may then be in \p Dir, which this function creates.
std::optional<int> checkEntry(CheckRequest &Request, TemporaryDirectory &Dir);

} // namespace transver

#endif
