//===- Slice.h - The slicing pass -------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_SLICE_SLICE_H
#define TRANSVER_PASSES_SLICE_SLICE_H

#include "passes/lower/Pass.h"

namespace transver {

/// Removes the code on which no check depends.
void sliceProgram(LoweredUnit &Unit);

} // namespace transver

#endif
