//===- Fits.cpp - FITS ----------------------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Convert.h"
#include "weave/unit/SiteText.h"
#include "weave/write/Firing.h"
#include "weave/write/Overflows.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the condition that the operation \p A does not overflow, for use
/// inside a generated helper function. The operands become parameters of the
/// helper and are thereby converted to the types of the operation.
Code fitsInHelper(Firing &F, const Arith &A) {
  F.Helper->Stem = F.Unit.isForReader()
                       ? operationName("check_", A, "", F.Context)
                       : std::string(mnemonicOf(A.Kind)) + "_" +
                             typeSuffix(A.Type, F.Context);
  FitsOperands Texts;
  Texts.Left = F.pass(F.operand(A.Left), A.Type);
  if (A.Kind != ArithKind::Neg)
    Texts.Right = F.pass(A.Right ? F.operand(A.Right) : "1",
                         A.Kind == ArithKind::Shl ? A.AmountType : A.Type);
  if (F.Unit.isForReader())
    return c::negated(callOverflows(F.Unit, A, Texts.Left, Texts.Right));
  Texts.LeftIsConverted = Texts.RightIsConverted = true;
  return fitsExpression(A, Texts, F.Context, nullptr, nullptr);
}

/// Returns the condition that the operation \p A does not overflow, for use
/// directly at the operation. Known value ranges of the operands are used to
/// shorten the condition.
Code fitsAtSite(Firing &F, const Arith &A) {
  if (F.Unit.isForReader() && !isExternalInline(F.Program.F)) {
    const auto Argument = [&](const Expr *E) {
      const Code Text = F.operand(E);
      return Text.is(c::Kind::Parens) ? Text.parts()[0] : Text;
    };
    return c::negated(callOverflows(F.Unit, A, Argument(A.Left),
                                    A.Right ? Argument(A.Right) : "1"));
  }
  const ASTContext &Context = F.Context;
  const auto IsConverted = [&](const Expr *Operand, QualType Type) {
    return !Operand->getSourceBitField() &&
           Context.hasSameType(
               Operand->IgnoreParenImpCasts()->getType().getUnqualifiedType(),
               Type);
  };
  FitsOperands Texts{F.operand(A.Left), A.Right ? F.operand(A.Right) : "1",
                     IsConverted(A.Left, A.Type),
                     !A.Right || IsConverted(A.Right, A.Kind == ArithKind::Shl
                                                          ? A.AmountType
                                                          : A.Type)};
  const llvm::APInt One(Interval::IntervalBits, 1);
  Interval L, R{One, One};
  if (A.WritesLeft)
    L = intervalOfType(A.Left->getType(), Context);
  const bool HasL = A.WritesLeft || intervalOf(A.Left, Context, L),
             HasR = !A.Right || intervalOf(A.Right, Context, R);
  return fitsExpression(A, Texts, Context, HasL ? &L : nullptr,
                        HasR ? &R : nullptr);
}

Code keepsValue(Firing &F, const Conversion &C) {
  const auto Operand = [&](const Expr *E) {
    return F.pass(F.operand(E), E->getType().getAtomicUnqualifiedType());
  };
  Code Left = Operand(C.Left);
  const auto *Cast = dyn_cast<ImplicitCastExpr>(C.Left);
  if (F.Helper)
    F.Helper->Stem = "keeps_" + typeSuffix(C.To, F.Context);
  // The operand's source text does not include its implicit integer conversion,
  // so add an explicit cast.
  else if (C.Operator.empty() && Cast && Cast->getCastKind() == CK_IntegralCast)
    Left = c::cast(typeName(C.From, F.Context), Left);
  return buildConversionCheck(C, Left, C.Right ? Operand(C.Right) : Code(),
                              F.Context);
}

} // namespace

Code expandFITS(Firing &F, const CExpr &) {
  const Expr *E = matchedExpr(*F.Alt);
  Conversion C;
  Arith A;
  Code Fits;
  if (E && F.Alt->Bound[0].IsConversion && getConversion(E, F.Context, C))
    Fits = keepsValue(F, C);
  else if (E && F.Unit.getArithmetic(E->IgnoreParenImpCasts(), A))
    Fits = F.Helper ? fitsInHelper(F, A) : fitsAtSite(F, A);
  return Fits.empty() ? F.problem("FITS needs an operation on integers")
                      : c::parens(Fits);
}

} // namespace transver
