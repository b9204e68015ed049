//===- OtherUnits.cpp - Whether a unit is the whole program ---------------===//

#include "weave/unit/OtherUnits.h"
#include "Compat.h"
#include "support/Library.h"

using namespace clang;

namespace transver {

static void addLinkedDecls(const DeclContext &Scope,
                           std::vector<const ValueDecl *> &Into) {
  for (const Decl *D : Scope.decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    const auto *V = dyn_cast<VarDecl>(D);
    if (F || (V && (V->isFileVarDecl() || V->hasExternalStorage())))
      Into.push_back(cast<ValueDecl>(D));
    if (F && F->doesThisDeclarationHaveABody())
      addLinkedDecls(*F, Into);
  }
}

std::vector<const ValueDecl *> getLinkedDecls(const ASTContext &Context) {
  std::vector<const ValueDecl *> All;
  addLinkedDecls(*Context.getTranslationUnitDecl(), All);
  return All;
}

/// Returns true if \p D is external and belongs to neither the system nor the verifier.
static bool isProjectSymbol(const ValueDecl &D) {
  const SourceManager &SM = D.getASTContext().getSourceManager();
  const auto *F = dyn_cast<FunctionDecl>(&D);
  if (!D.isExternallyVisible() || (F && F->getBuiltinID()) ||
      llvm::any_of(D.redecls(), [&](const Decl *Each) {
        return SM.isInSystemHeader(Each->getLocation());
      }))
    return false;
  const StringRef Name = D.getName();
  for (const char *Prefix :
       {"__VERIFIER_", "__CPROVER_", "__ESBMC_", "nondet_"})
    if (compat::startsWith(Name, Prefix))
      return false;
  if (!F || !isNamed(Name) || isUserSpecified(Name))
    return true;
  // Small programs declare library functions themselves, but not in headers.
  return !isProgramEnd(Name) &&
         !SM.isInMainFile(SM.getExpansionLoc(D.getLocation()));
}

bool isDefinedInOtherUnit(const ValueDecl &D) {
  const auto *V = dyn_cast<VarDecl>(&D);
  return !(V ? V->hasDefinition() != VarDecl::DeclarationOnly
             : cast<FunctionDecl>(D).isDefined()) &&
         isProjectSymbol(D);
}

bool hasOtherUnits(const ASTContext &Context) {
  const auto Mains =
      Context.getTranslationUnitDecl()->lookup(&Context.Idents.get("main"));
  if (llvm::none_of(Mains, [](const Decl *D) { return D->hasBody(); }))
    return true;
  const SourceManager &SM = Context.getSourceManager();
  return llvm::any_of(getLinkedDecls(Context), [&](const ValueDecl *D) {
    if (D->isWeak() || !SM.isInMainFile(SM.getExpansionLoc(D->getLocation())))
      return isProjectSymbol(*D);
    return D->isReferenced() && isDefinedInOtherUnit(*D);
  });
}

} // namespace transver
