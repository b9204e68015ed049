//===- LValuePath.cpp - The access path of an lvalue ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/LValuePath.h"
#include "product/Access.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/RecordLayout.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the byte offset and size of the memory location (C11 3.14) that the
/// bit-field \p F shares with adjacent bit-fields.
std::pair<uint64_t, uint64_t> bytesOf(const FieldDecl &F,
                                      const ASTContext &Context) {
  const ASTRecordLayout &Layout = Context.getASTRecordLayout(F.getParent());
  uint64_t First = ~uint64_t(0), End = 0;
  bool Found = false;
  for (const FieldDecl *Field : F.getParent()->fields()) {
    uint64_t Bits = Field->isBitField() ? compat::bitWidth(*Field, Context) : 0;
    if (!Bits) { // A zero-width bit-field also ends the memory location.
      if (Found)
        break;
      First = ~uint64_t(0);
      End = 0;
      continue;
    }
    uint64_t At = Layout.getFieldOffset(Field->getFieldIndex());
    First = std::min(First, At);
    End = std::max(End, At + Bits);
    Found |= Field == &F;
  }
  return {First / 8, (End + 7) / 8 - First / 8};
}

std::optional<uint64_t> constantSize(QualType T, const ASTContext &Context) {
  if (T->isIncompleteType() || T->isFunctionType() || !T->isConstantSizeType())
    return {};
  return Context.getTypeSizeInChars(T).getQuantity();
}

} // namespace

const Expr *stripPointerArithmetic(const Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    if (getDecayedArray(E))
      return E;
    const auto *B = dyn_cast<BinaryOperator>(E);
    const auto *Cast = dyn_cast<CastExpr>(E);
    if (B && B->isAdditiveOp() && B->getType()->isPointerType())
      E = B->getLHS()->getType()->isPointerType() ? B->getLHS() : B->getRHS();
    else if (Cast && Cast->getCastKind() != CK_LValueToRValue &&
             Cast->getSubExpr()->getType()->isPointerType())
      E = Cast->getSubExpr();
    else
      return E;
  }
}

LValuePath::LValuePath(const Expr *E, const ASTContext &Context) {
  if (E->isLValue())
    Size = constantSize(E->getType(), Context);
  while (!IsPointer) {
    E = E->IgnoreParens();
    if (const auto *Member = dyn_cast<MemberExpr>(E)) {
      const auto *Field = cast<FieldDecl>(Member->getMemberDecl());
      IsBitField |= Field->isBitField();
      if (Field->isBitField())
        std::tie(Offset, Size) = bytesOf(*Field->getCanonicalDecl(), Context);
      else
        Offset += Context.getFieldOffset(Field) / 8;
      IsPointer = Member->isArrow();
      E = Member->getBase();
    } else if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
      const bool IsVector = S->getBase()->getType()->isVectorType();
      const Expr *Whole =
          IsVector ? S->getBase() : getDecayedArray(S->getBase());
      Indices.push_back({S, constantSize(S->getType(), Context), {}});
      if (const auto *Array =
              Whole ? Context.getAsConstantArrayType(completedTypeOf(Whole))
                    : nullptr;
          Array && !isTrailing(Whole))
        Indices.back().Length = Array->getSize().getZExtValue();
      HasVectorElement |= IsVector;
      IsPointer = !Whole;
      E = Whole ? Whole : S->getBase();
    } else if (const Expr *Pointer = operandOf(E, UO_Deref)) {
      IsPointer = true;
      E = Pointer;
    } else {
      break;
    }
  }
  From = E;
}

const Expr *LValuePath::base() const {
  return IsPointer ? stripPointerArithmetic(From) : nullptr;
}

const Expr *LValuePath::variable() const {
  return dyn_cast_or_null<DeclRefExpr>(IsPointer ? getDecayedArray(base())
                                                 : From);
}

bool LValuePath::isDirect() const {
  return IsPointer && Indices.empty() && !IsBitField &&
         base() == From->IgnoreParens();
}

bool isConstantInBounds(const LValuePath::Index &I, const ASTContext &Context) {
  Expr::EvalResult Known;
  return I.Length && I.S->getIdx()->EvaluateAsInt(Known, Context) &&
         Known.Val.getInt().isNonNegative() &&
         Known.Val.getInt().getLimitedValue() < *I.Length;
}

} // namespace transver
