//===- IntervalAnalysis.h - Interval analysis -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Many checks are redundant because of a nearby condition: `i++` under `i < n`
// cannot overflow, `p->next` after `if (!p) return` does not dereference null,
// and `a[i]` in `for (i = 0; i < 8; i++)` is in bounds. This analysis computes
// the facts that let the weaver discharge such checks without a verifier.
//
// It is an interval analysis (Cousot and Cousot, 1977) over the control-flow
// automaton of each function, with threshold widening and narrowing. It tracks
// integer and pointer variables whose address does not escape. A pointer is
// treated as an integer of which only nullness matters. Return values, globals
// and arguments are propagated between functions context-insensitively.
//
// The result over-approximates all executions up to their first null
// dereference or division by zero: afterward, the pointer or divisor is assumed
// to be non-zero. An operation that may overflow yields any value of its type.
// Floating-point values, integers wider than 64 bits and the contents of
// mutable memory (except for AccessPaths.h) are not tracked. FunctionIntervals.h lists the constructs that
// disable the analysis of a function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_INTERVALANALYSIS_H
#define TRANSVER_ANALYSIS_VALUE_INTERVALANALYSIS_H

#include "support/Fits.h"
#include "clang/AST/ASTContext.h"

namespace transver {

class UnitCFAs;

/// Specifies which functions may be assumed to have no callers outside the
/// translation unit: only the static ones, or all of them.
enum class KnownCallers { StaticOnly, All };

/// Runs the analysis on all functions of \p Unit. KnownCallers::All applies only
/// to a whole program. The callees of a harness that passes only some of the
/// possible arguments are analyzed for all of them.
/// Prints the states to \p Dump unless that is null.
KnownValues analyzeValues(UnitCFAs &Unit,
                          KnownCallers Callers = KnownCallers::All,
                          llvm::raw_ostream *Dump = nullptr);

} // namespace transver

#endif
