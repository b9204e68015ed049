//===- Slicing.h - Verifying slices of a large program ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_PORTFOLIO_SLICING_H
#define TRANSVER_DRIVER_PORTFOLIO_SLICING_H

#include "driver/adapters/Engine.h"

namespace transver {

/// Returns the engine that runs other verifiers on slices of the program.
const Engine &sliceEngine();

} // namespace transver

#endif
