//===- Literals.cpp - Writes to string literals and constants -------------===//

#include "analysis/effects/Literals.h"
#include "analysis/effects/PointsTo.h"
#include "product/Access.h"
#include "support/Children.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Visitor.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// Collects the non-const pointers to read-only objects, and all indirect
/// writes.
class LiteralFinder : public Visitor {
public:
  explicit LiteralFinder(const ASTContext &Context) : Context(Context) {}

  /// Literals converted to non-const pointers.
  std::vector<const Expr *> Literals;
  /// String literals converted to const pointers, and const globals.
  std::vector<const Expr *> Constant;
  std::vector<const Expr *> Opened; ///< Pointers whose `const` is cast away.
  /// Written holds the lvalues that are assigned through a pointer. WrittenAt
  /// holds the pointer arguments through which a library function writes.
  std::vector<const Expr *> Written, WrittenAt;

  bool VisitCastExpr(CastExpr *C) override {
    const Expr *Sub = C->getSubExpr()->IgnoreParenImpCasts();
    const QualType To = C->getType(), From = C->getSubExpr()->getType();
    if (!To->isPointerType())
      return true;
    const bool IsOpen = !To->getPointeeType().isConstQualified();
    // `const char *p = "x"` has two conversions; the outer one is visited
    // first.
    if (isa<StringLiteral>(Sub) && Seen.insert(Sub).second)
      (IsOpen ? Literals : Constant).push_back(Sub);
    else if (IsOpen && From->isPointerType() &&
             From->getPointeeType().isConstant(Context))
      Opened.push_back(C->getSubExpr());
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const VarDecl *V = namedVariable(E);
        V && V->hasGlobalStorage() && V->getType().isConstant(Context))
      Constant.push_back(E);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (const Expr *Target = targetOf(S); Target && !variableOf(Target))
      Written.push_back(Target);
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    for (unsigned I = 0;
         F && !F->hasBody() && I < F->getNumParams() && I < Call->getNumArgs();
         ++I)
      if (const QualType T = F->getParamDecl(I)->getType();
          T->isPointerType() && !T->getPointeeType().isConstQualified() &&
          (has(*F, Trait::WritesBytes) || has(*F, Trait::WritesString) ||
           has(*F, Trait::AppendsString) || has(*F, Trait::SplitsString)))
        WrittenAt.push_back(Call->getArg(I));
    return true;
  }

private:
  const ASTContext &Context;
  llvm::DenseSet<const Expr *> Seen;
};

} // namespace

const Expr *findWrittenLiteral(UnitCFAs &Unit) {
  LiteralFinder Own(Unit.Context), FromModel(Unit.Context);
  for (const UnitCFAs::Function &F : Unit.Functions)
    (isModelCode(*F.Decl) ? FromModel : Own)
        .TraverseDecl(const_cast<FunctionDecl *>(F.Decl));
  for (Decl *D : Unit.Context.getTranslationUnitDecl()->decls())
    if (const auto *V = dyn_cast<VarDecl>(D); V && !isModelCode(*V))
      Own.TraverseDecl(D);
  if (Own.Literals.empty() && (Own.Opened.empty() || Own.Constant.empty()))
    return nullptr;
  PointsTo Pointers(Unit);
  if (!Pointers.Problem.empty())
    return nullptr;
  PointsTo::Objects Constant, Literals;
  for (const Expr *E : Own.Constant)
    Constant |= Pointers.places(E);
  for (const Expr *E : Own.Opened)
    Literals |= Pointers.targets(E);
  Literals &= Constant;
  for (const Expr *E : Own.Literals)
    Literals |= Pointers.places(E);
  for (const auto *Each : {&Own, &FromModel}) {
    for (const Expr *E : Each->Written)
      if (Pointers.places(E).intersects(Literals))
        return E;
    for (const Expr *E : Each->WrittenAt)
      if (Pointers.targets(E).intersects(Literals))
        return E;
  }
  return nullptr;
}

} // namespace transver
