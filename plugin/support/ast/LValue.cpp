//===- LValue.cpp - The decoder of lvalues --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ast/LValue.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {

const MemberExpr *findOverlaidPointer(const Expr *LValue) {
  for (Selection Part; LValue && (Part = selectionOf(LValue));
       LValue = Part.Whole)
    if (Part.Field && Part.Field->getParent()->isUnion())
      for (const FieldDecl *F : Part.Field->getParent()->fields())
        if (F != Part.Field && holdsPointer(F->getType(), F->getASTContext()))
          return cast<MemberExpr>(LValue->IgnoreParens());
  return nullptr;
}

const Expr *getDecayedArray(const Expr *Pointer) {
  const auto *Cast = dyn_cast<ImplicitCastExpr>(Pointer->IgnoreParens());
  return Cast && Cast->getCastKind() == CK_ArrayToPointerDecay
             ? Cast->getSubExpr()->IgnoreParens()
             : nullptr;
}

Selection selectionOf(const Expr *LValue) {
  const Expr *E = LValue->IgnoreParens();
  Selection S;
  if (const auto *Member = dyn_cast<MemberExpr>(E)) {
    (Member->isArrow() ? S.Pointer : S.Whole) = Member->getBase();
    S.Field = dyn_cast<FieldDecl>(Member->getMemberDecl());
  } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E)) {
    const Expr *Base = Element->getBase();
    S.Whole = Base->getType()->isPointerType() ? getDecayedArray(Base) : Base;
    S.Pointer = S.Whole ? nullptr : Base;
    S.Index = Element->getIdx();
  } else if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    if (U->getOpcode() == UO_Deref)
      S.Pointer = U->getSubExpr();
    else if (U->getOpcode() == UO_Real || U->getOpcode() == UO_Imag)
      S.Whole = U->getSubExpr();
  } else if (const auto *Lanes = dyn_cast<ExtVectorElementExpr>(E)) {
    (Lanes->isArrow() ? S.Pointer : S.Whole) = Lanes->getBase();
  }
  return S;
}

LValueRoot rootOf(const Expr *LValue) {
  for (;;) {
    const Selection S = selectionOf(LValue);
    if (!S.Whole)
      return {LValue->IgnoreParens(), S.Pointer};
    LValue = S.Whole;
  }
}

const VarDecl *variableOf(const Expr *LValue) {
  const Expr *Object = rootOf(LValue).Object;
  if (const auto *Name = dyn_cast<DeclRefExpr>(Object))
    return dyn_cast<VarDecl>(Name->getDecl());
  // `((struct S)s).m` reads a part of s.
  const auto *Cast = dyn_cast<CastExpr>(Object);
  return Cast && (Cast->getCastKind() == CK_NoOp ||
                  Cast->getCastKind() == CK_LValueToRValue)
             ? variableOf(Cast->getSubExpr())
             : nullptr;
}

const Expr *stripMembers(const Expr *LValue) {
  const Selection S = selectionOf(LValue);
  return S.Whole && S.Field ? stripMembers(S.Whole) : LValue->IgnoreParens();
}

static bool isValidLane(const Selection &S) {
  const auto *Vector = S.wholeType()->getAs<VectorType>();
  const auto *Lane = dyn_cast<IntegerLiteral>(S.Index->IgnoreParenImpCasts());
  return Vector && Lane && Lane->getValue().ult(Vector->getNumElements());
}

bool isIndirect(const Expr *LValue) {
  if (const Selection S = selectionOf(LValue);
      S.Whole && (!S.Index || isValidLane(S)))
    return isIndirect(S.Whole);
  return LValue->isLValue() &&
         !isa<DeclRefExpr, CompoundLiteralExpr>(LValue->IgnoreParens());
}

const Expr *addressedBy(const Stmt &S) {
  if (const auto *Cast = dyn_cast<ImplicitCastExpr>(&S))
    return Cast->getCastKind() == CK_ArrayToPointerDecay ? Cast->getSubExpr()
                                                         : nullptr;
  if (const auto *U = dyn_cast<UnaryOperator>(&S))
    return U->getOpcode() == UO_AddrOf ? U->getSubExpr() : nullptr;
  const auto *Call = dyn_cast<CallExpr>(&S);
  return Call && Call->getNumArgs() == 1 && Call->getArg(0)->isLValue() &&
                 Call->getBuiltinCallee() == Builtin::BI__builtin_addressof
             ? Call->getArg(0)
             : nullptr;
}

/// Returns true if \p S is known to do no more with an lvalue operand than to
/// load, assign, select from or ignore it.
static bool isPlainUse(const Stmt &S) {
  if (const auto *Cast = dyn_cast<CastExpr>(&S))
    return Cast->getCastKind() == CK_LValueToRValue;
  if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(&S))
    return !Size->getTypeOfArgument()->isVariablyModifiedType();
  const auto *E = dyn_cast<Expr>(&S);
  return E && (E != E->IgnoreParens() || targetOf(E) || selectionOf(E));
}

void AddressCollector::add(const Expr *LValue) {
  if (const VarDecl *V = variableOf(LValue))
    Into.insert(V->getCanonicalDecl());
}

void AddressCollector::visit(const Stmt &S) {
  if (const Expr *Object = addressedBy(S)) {
    if (!Subscripted.erase(&S))
      add(Object);
  } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(&S)) {
    if (getDecayedArray(Element->getBase()))
      Subscripted.insert(Element->getBase()->IgnoreParens());
  } else if (Counted == Exposure::References && !isPlainUse(S)) {
    for (const Stmt *Child : S.children())
      if (const auto *Operand = dyn_cast_or_null<Expr>(Child);
          Operand && Operand->isGLValue())
        add(Operand);
  }
}

void addressesTakenIn(const Stmt *S, llvm::SetVector<const VarDecl *> &Into,
                      Exposure Counted) {
  AddressCollector Addresses(Into, Counted);
  forEachVisited(S, [&](const Stmt *Each) { Addresses.visit(*Each); });
}

} // namespace transver
