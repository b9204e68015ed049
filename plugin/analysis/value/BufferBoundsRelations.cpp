//===- BufferBoundsRelations.cpp - Relations of indices to pointers -------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/BufferBoundsState.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver::bounds {

int TrackedVars::columnOf(const Expr *Pointer) const {
  const auto *Cast = dyn_cast<ImplicitCastExpr>(Pointer->IgnoreParens());
  if (!Cast || (Cast->getCastKind() != CK_LValueToRValue &&
                Cast->getCastKind() != CK_ArrayToPointerDecay))
    return -1;
  const auto Found = ColumnOf.find(variableAt(Cast->getSubExpr()));
  return Found == ColumnOf.end() ? -1 : int(Found->second);
}
int TrackedVars::rowOf(const VarDecl *V) const {
  const auto Found = V ? RowOf.find(V) : RowOf.end();
  return Found == RowOf.end() ? -1 : int(Found->second);
}

/// Returns \p E without the casts that preserve its value.
const Expr *Evaluator::stripValueCasts(const Expr *E) const {
  for (;;) {
    E = E->IgnoreParens();
    const auto *Cast = dyn_cast<CastExpr>(E);
    if (!Cast || (Cast->getCastKind() != CK_LValueToRValue &&
                  Cast->getCastKind() != CK_NoOp &&
                  Cast->getCastKind() != CK_IntegralCast))
      return E;
    if (Cast->getCastKind() == CK_IntegralCast && !resultOf(Cast).isExact())
      return E;
    E = Cast->getSubExpr();
  }
}

uint8_t Evaluator::signOf(const Expr *E) const {
  E = E->IgnoreParens();
  const AbstractValue Value = range(E);
  if (Value.Low >= 0)
    return Value.Low > 0 ? IsPositive : IsNonNegative;
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    if (Cast->getCastKind() == CK_LValueToRValue) {
      const int Row = Vars.rowAt(Sub);
      return Row < 0 ? 0 : S.cell(Row, Vars.Pointers.size());
    }
    return Cast->getCastKind() == CK_IntegralCast && !resultOf(Cast).MayOverflow
               ? signOf(Sub)
               : 0;
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    const int Row =
        U->isIncrementDecrementOp() ? Vars.rowAt(U->getSubExpr()) : -1;
    const Bounds After = Row < 0 ? 0 : S.cell(Row, Vars.Pointers.size());
    return U->isPrefix()                                      ? After
           : U->isIncrementOp() && implies(After, IsPositive) ? IsNonNegative
                                                              : 0;
  }
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B || !Values.typeOf(E).isOverflowUndefined())
    return 0;
  const auto Both = [&] { // Returns the sign facts that both operands have.
    return uint8_t(signOf(B->getLHS()) & signOf(B->getRHS()));
  };
  switch (B->getOpcode()) {
  case BO_Add:
  case BO_Mul:
    return Both();
  case BO_Div:
  case BO_Rem:
  case BO_Shr:
    return Both() & IsNonNegative;
  default:
    return 0;
  }
}

bool Evaluator::isNonNegative(const Expr *E) const {
  return implies(signOf(E), IsNonNegative);
}

