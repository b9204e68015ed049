//===- InputUsage.cpp - How a function uses its inputs --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/InputUsage.h"
#include "support/Library.h"
#include "support/Reached.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

const Type *plain(QualType T) {
  return T.getCanonicalType().getUnqualifiedType().getTypePtr();
}

/// Finds the static variables that are used other than by reading them.
class ChangeFinder : public Visitor {
public:
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    if (E->getCastKind() == CK_LValueToRValue)
      if (const auto *Name =
              dyn_cast<DeclRefExpr>(rootOf(E->getSubExpr()).Object))
        Reads.insert(Name);
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    // If this reference is only read, it is in Reads already, because the
    // enclosing lvalue-to-rvalue cast is visited first.
    if (const auto *V = dyn_cast<VarDecl>(E->getDecl());
        V && V->hasGlobalStorage() && !Reads.count(E))
      Changed.insert(V->getCanonicalDecl());
    return true;
  }
  bool VisitFunctionDecl(FunctionDecl *F) override {
    HasMain |= F->isMain();
    return true;
  }
  llvm::DenseSet<const DeclRefExpr *> Reads;
  llvm::DenseSet<const VarDecl *> Changed;
  bool HasMain = false;
};

} // namespace

class InputUsage::Walker : public Visitor {
public:
  Walker(InputUsage &Found, const ASTContext &Context)
      : Found(Found), Context(Context) {}

  bool VisitMemberExpr(MemberExpr *E) override {
    if (const auto *Member = dyn_cast<FieldDecl>(E->getMemberDecl()))
      Found.Members.insert(Member->getCanonicalDecl());
    return true;
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    noteExtent(*E->getIdx(), 1);
    Expr::EvalResult Index;
    if (E->getIdx()->EvaluateAsInt(Index, Context) &&
        Index.Val.getInt().isSigned() && Index.Val.getInt().isNegative())
      noteBackwardIndex(E->getBase()->getType());
    const Expr *Base = E->getBase()->IgnoreParenImpCasts();
    if (const auto *Array =
            dyn_cast<ConstantArrayType>(Base->getType().getCanonicalType()))
      Found.Lengths.insert(Array->getSize().getLimitedValue());
    else
      count(E->getBase()->getType());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isAdditiveOp() || E->getOpcode() == BO_AddAssign ||
        E->getOpcode() == BO_SubAssign) {
      count(E->getLHS()->getType());
      count(E->getRHS()->getType());
      if ((E->getOpcode() == BO_Sub || E->getOpcode() == BO_SubAssign) &&
          !E->getRHS()->getType()->isPointerType())
        noteBackwardIndex(E->getLHS()->getType());
    }
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp())
      count(E->getType());
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (!F)
      Found.MayAllocate |= E->getType()->isPointerType();
    for (const Expr *Argument : E->arguments())
      noteExtent(*Argument, 0);
    if (!F || F->hasBody())
      return true;
    const External Does = externalOf(*F);
    Found.MayAllocate |=
        Does == External::Allocates || Does == External::Resizes ||
        (Does != External::Frees && !has(*F, Trait::NoCapture) &&
         !has(*F, Trait::IsDeterministic) &&
         (!F->getBuiltinID() || E->getType()->isPointerType()));
    Found.MayFree |= Does == External::Frees || Does == External::Resizes;
    for (const Expr *Argument : E->arguments())
      if (Does == External::Frees)
        Released.insert(Argument);
      else
        count(Argument->IgnoreParenImpCasts()->getType());
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const QualType From = E->getSubExpr()->getType(), To = E->getType();
    if (From->isVoidPointerType() && To->isPointerType() &&
        !To->isVoidPointerType())
      if (const auto *Name =
              dyn_cast<DeclRefExpr>(E->getSubExpr()->IgnoreParenImpCasts()))
        if (const auto *P = dyn_cast<ParmVarDecl>(Name->getDecl())) {
          const QualType T = To->getPointeeType().getUnqualifiedType();
          const auto Known = Found.CastPointee.try_emplace(P, T).first;
          if (!Known->second.isNull() && plain(Known->second) != plain(T))
            Known->second = QualType();
        }
    if (From->isPointerType() && To->isPointerType() && !Released.count(E) &&
        E->getCastKind() != CK_NullToPointer &&
        plain(From->getPointeeType()) != plain(To->getPointeeType())) {
      count(From);
      // Casting a `void *` to an object type does not imply an array.
      if (!From->isVoidPointerType())
        count(To);
    }
    return true;
  }

private:
  void noteExtent(const Expr &E, unsigned More) {
    constexpr unsigned MaxExtent = 64, MaxCount = 8;
    if (const auto *N = dyn_cast<IntegerLiteral>(E.IgnoreParenImpCasts());
        N && N->getValue().ult(MaxExtent) && N->getValue().ugt(1 - More) &&
        Found.Extents.size() < MaxCount)
      Found.Extents.insert(N->getValue().getZExtValue() + More);
  }
  void noteBackwardIndex(QualType Pointer) {
    if (const auto *P = Pointer->getAs<PointerType>())
      Found.IndexedBackward.insert(plain(P->getPointeeType()));
  }
  void count(QualType Pointer) {
    if (const auto *P = Pointer->getAs<PointerType>())
      Found.Indexed.insert(plain(P->getPointeeType()));
  }

  InputUsage &Found;
  const ASTContext &Context;
  llvm::DenseSet<const Expr *> Released;
};

InputUsage::InputUsage(ArrayRef<const FunctionDecl *> Functions) {
  const FunctionDecl &F = *Functions.front();
  Walker Walk(*this, F.getASTContext());
  const Decls Reached = reachedFrom(Functions);
  for (const Decl *D : Reached)
    Walk.TraverseDecl(const_cast<Decl *>(D));
  ChangeFinder Changes;
  Changes.TraverseDecl(F.getASTContext().getTranslationUnitDecl());
  const SourceManager &SM = F.getASTContext().getSourceManager();
  for (const Decl *D : Reached) {
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V ||
        V->getASTContext()
            .getBaseElementType(V->getType())
            .isConstQualified() ||
        SM.isInSystemHeader(V->getLocation()))
      continue;
    // A unit without main is linked with others, which may write the variable.
    const bool IsExported = V->isExternallyVisible() && !Changes.HasMain;
    if (!IsExported && !Changes.Changed.count(V->getCanonicalDecl()))
      continue;
    if (V->isStaticLocal())
      MutableStaticLocal = V;
    else
      MutableGlobals.insert(V);
  }
}

bool InputUsage::isIndexed(QualType T) const {
  return Indexed.count(plain(T)) ||
         (IndexesNumbers && (T->isArithmeticType() || T->isVoidType()));
}
bool InputUsage::isIndexedBackward(QualType T) const {
  return IndexedBackward.count(plain(T));
}

} // namespace transver
