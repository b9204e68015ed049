//===- Evaluate.h - Transfer functions for CFA edges ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The CFA fixes the order of evaluation. The value of an edge's expression is
// kept in a frame slot until the operation that uses it consumes it.
// Subexpressions without an edge, such as casts and names, are evaluated at
// that point. An lvalue evaluates to a pointer to its object.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_TRANSFER_EVALUATE_H
#define TRANSVER_ENGINES_SHAPES_TRANSFER_EVALUATE_H

#include "engines/shapes/domain/Path.h"

namespace transver::shape {

/// Executes E, an edge of the innermost function that is not a call.
void execute(Path &Exec, const Edge &E);

/// Returns the value of \p E, which is an operand of the current operation or a
/// constant initializer. If an earlier CFA edge has stored the value in a frame
/// slot, removes the value from that slot.
Value consumeValue(Path &Exec, const clang::Expr *E);
/// Stores V as the value of E, unless that value is unused.
void produceValue(Path &Exec, const clang::Expr *E, Value V);
/// Converts an argument or result between the types of caller and callee, which
/// may differ in a call without a prototype.
Value convertArgument(Path &Exec, Value V, clang::QualType From,
                      clang::QualType To);

} // namespace transver::shape

#endif
