//===- Fits.cpp - Overflow checks for integer operations ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Fits.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "clang/Basic/TargetInfo.h"

using namespace clang;
using llvm::APInt;

namespace transver {
namespace {

constexpr unsigned Bits = Interval::IntervalBits;

/// The binary operators, indexed by ArithKind.
constexpr BinaryOperatorKind ArithOpcodes[] = {BO_Add, BO_Sub, BO_Mul,
                                               BO_Div, BO_Rem, BO_Shl};

QualType promoted(const Expr *E, const ASTContext &Context) {
  QualType Field = Context.isPromotableBitField(const_cast<Expr *>(E));
  if (!Field.isNull())
    return bare(Field, Context);
  QualType T = bare(E->getType(), Context);
  return compat::isPromotable(T, Context)
             ? bare(Context.getPromotedIntegerType(T), Context)
             : T;
}

APInt wide(const llvm::APSInt &Value) {
  return Value.isSigned() ? Value.sextOrTrunc(Bits) : Value.zextOrTrunc(Bits);
}

Interval point(const APInt &Value) { return {Value, Value}; }

/// Computes the range of the bit-field that \p E denotes. Returns false if it
/// is not a bit-field.
bool bitFieldInterval(const Expr *E, const ASTContext &Context,
                      Interval &Result) {
  const FieldDecl *Field = E->getSourceBitField();
  if (!Field)
    return false;
  unsigned Width = compat::bitWidth(*Field, Context);
  if (Width == 0 || Width >= Bits)
    return false;
  Result = intervalOfBits(Width,
                          Field->getType()->isSignedIntegerOrEnumerationType());
  return true;
}

bool compute(const Expr *E, const ASTContext &Context, unsigned Depth,
             const KnownValues *Known, Interval &Result);

bool computeBinary(const BinaryOperator *B, const ASTContext &Context,
                   unsigned Depth, const KnownValues *Known, Interval &Result) {
  if (B->isComparisonOp() || B->isLogicalOp()) {
    Result = {APInt(Bits, 0), APInt(Bits, 1)};
    return true;
  }
  Interval L, R;
  if (B->getOpcode() == BO_Comma)
    return compute(B->getRHS(), Context, Depth - 1, Known, Result);
  if (B->isAssignmentOp() ||
      !compute(B->getLHS(), Context, Depth - 1, Known, L) ||
      !compute(B->getRHS(), Context, Depth - 1, Known, R))
    return false;
  const unsigned Width = Context.getIntWidth(B->getType());
  std::optional<Interval> Value =
      Width > 128 ? std::nullopt : interval::apply(B->getOpcode(), L, R, Width);
  if (Value)
    Result = std::move(*Value);
  return Value.has_value();
}

bool compute(const Expr *E, const ASTContext &Context, unsigned Depth,
             const KnownValues *Known, Interval &Result) {
  if (!E->getType()->isIntegralOrEnumerationType())
    return false;
  Interval TypeRange = intervalOfType(E->getType(), Context);
  Result = TypeRange;
  if (Depth == 0)
    return true;
  Interval Refined = TypeRange;
  bool Found = false;
  if (const auto *P = dyn_cast<ParenExpr>(E))
    return compute(P->getSubExpr(), Context, Depth, Known, Result);
  if (const auto *F = dyn_cast<FullExpr>(E))
    return compute(F->getSubExpr(), Context, Depth, Known, Result);
  if (const Interval *Value = Known ? Known->find(E) : nullptr) {
    Refined = *Value;
    Found = true;
  } else if (const auto *I = dyn_cast<IntegerLiteral>(E)) {
    Refined = point(wide(
        llvm::APSInt(I->getValue(), !I->getType()->isSignedIntegerType())));
    Found = true;
  } else if (const auto *C = dyn_cast<CharacterLiteral>(E)) {
    Refined = point(APInt(Bits, static_cast<int32_t>(C->getValue()), true));
    Found = true;
  } else if (const auto *Ref = dyn_cast<DeclRefExpr>(E)) {
    if (const auto *Constant = dyn_cast<EnumConstantDecl>(Ref->getDecl())) {
      Refined = point(wide(Constant->getInitVal()));
      Found = true;
    }
  } else if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    if (Cast->getCastKind() == CK_IntegralCast ||
        Cast->getCastKind() == CK_LValueToRValue ||
        Cast->getCastKind() == CK_NoOp)
      Found = compute(Sub, Context, Depth, Known, Refined);
    else if (Cast->getCastKind() == CK_IntegralToBoolean ||
             Cast->getCastKind() == CK_PointerToBoolean ||
             Cast->getCastKind() == CK_FloatingToBoolean) {
      Refined = {APInt(Bits, 0), APInt(Bits, 1)};
      Found = true;
    }
    Interval FieldRange;
    if (bitFieldInterval(Sub, Context, FieldRange) &&
        (!Found || interval::leq(FieldRange, Refined))) {
      Refined = FieldRange;
      Found = true;
    }
  } else if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    if (U->getOpcode() == UO_LNot) {
      Refined = {APInt(Bits, 0), APInt(Bits, 1)};
      Found = true;
    } else if (U->getOpcode() == UO_Plus || U->getOpcode() == UO_Extension) {
      Found = compute(U->getSubExpr(), Context, Depth - 1, Known, Refined);
    } else if (U->getOpcode() == UO_Minus) {
      Interval Sub;
      Found = compute(U->getSubExpr(), Context, Depth - 1, Known, Sub);
      if (Found)
        Refined = interval::neg(Sub);
    } else if (const Interval *Before =
                   Known && U->isIncrementDecrementOp()
                       ? Known->find(U->getSubExpr()->IgnoreParens())
                       : nullptr) {
      Refined = *Before;
      if (U->isPrefix()) {
        const APInt By(Bits, U->isIncrementOp() ? 1 : -1, /*isSigned=*/true);
        Refined = {Refined.Low + By, Refined.High + By};
      }
      Found = true;
    }
  } else if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    Found = computeBinary(B, Context, Depth, Known, Refined);
  } else if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    Interval A, B;
    if (compute(C->getTrueExpr(), Context, Depth - 1, Known, A) &&
        compute(C->getFalseExpr(), Context, Depth - 1, Known, B)) {
      Refined = interval::join(A, B);
      Found = true;
    }
  } else if (isa<UnaryExprOrTypeTraitExpr>(E)) {
    llvm::APSInt Value;
    if (compat::evaluateInt(*E, Context, Value)) {
      Refined = point(wide(Value));
      Found = true;
    }
  }
  // A value outside the type's range has been converted or has wrapped around,
  // so it may be any value of the type.
  if (Found && interval::leq(Refined, TypeRange))
    Result = Refined;
  return true;
}

} // namespace

