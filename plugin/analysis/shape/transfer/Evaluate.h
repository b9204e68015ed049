//===- Evaluate.h - The operations of C, on a path --------------*- C++ -*-===//
//
// The control-flow automaton says in which order operations happen. The value of one waits
// in the frame until the operation that uses it takes it from there; what has no edge, as
// a cast or a name, is evaluated then. An lvalue is a pointer to its object.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_TRANSFER_EVALUATE_H
#define TRANSVER_ANALYSIS_SHAPE_TRANSFER_EVALUATE_H

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

/// Does what E, an edge of the innermost function, does; it is no call.
void execute(Path &On, const Edge &E);

/// The value of E, an operand of the operation at hand or a constant initialiser.
Value take(Path &On, const clang::Expr *E);
/// V, the value of the operation E, waits if somebody uses it.
void offer(Path &On, const clang::Expr *E, Value V);
/// V, of type From, as a To; for calls that no prototype governs.
Value pass(Path &On, Value V, clang::QualType From, clang::QualType To);

} // namespace transver::shape

#endif
