//===- Arithmetic.h - C integer arithmetic ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The result of an operation is a linear expression over its operands if
// possible, and otherwise a fresh symbol with constraints that over-approximate
// it. Results wrap around. Signed overflow raises an alarm and also wraps, so
// that proofs of memory safety do not depend on its absence.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_TRANSFER_ARITHMETIC_H
#define TRANSVER_ENGINES_SHAPES_TRANSFER_ARITHMETIC_H

#include "engines/shapes/domain/Path.h"
#include <optional>

namespace transver::shape {

/// Returns an arbitrary value of the scalar type \p T. If \p Name is a
/// bit-field, the value is restricted to the range of the bit-field.
Value anyOf(Path &Exec, const clang::Type *T,
            const clang::ValueDecl *Name = nullptr);

/// Converts N to the integer type whose range is Into, with wraparound.
LinearExpr wrap(Path &Exec, const LinearExpr &N, Interval Into);

/// Returns the mathematical product, without wraparound.
LinearExpr product(Path &Exec, const LinearExpr &A, const LinearExpr &B);

/// Returns the factors of N if N is the result of a recent multiplication.
std::optional<std::pair<LinearExpr, LinearExpr>> factorsOf(const Path &Exec,
                                                           const LinearExpr &N);

/// Evaluates an arithmetic, shift or bitwise operator in the type T.
LinearExpr compute(Path &Exec, clang::BinaryOperatorKind Op,
                   const LinearExpr &A, const LinearExpr &B,
                   const clang::Type *T);

/// Returns whether the comparison `Difference Op 0` holds on this path. Splits
/// the path if both outcomes are possible.
bool decideComparison(Path &Exec, clang::BinaryOperatorKind Op,
                      const LinearExpr &Difference);

} // namespace transver::shape

#endif
