//===- CPAcheckerConstants.cpp - CPAchecker's constant folding ------------===//
// SPDX-License-Identifier: Apache-2.0
//
// CPAchecker creates no branch for a condition that it can fold. It folds
// literals, enumerators, sizeof, const variables with foldable initializers,
// and comparisons of a variable with itself. It does not fold tests of
// addresses, strings or floating-point values.
//
//===----------------------------------------------------------------------===//

#include "reduce/condition/CPAcheckerCFA.h"
#include "support/Compat.h"
#include "support/ast/Children.h"

using namespace clang;
using llvm::APSInt;

namespace transver {
namespace {

using Value = std::optional<APSInt>;

Value converted(APSInt V, QualType To, const ASTContext &Context) {
  if (To->isBooleanType())
    V = APSInt::get(V != 0);
  if (!To->isIntegralOrEnumerationType())
    return {};
  V = V.extOrTrunc(Context.getIntWidth(To));
  V.setIsSigned(To->isSignedIntegerOrEnumerationType());
  return V;
}

Value truth(bool Holds, const Expr *E, const ASTContext &Context) {
  return converted(APSInt::get(Holds), E->getType(), Context);
}

Value computed(const BinaryOperator *E, APSInt L, APSInt R,
               const ASTContext &Context) {
  if (!E->isShiftOp() &&
      (L.getBitWidth() != R.getBitWidth() || L.isSigned() != R.isSigned()))
    return {};
  switch (E->getOpcode()) {
  case BO_EQ:
    return truth(L == R, E, Context);
  case BO_NE:
    return truth(L != R, E, Context);
  case BO_LT:
    return truth(L < R, E, Context);
  case BO_GT:
    return truth(L > R, E, Context);
  case BO_LE:
    return truth(L <= R, E, Context);
  case BO_GE:
    return truth(L >= R, E, Context);
  case BO_Add:
    return L + R;
  case BO_Sub:
    return L - R;
  case BO_Mul:
    return L * R;
  case BO_And:
    return L & R;
  case BO_Or:
    return L | R;
  case BO_Xor:
    return L ^ R;
  case BO_Div:
    return R == 0 ? Value() : Value(L / R);
  case BO_Rem:
    return R == 0 ? Value() : Value(L % R);
  case BO_Shl:
  case BO_Shr: {
    uint64_t By = R.getLimitedValue(L.getBitWidth());
    if (By >= L.getBitWidth())
      return {};
    return E->getOpcode() == BO_Shl ? L << By : L >> By;
  }
  default:
    return {};
  }
}

const VarDecl *integerVariable(const Expr *E) {
  const auto *V = declOf<VarDecl>(E->IgnoreParenImpCasts());
  return V && V->getType()->isIntegerType() ? V : nullptr;
}

Value folded(const BinaryOperator *E, const ASTContext &Context) {
  if (E->isAssignmentOp() || E->isLogicalOp() || E->isCommaOp())
    return {};
  APSInt V;
  if (E->isComparisonOp() && E->getLHS()->getType()->isRealFloatingType())
    return compat::evaluateInt(*E, Context, V) ? Value(V) : Value();
  if (E->isComparisonOp())
    if (const VarDecl *V = integerVariable(E->getLHS());
        V && V == integerVariable(E->getRHS()))
      return truth(E->getOpcode() == BO_EQ || E->getOpcode() == BO_LE ||
                       E->getOpcode() == BO_GE,
                   E, Context);
  Value L = foldedValue(E->getLHS(), Context);
  Value R = foldedValue(E->getRHS(), Context);
  if (L && R)
    return computed(E, *L, *R, Context);
  if (E->getOpcode() == BO_And && ((L && *L == 0) || (R && *R == 0)))
    return truth(false, E, Context);
  return {};
}

} // namespace

Value foldedValue(const Expr *E, const ASTContext &Context) {
  E = E->IgnoreParens();
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Cast->getCastKind() == CK_LValueToRValue) {
      const VarDecl *V = integerVariable(Cast->getSubExpr());
      if (!V || !V->getType().isConstQualified() || !V->getInit())
        return {};
      Value Init = foldedValue(V->getInit(), Context);
      return Init ? converted(*Init, V->getType(), Context) : Value();
    }
    Value Inner = foldedValue(Cast->getSubExpr(), Context);
    return Inner ? converted(*Inner, E->getType(), Context) : Value();
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return folded(B, Context);
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    Value V = foldedValue(U->getSubExpr(), Context);
    if (!V)
      return {};
    switch (U->getOpcode()) {
    case UO_Plus:
      return V;
    case UO_Minus:
      return -*V;
    case UO_Not:
      return APSInt(~*V, V->isUnsigned());
    case UO_LNot:
      return truth(*V == 0, E, Context);
    default:
      return {};
    }
  }
  bool IsLiteral = isa<IntegerLiteral, CharacterLiteral,
                       UnaryExprOrTypeTraitExpr, OffsetOfExpr>(E) ||
                   (isa<DeclRefExpr>(E) &&
                    isa<EnumConstantDecl>(cast<DeclRefExpr>(E)->getDecl()));
  APSInt V;
  if (IsLiteral && compat::evaluateInt(*E, Context, V))
    return V;
  return {};
}

} // namespace transver
