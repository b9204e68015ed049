//===- Outcomes.cpp - Initialization that depends on a result -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/init/Outcomes.h"
#include "support/Compat.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if `x Op Number` holds for some value x of \p O. The limits of
/// int64_t stand for no bound.
bool canBe(const Outcome &O, BinaryOperatorKind Op, int64_t Number) {
  switch (Op) {
  case BO_EQ:
    return O.Low <= Number && Number <= O.High;
  case BO_NE:
    return O.Low != Number || O.High != Number;
  case BO_LT:
    return O.Low < Number || O.Low == INT64_MIN;
  case BO_LE:
    return O.Low <= Number;
  case BO_GT:
    return O.High > Number || O.High == INT64_MAX;
  case BO_GE:
    return O.High >= Number;
  default:
    return true;
  }
}

} // namespace

llvm::BitVector writtenIf(const Outcomes &All, bool Truth, unsigned Leaves) {
  llvm::BitVector Written(Leaves, true);
  for (const Outcome &O : All)
    if (canBe(O, Truth ? BO_NE : BO_EQ, 0))
      Written &= O.Written;
  return Written;
}

Outcomes compared(const Outcomes &All, BinaryOperatorKind Op, int64_t Number) {
  Outcomes Result;
  for (const Outcome &O : All) {
    if (canBe(O, Op, Number))
      Result.push_back({1, 1, O.Written});
    if (canBe(O, BinaryOperator::negateComparisonOp(Op), Number))
      Result.push_back({0, 0, O.Written});
  }
  return Result;
}

Outcomes converted(Outcomes All, QualType T, const ASTContext &Context) {
  if (T->isBooleanType())
    return compared(All, BO_NE, 0);
  if (T->isPointerType())
    return All;
  int64_t Low = INT64_MIN, High = INT64_MAX;
  if (T->isIntegralOrEnumerationType() && Context.getIntWidth(T) <= 64) {
    const unsigned Bits = Context.getIntWidth(T);
    const bool IsSigned = T->isSignedIntegerOrEnumerationType();
    if (IsSigned && Bits < 64)
      Low = -(int64_t(1) << (Bits - 1)), High = -Low - 1;
    else if (!IsSigned)
      Low = 0, High = Bits < 64 ? (int64_t(1) << Bits) - 1 : INT64_MAX;
  } else {
    Low = 1, High = 0; // An empty interval: no value is preserved.
  }
  for (Outcome &O : All)
    if (O.Low < Low || O.High > High)
      O.Low = INT64_MIN, O.High = INT64_MAX, O.Parameter = -1;
  return All;
}

bool isConstant(const Expr &E, const ASTContext &Context, int64_t &Value) {
  const Expr *Number = &E;
  if (E.getType()->isPointerType()) {
    Number = E.IgnoreParenCasts();
    if (!Number->getType()->isIntegerType())
      return false;
  }
  llvm::APSInt Result;
  if (!Number->getType()->isIntegralOrEnumerationType() ||
      !compat::evaluateInt(*Number, Context, Result) ||
      Result.getBitWidth() > 64 ||
      (Result.isUnsigned() && Result.getActiveBits() > 63))
    return false;
  Value = Result.getExtValue();
  return !E.getType()->isPointerType() || Value == 0;
}

} // namespace transver
