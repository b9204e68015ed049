//===- OrderDependence.h - Operands whose order matters ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// C leaves open in which order operands and arguments are evaluated, and GCC
// does not choose Clang's order. `divide(pop(), pop())` is thus two programs, of
// which a prover sees one.
//
// Each operand gets a footprint: the objects that it reads and writes, with its
// callees, by points-to sets and struct members. The order matters if one operand
// writes what another one accesses. A function's own variables and the blocks
// that it allocates do not count for its callers.
//
// It also matters if one operand reads errno and another may set it, or if one may
// exit, other than for lack of memory, and another may fail,
// or if one synchronizes with threads and another accesses shared memory.
//
// The result over-approximates, except for the order of input and of output.
// EvalOrderHazards.h serves another purpose: it makes a
// verifier follow Clang's order.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_ORDERDEPENDENCE_H
#define TRANSVER_ANALYSIS_EFFECTS_ORDERDEPENDENCE_H

#include "analysis/effects/CallGraph.h"

namespace transver {

/// Returns a reachable expression outside the library models whose effect may
/// depend on the order of its operands, or null.
const clang::Expr *findOrderDependence(UnitCFAs &Unit);

} // namespace transver

#endif
