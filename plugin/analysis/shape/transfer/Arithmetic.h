//===- Arithmetic.h - C integer arithmetic ----------------------*- C++ -*-===//
//
// The result of an operation is a linear expression over its operands if
// possible, and otherwise a fresh symbol with constraints that over-approximate
// it. Results wrap around. Signed overflow raises an alarm and also wraps, so
// that proofs of memory safety do not depend on its absence.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_TRANSFER_ARITHMETIC_H
#define TRANSVER_ANALYSIS_SHAPE_TRANSFER_ARITHMETIC_H

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

/// Returns an arbitrary value of the scalar type T, or of the bit-field Name if
/// it is one.
Value anyOf(Path &On, const clang::Type *T,
            const clang::ValueDecl *Name = nullptr);

/// Converts N to the integer type whose range is Into, with wraparound.
Linear wrap(Path &On, const Linear &N, Range Into);

/// Returns the mathematical product, without wraparound.
Linear product(Path &On, const Linear &A, const Linear &B);

/// Returns the factors of N if N is the result of a recent multiplication.
std::optional<std::pair<Linear, Linear>> factorsOf(const Path &On,
                                                   const Linear &N);

/// Evaluates an arithmetic, shift or bitwise operator in the type T.
Linear compute(Path &On, clang::BinaryOperatorKind Op, const Linear &A,
               const Linear &B, const clang::Type *T);

/// Returns the outcome of `Difference Op 0` on this path, splitting it if
/// necessary.
bool decideComparison(Path &On, clang::BinaryOperatorKind Op,
                      const Linear &Difference);

} // namespace transver::shape

#endif