/// Returns the known relations, such as `E < size(p)`, between the integer
/// expression \p E and the pointer p in column \p Column of the state.
uint8_t Evaluator::relationOf(const Expr *E, unsigned Column) const {
  E = E->IgnoreParens();
  const AbstractValue Value = range(E);
  Bounds Known = 0;
  // A relation that holds for a value also holds for all smaller values.
  if (Value.High < 8)
    Known = addOffset(S.cell(Zero, Column), std::max<Wide>(Value.High, -1));
  const QualType To = Vars.Pointers[Column]->getType();
  const Wide Count = S.Infos[Column].Capacity /
                     (To->isPointerType() ? pointeeSizeOf(To, Context) : 1);
  const Wide Limit = Count ? upperBound(E) : 0;
  if (Count)
    Known |= Limit < Count ? BelowSize : Limit == Count ? AtMostSize : 0;
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    if (Cast->getCastKind() == CK_LValueToRValue) {
      const int Row = Vars.rowAt(Sub);
      return Row < 0 ? Known : Known | S.cell(Row, Column);
    }
    if ((Cast->getCastKind() == CK_IntegralCast ||
         Cast->getCastKind() == CK_NoOp) &&
        !resultOf(Cast).MayUnderflow)
      return Known | relationOf(Sub, Column);
    return Known;
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    const int Row =
        U->isIncrementDecrementOp() ? Vars.rowAt(U->getSubExpr()) : -1;
    if (Row < 0)
      return Known;
    const Bounds After = S.cell(Row, Column);
    if (U->isPrefix())
      return Known | After;
    if (U->isDecrementOp())
      return Known | plusOne(After);
    return mayWrap(U) ? Known : Known | minusOne(After);
  }
  if (const auto *Choice = dyn_cast<ConditionalOperator>(E)) {
    State True = S, False = S;
    if (!Choice->HasSideEffects(Context)) {
      Transfer(*this, True).assume(Choice->getCond(), true);
      Transfer(*this, False).assume(Choice->getCond(), false);
    }
    return Known |
           (Evaluator(Vars, True, V).relationOf(Choice->getTrueExpr(), Column) &
            Evaluator(Vars, False, V)
                .relationOf(Choice->getFalseExpr(), Column));
  }
  if (const auto *Call = dyn_cast<CallExpr>(E)) {
    if (Vars.isCall(E, Trait::MeasuresString) && Call->getNumArgs() &&
        Vars.columnOf(asPointer(Call->getArg(0), Context)) == int(Column))
      Known |= implies(S.cell(Zero, Column), AtMostLength) ? AtMostLength : 0;
    if (Vars.isCall(E, Trait::ReturnsBetweenArgs) && Call->getNumArgs() == 2)
      Known |= relationOf(Call->getArg(0), Column) &
               relationOf(Call->getArg(1), Column);
    if (const Expr *Limit =
            Values.isClobbered(E) ? nullptr : resultLimitOf(*Call))
      Known |= relationOf(Limit, Column);
    return Known;
  }
  const auto *B = dyn_cast<BinaryOperator>(E);
  return B ? Known | relationOfBinary(B, Column) : Known;
}

/// Returns the relations between the result of \p B and the pointer in column
/// \p Column that follow from the relations of the operands of \p B.
Bounds Evaluator::relationOfBinary(const BinaryOperator *B,
                                   unsigned Column) const {
  Bounds Known = 0;
  if (!B->getLHS()->getType()->isIntegralOrEnumerationType() ||
      !B->getRHS()->getType()->isIntegralOrEnumerationType())
    return Known;
  const Expr *L = B->getLHS(), *R = B->getRHS();
  // A store to a bit-field converts its value without a cast.
  if (B->getOpcode() == BO_Comma ||
      (B->getOpcode() == BO_Assign && !L->refersToBitField())) {
    const int Row = B->getOpcode() == BO_Assign ? Vars.rowAt(L) : -1;
    return Row < 0 ? relationOf(R, Column) : S.cell(Row, Column);
  }
  if (B->isAssignmentOp() || B->isComparisonOp() || B->isLogicalOp())
    return Known;
  // A side effect in one operand may change a string that the other one
  // measured.
  const Bounds Mask = B->HasSideEffects(Context) ? BelowSize : All;
  const auto OfPart = [&](const Expr *Part) -> Bounds {
    return relationOf(Part, Column) & Mask;
  };
  const AbstractValue Left = range(L), Right = range(R);
  switch (B->getOpcode()) {
  case BO_Add:
    if (Right.Low == Right.High && Right.Low >= 0)
      Known |= addOffset(OfPart(L), Right.Low);
    if (Left.Low == Left.High && Left.Low >= 0)
      Known |= addOffset(OfPart(R), Left.Low);
    if (const Expr *Other = Values.matchMidpoint(*B, V))
      Known |= OfPart(L) & minusOne(OfPart(Other));
    return Known;
  case BO_Sub: {
    if (Right.Low < 0 || mayWrapUpward(B))
      return Known;
    const Bounds From = OfPart(L);
    return Known | From | (Right.Low > 0 ? minusOne(From) : 0);
  }
  case BO_Div:
  case BO_Shr:
    if (const auto *Sum = dyn_cast<BinaryOperator>(stripValueCasts(L));
        Sum && Sum->getOpcode() == BO_Add && !mayWrapUpward(Sum) &&
        Left.Low >= 0 && Right.Low >= (B->getOpcode() == BO_Div ? 2 : 1))
      Known |= (OfPart(Sum->getLHS()) & minusOne(OfPart(Sum->getRHS()))) |
               (minusOne(OfPart(Sum->getLHS())) & OfPart(Sum->getRHS()));
    if (Left.Low >= 0 && Right.Low >= (B->getOpcode() == BO_Div ? 1 : 0))
      Known |= OfPart(L);
    return Known;
  case BO_Rem:
    if (Right.Low > 0)
      Known |= minusOne(OfPart(R));
    if (Left.Low >= 0)
      Known |= OfPart(L);
    return Known;
  default:
    return Known;
  }
}

