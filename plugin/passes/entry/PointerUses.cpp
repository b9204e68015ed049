//===- PointerUses.cpp - How a program uses pointer values ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/PointerUses.h"
#include "product/Match.h"
#include "support/Library.h"
#include "support/ast/Visitor.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

/// Returns the canonical pointee type, or null if \p T is not a pointer.
static const Type *pointeeOf(QualType T) {
  return T->isPointerType()
             ? T->getPointeeType().getCanonicalType().getTypePtr()
             : nullptr;
}

class PointerUses::Finder : public Visitor {
public:
  Finder(PointerUses &Found, const SourceManager &Files)
      : Found(Found), Files(Files) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return (Files.isInSystemHeader(F->getLocation()) && !F->isReferenced()) ||
           Visitor::TraverseFunctionDecl(F);
  }
  bool VisitStmt(Stmt *S) override {
    if (const auto *List = dyn_cast<InitListExpr>(S))
      visitInitializer(*List);
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isComparisonOp() || E->isLogicalOp())
      for (const Expr *Side : {E->getLHS(), E->getRHS()})
        Harmless.insert(Side);
    return true;
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    Found.Named.insert(E->getMemberDecl());
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (isa<FunctionDecl>(E->getDecl()))
      ++Found.Functions[E->getDecl()->getCanonicalDecl()].OtherUses;
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (!F || F->hasBody())
      return true;
    const bool IsOfSystem =
        F->getBuiltinID() || Files.isInSystemHeader(F->getLocation());
    for (const Expr *Argument : E->arguments())
      if (freedArgument(*F) >= 0 || (!IsOfSystem && isUnknown(*F)))
        Harmless.insert(Argument);
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const Expr *From = E->getSubExpr();
    const CastKind Kind = E->getCastKind();
    if ((Kind == CK_BitCast || Kind == CK_PointerToIntegral) &&
        !Harmless.count(E))
      Found.Punned.insert(pointeeOf(From->getType()));
    const auto *Call = dyn_cast<CallExpr>(From->IgnoreParens());
    if (Call && Call->getDirectCallee() && E->getType()->isPointerType() &&
        !E->getType()->isVoidPointerType()) {
      Results &Of =
          Found.Functions[Call->getDirectCallee()->getCanonicalDecl()];
      Of.Differ |= !Of.Wanted.isNull() &&
                   pointeeOf(Of.Wanted) != pointeeOf(E->getType());
      Of.Wanted = E->getType();
      --Of.OtherUses;
    }
    return true;
  }

private:
  /// Treats the members of a struct as referenced if its initializer may store
  /// an address.
  void visitInitializer(const InitListExpr &Written) {
    const InitListExpr &List =
        Written.isSemanticForm() ? Written : *Written.getSemanticForm();
    const RecordDecl *Record = List.getType()->getAsRecordDecl();
    for (const Expr *Value : List.inits())
      if (const auto *Inner = dyn_cast_or_null<InitListExpr>(Value))
        // Recurse explicitly, because the AST visitor misses nested initializer
        // lists whose braces are elided.
        visitInitializer(*Inner);
    if (Record && llvm::any_of(List.inits(), [&](const Expr *Value) {
          return Value && !Value->getType()->isArithmeticType() &&
                 !isa<ImplicitValueInitExpr>(Value) &&
                 !isa<IntegerLiteral>(Value->IgnoreParenCasts());
        }))
      Found.Named.insert(Record->field_begin(), Record->field_end());
  }

  PointerUses &Found;
  const SourceManager &Files;
  /// Casts whose result is never dereferenced.
  llvm::DenseSet<const Expr *> Harmless;
};

PointerUses::PointerUses(ASTContext &Unit) : Footprint(Unit) {
  Finder(*this, Unit.getSourceManager())
      .TraverseDecl(Unit.getTranslationUnitDecl());
}

QualType PointerUses::getCastResultType(const FunctionDecl &F) const {
  const ASTContext &Unit = F.getASTContext();
  const Results Of = Functions.lookup(F.getCanonicalDecl());
  if (Of.Wanted.isNull() || Of.Differ || Of.Wanted->isFunctionPointerType())
    return {};
  if (const TagDecl *Tag = Of.Wanted->getPointeeType()->getAsTagDecl();
      Tag && Tag->getParentFunctionOrMethod())
    return {};
  // An implicitly declared function returns `int`. If `int` is narrower than a
  // pointer, the call truncates the address, so the result type must not be
  // changed.
  const bool IsLeftOpen =
      F.getReturnType()->isVoidPointerType() ||
      (F.getMostRecentDecl()->isImplicit() && !Of.OtherUses &&
       Unit.getTypeSize(F.getReturnType()) == Unit.getTypeSize(Of.Wanted));
  return IsLeftOpen ? Of.Wanted.getUnqualifiedType() : QualType();
}

bool PointerUses::mayRead(const FieldDecl &Member) const {
  const RecordDecl *Record = Member.getParent();
  const ASTContext &Unit = Member.getASTContext();
  return Named.count(&Member) || Record->isUnion() ||
         Unit.getSourceManager().isInSystemHeader(Member.getLocation()) ||
         llvm::any_of(Punned, [&](const Type *T) {
           return T && T->getAsRecordDecl() == Record;
         });
}

} // namespace transver
