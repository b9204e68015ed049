//===- CBMCFeatures.cpp - Which workarounds a program needs ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/lower/CBMCFeatures.h"
#include "support/Library.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

struct FeatureFinder : UserCodeVisitor, CBMCFeatures {
  const Expr *Freed = nullptr; ///< The argument of the latest free().

  bool VisitUnaryOperator(UnaryOperator *E) override {
    MovesBackward |= E->getType()->isPointerType() && E->isDecrementOp();
    if (const auto *Element =
            dyn_cast<ArraySubscriptExpr>(E->getSubExpr()->IgnoreParens()))
      MovesBackward |=
          E->getOpcode() == UO_AddrOf && mayBeNegative(Element->getIdx());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->getType()->isPointerType() &&
        (E->isAdditiveOp() || E->isCompoundAssignmentOp()))
      MovesBackward |= E->getOpcode() == BO_Sub ||
                       E->getOpcode() == BO_SubAssign ||
                       mayBeNegative(E->getRHS());
    return true;
  }
  /// An unsigned offset such as `n - 1` is negative in effect if it wraps.
  static bool mayBeNegative(const Expr *E) {
    E = E->IgnoreParenImpCasts();
    return !isa<IntegerLiteral>(E) &&
           (E->getType()->isSignedIntegerType() || isa<BinaryOperator>(E));
  }
  /// Records that an object of type \p T may be read with another type.
  void expose(QualType T) {
    const Type *Element = T->getBaseElementTypeUnsafe();
    ReadsFloatBits |= Element->isFloatingType();
    ReadsLongDoubleBits |=
        Element->isSpecificBuiltinType(BuiltinType::LongDouble);
    if (const RecordDecl *Record = Element->getAsRecordDecl())
      for (const FieldDecl *F : Record->fields())
        expose(F->getType());
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    if (const auto *Record =
            dyn_cast<RecordDecl>(E->getMemberDecl()->getDeclContext());
        Record && Record->isUnion())
      for (const FieldDecl *F : Record->fields())
        expose(F->getType());
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    if (const FunctionDecl *F = E->getDirectCallee();
        F && E->getNumArgs() && freedArgument(*F) == 0)
      Freed = E->getArg(0);
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const QualType From = E->getSubExpr()->getType()->getPointeeType();
    if (E->getCastKind() == CK_BitCast && !From.isNull() &&
        !From->isVoidType() && E != Freed) {
      expose(From);
      expose(E->getType()->getPointeeType());
    }
    const auto *Moved =
        dyn_cast<BinaryOperator>(E->getSubExpr()->IgnoreParenCasts());
    HasContainerOf |= Moved && Moved->getOpcode() == BO_Sub &&
                      E->getCastKind() == CK_BitCast &&
                      E->getType()->isPointerType() &&
                      E->getType()->getPointeeType()->isRecordType();
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const IdentifierInfo *Name = E->getDecl()->getIdentifier();
    ReadsFloatBits |= Name && has(Name->getName(), Trait::ReadsSignBit);
    return true;
  }
};

} // namespace

CBMCFeatures findCBMCFeatures(ASTContext &Context) {
  FeatureFinder Finder;
  Finder.TraverseDecl(Context.getTranslationUnitDecl());
  return Finder;
}

} // namespace transver
