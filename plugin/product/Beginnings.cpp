//===- Beginnings.cpp - The locations at which statements begin -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/Beginnings.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {

/// True if S counts as a statement of its own: it is not a block, a label or a
/// null statement. A declaration counts if it initializes a local variable and
/// the language allows a statement to be inserted before it (C99).
static bool isStatement(const Stmt *S, const ASTContext &Context) {
  if (const auto *Decls = dyn_cast<DeclStmt>(S))
    return Context.getLangOpts().C99 &&
           llvm::any_of(Decls->decls(), [](const Decl *D) {
             const auto *V = dyn_cast<VarDecl>(D);
             return V && V->hasLocalStorage() && V->getInit();
           });
  return !isa<CompoundStmt, LabelStmt, SwitchCase, NullStmt, AttributedStmt,
              CapturedStmt>(S);
}

llvm::DenseMap<LocationId, std::vector<const Stmt *>>
findStatementStarts(const CFA &C, const ASTContext &Context) {
  llvm::DenseSet<const Stmt *> InHeads;
  for (const auto &Place : C.Places)
    if (const auto *For = dyn_cast_or_null<ForStmt>(Place.first.S))
      InHeads.insert(For->getInit());
  llvm::DenseMap<LocationId, std::vector<const Stmt *>> Found;
  for (const auto &[Point, At] : C.Places)
    if (Point.K == ControlPoint::Kind::Before && !InHeads.count(Point.S) &&
        isStatement(Point.S, Context))
      Found[At].push_back(Point.S);
  // Sort by source position, so that the output is deterministic.
  const SourceManager &SM = Context.getSourceManager();
  for (auto &Entry : Found)
    llvm::sort(Entry.second, [&](const Stmt *X, const Stmt *Y) {
      return SM.isBeforeInTranslationUnit(X->getBeginLoc(), Y->getBeginLoc());
    });
  return Found;
}

} // namespace transver
