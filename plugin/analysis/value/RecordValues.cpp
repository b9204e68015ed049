//===- RecordValues.cpp - Recording of operand values ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/FunctionIntervals.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {

/// Returns true if \p E has a subtraction, which in `container_of` can turn a
/// non-null pointer into null.
static bool subtractsFromPointer(const Expr *E) {
  return anyIn(E, [](const Stmt *S) {
    const auto *B = dyn_cast<BinaryOperator>(S);
    return B && B->getOpcode() == BO_Sub && B->getType()->isPointerType();
  });
}

/// Records the value of \p E if it is a tracked variable
/// or a call, or computes a pointer, possibly inside casts.
static void recordValue(const Expr *E, const IntervalTransfer &Values,
                        const ValueState &S, bool InModel, KnownValues &Known) {
  const CastExpr *Innermost = nullptr;
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *Cast = dyn_cast<CastExpr>(E))
      E = (Innermost = Cast)->getSubExpr();
    else if (const auto *Full = dyn_cast<FullExpr>(E))
      E = Full->getSubExpr();
    else
      break;
  }
  const bool IsCall = isa<CallExpr>(E);
  const bool IsArray =
      Innermost && Innermost->getCastKind() == CK_ArrayToPointerDecay;
  AbstractValue Value;
  if (IsCall)
    Value = Values.valueOf(E, S);
  else if (IsArray || (E->getType()->isPointerType() && !E->isLValue() &&
                       (InModel || !subtractsFromPointer(E))))
    Value = {Values.valueOf(IsArray ? Innermost : E, S).Low > 0, AnyValue.High};
  else if (Values.isTracked(E))
    Value = Values.evaluateLoad(E, S);
  else
    return;
  // This interval does not cover a type of more than 64 bits.
  if (E->getType()->isIntegerType() &&
      !Values.typeOf(E).convert({0, 0}).isExact())
    return;
  constexpr unsigned Bits = Interval::IntervalBits;
  const Interval Current = {asAPInt(Value.Low).sext(Bits),
                            asAPInt(Value.High).sext(Bits)};
  if (E->getType()->isPointerType()) {
    // An expression may be an operand of several edges; a fact must hold at all
    // of them.
    if (Value.IsString && Value.Low > 0 && !Known.Intervals.count(E))
      (InModel && E->getType()->getPointeeType().isConstQualified()
           ? Known.ModelStrings
           : Known.Strings)
          .insert(E);
    else if (!Value.IsString || Value.Low <= 0)
      Known.Strings.erase(E), Known.ModelStrings.erase(E);
    uint64_t &Capacity =
        Known.Capacity.try_emplace(E, Value.Capacity).first->second;
    Capacity = std::min(Capacity, Value.Capacity);
  }
  auto [At, IsNew] = Known.Intervals.try_emplace(E, Current);
  if (!IsNew)
    At->second = interval::join(At->second, Current);
}

void recordOperands(const Edge &E, const IntervalTransfer &Values,
                    const ValueState &S, bool InModel, KnownValues &Known) {
  if (E.Op.K == Operation::Kind::Declare)
    if (const auto *Array = dyn_cast<VariableArrayType>(E.Op.Var->getType());
        Array && Array->getSizeExpr() &&
        !Array->getElementType()->isVariablyModifiedType() &&
        namedVariable(Array->getSizeExpr()->IgnoreImpCasts()))
      recordValue(Array->getSizeExpr(), Values, S, InModel, Known);
  if (E.Op.K == Operation::Kind::Return || !E.Op.Node)
    return;
  const auto *Operation = dyn_cast<Expr>(E.Op.Node);
  // `&a[i]` is one operation.
  if (const Expr *Object = operandOf(E.Op.Node, UO_AddrOf);
      Object && isa<ArraySubscriptExpr>(Object->IgnoreParens()))
    Operation = Object->IgnoreParens();
  if (Operation)
    for (const Stmt *Child : Operation->children())
      if (const auto *Operand = dyn_cast_or_null<Expr>(Child))
        recordValue(Operand, Values, S, InModel, Known);
}

} // namespace transver
