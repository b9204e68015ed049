//===- PointerUses.cpp - What a program expects of pointers ---------------===//

#include "PointerUses.h"
#include "product/Match.h"
#include "support/Library.h"
#include "support/Visitor.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

/// Null if T is no pointer.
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
    if (const auto *If = dyn_cast<IfStmt>(S))
      test(If->getCond());
    else if (const auto *While = dyn_cast<WhileStmt>(S))
      test(While->getCond());
    else if (const auto *Do = dyn_cast<DoStmt>(S))
      test(Do->getCond());
    else if (const auto *For = dyn_cast<ForStmt>(S))
      test(For->getCond());
    else if (const auto *Choice = dyn_cast<AbstractConditionalOperator>(S))
      test(Choice->getCond());
    else if (const auto *List = dyn_cast<InitListExpr>(S))
      initialise(*List);
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->getOpcode() == UO_LNot)
      test(E->getSubExpr());
    else if (E->getOpcode() == UO_Deref)
      follow(E->getSubExpr());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isComparisonOp() || E->isLogicalOp())
      for (const Expr *Side : {E->getLHS(), E->getRHS()}) {
        test(Side);
        Harmless.insert(Side);
      }
    return true;
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    follow(E->getBase());
    return true;
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    Found.Named.insert(E->getMemberDecl());
    follow(E->getBase());
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (isa<FunctionDecl>(E->getDecl()))
      ++Found.Functions[E->getDecl()->getCanonicalDecl()].Others;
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
      else
        follow(Argument);
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const Expr *From = E->getSubExpr();
    const CastKind Kind = E->getCastKind();
    if (Kind == CK_PointerToBoolean || Kind == CK_PointerToIntegral)
      test(From);
    if ((Kind == CK_BitCast || Kind == CK_PointerToIntegral) &&
        !Harmless.count(E))
      Found.Disguised.insert(pointeeOf(From->getType()));
    const auto *Call = dyn_cast<CallExpr>(From->IgnoreParens());
    if (Call && Call->getDirectCallee() && E->getType()->isPointerType() &&
        !E->getType()->isVoidPointerType()) {
      Results &Of =
          Found.Functions[Call->getDirectCallee()->getCanonicalDecl()];
      Of.Differ |= !Of.Wanted.isNull() &&
                   pointeeOf(Of.Wanted) != pointeeOf(E->getType());
      Of.Wanted = E->getType();
      --Of.Others;
    }
    return true;
  }

private:
  /// E is tested, under each type that it is given on the way.
  void test(const Expr *E) {
    while (E) {
      Found.Tested.insert(pointeeOf(E->getType()));
      const auto *Cast = dyn_cast<CastExpr>(E->IgnoreParens());
      E = Cast ? Cast->getSubExpr() : nullptr;
    }
  }
  /// A member that is given an address is as good as named.
  void initialise(const InitListExpr &Written) {
    const InitListExpr &List =
        Written.isSemanticForm() ? Written : *Written.getSemanticForm();
    const RecordDecl *Record = List.getType()->getAsRecordDecl();
    for (const Expr *Value : List.inits())
      if (const auto *Inner = dyn_cast_or_null<InitListExpr>(Value))
        initialise(*Inner); // (Its braces may be left out.)
    if (Record && llvm::any_of(List.inits(), [&](const Expr *Value) {
          return Value && !Value->getType()->isArithmeticType() &&
                 !isa<ImplicitValueInitExpr>(Value) &&
                 !isa<IntegerLiteral>(Value->IgnoreParenCasts());
        }))
      Found.Named.insert(Record->field_begin(), Record->field_end());
  }
  void follow(const Expr *E) {
    Found.Followed.insert(pointeeOf(E->IgnoreParenImpCasts()->getType()));
  }

  PointerUses &Found;
  const SourceManager &Files;
  /// Conversions behind which nobody reads.
  llvm::DenseSet<const Expr *> Harmless;
};

PointerUses::PointerUses(ASTContext &Unit) : Extent(Unit) {
  Finder(*this, Unit.getSourceManager())
      .TraverseDecl(Unit.getTranslationUnitDecl());
}

QualType PointerUses::wantedOf(const FunctionDecl &F) const {
  const ASTContext &Unit = F.getASTContext();
  const Results Of = Functions.lookup(F.getCanonicalDecl());
  if (Of.Wanted.isNull() || Of.Differ || Of.Wanted->isFunctionPointerType())
    return {};
  if (const TagDecl *Tag = Of.Wanted->getPointeeType()->getAsTagDecl();
      Tag && Tag->getParentFunctionOrMethod())
    return {};
  // (Where an `int` is too small for it, the program has lost the address.)
  const bool IsLeftOpen =
      F.getReturnType()->isVoidPointerType() ||
      (F.getMostRecentDecl()->isImplicit() && !Of.Others &&
       Unit.getTypeSize(F.getReturnType()) == Unit.getTypeSize(Of.Wanted));
  return IsLeftOpen ? Of.Wanted.getUnqualifiedType() : QualType();
}

bool PointerUses::mayRead(const FieldDecl &Member) const {
  const RecordDecl *Record = Member.getParent();
  const ASTContext &Unit = Member.getASTContext();
  return Named.count(&Member) || Record->isUnion() ||
         Unit.getSourceManager().isInSystemHeader(Member.getLocation()) ||
         llvm::any_of(Disguised, [&](const Type *T) {
           return T && T->getAsRecordDecl() == Record;
         });
}

bool PointerUses::isTrusted(QualType T) const {
  // (Under another type it may be tested, too.)
  return Followed.count(pointeeOf(T)) && !Tested.count(pointeeOf(T)) &&
         !Disguised.count(pointeeOf(T));
}

} // namespace transver
