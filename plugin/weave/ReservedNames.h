//===- ReservedNames.h - The names that verifiers interpret -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_RESERVEDNAMES_H
#define TRANSVER_WEAVE_RESERVEDNAMES_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Renames what verifiers would misread. Returns true if the input's error function keeps its name.
bool renameReservedNames(UnitWeave &Unit, std::vector<std::string> &Epilogue);

/// Returns declarations of the verifier primitives that the instrumentation
/// calls. \p KeepsError means that the input has its own declaration of the
/// error function.
Codes declarePrimitives(const UnitWeave &Unit, bool KeepsError);

} // namespace transver

#endif
