//===- Bitcode.h - Compiling units for the loop prover ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_FUNCTIONS_BITCODE_H
#define TRANSVER_DRIVER_FUNCTIONS_BITCODE_H

#include "driver/check/ListedUnit.h"

namespace transver {

/// Compiles \p Units to unoptimized bitcode in \p Dir, and appends the paths to \p Files.
/// Returns false after reporting an error. The files are incomplete if \p Deadline has passed.
bool compileToBitcode(const std::deque<ListedUnit> &Units, unsigned Jobs,
                      const TemporaryDirectory &Dir,
                      std::vector<std::string> &Files,
                      Clock::time_point Deadline);

} // namespace transver

#endif
