//===- BitFields.cpp - Bit-fields on which compilers disagree -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ast/BitFields.h"
#include "support/Compat.h"
#include "clang/AST/Expr.h"

using namespace clang;

namespace transver {

/// Returns the bit-field from which GCC takes the type of \p E, or null.
static const FieldDecl *bitFieldBehind(const Expr *E) {
  E = E->IgnoreParenImpCasts();
  if (const auto *Unary = dyn_cast<UnaryOperator>(E))
    return Unary->isIncrementDecrementOp() ? bitFieldBehind(Unary->getSubExpr())
                                           : nullptr;
  if (const auto *Binary = dyn_cast<BinaryOperator>(E))
    return Binary->isCommaOp()        ? bitFieldBehind(Binary->getRHS())
           : Binary->isAssignmentOp() ? bitFieldBehind(Binary->getLHS())
                                      : nullptr;
  if (const auto *Block = dyn_cast<StmtExpr>(E)) {
    const Expr *Last = nullptr;
    for (const Stmt *S : Block->getSubStmt()->body())
      if (const auto *Value = dyn_cast<ValueStmt>(S))
        Last = Value->getExprStmt();
    return Last ? bitFieldBehind(Last) : nullptr;
  }
  return isa<MemberExpr>(E) ? E->getSourceBitField() : nullptr;
}

/// Returns true if the compilers promote \p Operand to different types.
static bool isDisputed(const Expr *Operand, const ASTContext &Context) {
  const FieldDecl *Field = bitFieldBehind(Operand);
  if (!Field)
    return false;
  const uint64_t Width = compat::bitWidth(*Field, Context),
                 Declared = Context.getTypeSize(Field->getType()),
                 Int = Context.getTypeSize(Context.IntTy);
  if (Width == Declared || Declared < Int ||
      (Declared == Int && Field->getType()->isSignedIntegerOrEnumerationType()))
    return false;
  return Width > Int || !Operand->IgnoreParenImpCasts()->getSourceBitField();
}

/// Returns true if \p Op has the same result for both types of its disputed \p Operand.
static bool isHarmless(const BinaryOperator &Op, const Expr *Operand,
                       const Expr *Other, const ASTContext &Context) {
  if (Op.isShiftOp() || Op.isShiftAssignOp())
    return Operand == Op.getRHS();
  const QualType Own = bitFieldBehind(Operand)->getType(),
                 Partner = Other->IgnoreParenImpCasts()->getType();
  Expr::EvalResult Bound;
  return !Partner->isIntegerType() ||
         (!bitFieldBehind(Other) &&
          Context.hasSameUnqualifiedType(Own, Partner)) ||
         (Op.isComparisonOp() && Partner->isSignedIntegerType() &&
          Other->IgnoreParenImpCasts()->EvaluateAsInt(Bound, Context) &&
          Bound.Val.getInt().isNonNegative());
}

bool usesDisputedBitField(const Stmt &S, const ASTContext &Context) {
  if (const auto *Op = dyn_cast<BinaryOperator>(&S)) {
    if (Op->isCommaOp() || Op->isLogicalOp() || Op->getOpcode() == BO_Assign)
      return false;
    // Storing the result truncates it, which hides the width of the operation.
    if (Op->isAssignmentOp() && Op->getOpcode() != BO_DivAssign &&
        Op->getOpcode() != BO_RemAssign && !isDisputed(Op->getRHS(), Context))
      return false;
    const Expr *Left = Op->getLHS(), *Right = Op->getRHS();
    return (isDisputed(Left, Context) &&
            !isHarmless(*Op, Left, Right, Context)) ||
           (isDisputed(Right, Context) &&
            !isHarmless(*Op, Right, Left, Context));
  }
  if (const auto *Op = dyn_cast<UnaryOperator>(&S))
    return Op->isArithmeticOp() && Op->getOpcode() != UO_LNot &&
           isDisputed(Op->getSubExpr(), Context);
  if (const auto *Short = dyn_cast<BinaryConditionalOperator>(&S);
      Short && isDisputed(Short->getCommon(), Context))
    return true;
  if (const auto *Choice = dyn_cast<AbstractConditionalOperator>(&S))
    return isDisputed(Choice->getTrueExpr(), Context) ||
           isDisputed(Choice->getFalseExpr(), Context);
  const auto *Selection = dyn_cast<GenericSelectionExpr>(&S);
  return Selection && llvm::any_of(Selection->children(), [](const Stmt *Each) {
           return Each && bitFieldBehind(cast<Expr>(Each));
         });
}

} // namespace transver
