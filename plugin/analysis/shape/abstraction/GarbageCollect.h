//===- GarbageCollect.h - A state without what nobody can ask for -*- C++ -*-===//
//
// Variables that are not read again, nodes that nothing leads to, symbols that no
// term has. A block that goes away so was lost.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_GARBAGECOLLECT_H
#define TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_GARBAGECOLLECT_H

#include "analysis/shape/domain/ShapeContext.h"

namespace transver::shape {

/// Leaves no aliases, nodes that are gone, empty runs and chains, or nodes that nothing
/// leads to.
void collect(State &S);
/// The same, and doubts if a block is lost by that.
void collect(State &S, Program &P);
/// Leaves no symbols that are not needed.
void simplify(State &S, const Program &P);
/// Both, without the variables that are dead; and doubts if a block is lost. False if
/// no run has this state.
bool tidy(State &S, Program &P);

/// The program ends in S: doubts if a block is lost, or not freed.
void judgeEnd(State S, Program &P);

} // namespace transver::shape

#endif
