//===- OneFunction.h - Checking one function --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The loop prover and the fuzzer run first, where they apply. Then the portfolio
// checks a harness that calls the function with arbitrary arguments (Preconditions.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_ONEFUNCTION_H
#define TRANSVER_DRIVER_FUNCTIONS_ONEFUNCTION_H

#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include <optional>

namespace transver {

/// Checks the function of --entry as far as that needs no harness. Returns the exit
/// status if the result is final; otherwise gives \p Request the units that the function
/// reaches. They may then be in \p Dir, which this function creates.
std::optional<int> checkEntry(CheckRequest &Request, TemporaryDirectory &Dir);

} // namespace transver

#endif
