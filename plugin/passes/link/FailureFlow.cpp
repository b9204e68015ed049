//===- FailureFlow.cpp - Whether main sees a failed allocation ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/FailureFlow.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

bool needsNoMemory(const FunctionDecl &F) {
  return externalOf(F) == External::Pure ||
         ((has(F, Trait::ConsumesInputUnlessEOF) ||
           has(F, Trait::ConsumesInputIfPositive)) &&
          !has(F, Trait::AllocatesAt1));
}

class FailureFlow {
public:
  bool reaches(const FunctionDecl &F) {
    if (!Visited.insert(F.getCanonicalDecl()).second)
      return false;
    forEachIn(F.getBody(), [&](const Stmt *S) { addEscapes(*S); });
    return anyIn(F.getBody(), [&](const Stmt *S) {
      const auto *Return = dyn_cast<ReturnStmt>(S);
      const auto *B = dyn_cast<BinaryOperator>(S);
      if (llvm::any_of(variablesDeclaredBy(S), [&](const VarDecl *V) {
            return carriesNumber(V->getInit());
          }))
        return true;
      return carries(controllingExpression(S)) ||
             (Return && carries(Return->getRetValue())) ||
             (B && B->isAssignmentOp() && carriesNumber(B->getRHS())) ||
             (B && B->isLogicalOp() && carries(B->getLHS()));
    });
  }

private:
  /// Parents must be visited before their children.
  void addEscapes(const Stmt &S) {
    if (const auto *Call = dyn_cast<CallExpr>(&S);
        Call && Call->getDirectCallee() &&
        !Call->getDirectCallee()->hasBody() &&
        needsNoMemory(*Call->getDirectCallee()))
      for (const Expr *Argument : Call->arguments())
        forEachIn(Argument, [&](const Stmt *Each) { Harmless.insert(Each); });
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(&S))
      Harmless.insert(Element->getBase());
    if (const Expr *Object = addressedBy(S); Object && !Harmless.count(&S))
      Escaped.insert(variableOf(Object));
  }

  /// A pointer variable counts where it is read.
  bool carriesNumber(const Expr *Value) {
    return Value && !Value->getType()->isPointerType() && carries(Value);
  }

  bool carries(const Expr *Value) {
    return anyIn(Value, [&](const Stmt *S) {
      if (const auto *Call = dyn_cast<CallExpr>(S)) {
        const FunctionDecl *F = Call->getDirectCallee();
        return !F || (F->hasBody() ? reaches(*F->getDefinition())
                                   : !needsNoMemory(*F));
      }
      const auto *V = declOf<VarDecl>(S);
      return V &&
             (V->hasGlobalStorage() || Escaped.count(V) ||
              !V->getType()->getBaseElementTypeUnsafe()->isArithmeticType());
    });
  }

  llvm::DenseSet<const Decl *> Visited, Escaped;
  llvm::DenseSet<const Stmt *> Harmless;
};

} // namespace

bool mayObserveFailure(const FunctionDecl &Main) {
  return FailureFlow().reaches(Main);
}

} // namespace transver
