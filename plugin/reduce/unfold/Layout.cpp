//===- Layout.cpp - Control points and regions of a function --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/Layout.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

static bool isLoop(const Stmt *S) { return isa<WhileStmt, ForStmt, DoStmt>(S); }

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
    } else if (isLoop(Parent)) {
      const auto *For = dyn_cast<ForStmt>(Parent);
      return For && S == For->getInit()
                 ? ControlPoint{For, ControlPoint::Kind::Head}
                 : continueTarget(Parent);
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
  for (const Stmt *Child : S->children()) {
    if (!Child)
      continue;
    Parents[Child] = S;
    visit(Child, Region);
    if (const auto *D = dyn_cast<DeclStmt>(Child))
      // Its scope includes the rest of the block or of the `for` statement.
      Region = D;
  }
}

} // namespace transver
