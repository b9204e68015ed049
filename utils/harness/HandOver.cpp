//===- HandOver.cpp - What a function leaves to its callers ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/HandOver.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"

using namespace clang;

namespace transver {

static bool holdsPointer(QualType T) {
  const Type *Element = T->getBaseElementTypeUnsafe();
  if (const auto *Atomic = Element->getAs<AtomicType>())
    return holdsPointer(Atomic->getValueType());
  const RecordDecl *Record = Element->getAsRecordDecl();
  return Element->isPointerType() ||
         (Record && llvm::any_of(Record->fields(), [](const FieldDecl *Member) {
            return holdsPointer(Member->getType());
          }));
}

static bool isCompound(QualType T) {
  return T->isRecordType() || holdsPointer(T);
}

static const VarDecl *localVariableOf(const Expr *E) {
  const auto *V = declOf<VarDecl>(E->IgnoreParenImpCasts());
  return V && V->hasLocalStorage() ? V : nullptr;
}

static bool isStatic(const Expr &E) {
  if (const auto *Choice = dyn_cast<ConditionalOperator>(E.IgnoreParenCasts()))
    return isStatic(*Choice->getTrueExpr()) &&
           isStatic(*Choice->getFalseExpr());
  return isa<StringLiteral, IntegerLiteral>(E.IgnoreParenCasts());
}

static bool leavesPointer(const Stmt &S, const FunctionDecl &F) {
  if (const auto *E = dyn_cast<BinaryOperator>(&S))
    return E->isAssignmentOp() && isCompound(E->getLHS()->getType()) &&
           !localVariableOf(E->getLHS()) &&
           (E->isCompoundAssignmentOp() || !isStatic(*E->getRHS()));
  if (const auto *E = dyn_cast<UnaryOperator>(&S))
    return E->isIncrementDecrementOp() && E->getType()->isPointerType() &&
           !localVariableOf(E->getSubExpr());
  // The result of such a cast may be used to overwrite pointers.
  if (const auto *E = dyn_cast<CastExpr>(&S)) {
    const QualType From = E->getSubExpr()->getType();
    return E->getCastKind() == CK_PointerToIntegral ||
           (E->getCastKind() == CK_BitCast && From->isPointerType() &&
            holdsPointer(From->getPointeeType()));
  }
  if (const auto *E = dyn_cast<CallExpr>(&S)) {
    const FunctionDecl *Callee = E->getDirectCallee();
    const auto IsArgument = [&](const Expr *Each) {
      return isa_and_nonnull<ParmVarDecl>(localVariableOf(Each)) &&
             F.isExternallyVisible();
    };
    return Callee && Callee->getIdentifier() && !Callee->hasBody() &&
           llvm::any_of(E->arguments(), [&](const Expr *Each) {
             const QualType To = Each->getType()->getPointeeType();
             return !To.isNull() &&
                    (To->isPointerType() ||
                     has(Callee->getName(), External::Resizes) ||
                     (has(Callee->getName(), External::Frees) &&
                      !IsArgument(Each)));
           });
  }
  return isa<AtomicExpr, AsmStmt>(S);
}

bool mayLeavePointer(const FunctionDecl &F) {
  return anyIn(F.getBody(),
               [&](const Stmt *S) { return leavesPointer(*S, F); });
}

bool mayReturnPointer(const FunctionDecl &F) {
  return isCompound(F.getReturnType()) && anyIn(F.getBody(), [](const Stmt *S) {
           const auto *Return = dyn_cast<ReturnStmt>(S);
           return Return && Return->getRetValue() &&
                  !isStatic(*Return->getRetValue());
         });
}

} // namespace transver
