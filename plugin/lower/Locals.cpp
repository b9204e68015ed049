//===- Locals.cpp - Syntactic facts about local variables -----------------===//

#include "lower/Locals.h"
#include "support/Visitor.h"

using namespace clang;

namespace transver {
namespace {

/// Collects the declared names and the address-taken variables.
class LocalFinder : public Visitor {
public:
  explicit LocalFinder(Locals &Found) : Found(Found) {}

  bool VisitNamedDecl(NamedDecl *D) override {
    if (D->getIdentifier())
      Found.Names.insert(D->getName());
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *U) override {
    if (U->getOpcode() == UO_AddrOf)
      take(U->getSubExpr());
    return true;
  }
  bool VisitImplicitCastExpr(ImplicitCastExpr *C) override {
    if (C->getCastKind() == CK_ArrayToPointerDecay)
      take(C->getSubExpr());
    return true;
  }
  /// Treat the operands of inline assembly as address-taken.
  bool VisitAsmStmt(AsmStmt *S) override {
    for (const Stmt *Child : S->children())
      if (const auto *E = dyn_cast_or_null<Expr>(Child))
        take(E);
    return true;
  }

private:
  void take(const Expr *E) {
    E = E->IgnoreParenCasts();
    while (const auto *M = dyn_cast<MemberExpr>(E)) {
      if (M->isArrow())
        return;
      E = M->getBase()->IgnoreParenCasts();
    }
    if (const auto *R = dyn_cast<DeclRefExpr>(E))
      if (const auto *V = dyn_cast<VarDecl>(R->getDecl()))
        Found.AddressTaken.insert(V);
  }
  Locals &Found;
};

/// Returns the variable `v` if \p E has the form `v`, `v.a`, `v.a.b` and so on.
/// Returns null otherwise.
const VarDecl *variableOf(const Expr *E) {
  E = E->IgnoreParenCasts();
  for (;;)
    if (const auto *M = dyn_cast<MemberExpr>(E)) {
      if (M->isArrow())
        return nullptr;
      E = M->getBase()->IgnoreParenCasts();
    } else if (const auto *R = dyn_cast<DeclRefExpr>(E)) {
      return dyn_cast<VarDecl>(R->getDecl());
    } else {
      return nullptr;
    }
}

} // namespace

Locals::Locals(const FunctionDecl &F) {
  LocalFinder(*this).TraverseDecl(const_cast<FunctionDecl *>(&F));
}

Locals::Locals(const Stmt &S) {
  LocalFinder(*this).TraverseStmt(const_cast<Stmt *>(&S));
}

bool writes(const Stmt *E, const VarDecl *V) {
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    if (B->isAssignmentOp() && variableOf(B->getLHS()) == V)
      return true;
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    if (U->isIncrementDecrementOp() && variableOf(U->getSubExpr()) == V)
      return true;
  if (isa<StmtExpr>(E) || isa<AtomicExpr>(E))
    return true; // Conservatively assume a write.
  return llvm::any_of(E->children(), [&](const Stmt *Child) {
    return Child && writes(Child, V);
  });
}

bool mayHideExpression(const Decl *D) {
  QualType T;
  if (const auto *V = dyn_cast<VarDecl>(D))
    T = V->getType();
  else if (const auto *Alias = dyn_cast<TypedefNameDecl>(D))
    T = Alias->getUnderlyingType();
  return D->hasAttr<AlignedAttr>() ||
         (!T.isNull() && (T->isVariablyModifiedType() || T->isVectorType()));
}

bool isFixed(const Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *M = dyn_cast<MemberExpr>(E)) {
      if (M->isArrow())
        return false;
      E = M->getBase();
    } else if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
      E = S->getBase()->IgnoreImpCasts();
      if (!E->getType()->isArrayType() ||
          !isa<IntegerLiteral>(S->getIdx()->IgnoreParenImpCasts()))
        return false;
    } else {
      return isa<DeclRefExpr>(E);
    }
  }
}

} // namespace transver
