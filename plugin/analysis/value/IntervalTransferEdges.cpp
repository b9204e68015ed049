//===- IntervalTransferEdges.cpp - Interval transfer of CFA edges ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "support/Compat.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ast/LValue.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

/// Refines \p S with the fact that the value of \p E is in \p Allowed. Returns
/// false if that is impossible.
static bool constrain(const IntervalTransfer &Values, const Expr *E,
                      AbstractValue Allowed, ValueState &S) {
  if (Allowed.Low > Allowed.High)
    return false;
  const auto Keep = [&](int Slot, AbstractValue Allowed) {
    if (Slot < 0)
      return true;
    S[Slot].Low = std::max(S[Slot].Low, Allowed.Low);
    S[Slot].High = std::min(S[Slot].High, Allowed.High);
    return S[Slot].Low <= S[Slot].High;
  };
  for (;;) {
    E = E->IgnoreParens();
    if (const int Slot = Values.pathSlotOf(E); Slot >= 0)
      return Keep(Slot, {Allowed.Low > 0, AnyValue.High});
    if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      const Expr *Sub = Cast->getSubExpr();
      const CastKind K = Cast->getCastKind();
      const bool IsSame =
          K == CK_LValueToRValue || K == CK_NoOp ||
          (K == CK_BitCast && Sub->getType()->isPointerType()) ||
          (K == CK_IntegralCast && Values.resultOf(Cast, S).isExact());
      if (!IsSame)
        return true;
      E = Sub;
      continue;
    }
    if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      const int Slot = U->isIncrementDecrementOp()
                           ? Values.valueSlotOf(U->getSubExpr())
                           : -1;
      if (Slot < 0)
        return true;
      if (U->isPrefix())
        return Keep(Slot, Allowed);
      // Allowed constrains the value before the `++` or `--`. Shift it to
      // the new value, unless the variable may have wrapped around.
      const Wide By = U->isIncrementOp() ? 1 : -1;
      const IntResult After = Values.typeOf(U).apply(BO_Add, Allowed, {By, By});
      if (U->isIncrementOp() ? After.MayOverflow : After.MayUnderflow)
        return true;
      return Keep(Slot, {Allowed.Low + By, Allowed.High + By});
    }
    if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      if (B->isAssignmentOp())
        return Keep(Values.valueSlotOf(B->getLHS()), Allowed);
      // From `i * i <= n`, derive that |i| is at most the square root of n,
      // provided that the product cannot wrap around.
      if (B->getOpcode() == BO_Mul) {
        const int Slot = Values.valueSlotOf(B->getLHS()->IgnoreParenImpCasts());
        if (Slot < 0 || Allowed.High < 0 ||
            Slot != Values.valueSlotOf(B->getRHS()->IgnoreParenImpCasts()))
          return true;
        if (!Values.resultOf(B, S).isExact())
          return true;
        Wide Root = 0;
        for (Wide Bit = (Wide)1 << 32; Bit; Bit >>= 1)
          if ((Root + Bit) * (Root + Bit) <= Allowed.High)
            Root += Bit;
        return Keep(Slot, {-Root, Root});
      }
      // From a bound on `i + c` or `i - c` with a constant c, derive one on i.
      if (B->getOpcode() != BO_Add && B->getOpcode() != BO_Sub)
        return true;
      const AbstractValue Right = Values.valueOf(B->getRHS(), S);
      if (Right.Low != Right.High || !Values.resultOf(B, S).isExact())
        return true;
      const Wide By = B->getOpcode() == BO_Add ? Right.Low : -Right.Low;
      Allowed = {Allowed.Low - By, Allowed.High - By};
      E = B->getLHS();
      continue;
    }
    return Keep(Values.valueSlotOf(E), Allowed);
  }
}

/// Assumes that \p Pointer, which is dereferenced, is not null. If it is always
/// null, the edge stays feasible so that the access itself is still checked.
static bool assumeDereferenced(const IntervalTransfer &Values,
                               const Expr *Pointer, ValueState &S) {
  return Values.valueOf(Pointer, S).isNull() ||
         constrain(Values, Pointer, {1, AnyValue.High}, S);
}