/// Returns the known relations, such as `Index < size(Pointer)`, between \p
/// Index and the buffer that \p Pointer points to. A null \p Index stands for
/// 0.
uint8_t Evaluator::relationAt(const Expr *Pointer, const Expr *Index) const {
  Pointer = asPointer(Pointer, Context);
  const uint64_t Size = pointeeSizeOf(Pointer->getType(), Context);
  if (!Size)
    return 0;
  const AbstractValue Where = range(Pointer);
  const AbstractValue By = Index ? range(Index) : AbstractValue{0, 0};
  const PointerInfo Facts = pointerInfo(Pointer);
  const Wide Count = Facts.Capacity / Size;
  Bounds Known = By.High < Count             ? BelowSize
                 : Count && By.High == Count ? AtMostSize
                                             : 0;
  if ((Where.IsString || Facts.isString()) && By.isNull() &&
      Pointer->getType()->getPointeeType()->isCharType())
    Known |= AtMostLength;
  const auto OfSum = [&](const Expr *From, const Expr *Offset) -> Bounds {
    const AbstractValue Offsets = range(Offset);
    if (Offsets.Low < 0)
      return 0;
    if (!Index)
      return relationAt(From, Offset);
    // The pointer is `p + n` and the index is `size - n`.
    if (const auto *Rest = dyn_cast<BinaryOperator>(stripValueCasts(Index));
        Rest && Rest->getOpcode() == BO_Sub && By.Low >= 0 &&
        range(Rest->getLHS()).Low >= range(Rest->getRHS()).High &&
        Vars.rowAt(stripValueCasts(Offset)) >= 0 &&
        Vars.variableAt(stripValueCasts(Offset)) ==
            Vars.variableAt(stripValueCasts(Rest->getRHS())))
      return relationAt(From, Rest->getLHS());
    return By.Low == By.High && By.Low >= 0
               ? addOffset(relationAt(From, Offset), By.Low)
           : Offsets.Low == Offsets.High
               ? addOffset(relationAt(From, Index), Offsets.Low)
               : 0;
  };
  if (const int Column = Vars.columnOf(Pointer); Column >= 0)
    return Known | (Index ? relationOf(Index, Column) : S.cell(Zero, Column));
  if (const auto *U = dyn_cast<UnaryOperator>(Pointer)) {
    if (U->getOpcode() == UO_AddrOf) {
      const auto *Element =
          dyn_cast<ArraySubscriptExpr>(U->getSubExpr()->IgnoreParens());
      return Element ? Known | OfSum(Element->getBase(), Element->getIdx())
                     : Known;
    }
    const auto Found = Vars.ColumnOf.find(Vars.variableAt(U->getSubExpr()));
    if (!U->isIncrementOp() || Found == Vars.ColumnOf.end() || Index)
      return Known;
    const Bounds After = S.cell(Zero, Found->second);
    return Known | (U->isPrefix() ? After : minusOne(After));
  }
  if (const auto *B = dyn_cast<BinaryOperator>(Pointer)) {
    if (B->getOpcode() == BO_Add)
      return Known | (B->getLHS()->getType()->isPointerType()
                          ? OfSum(B->getLHS(), B->getRHS())
                          : OfSum(B->getRHS(), B->getLHS()));
    if (B->getOpcode() == BO_Comma)
      return Known | relationAt(B->getRHS(), Index);
    const auto Found = B->getOpcode() == BO_Assign
                           ? Vars.ColumnOf.find(Vars.variableAt(B->getLHS()))
                           : Vars.ColumnOf.end();
    return Found == Vars.ColumnOf.end() ? Known
           : Index ? Known | relationOf(Index, Found->second)
                   : Known | S.cell(Zero, Found->second);
  }
  if (const auto *Choice = dyn_cast<ConditionalOperator>(Pointer)) {
    // A null branch satisfies all relations; null dereferences are checked
    // separately.
    const auto Of = [&](const Expr *E) -> Bounds {
      return range(E).isNull() ? All : relationAt(E, Index);
    };
    return Known | (Of(Choice->getTrueExpr()) & Of(Choice->getFalseExpr()));
  }
  if (Vars.isCall(Pointer, Trait::SearchesString) && !Index) {
    const auto *Call = cast<CallExpr>(Pointer);
    if (!implies(relationAt(Call->getArg(0), nullptr), AtMostLength))
      return Known;
    const AbstractValue Found =
        Call->getNumArgs() > 1 && Call->getArg(1)->getType()->isIntegerType()
            ? range(Call->getArg(1))
            : AnyValue;
    // Outside [1, 127] the argument may convert to the null character, and
    // match the terminator.
    Known |= Found.leq({1, 127}) && !Vars.isCall(Pointer, Trait::ReturnsNonNull)
                 ? BelowLength
                 : AtMostLength;
  }
  return Known;
}

