//===- Argument.h - A proof, for people and for validators ------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_INFERENCE_ARGUMENT_H
#define TRANSVER_DRIVER_INFERENCE_ARGUMENT_H

#include "driver/engines/Engine.h"
#include "sketch/Fill.h"

namespace transver {

/// Whether P is a loop of the user's that its line tells from all others.
bool isAloneOnLine(const Sketch &K, const CutPoint &P);

/// F as C in the user's program, computed so that nothing overflows; empty if that
/// has no words for it. Earlier: of the values in any earlier round.
std::string sourceOf(const CutPoint &P, const Formula &F, bool Earlier = false);

/// The answer for claims that CBMC has proved.
Answer argumentOf(const Sketch &K, const Filling &Proved);

} // namespace transver

#endif
