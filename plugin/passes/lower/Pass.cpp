//===- Pass.cpp - Support for the lowering passes -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/lower/Pass.h"
#include "support/ast/Children.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

void LoweredUnit::keep(SourceLocation Loc, const Twine &Description,
                       const Twine &Reason, Unlowered::Consequence Kind) {
  const PresumedLoc Place = Context.getSourceManager().getPresumedLoc(Loc);
  Unlowered &K = Left.emplace_back();
  if (Place.isValid()) {
    K.File = Place.getFilename();
    K.Line = Place.getLine();
    K.Column = Place.getColumn();
  }
  K.Description = Description.str();
  K.Reason = Reason.str();
  K.Kind = Kind;
}

std::string Unlowered::text() const {
  const std::string Place =
      File + ":" + std::to_string(Line) + ":" + std::to_string(Column) + ": ";
  return (File.empty() ? "" : Place) + Description +
         (Kind == Stays ? " was not lowered: " : ": ") + Reason;
}

bool isStatementOf(const Expr *E, const Stmt *Parent) {
  if (isa<IfStmt, WhileStmt, DoStmt>(Parent))
    return E != controllingExpression(Parent);
  if (const auto *For = dyn_cast<ForStmt>(Parent))
    return E == For->getBody();
  return isa<CompoundStmt>(Parent) ||
         (isa<LabelStmt, SwitchCase>(Parent) && E == labeledStmt(Parent));
}

} // namespace transver
