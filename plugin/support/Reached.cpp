//===- Reached.cpp - Declarations reachable by name -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Reached.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

class NameFinder : public Visitor {
public:
  bool VisitVarDecl(VarDecl *V) override {
    if (const auto *Cleanup = V->getAttr<CleanupAttr>())
      add(*Cleanup->getFunctionDecl());
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl()))
      add(*F);
    else if (const auto *V = dyn_cast<VarDecl>(E->getDecl());
             V && V->hasGlobalStorage())
      Found.insert(V->getDefinition() ? V->getDefinition()
                                      : V->getCanonicalDecl());
    return true;
  }
  Decls Found;

private:
  void add(const FunctionDecl &F) {
    const FunctionDecl *Definition = nullptr;
    if (F.hasBody(Definition))
      Found.insert(Definition);
  }
};

} // namespace

Decls namedIn(const Decl &D) {
  NameFinder Finder;
  Finder.TraverseDecl(const_cast<Decl *>(&D));
  return std::move(Finder.Found);
}

Decls reachedFrom(ArrayRef<const FunctionDecl *> Functions) {
  Decls All(Functions.begin(), Functions.end());
  for (unsigned I = 0; I < All.size(); ++I) {
    const Decls Next = namedIn(*All[I]);
    All.insert(Next.begin(), Next.end());
  }
  return All;
}

} // namespace transver