uint8_t Evaluator::flagsOf(const Expr *Pointer) const {
  Pointer = asPointer(Pointer, Context);
  const AbstractValue Where = range(Pointer);
  if (Where.isNull())
    return All;
  Bounds Known = Where.IsString   ? NeverFreed | IsStableString
                 : Where.Capacity ? NeverFreed
                                  : 0;
  if (const VarDecl *Array = decayedArray(Pointer))
    return Array->hasGlobalStorage() || IsArgument ||
                   Vars.Outermost.count(Array)
               ? NeverFreed
               : 0;
  if (const int Column = Vars.columnOf(Pointer); Column >= 0)
    return Known | S.cell(Flags, Column);
  if (const auto *U = dyn_cast<UnaryOperator>(Pointer)) {
    if (U->isIncrementDecrementOp()) {
      const auto Found = Vars.ColumnOf.find(Vars.variableAt(U->getSubExpr()));
      return Found == Vars.ColumnOf.end() ? 0 : S.cell(Flags, Found->second);
    }
    const auto *Element =
        dyn_cast<ArraySubscriptExpr>(U->getSubExpr()->IgnoreParens());
    return U->getOpcode() == UO_AddrOf && Element ? flagsOf(Element->getBase())
                                                  : Known;
  }
  if (const auto *B = dyn_cast<BinaryOperator>(Pointer); B && B->isAdditiveOp())
    return flagsOf(B->getLHS()->getType()->isPointerType() ? B->getLHS()
                                                           : B->getRHS());
  if (Vars.isCall(Pointer, Trait::SearchesString))
    return flagsOf(cast<CallExpr>(Pointer)->getArg(0));
  return Known;
}

bool Evaluator::isElement(const Expr *Pointer, const Expr *Index) const {
  return range(Pointer).Low > 0 && (!Index || isNonNegative(Index)) &&
         implies(relationAt(Pointer, Index), BelowSize);
}

/// Returns true if \p LValue lies within a live object.
bool Evaluator::isInBounds(const Expr *LValue) const {
  LValue = LValue->IgnoreParens();
  if (LValue->getType()->isRecordType() && Values.isClobbered(LValue))
    return false;
  if (const Selection Part = selectionOf(LValue); Part && !Part.Index)
    return Part.Whole ? isInBounds(Part.Whole)
                      : isElement(Part.Pointer, nullptr);
  const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue);
  if (!Element) {
    const auto *Name = dyn_cast<DeclRefExpr>(LValue);
    return isa<StringLiteral, CompoundLiteralExpr>(LValue) ||
           (Name && isa<VarDecl>(Name->getDecl()) &&
            !Name->getDecl()->isWeak());
  }
  const AbstractValue Index = range(Element->getIdx());
  const Expr *Base = Element->getBase()->IgnoreParens();
  const auto *Decay = dyn_cast<ImplicitCastExpr>(Base);
  if (Decay && Decay->getCastKind() == CK_ArrayToPointerDecay) {
    const auto *Array = dyn_cast_or_null<ConstantArrayType>(
        Decay->getSubExpr()->getType()->getAsArrayTypeUnsafe());
    if (Array && Index.Low >= 0 && isInBounds(Decay->getSubExpr()) &&
        Index.High < Wide(Array->getSize().getLimitedValue()))
      return true;
    if (Vars.columnOf(Base) < 0)
      return false;
  }
  // glibc's <ctype.h> table: `(*__ctype_b_loc())[c]`.
  if (const auto *Table = dyn_cast<UnaryOperator>(Base->IgnoreParenImpCasts());
      Table && Table->getOpcode() == UO_Deref &&
      Vars.isCall(Table->getSubExpr()->IgnoreParenImpCasts(),
                  Trait::CharacterTable))
    return Index.leq({-128, 255});
  return isElement(Base, Element->getIdx());
}

} // namespace transver::bounds
