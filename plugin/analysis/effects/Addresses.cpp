//===- Addresses.cpp - Variables whose address is taken -------------------===//

#include "analysis/effects/DefUse.h"
#include "support/Visitor.h"
#include "clang/AST/ParentMap.h"

using namespace clang;

namespace transver {

void AddressesTaken::add(const Expr *LValue) {
  if (const VarDecl *V = baseVariable(LValue))
    Into.insert(V->getCanonicalDecl());
}

void AddressesTaken::finish() {
  // `a[i]` is an element; any other use of an array's address lets it go.
  for (const CastExpr *Cast : Decays)
    if (!Indexed.count(Cast))
      add(Cast->getSubExpr());
  Decays.clear();
  Indexed.clear();
}

void addressesIn(const Stmt *S, llvm::SetVector<const VarDecl *> &Into) {
  struct Finder : Visitor {
    AddressesTaken *Taken;
    bool VisitUnaryOperator(UnaryOperator *U) override {
      Taken->visit(*U);
      return true;
    }
    bool VisitCastExpr(CastExpr *Cast) override {
      Taken->visit(*Cast);
      return true;
    }
    bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
      Taken->visit(*E);
      return true;
    }
  } Walk;
  AddressesTaken Taken(Into);
  Walk.Taken = &Taken;
  Walk.TraverseStmt(const_cast<Stmt *>(S));
  Taken.finish();
}

const Expr *peeled(const Expr *E) {
  for (;;) {
    if (const auto *P = dyn_cast<ParenExpr>(E))
      E = P->getSubExpr();
    else if (const auto *C = dyn_cast<ConstantExpr>(E))
      E = C->getSubExpr();
    else if (const auto *G = dyn_cast<GenericSelectionExpr>(E);
             G && !G->isResultDependent())
      E = G->getResultExpr();
    else if (const auto *Ch = dyn_cast<ChooseExpr>(E);
             Ch && !Ch->isConditionDependent())
      E = Ch->getChosenSubExpr();
    else if (const auto *U = dyn_cast<UnaryOperator>(E);
             U && (U->getOpcode() == UO_Extension ||
                   U->getOpcode() == UO_Real || U->getOpcode() == UO_Imag))
      E = U->getSubExpr();
    else if (const auto *B = dyn_cast<BinaryOperator>(E);
             B && B->getOpcode() == BO_Comma)
      E = B->getRHS();
    else
      return E;
  }
}

} // namespace transver