bool assume(const IntervalTransfer &Values, const Expr *E, bool Truth,
            ValueState &S) {
  E = E->IgnoreParens();
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    if (Cast->getCastKind() == CK_IntegralToBoolean ||
        Cast->getCastKind() == CK_PointerToBoolean ||
        Cast->getCastKind() == CK_NoOp)
      return assume(Values, Cast->getSubExpr(), Truth, S);
  const auto IsNumber = [](const Expr *E) {
    return E->getType()->isIntegralOrEnumerationType() ||
           E->getType()->isPointerType();
  };
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B || !B->isComparisonOp()) {
    if (!IsNumber(E))
      return true;
    const AbstractValue Value = Values.valueOf(E, S);
    if (!Truth)
      return Value.Low <= 0 && Value.High >= 0 &&
             constrain(Values, E, {0, 0}, S);
    if (Value.Low == 0 && Value.High == 0)
      return false;
    return constrain(
        Values, E,
        {Value.Low == 0 ? 1 : Value.Low, Value.High == 0 ? -1 : Value.High}, S);
  }
  const Expr *L = B->getLHS(), *R = B->getRHS();
  if (!IsNumber(L) || !IsNumber(R))
    return true;
  BinaryOperatorKind K = B->getOpcode();
  if (!Truth)
    K = BinaryOperator::negateComparisonOp(K);
  // Only the nullness of pointers is tracked, so their order gives no
  // information.
  const AbstractValue A = Values.valueOf(L, S), C = Values.valueOf(R, S);
  if (L->getType()->isPointerType() && K != BO_EQ && K != BO_NE)
    return true;
  const auto Both = [&](AbstractValue OfLeft, AbstractValue OfRight) {
    if (std::max(OfLeft.Low, A.Low) >= 0)
      if (const int Line = Values.slotOf(getlineBuffer(L));
          Line >= 0 && !R->HasSideEffects(getlineBuffer(L)->getASTContext()))
        S[Line].Low = std::max<Wide>(S[Line].Low, 1);
    return OfLeft.Low <= A.High && OfLeft.High >= A.Low &&
           OfRight.Low <= C.High && OfRight.High >= C.Low &&
           constrain(Values, L, OfLeft, S) && constrain(Values, R, OfRight, S);
  };
  // Record a comparison `i < argc`, which shows that `argv[i]` is not null.
  const Expr *Less = K == BO_LT ? L : K == BO_GT ? R : nullptr;
  const Expr *More = K == BO_LT ? R : L;
  if (const int Slot =
          Less ? Values.valueSlotOf(Less->IgnoreParenImpCasts()) : -1;
      Slot >= 0 && Values.Arguments.Argc &&
      namedVariable(More->IgnoreParenImpCasts()) == Values.Arguments.Argc)
    S[Slot].IsBelowArgc = true;
  switch (K) {
  case BO_LT:
    return Both({AnyValue.Low, C.High - 1}, {A.Low + 1, AnyValue.High});
  case BO_LE:
    return Both({AnyValue.Low, C.High}, {A.Low, AnyValue.High});
  case BO_GT:
    return Both({C.Low + 1, AnyValue.High}, {AnyValue.Low, A.High - 1});
  case BO_GE:
    return Both({C.Low, AnyValue.High}, {AnyValue.Low, A.High});
  case BO_EQ:
    return Both(C, A);
  case BO_NE: {
    const auto Without = [](AbstractValue All, const AbstractValue &Point) {
      if (Point.Low == Point.High) {
        All.Low += All.Low == Point.Low;
        All.High -= All.High == Point.High;
      }
      return All;
    };
    return Both(Without(A, C), Without(C, A));
  }
  default:
    return true;
  }
}

/// Returns true if \p Call writes no pointer and no variable of the program.
static bool preservesPointers(const CallExpr &Call) {
  const FunctionDecl *F = libraryCallee(Call);
  if (!F || Call.getType()->isVoidType()) // As for va_start().
    return false;
  return externalOf(*F) == External::Pure ||
         (externalOf(*F) == External::Output && !outputMayWrite(Call));
}

void IntervalTransfer::invalidatePaths(const Operation &Op,
                                       ValueState &S) const {
  const auto Invalidate = [&](auto IsAffected) {
    for (unsigned I = 0; I < Paths.size(); ++I)
      if (IsAffected(Paths[I]))
        S[Slots.size() + I].Low = 0;
  };
  const auto Write = [&](int Slot) {
    Invalidate([&](const AccessPath &Path) {
      return Slot < 0 || llvm::is_contained(Path.Inputs, Slot);
    });
  };
  if (Op.K == Operation::Kind::Declare) {
    Write(slotOf(Op.Var));
  } else if (Op.K == Operation::Kind::Evaluate && targetOf(Op.Node)) {
    Write(slotOf(targetOf(Op.Node)));
  } else if (Op.K == Operation::Kind::Call) {
    const bool IsHarmless = !InModel && !Globals.HasCallbacks &&
                            !Globals.KeepsBuffers &&
                            preservesPointers(*cast<CallExpr>(Op.Node));
    // Even a harmless call may set errno, which may be an index.
    Invalidate(
        [&](const AccessPath &Path) { return !IsHarmless || Path.IsNested; });
  }
}

bool IntervalTransfer::apply(const Edge &E, ValueState &S) const {
  if (Paths.empty())
    return applyToVariables(E, S);
  const Expr *Target =
      E.Op.K == Operation::Kind::Evaluate ? targetOf(E.Op.Node) : nullptr;
  const int Slot = Target ? pathSlotOf(Target) : -1;
  bool StoresNonNull = false;
  if (Slot >= 0 && !Paths[Slot - Slots.size()].IsNested) {
    const auto *B = dyn_cast<BinaryOperator>(E.Op.Node);
    const auto *U = dyn_cast<UnaryOperator>(E.Op.Node);
    StoresNonNull = B && B->getOpcode() == BO_Assign
                        ? valueOf(B->getRHS(), S).Low > 0
                        : U && U->isIncrementOp() && S[Slot].Low > 0;
  }
  if (!applyToVariables(E, S))
    return false;
  invalidatePaths(E.Op, S);
  if (StoresNonNull)
    S[Slot].Low = 1;
  return true;
}

