//===- Literals.cpp - String literals that are written --------------------===//

#include "shadow/Literals.h"
#include "shadow/PointsTo.h"
#include "support/OfWorld.h"
#include "support/Visitor.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// Where a literal becomes a pointer by which it could be written, and what is
/// written at all.
class LiteralFinder : public Visitor {
public:
  std::vector<const Expr *> Literals, Written;

  bool VisitCastExpr(CastExpr *C) override {
    const Expr *Sub = C->getSubExpr()->IgnoreParenImpCasts();
    const QualType To = C->getType();
    if (!isa<StringLiteral>(Sub) || !To->isPointerType())
      return true;
    // `const char *p = "x"` converts twice; the outer one comes first.
    if (To->getPointeeType().isConstQualified())
      Constant.insert(Sub);
    else if (!Constant.count(Sub))
      Literals.push_back(Sub);
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *B) override {
    if (B->isAssignmentOp())
      write(B->getLHS());
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *U) override {
    if (U->isIncrementDecrementOp())
      write(U->getSubExpr());
    return true;
  }

private:
  /// Only a pointer leads to a literal.
  void write(const Expr *E) {
    E = E->IgnoreParens();
    const auto *U = dyn_cast<UnaryOperator>(E);
    if ((U && U->getOpcode() == UO_Deref) || isa<ArraySubscriptExpr>(E))
      if (E->getType()->isAnyCharacterType() || E->getType()->isIntegerType())
        Written.push_back(E);
  }
  llvm::DenseSet<const Expr *> Constant;
};

} // namespace

const Expr *findWrittenLiteral(UnitCFAs &Unit) {
  LiteralFinder Own, OfWorld;
  for (const UnitCFAs::Function &F : Unit.Functions)
    (isOfWorld(*F.Decl) ? OfWorld : Own)
        .TraverseDecl(const_cast<FunctionDecl *>(F.Decl));
  if (Own.Literals.empty())
    return nullptr;
  PointsTo Pointers(Unit);
  if (!Pointers.Problem.empty())
    return nullptr;
  PointsTo::Objects Literals;
  for (const Expr *E : Own.Literals)
    Literals |= Pointers.places(E);
  for (const auto *Each : {&Own, &OfWorld})
    for (const Expr *E : Each->Written)
      if (Pointers.places(E).intersects(Literals))
        return E;
  return nullptr;
}

} // namespace transver
