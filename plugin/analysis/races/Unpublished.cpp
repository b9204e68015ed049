//===- Unpublished.cpp - Allocations that no other thread knows -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/Unpublished.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver::races {

static const Expr *dereferencedIn(const Expr *LValue) {
  const Selection Part = selectionOf(stripMembers(LValue));
  return Part.Pointer && !Part.Index ? Part.Pointer->IgnoreParenImpCasts()
                                     : nullptr;
}

const VarDecl *basePointerOf(const Expr *LValue) {
  const Expr *Pointer = dereferencedIn(LValue);
  return Pointer ? namedVariable(Pointer) : nullptr;
}

bool PrivateUses::contains(const Expr *Reference, const FunctionDecl &F) {
  if (Scanned.insert(&F).second)
    scan(F);
  return Uses.count(Reference->IgnoreParens());
}

bool PrivateUses::isOnlyDereferenced(const FunctionDecl &F,
                                     unsigned Parameter) {
  // The traversal does not see all array bounds.
  const auto HasBound = [](const Decl *D) {
    const auto *Alias = dyn_cast<TypedefNameDecl>(D);
    const auto *V = dyn_cast<VarDecl>(D);
    return (V && V->getType()->isVariablyModifiedType()) ||
           (Alias && Alias->getUnderlyingType()->isVariablyModifiedType());
  };
  bool Holds =
      Parameter < F.getNumParams() && llvm::none_of(F.decls(), HasBound);
  forEachIn(F.getBody(), [&](const Stmt *S) {
    const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(S);
    if (const auto *E = dyn_cast<Expr>(S); E && Holds)
      Holds = !(Size ? Size->getTypeOfArgument() : E->getType())
                   ->isVariablyModifiedType() &&
              !isa<BlockExpr>(E) &&
              (namedVariable(E) != F.getParamDecl(Parameter) || contains(E, F));
  });
  return Holds;
}

void PrivateUses::scan(const FunctionDecl &F) {
  forEachIn(F.getBody(), [&](const Stmt *S) {
    const auto *Load = dyn_cast<ImplicitCastExpr>(S);
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
    if (Load && Load->getCastKind() == CK_LValueToRValue)
      Uses.insert(dereferencedIn(Load->getSubExpr()));
    else if (const Expr *Target = targetOf(S))
      Uses.insert(dereferencedIn(Target));
    else if (Callee && hasOwnBody(*Callee))
      for (unsigned I = 0; I < Call->getNumArgs(); ++I)
        if (const Expr *Argument = Call->getArg(I)->IgnoreParenImpCasts();
            isa<DeclRefExpr>(Argument) &&
            Argument->getType()->isPointerType() &&
            isOnlyDereferenced(*Callee->getDefinition(), I))
          Uses.insert(Argument);
  });
}

} // namespace transver::races
