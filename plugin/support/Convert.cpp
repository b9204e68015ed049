//===- Convert.cpp - Value-preserving conversions -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Convert.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;
using llvm::APInt;

namespace transver {
namespace {

std::string decimal(const APInt &Value) {
  return llvm::toString(Value, 10, /*Signed=*/true);
}

/// An integer constant as C text.
Code constant(const APInt &Value, const ASTContext &Context) {
  if (Value.isSignedIntN(64))
    return Value == APInt::getSignedMinValue(64).sext(Interval::IntervalBits)
               ? c::quote("(-$0 - 1)", decimal(APInt::getSignedMaxValue(64)))
               : decimal(Value);
  if (Value.isIntN(64))
    return c::quote("$0U", decimal(Value));
  // Wider constants can only be the limits of the 128-bit types.
  for (QualType Wide : {Context.Int128Ty, Context.UnsignedInt128Ty}) {
    Interval OfType = intervalOfType(Wide, Context);
    if (Value == OfType.High)
      return maxOf(Wide, Context);
    if (Value == OfType.Low)
      return minOf(Wide, Context);
  }
  return {};
}

/// Returns the values that the lvalue E can hold, considering bit-field widths.
Interval preservedRange(const Expr *E, const ASTContext &Context) {
  const FieldDecl *Field = E->getSourceBitField();
  if (!Field)
    return intervalOfType(E->getType(), Context);
  unsigned Width = compat::bitWidth(*Field, Context);
  if (Field->getType()->isBooleanType() || !Width)
    return intervalOfType(Field->getType(), Context);
  return intervalOfBits(Width,
                        bare(Field->getType(), Context)->isSignedIntegerType());
}

Code keepsFloating(const Conversion &C, const Code &Value) {
  // The comparisons are false for NaN. Low - 1 may not be representable as a
  // double; then no floating value lies between it and Low, so compare with
  // Low.
  const bool IsShort = (C.Preserved.Low - 1).getSignificantBits() <= 53;
  return c::quote(
      IsShort ? "$0 > $1.0 && $0 < $2.0" : "$0 >= $1.0 && $0 < $2.0", Value,
      decimal(C.Preserved.Low - IsShort), decimal(C.Preserved.High + 1));
}

} // namespace

bool getConversion(const Expr *E, const ASTContext &Context, Conversion &C) {
  auto IsArithmetic = [&](QualType T) {
    return T->isIntegerType() || T->isRealFloatingType();
  };
  const Expr *LValue = nullptr;
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Cast->getCastKind() != CK_IntegralCast &&
        Cast->getCastKind() != CK_FloatingToIntegral)
      return false;
    C.Left = Cast->getSubExpr();
    C.From = bare(C.Left->getType(), Context);
    C.To = bare(Cast->getType(), Context);
    if (!C.To->isIntegerType() || !IsArithmetic(C.From))
      return false;
    C.Preserved = intervalOfType(C.To, Context);
    return !C.To->isBooleanType();
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (!B->isAssignmentOp())
      return false;
    LValue = B->getLHS();
    const auto *Compound = dyn_cast<CompoundAssignOperator>(B);
    if (!Compound && !LValue->getSourceBitField())
      return false;
    C.Left = Compound ? LValue : B->getRHS();
    C.Right = Compound ? B->getRHS() : nullptr;
    if (Compound)
      C.Operator = BinaryOperator::getOpcodeStr(plainOpcode(*B)).str();
    C.From = bare(Compound ? Compound->getComputationResultType()
                           : B->getRHS()->getType(),
                  Context);
  } else if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    Arith A;
    if (!U->isIncrementDecrementOp() || !getArith(U, Context, A))
      return false;
    LValue = C.Left = U->getSubExpr();
    C.Operator = U->isIncrementOp() ? "+" : "-";
    C.From = A.Type;
  } else {
    return false;
  }
  C.To = bare(LValue->getType(), Context);
  if (!C.To->isIntegerType() || C.To->isBooleanType() || !IsArithmetic(C.From))
    return false;
  C.Preserved = preservedRange(LValue, Context);
  return true;
}

bool isValuePreserving(const Conversion &C, const ASTContext &Context) {
  if (!C.From->isIntegerType()) {
    llvm::APFloat Constant(0.0);
    llvm::APSInt Truncated(Interval::IntervalBits, /*isUnsigned=*/false);
    bool IsExact;
    return C.Operator.empty() && C.Left->EvaluateAsFloat(Constant, Context) &&
           Constant.convertToInteger(Truncated, llvm::APFloat::rmTowardZero,
                                     &IsExact) != llvm::APFloat::opInvalidOp &&
           interval::leq(Interval{Truncated, Truncated}, C.Preserved);
  }
  if (interval::leq(intervalOfType(C.From, Context), C.Preserved))
    return true;
  Interval Value;
  return C.Operator.empty() && intervalOf(C.Left, Context, Value) &&
         interval::leq(Value, C.Preserved);
}

Code buildConversionCheck(const Conversion &C, const Code &Left,
                          const Code &Right, const ASTContext &Context) {
  const Code Value = C.Operator.empty()
                         ? Left
                         : c::parens(c::quote("$0 $1 $2", Left, C.Operator,
                                              C.Right ? Right : "1"));
  if (!C.From->isIntegerType())
    return keepsFloating(C, Value);
  // Omit tautological comparisons, which compilers warn about.
  Interval From = intervalOfType(C.From, Context);
  Codes All;
  for (bool IsLow : {true, false}) {
    const APInt &Limit = IsLow ? C.Preserved.Low : C.Preserved.High;
    if (IsLow ? From.Low.sge(Limit) : From.High.sle(Limit))
      continue;
    const Code Number = constant(Limit, Context);
    if (Number.empty())
      return {};
    All.push_back(c::quote(IsLow ? "$0 >= $1" : "$0 <= $1", Value, Number));
  }
  return All.empty() ? "1" : c::list(All, " && ");
}

Code convertOrHavoc(const Conversion &C, const Code &Value, const Code &Any,
                    const ASTContext &Context) {
  const Code Name = "__transver_real";
  return c::quote("({ $0 $1 = ($2); ($3)($4 ? ($3)$1 : $5); })",
                  typeName(C.From, Context), Name, Value,
                  typeName(C.To, Context), keepsFloating(C, Name), Any);
}

} // namespace transver
