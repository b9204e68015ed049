//===- Arithmetic.h - C's integers as linear terms --------------*- C++ -*-===//
//
// A result is a term of the operands where it can be one, and else a new symbol with
// what follows for it. What does not fit wraps around, also with a sign: that is noted
// as a doubt, but what is proved of memory does not rest on it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_TRANSFER_ARITHMETIC_H
#define TRANSVER_ANALYSIS_SHAPE_TRANSFER_ARITHMETIC_H

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

/// Any value of the scalar type T; of the bit-field Name, if it is one.
Value anyOf(Path &On, const clang::Type *T,
            const clang::ValueDecl *Name = nullptr);

/// N in a type with the values Into.
Linear wrap(Path &On, const Linear &N, Range Into);

/// A * B as mathematics has it.
Linear product(Path &On, const Linear &A, const Linear &B);

/// The numbers whose product N is, if it has just been computed so.
std::optional<std::pair<Linear, Linear>> factorsOf(const Path &On,
                                                   const Linear &N);

/// An operation that is neither a comparison nor an assignment, in the type T.
Linear compute(Path &On, clang::BinaryOperatorKind Op, const Linear &A,
               const Linear &B, const clang::Type *T);

/// How a comparison of Difference with 0 comes out on this path.
bool decideComparison(Path &On, clang::BinaryOperatorKind Op,
                      const Linear &Difference);

} // namespace transver::shape

#endif
