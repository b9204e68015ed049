//===- Purity.cpp - Functions that must have no effects -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/Purity.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

/// Returns true if \p Object may change, and outlives the call that accesses it.
static bool isOuter(const Expr *Object) {
  const VarDecl *V = variableOf(Object);
  return V ? V->hasGlobalStorage() &&
                 !V->getType().isConstant(V->getASTContext())
           : !isa_and_nonnull<StringLiteral>(rootOf(Object).Object);
}

/// Returns true if a callee may write through \p Argument to an object that outlives its caller.
static bool mayBeWritten(const Expr *Argument) {
  const QualType To = Argument->getType()->getPointeeType();
  const Expr *Value = Argument->IgnoreParenCasts(),
             *Object = addressedBy(*Value);
  return !To.isNull() && !To.isConstQualified() &&
         !isa<IntegerLiteral>(Value) && (!Object || isOuter(Object));
}

static bool isEffect(const Stmt &S, bool MayRead) {
  if (const auto *Call = dyn_cast<CallExpr>(&S)) {
    const FunctionDecl *F = Call->getDirectCallee();
    return !F ||
           !(hasOwnBody(*F) || F->isNoReturn() || F->hasAttr<ConstAttr>() ||
             F->hasAttr<PureAttr>() || externalOf(*F) == External::Pure ||
             (has(*F, Trait::Stateless) &&
              llvm::none_of(Call->arguments(), mayBeWritten)));
  }
  const auto *Load = dyn_cast<CastExpr>(&S);
  return isa<AtomicExpr, AsmStmt>(S) ||
         (targetOf(&S) && isOuter(targetOf(&S))) ||
         (!MayRead && Load && Load->getCastKind() == CK_LValueToRValue &&
          isOuter(Load->getSubExpr()));
}

static bool mayHaveEffects(const FunctionDecl &F, bool MayRead) {
  return llvm::any_of(reachedFrom(F), [&](const Decl *D) {
    const auto *Callee = dyn_cast<FunctionDecl>(D);
    return Callee && hasOwnBody(*Callee) &&
           anyIn(Callee->getBody(),
                 [&](const Stmt *S) { return isEffect(*S, MayRead); });
  });
}

bool breaksPurity(const FunctionDecl &F) {
  const bool IsConst = F.hasAttr<ConstAttr>();
  return (IsConst || F.hasAttr<PureAttr>()) &&
         !F.getASTContext().getSourceManager().isInSystemHeader(
             F.getLocation()) &&
         mayHaveEffects(F, /*MayRead=*/!IsConst);
}

bool mayCountCalls(const Expr &Comparator, const ASTContext &Context) {
  const Expr *Name = Comparator.IgnoreParenCasts();
  if (const auto *F =
          declOf<FunctionDecl>(addressedBy(*Name) ? addressedBy(*Name) : Name))
    return mayHaveEffects(*F, /*MayRead=*/true);
  const auto IsElement = [](const ParmVarDecl *P) {
    return P->getType()->isPointerType() &&
           P->getType()->getPointeeType().isConstQualified();
  };
  const QualType Type = Name->getType()->getPointeeType();
  return llvm::any_of(definedFunctions(Context), [&](const FunctionDecl *F) {
    const bool MayCompare =
        (!Type.isNull() && Context.hasSameType(Type, F->getType())) ||
        (F->getReturnType()->isIntegerType() && F->getNumParams() == 2 &&
         llvm::all_of(F->parameters(), IsElement));
    return MayCompare && hasOwnBody(*F) && mayHaveEffects(*F, /*MayRead=*/true);
  });
}

} // namespace transver
