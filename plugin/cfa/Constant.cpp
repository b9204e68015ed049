//===- Constant.cpp - Constant conditions ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// `do { ... } while (0)` is not a loop, and a branch on a constant is not a
// choice. Clang's constant evaluator is slow and nearly every condition reads a
// variable, so a syntactic test first filters out conditions that are certainly
// not constant.
//
//===----------------------------------------------------------------------===//

#include "cfa/CFA.h"

using namespace clang;

namespace transver {
namespace {

bool holdsRuntimeValue(const Expr *LValue);

/// Returns true if E is certainly not constant, because it reads an object or
/// calls a function. A result of false is inconclusive.
bool isRuntimeValue(const Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      if (Cast->getCastKind() == CK_LValueToRValue)
        return holdsRuntimeValue(Cast->getSubExpr());
      if (Cast->getSubExpr()->isLValue())
        return false; // The cast yields an address, which may be constant.
      E = Cast->getSubExpr();
    } else if (const auto *Binary = dyn_cast<BinaryOperator>(E)) {
      if (Binary->isLogicalOp() || Binary->isAssignmentOp() ||
          Binary->getOpcode() == BO_Comma)
        return false;
      if (isRuntimeValue(Binary->getRHS()))
        return true;
      E = Binary->getLHS();
    } else if (const auto *Unary = dyn_cast<UnaryOperator>(E)) {
      if (!Unary->isArithmeticOp())
        return false;
      E = Unary->getSubExpr();
    } else {
      const auto *Call = dyn_cast<CallExpr>(E);
      return Call && Call->getDirectCallee() && !Call->getBuiltinCallee();
    }
  }
}

/// Returns true if the value stored in LValue is certainly not constant.
bool holdsRuntimeValue(const Expr *LValue) {
  for (;;) {
    LValue = LValue->IgnoreParens();
    if (const auto *Ref = dyn_cast<DeclRefExpr>(LValue))
      return isa<VarDecl>(Ref->getDecl()) &&
             !Ref->getType().isConstQualified() &&
             !Ref->getType()->isReferenceType();
    if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(LValue))
      return isRuntimeValue(Subscript->getBase()) ||
             isRuntimeValue(Subscript->getIdx());
    if (const auto *Unary = dyn_cast<UnaryOperator>(LValue))
      return Unary->getOpcode() == UO_Deref &&
             isRuntimeValue(Unary->getSubExpr());
    const auto *Member = dyn_cast<MemberExpr>(LValue);
    if (!Member)
      return false;
    if (Member->isArrow() || !Member->getBase()->isLValue())
      return isRuntimeValue(Member->getBase());
    LValue = Member->getBase();
  }
}

} // namespace

bool isNeverTaken(const Edge &E, ASTContext &Context) {
  const auto *Condition =
      E.Op.K == Operation::Kind::Assume ? dyn_cast<Expr>(E.Op.Node) : nullptr;
  bool Value;
  return Condition && !isRuntimeValue(Condition) &&
         !Condition->isValueDependent() &&
         Condition->EvaluateAsBooleanCondition(Value, Context) &&
         Value != E.Op.Truth;
}

} // namespace transver