bool getArith(const Expr *E, const ASTContext &Context, Arith &A) {
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    const auto *Opcode = llvm::find(ArithOpcodes, plainOpcode(*B));
    if (Opcode == std::end(ArithOpcodes))
      return false;
    A.Kind = ArithKind(Opcode - ArithOpcodes);
    A.Left = B->getLHS();
    A.Right = B->getRHS();
    const auto *Compound = dyn_cast<CompoundAssignOperator>(B);
    A.WritesLeft = Compound != nullptr;
    QualType Type =
        Compound ? Compound->getComputationResultType() : B->getType();
    // Clang does not consider `_Atomic int` an integer type, so strip `_Atomic`.
    if (!Type->isIntegerType() || !A.Right->getType()->isIntegerType() ||
        !bare(A.Left->getType(), Context)->isIntegerType())
      return false;
    A.Type = bare(Type, Context);
    if (A.Kind == ArithKind::Shl)
      A.AmountType = bare(A.Right->getType(), Context);
    return true;
  }
  const auto *U = dyn_cast<UnaryOperator>(E);
  if (!U)
    return false;
  A.Left = U->getSubExpr();
  if (U->getOpcode() == UO_Minus) {
    A.Kind = ArithKind::Neg;
    if (!U->getType()->isIntegerType())
      return false;
    A.Type = bare(U->getType(), Context);
    return true;
  }
  if (!U->isIncrementDecrementOp() ||
      !bare(A.Left->getType(), Context)->isIntegerType())
    return false;
  A.Kind = U->isIncrementOp() ? ArithKind::Add : ArithKind::Sub;
  A.Type = promoted(A.Left, Context);
  A.WritesLeft = true;
  return true;
}

Interval intervalOfBits(unsigned Width, bool IsSigned) {
  if (IsSigned)
    return {APInt::getSignedMinValue(Width).sext(Bits),
            APInt::getSignedMaxValue(Width).sext(Bits)};
  return {APInt(Bits, 0), APInt::getMaxValue(Width).zext(Bits)};
}

