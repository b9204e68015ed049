//===- IntervalArithmetic.cpp - Arithmetic on intervals -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/IntervalArithmetic.h"
#include "llvm/IR/ConstantRange.h"

namespace transver::interval::detail {

Bounds onConstantRanges(clang::BinaryOperatorKind Op, const Bounds &L,
                        const Bounds &R) {
  const llvm::ConstantRange Left(L.first, L.second + 1),
      Right(R.first, R.second + 1);
  const llvm::ConstantRange Result = Op == clang::BO_Div   ? Left.sdiv(Right)
                                     : Op == clang::BO_Rem ? Left.srem(Right)
                                                           : Left.ashr(Right);
  assert(!Result.isEmptySet() && "the operation is always undefined");
  return {Result.getSignedMin(), Result.getSignedMax()};
}

} // namespace transver::interval::detail
