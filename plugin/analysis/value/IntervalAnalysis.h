//===- IntervalAnalysis.h - What variables can hold where they are read -*- C++ -*-===//
//
// Most operations of a program cannot go wrong, and one sees why a few lines above:
// `i++` below `i < n` fits, `p->next` behind `if (!p) return` has an object, `a[i]`
// in `for (i = 0; i < 8; i++)` is inside. What is known so needs no assertion, and
// no engine that has to find out.
//
// This is interval analysis (Cousot and Cousot, 1977) of the variables of a
// function whose address nobody has, over its control-flow automaton: conditions
// narrow, loop heads widen to the constants of the function. A pointer is a number
// here: what is of interest is whether it can be 0. Numbers that overflow may have
// any value then, and a pointer that was followed was none that is null.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_INTERVALANALYSIS_H
#define TRANSVER_ANALYSIS_VALUE_INTERVALANALYSIS_H

#include "support/Fits.h"
#include "clang/AST/ASTContext.h"

namespace transver {

class UnitCFAs;

/// Whose callers are all in the unit.
enum class Callers { OfStatic, All };

/// What is known of the variables that the unit reads. Sample, if it is not null,
/// calls functions with some of the values that others may pass.
KnownValues valuesOf(UnitCFAs &Unit, Callers Here,
                     const clang::FunctionDecl *Sample);

} // namespace transver

#endif