Interval intervalOfType(QualType Type, const ASTContext &Context) {
  Type = bare(Type, Context);
  // Wider types cannot be represented; alwaysFits() rejects them.
  return intervalOfBits(std::min(Context.getIntWidth(Type), Bits / 2 - 1),
                        Type->isSignedIntegerOrEnumerationType());
}

bool intervalOf(const Expr *E, const ASTContext &Context, Interval &Result,
                const KnownValues *Known) {
  return compute(E, Context, 8, Known, Result);
}

/// Returns true if \p E loads an object of type \p T that is not a bit-field.
/// Without the value analysis, it may have any value of \p T.
static bool readsFullRange(const Expr *E, QualType T,
                           const ASTContext &Context) {
  E = E->IgnoreParens();
  if (const auto *Load = dyn_cast<ImplicitCastExpr>(E);
      Load && Load->getCastKind() == CK_LValueToRValue)
    E = Load->getSubExpr()->IgnoreParens();
  const auto *U = dyn_cast<UnaryOperator>(E);
  bool IsPlace = isa<DeclRefExpr, MemberExpr, ArraySubscriptExpr>(E) ||
                 (U && U->getOpcode() == UO_Deref);
  return IsPlace && E->isLValue() && !E->refersToBitField() &&
         Context.hasSameType(bare(E->getType(), Context), T);
}

/// A fast test for the common case that \p A overflows for some operand values,
/// which avoids computing intervals.
static bool obviouslyMayOverflow(const Arith &A, const ASTContext &Context) {
  if (A.Kind != ArithKind::Add && A.Kind != ArithKind::Sub &&
      A.Kind != ArithKind::Mul)
    return false;
  if (!readsFullRange(A.Left, A.Type, Context))
    return false;
  if (!A.Right)
    // An increment or decrement overflows at the limit of the type.
    return true;
  const auto *Number = dyn_cast<IntegerLiteral>(A.Right->IgnoreParenImpCasts());
  return Number ? Number->getValue().ugt(1) ||
                      (A.Kind != ArithKind::Mul && Number->getValue() == 1)
                : readsFullRange(A.Right, A.Type, Context);
}

bool alwaysFits(const Arith &A, const ASTContext &Context,
                const KnownValues *Known) {
  if (Context.getIntWidth(A.Type) > 128 ||
      (!Known && obviouslyMayOverflow(A, Context)))
    return false;
  Interval Type = intervalOfType(A.Type, Context);
  Interval L, R = point(APInt(Bits, 1));
  // The target of a compound assignment has no implicit conversion from which
  // intervalOf() could recognize a bit-field.
  if (A.WritesLeft) {
    if (!bitFieldInterval(A.Left, Context, L))
      L = intervalOfType(A.Left->getType(), Context);
    if (const Interval *Value =
            Known ? Known->find(A.Left->IgnoreParens()) : nullptr;
        Value && interval::leq(*Value, L))
      L = *Value;
  } else if (!intervalOf(A.Left, Context, L, Known)) {
    return false;
  }
  if (A.Right && !intervalOf(A.Right, Context, R, Known))
    return false;
  if (!interval::leq(L, Type))
    L = Type; // The conversion may change the value.
  switch (A.Kind) {
  case ArithKind::Div:
  case ArithKind::Rem: {
    APInt MinusOne(Bits, -1, true);
    return L.Low.sgt(Type.Low) || R.Low.sgt(MinusOne) || R.High.slt(MinusOne);
  }
  case ArithKind::Shl: {
    APInt Width(Bits, Context.getIntWidth(A.Type));
    if (A.ShiftIsValue) {
      // A shift by an out-of-range amount is not a violation in this mode, so
      // consider only amounts below the width.
      APInt Limit = llvm::APIntOps::smin(R.High, Width - 1);
      if (Limit.isNegative() || R.Low.sge(Width))
        return true;
      return L.High.shl(Limit).sle(Type.High) && L.Low.shl(Limit).sge(Type.Low);
    }
    if (L.Low.isNegative() || R.Low.isNegative() || R.High.sge(Width))
      return false;
    return L.High.shl(R.High).sle(Type.High);
  }
  case ArithKind::Add:
    return interval::leq(interval::add(L, R), Type);
  case ArithKind::Sub:
    return interval::leq(interval::sub(L, R), Type);
  case ArithKind::Mul:
    return interval::leq(interval::mul(L, R), Type);
  case ArithKind::Neg:
    return interval::leq(interval::neg(L), Type);
  }
  llvm_unreachable("unknown operation");
}

} // namespace transver
