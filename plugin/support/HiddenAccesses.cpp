//===- HiddenAccesses.cpp - Memory accessed by builtins -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/HiddenAccesses.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

bool isAlreadyVisible(const Expr *Pointer) {
  Pointer = Pointer->IgnoreParenImpCasts();
  if (const auto *Call = dyn_cast<CallExpr>(Pointer->IgnoreParenCasts()))
    return Call->getDirectCallee() &&
           compat::startsWith(Call->getDirectCallee()->getName(),
                              AccessWrapperPrefix);
  const Expr *Object = addressedBy(*Pointer);
  return Object && isa<DeclRefExpr>(stripMembers(Object));
}

struct AccessFinder : UserCodeVisitor {
  std::vector<const Expr *> Found;

  void add(const Expr *E) {
    if (E->getType()->isPointerType() && !isAlreadyVisible(E))
      Found.push_back(E);
  }
  bool VisitStmt(Stmt *S) override {
    const auto *E = dyn_cast<AtomicExpr>(S);
    if (!E)
      return true;
    // The expected value, and the operands of the generic forms, are passed by
    // address.
    const QualType Value =
        E->getValueType().getCanonicalType().getUnqualifiedType();
    for (const Stmt *Child : S->children())
      if (const QualType To = cast<Expr>(Child)->getType()->getPointeeType();
          Child == E->getPtr() ||
          (!To.isNull() && To.getCanonicalType().getUnqualifiedType() == Value))
        add(cast<Expr>(Child));
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (!F || !F->getBuiltinID() || !E->getNumArgs())
      return true;
    if (compat::startsWith(F->getName(), "__sync_"))
      add(E->getArg(0));
    else if (has(*F, Trait::WritesLast))
      add(E->getArg(E->getNumArgs() - 1));
    return true;
  }
};

} // namespace

std::vector<const Expr *> hiddenAccesses(ASTContext &Context) {
  AccessFinder Find;
  Find.TraverseDecl(Context.getTranslationUnitDecl());
  return std::move(Find.Found);
}

} // namespace transver
