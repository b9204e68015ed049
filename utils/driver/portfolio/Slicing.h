//===- Slicing.h - Verifying slices of a large program ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_PORTFOLIO_SLICING_H
#define TRANSVER_DRIVER_PORTFOLIO_SLICING_H

#include "driver/portfolio/EngineSelection.h"

namespace transver {

/// Returns true if sliceEngine() runs \p E on the slices of a program.
bool verifiesSlices(const Engine &E);

} // namespace transver

#endif
