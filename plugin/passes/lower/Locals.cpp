//===- Locals.cpp - Syntactic facts about local variables -----------------===//

#include "passes/lower/Locals.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"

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
  bool VisitStmt(Stmt *S) override {
    Addresses.visit(*S);
    return true;
  }

private:
  Locals &Found;
  AddressCollector Addresses{Found.AddressTaken, Exposure::References};
};

} // namespace

Locals::Locals(const FunctionDecl &F) {
  LocalFinder(*this).TraverseDecl(const_cast<FunctionDecl *>(&F));
}

Locals::Locals(const Stmt &S) {
  LocalFinder(*this).TraverseStmt(const_cast<Stmt *>(&S));
}

bool writes(const Stmt *E, const VarDecl *V) {
  if (const Expr *Target = targetOf(E); Target && variableOf(Target) == V)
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
  const Selection Part = selectionOf(stripMembers(E));
  if (!Part.Whole)
    return isa<DeclRefExpr>(stripMembers(E));
  return Part.wholeType()->isArrayType() &&
         isa<IntegerLiteral>(Part.Index->IgnoreParenImpCasts()) &&
         isFixed(Part.Whole);
}

} // namespace transver
