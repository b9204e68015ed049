//===- Temporaries.cpp - Removes materialized temporaries -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ast/Temporaries.h"
#include "support/Compat.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

/// Replaces Place with an equivalent rvalue. In C, only parts of a temporary
/// are xvalues.
static void dropAt(Stmt *&Place) {
  for (;;) {
    if (const auto *Full = dyn_cast<ExprWithCleanups>(Place);
        Full && !Full->getNumObjects())
      Place = const_cast<Expr *>(Full->getSubExpr());
    else if (const auto *Made = dyn_cast<MaterializeTemporaryExpr>(Place))
      Place = Made->getSubExpr();
    else if (auto *Read = dyn_cast<ImplicitCastExpr>(Place);
             Read && Read->getCastKind() == CK_LValueToRValue &&
             !Read->getSubExpr()->isLValue())
      Place = Read->getSubExpr();
    else
      break;
  }
  if (auto *E = dyn_cast<Expr>(Place); E && E->isXValue())
    E->setValueKind(VK_PRValue);
}

void dropTemporaries(ASTContext &Context) {
  if (!compat::MakesTemporaries)
    return;
  // Use a worklist: expressions can be nested thousands deep.
  SmallVector<Stmt *, 64> Left;
  for (Decl *D : Context.getTranslationUnitDecl()->decls())
    if (auto *F = dyn_cast<FunctionDecl>(D))
      if (F->doesThisDeclarationHaveABody())
        Left.push_back(F->getBody());
  while (!Left.empty()) {
    Stmt *S = Left.pop_back_val();
    if (const auto *Block = dyn_cast<BlockExpr>(S))
      Left.push_back(Block->getBlockDecl()->getBody());
    else if (auto *Captured = dyn_cast<CapturedStmt>(S))
      Left.push_back(Captured->getCapturedStmt());
    for (Stmt *&Child : S->children())
      if (Child) {
        dropAt(Child);
        Left.push_back(Child);
      }
  }
}

} // namespace transver
