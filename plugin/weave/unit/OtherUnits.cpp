//===- OtherUnits.cpp - Whether a unit is the whole program ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/OtherUnits.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/PerUnit.h"
#include "support/Types.h"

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

ArrayRef<const ValueDecl *> getLinkedDecls(const ASTContext &Context) {
  struct LinkedDecls : std::vector<const ValueDecl *> {
    explicit LinkedDecls(const ASTContext &Context) {
      addLinkedDecls(*Context.getTranslationUnitDecl(), *this);
    }
  };
  return perUnit<LinkedDecls>(Context);
}

/// Returns true if \p D is declared by a header of the C library. A build may also
/// name its own directories with `-isystem`, but those are not "extern C".
static bool isSystemSymbol(const ValueDecl &D) {
  const SourceManager &SM = D.getASTContext().getSourceManager();
  return llvm::any_of(D.redecls(), [&](const Decl *Each) {
    if (Each->getLocation().isInvalid())
      return false;
    const auto Kind = SM.getFileCharacteristic(Each->getLocation());
    return Kind == SrcMgr::C_ExternCSystem ||
           (SrcMgr::isSystem(Kind) &&
            (!D.isReferenced() || isNamed(D.getName()) ||
             compat::startsWith(D.getName(), "_")));
  });
}

/// Returns true if \p D is external and belongs to neither the system nor the verifier.
static bool isProjectSymbol(const ValueDecl &D) {
  const auto *F = dyn_cast<FunctionDecl>(&D);
  if (!D.isExternallyVisible() || (F && F->getBuiltinID()) || isSystemSymbol(D))
    return false;
  const StringRef Name = D.getName();
  for (const char *Prefix :
       {"__VERIFIER_", "__CPROVER_", "__ESBMC_", "nondet_"})
    if (compat::startsWith(Name, Prefix))
      return false;
  // Many projects have their own warn() or error().
  if (!F || !isNamed(Name) || isUserSpecified(Name) ||
      (has(Name, Trait::FormatsLikePrintf) && !isKnown(Name) &&
       !has(Name, Trait::NoCapture)))
    return true;
  const SourceManager &SM = D.getASTContext().getSourceManager();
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

bool isSharedDeclaration(const ValueDecl &D) {
  const SourceManager &SM = D.getASTContext().getSourceManager();
  return (D.isWeak() ||
          !SM.isInMainFile(SM.getExpansionLoc(D.getLocation()))) &&
         isProjectSymbol(D);
}

bool hasOtherUnits(const ASTContext &Context) {
  if (!definesFunction(Context, "main"))
    return true;
  return llvm::any_of(getLinkedDecls(Context), [&](const ValueDecl *D) {
    return isSharedDeclaration(*D) ||
           (D->isReferenced() && isDefinedInOtherUnit(*D));
  });
}

} // namespace transver