bool IntervalTransfer::applyToVariables(const Edge &E, ValueState &S) const {
  const Operation &Op = E.Op;
  switch (Op.K) {
  case Operation::Kind::Declare: {
    const int Slot = slotOf(Op.Var);
    if (Slot < 0)
      return true;
    const Expr *Init = Op.Var->getInit();
    S[Slot] = Init && !isa<InitListExpr>(Init)
                  ? fitToType(valueOf(Init, S), Op.Var->getType(), Context)
                  : rangeOf(Op.Var->getType());
    return true;
  }
  case Operation::Kind::Assume: {
    if (const auto *Condition = dyn_cast<Expr>(Op.Node))
      return assume(*this, Condition, Op.Truth, S);
    const auto *Chosen = dyn_cast_or_null<CaseStmt>(Op.Case);
    if (!Chosen)
      return true;
    const AbstractValue Low = valueOf(Chosen->getLHS(), S),
                        High = Chosen->getRHS() ? valueOf(Chosen->getRHS(), S)
                                                : Low;
    return constrain(*this, cast<SwitchStmt>(Op.Node)->getCond(),
                     {Low.Low, High.High}, S);
  }
  case Operation::Kind::Call: {
    const auto *Call = cast<CallExpr>(Op.Node);
    if (const FunctionDecl *F = Call->getDirectCallee();
        F && Globals.NeverReturn.count(F->getCanonicalDecl()))
      return false;
    for (const VarDecl *V : TrackedGlobals)
      if (mayChange(*Call, *V))
        S[Slots.lookup(V)] = Globals.Mutable.find(V)->second.Invariant;
    if (const int End = slotOf(endPointerVariable(*Call)); End >= 0)
      S[End] = setsEndPointer(*Call, S) ? AbstractValue{1, AnyValue.High}
                                        : rangeOf(End);
    else
      for (const Expr *Argument : Call->arguments())
        if (const int Borrowed = slotOf(addressedVariable(Argument));
            Borrowed >= 0)
          S[Borrowed] = rangeOf(Borrowed);
    return true;
  }
  case Operation::Kind::Evaluate:
    break;
  default:
    return true;
  }
  if (isa<AsmStmt>(Op.Node)) {
    for (unsigned I = 0; I < S.size(); ++I)
      S[I] = rangeOf(Types[I]);
    return true;
  }
  if (const auto *B = dyn_cast<BinaryOperator>(Op.Node)) {
    if (plainOpcode(*B) == BO_Div || plainOpcode(*B) == BO_Rem)
      if (B->getRHS()->getType()->isIntegerType() &&
          valueOf(B->getRHS(), S).Low == 0 &&
          !constrain(*this, B->getRHS(), {1, AnyValue.High}, S))
        return false;
    const int Slot = B->isAssignmentOp() ? slotOf(B->getLHS()) : -1;
    if (Slot < 0)
      return true;
    const QualType T = Types[Slot];
    const auto *Compound = dyn_cast<CompoundAssignOperator>(B);
    if (!Compound) {
      S[Slot] = fitToType(valueOf(B->getRHS(), S), T, Context);
    } else if (T->isPointerType()) {
      S[Slot] = addOffset(S[Slot], AnyValue, T->getPointeeType());
    } else {
      const QualType In = Compound->getComputationResultType();
      const AbstractValue Left =
          fitToType(S[Slot], Compound->getComputationLHSType(), Context);
      S[Slot] =
          In->isIntegralOrEnumerationType() &&
                  B->getRHS()->getType()->isIntegralOrEnumerationType()
              ? fitToType(evaluateBinary(plainOpcode(*B), Left,
                                         valueOf(B->getRHS(), S), In, Context),
                          T, Context)
              : rangeOf(T);
    }
    return true;
  }
  if (const auto *U = dyn_cast<UnaryOperator>(Op.Node)) {
    if (U->getOpcode() == UO_Deref && !Op.IsPlaceOnly &&
        !U->getType()->isFunctionType() &&
        !assumeDereferenced(*this, U->getSubExpr(), S))
      return false;
    const int Slot = U->isIncrementDecrementOp() ? slotOf(U->getSubExpr()) : -1;
    if (Slot < 0)
      return true;
    const QualType T = Types[Slot];
    const Wide By = U->isIncrementOp() ? 1 : -1;
    if (T->isPointerType())
      S[Slot] = addOffset(S[Slot], AnyValue, T->getPointeeType());
    else
      S[Slot] = evaluateBinary(BO_Add, S[Slot], {By, By}, T, Context);
    return true;
  }
  if (Op.IsPlaceOnly)
    return true;
  if (const auto *Member = dyn_cast<MemberExpr>(Op.Node))
    if (const Expr *Pointer = selectionOf(Member).Pointer)
      return assumeDereferenced(*this, Pointer, S);
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(Op.Node))
    return assumeDereferenced(*this, Element->getBase(), S);
  return true;
}

} // namespace transver
