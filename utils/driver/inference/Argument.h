//===- Argument.h - Explaining a proof --------------------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_INFERENCE_ARGUMENT_H
#define TRANSVER_DRIVER_INFERENCE_ARGUMENT_H

#include "driver/engines/Engine.h"
#include "sketch/Fill.h"

namespace transver {

/// Returns true if \p P is a user loop that its function and line identify.
bool isAloneOnLine(const Sketch &K, const CutPoint &P);

/// Returns \p F as an overflow-free C expression over the user's variables, or
/// an empty string if it is not expressible. With \p Earlier, variables denote
/// their values in an earlier iteration.
std::string sourceOf(const CutPoint &P, const Formula &F, bool Earlier = false);

/// Returns a proof with notes and invariants for the formulas that CBMC has
/// proved.
Answer argumentOf(const Sketch &K, const Filling &Proved);

} // namespace transver

#endif
