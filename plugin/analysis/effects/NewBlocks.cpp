//===- NewBlocks.cpp - Pointers to blocks that no caller knows ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/NewBlocks.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver {

bool NewBlocks::holdsOne(const Expr *Pointer) {
  Pointer = Pointer->IgnoreParenCasts();
  if (const auto *Call = dyn_cast<CallExpr>(Pointer))
    return Call->getDirectCallee() && allocates(*Call->getDirectCallee());
  if (const auto *Choice = dyn_cast<ConditionalOperator>(Pointer))
    return holdsOne(Choice->getTrueExpr()) && holdsOne(Choice->getFalseExpr());
  const VarDecl *V = namedVariable(Pointer);
  if (!V || !V->hasLocalStorage() || isa<ParmVarDecl>(V) ||
      !V->getType()->isPointerType())
    return isa<IntegerLiteral>(Pointer);
  if (const auto [Old, IsNew] = Known.try_emplace(V, false); !IsNew)
    return Old->second;
  const bool Holds =
      (!V->hasInit() || holdsOne(V->getInit())) &&
      !anyIn(cast<Decl>(V->getDeclContext())->getBody(), [&](const Stmt *S) {
        const auto *B = dyn_cast<BinaryOperator>(S);
        return (addressedBy(*S) && variableOf(addressedBy(*S)) == V) ||
               (B && B->getOpcode() == BO_Assign &&
                namedVariable(B->getLHS()) == V && !holdsOne(B->getRHS()));
      });
  return Known[V] = Holds;
}

bool NewBlocks::allocates(const FunctionDecl &F) {
  if (!hasOwnBody(F))
    return externalOf(F) == External::Allocates;
  if (const auto [Old, IsNew] = Known.try_emplace(&F, false); !IsNew)
    return Old->second;
  const bool Allocates = !anyIn(F.getBody(), [&](const Stmt *S) {
    const auto *Return = dyn_cast<ReturnStmt>(S);
    return Return &&
           !(Return->getRetValue() && holdsOne(Return->getRetValue()));
  });
  return Known[&F] = Allocates;
}

} // namespace transver
