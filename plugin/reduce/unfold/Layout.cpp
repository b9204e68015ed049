//===- Layout.cpp - Control points and regions of a function --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/Layout.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

static bool isLoop(const Stmt *S) {
  return isa<WhileStmt>(S) || isa<ForStmt>(S) || isa<DoStmt>(S);
}

Layout::Layout(const FunctionDecl &F) { visit(F.getBody(), nullptr); }

ControlPoint Layout::successor(const Stmt *S) const {
  for (;;) {
    const Stmt *Parent = Parents.lookup(S);
    if (!Parent)
      return ControlPoint();
    if (const auto *Compound = dyn_cast<CompoundStmt>(Parent)) {
      auto At = llvm::find(Compound->body(), S);
      if (++At != Compound->body_end())
        return {*At, ControlPoint::Kind::Before};
    } else if (isa<WhileStmt>(Parent)) {
      return {Parent, ControlPoint::Kind::Head};
    } else if (const auto *For = dyn_cast<ForStmt>(Parent)) {
      if (S == For->getInit())
        return {For, ControlPoint::Kind::Head};
      return {For, For->getInc() ? ControlPoint::Kind::Increment
                                 : ControlPoint::Kind::Head};
    } else if (isa<DoStmt>(Parent)) {
      return {Parent, ControlPoint::Kind::Condition};
    }
    // Nothing follows S in its parent, so use the parent's successor.
    S = Parent;
  }
}

ControlPoint Layout::breakTarget(const Stmt *S) const {
  while (!isLoop(S) && !isa<SwitchStmt>(S))
    S = Parents.lookup(S);
  return successor(S);
}

ControlPoint Layout::continueTarget(const Stmt *S) const {
  while (!isLoop(S))
    S = Parents.lookup(S);
  if (const auto *For = dyn_cast<ForStmt>(S))
    return {S, For->getInc() ? ControlPoint::Kind::Increment
                             : ControlPoint::Kind::Head};
  return {S, isa<DoStmt>(S) ? ControlPoint::Kind::Condition
                            : ControlPoint::Kind::Head};
}

const DeclStmt *Layout::regionOf(ControlPoint P) const {
  if (!P.S)
    return nullptr;
  // The other clauses of a `for` are in the scope of its declaration.
  if (P.K != ControlPoint::Kind::Before)
    if (const auto *For = dyn_cast<ForStmt>(P.S))
      if (const auto *D = dyn_cast_or_null<DeclStmt>(For->getInit()))
        return D;
  return RegionOf.lookup(P.S);
}

void Layout::visit(const Stmt *S, const DeclStmt *Region) {
  if (!S)
    return;
  RegionOf[S] = Region;
  if (isa<Expr>(S))
    return;
  if (const auto *Compound = dyn_cast<CompoundStmt>(S)) {
    for (const Stmt *Child : Compound->body()) {
      Parents[Child] = S;
      visit(Child, Region);
      if (const auto *D = dyn_cast<DeclStmt>(Child))
        Region = D;
    }
    return;
  }
  for (const Stmt *Child : S->children()) {
    if (!Child)
      continue;
    Parents[Child] = S;
    visit(Child, Region);
    if (const auto *D = dyn_cast<DeclStmt>(Child))
      // A declaration here is the init clause of a `for`, whose scope includes
      // the remaining children.
      Region = D;
  }
}

} // namespace transver
