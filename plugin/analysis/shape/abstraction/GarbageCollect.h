//===- GarbageCollect.h - State cleanup and leak detection ------*- C++ -*-===//
//
// Removes dead variables, unreachable nodes and unused symbols from a state. A
// heap block that becomes unreachable is a leak.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_GARBAGECOLLECT_H
#define TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_GARBAGECOLLECT_H

#include "analysis/shape/domain/ShapeContext.h"

namespace transver::shape {

/// Removes forwarding, invalid and unreachable nodes, and empty segments.
void collect(State &S);
/// Like collectGarbage(S), but also reports possible leaks.
void collect(State &S, Program &P);
/// Eliminates the symbols that are unused or determined by an equality.
void simplify(State &S, const Program &P);
/// Drops dead variables, collects garbage with leak reports, and simplifies.
/// Returns false if the state is infeasible.
bool tidy(State &S, Program &P);

/// Reports the blocks that may be leaked or still allocated when the program
/// exits in S.
void judgeEnd(State S, Program &P);

} // namespace transver::shape

#endif
