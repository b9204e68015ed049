//===- GarbageCollect.h - State cleanup and leak detection ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Removes dead variables, unreachable nodes and unused symbols from a state. A
// heap block that becomes unreachable is a leak.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_ABSTRACTION_GARBAGECOLLECT_H
#define TRANSVER_ENGINES_SHAPES_ABSTRACTION_GARBAGECOLLECT_H

#include "engines/shapes/domain/ShapeContext.h"

namespace transver::shape {

/// Removes from \p S the nodes that were replaced, freed or are unreachable, as
/// well as empty list and array segments.
void collectGarbage(State &S);
/// Like collectGarbage(S), but also reports possible leaks.
void collectGarbage(State &S, ShapeContext &Ctx);
/// Eliminates the symbols that are unused or determined by an equality.
void simplify(State &S, const ShapeContext &Ctx);
/// Normalizes \p S: drops dead variables, removes unreachable nodes and reports
/// them as possible leaks, and eliminates redundant symbols. Returns false if
/// the state is infeasible.
bool normalize(State &S, ShapeContext &Ctx);

/// Reports the blocks that may be leaked or still allocated when the program
/// exits in S.
void checkExit(State S, ShapeContext &Ctx);

} // namespace transver::shape

#endif
