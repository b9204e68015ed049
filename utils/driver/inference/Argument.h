//===- Argument.h - Explaining a proof --------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_INFERENCE_ARGUMENT_H
#define TRANSVER_DRIVER_INFERENCE_ARGUMENT_H

#include "driver/adapters/Engine.h"
#include "shared/sketch/Fill.h"

namespace transver {

/// Returns true if \p P is a loop in the user's code and no other cut point of
/// \p K has the same function and line.
bool isAloneOnLine(const Sketch &K, const CutPoint &P);

/// Returns \p F as an overflow-free C expression over the user's variables, or
/// an empty string if it is not expressible. With \p Earlier, variables denote
/// their values in an earlier iteration.
std::string sourceOf(const CutPoint &P, const Formula &F, bool Earlier = false);

/// Returns the answer for a successful proof of the sketch \p K. Its notes and
/// invariants describe the formulas in \p Proved, which CBMC has verified.
EngineProof argumentOf(const Sketch &K, const Filling &Proved);

} // namespace transver

#endif
