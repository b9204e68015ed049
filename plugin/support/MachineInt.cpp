//===- MachineInt.cpp - Arithmetic in C's integer types -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/MachineInt.h"
#include "clang/Basic/TargetInfo.h"

using namespace clang;

namespace transver {

MachineInt::MachineInt(QualType T, const ASTContext &Context)
    : MachineInt(T->isIntegralOrEnumerationType() ? Context.getIntWidth(T)
                                                  : MaxWidth + 1,
                 T->isSignedIntegerOrEnumerationType()) {
  // A narrower type is promoted, and the result is converted back.
  IsOverflowUndefined = IsSigned &&
                        Width >= Context.getTargetInfo().getIntWidth() &&
                        !Context.getLangOpts().isSignedOverflowDefined();
}

WideInterval MachineInt::range() const {
  const Wide Count = Wide(1) << std::min(Width, MaxWidth);
  if (Width > MaxWidth)
    return {-Count, Count};
  return IsSigned ? WideInterval{-Count / 2, Count / 2 - 1}
                  : WideInterval{0, Count - 1};
}

IntResult MachineInt::convert(WideInterval Value) const {
  assert(interval::isValid(Value) && "empty interval");
  if (Width > MaxWidth)
    return unknown();
  const WideInterval All = range();
  const bool IsBelow = Value.Low<All.Low, IsAbove = Value.High> All.High;
  return {IsBelow || IsAbove ? All : Value, IsBelow, IsAbove};
}

IntResult MachineInt::apply(BinaryOperatorKind Op, WideInterval L,
                            WideInterval R) const {
  // The mathematical result must fit in Wide.
  constexpr WideInterval Small = {-(Wide(1) << 62), Wide(1) << 62};
  if (Width > MaxWidth || (Op == BO_Shl && !interval::leq(L, Small)) ||
      (Op == BO_Mul && !interval::leq(L, Small) && !interval::leq(R, Small)))
    return unknown();
  const std::optional<WideInterval> Exact = interval::apply(Op, L, R, Width);
  return Exact ? convert(*Exact) : unknown();
}

} // namespace transver
