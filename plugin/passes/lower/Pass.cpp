//===- Pass.cpp - Support for the lowering passes -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/lower/Pass.h"
#include "clang/AST/Expr.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

void LoweredUnit::keep(SourceLocation Loc, StringRef Description,
                       StringRef Reason) {
  PresumedLoc Place = Context.getSourceManager().getPresumedLoc(
      Context.getSourceManager().getExpansionLoc(Loc));
  Unlowered K;
  if (Place.isValid()) {
    K.File = Place.getFilename();
    K.Line = Place.getLine();
    K.Column = Place.getColumn();
  }
  K.Description = Description.str();
  K.Reason = Reason.str();
  Left.push_back(std::move(K));
}

std::string Unlowered::text() const {
  const std::string Place =
      File + ":" + std::to_string(Line) + ":" + std::to_string(Column) + ": ";
  return (File.empty() ? "" : Place) + Description +
         (Kind == Stays ? " was not lowered: " : ": ") + Reason;
}

bool isStatementOf(const Expr *E, const Stmt *Parent) {
  if (const auto *If = dyn_cast<IfStmt>(Parent))
    return E != If->getCond();
  if (const auto *While = dyn_cast<WhileStmt>(Parent))
    return E != While->getCond();
  if (const auto *Do = dyn_cast<DoStmt>(Parent))
    return E != Do->getCond();
  if (const auto *For = dyn_cast<ForStmt>(Parent))
    return E == For->getBody();
  return isa<CompoundStmt>(Parent) || isa<LabelStmt>(Parent) ||
         (isa<SwitchCase>(Parent) &&
          E == cast<SwitchCase>(Parent)->getSubStmt());
}

} // namespace transver
