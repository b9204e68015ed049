//===- StrengthReduction.cpp - Products in loop conditions ----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A SAT solver cannot show that `(a + 1) * b` equals `a * b + b`. If a loop
// changes the factors of a product in its condition only by `++` and `--`, a
// ghost variable can hold the product, and linear invariants can describe it.
// The ghost wraps around where the product would overflow.
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// Rewrites the loops of one function.
class StrengthReducer {
public:
  explicit StrengthReducer(RewrittenUnit &Unit) : Unit(Unit) {}

  void run(const Stmt &Body) {
    forEachIn(&Body, [&](const Stmt *S) {
      if (operandOf(S, UO_AddrOf))
        forEachIn(S, [&](const Stmt *Part) {
          if (const auto *Name = dyn_cast<DeclRefExpr>(Part))
            Excluded.insert(namedVariable(Name));
        });
    });
    forEachIn(&Body, [&](const Stmt *S) {
      const auto *Loop = dyn_cast<WhileStmt>(S);
      if (!Loop || !isa<CompoundStmt>(Loop->getBody()))
        return;
      anyIn(Loop->getCond(), [&](const Stmt *Part) {
        const auto *Product = dyn_cast<BinaryOperator>(Part);
        return Product && Product->getOpcode() == BO_Mul &&
               reduce(*Loop, *Product);
      });
    });
  }

private:
  /// Returns the variable that \p E reads, if only its name gives access to it.
  const VarDecl *factorOf(const Expr &E) const {
    const VarDecl *V = namedVariable(E.IgnoreParenImpCasts());
    return V && V->hasLocalStorage() && !Excluded.count(V) &&
                   E.getType()->isIntegerType() &&
                   Context.hasSameType(V->getType(), E.getType())
               ? V
               : nullptr;
  }

  bool reduce(const WhileStmt &Loop, const BinaryOperator &Product) {
    const VarDecl *A = factorOf(*Product.getLHS()),
                  *B = factorOf(*Product.getRHS());
    if (!A || !B || A == B)
      return false;
    // Even an expression can declare an enumerator that hides a factor.
    if (llvm::any_of(A->getDeclContext()->decls(),
                     [](const Decl *D) { return isa<TagDecl>(D); }))
      return false;
    const auto IsFactor = [&](const Expr *E) {
      return namedVariable(E) == A || namedVariable(E) == B;
    };
    std::vector<const UnaryOperator *> Steps;
    bool IsSimple = true;
    int OtherUses = 0;
    forEachIn(&Loop, [&](const Stmt *S) {
      IsSimple &= !isa<LabelStmt, SwitchCase, StmtExpr>(S);
      if (const auto *Name = dyn_cast<DeclRefExpr>(S))
        OtherUses += IsFactor(Name);
      else if (const auto *Read = dyn_cast<ImplicitCastExpr>(S))
        OtherUses -= Read->getCastKind() == CK_LValueToRValue &&
                     IsFactor(Read->getSubExpr());
      else if (const auto *Declaration = dyn_cast<DeclStmt>(S))
        for (const Decl *D : Declaration->decls())
          IsSimple &= isa<VarDecl>(D) &&
                      cast<VarDecl>(D)->getName() != A->getName() &&
                      cast<VarDecl>(D)->getName() != B->getName();
      else if (isa<CompoundStmt>(S))
        for (const Stmt *Child : S->children())
          if (const auto *U = dyn_cast<UnaryOperator>(Child);
              U && U->isIncrementDecrementOp() && IsFactor(U->getSubExpr()))
            Steps.push_back(U);
    });
    if (!IsSimple || Steps.empty() || OtherUses != int(Steps.size()))
      return false;

    const QualType T = Product.getType().getCanonicalType();
    const std::string Type = typeName(T, Context);
    const std::string Unsigned = typeName(
        T->isSignedIntegerType() ? Context.getCorrespondingUnsignedType(T) : T,
        Context);
    const std::string Ghost =
        ("__transver_" + A->getName() + "_times_" + B->getName()).str();
    const auto Wrapping = [&](StringRef Left, StringRef Sign, StringRef Right) {
      return c::quote("($0)(($1)$2 $3 ($1)$4)", Type, Unsigned, Left, Sign,
                      Right);
    };
    Unit.replace(Product, Ghost);
    for (const UnaryOperator *Step : Steps) {
      const VarDecl *Other = namedVariable(Step->getSubExpr()) == A ? B : A;
      Unit.replace(*Step,
                   c::quote("$0 = $1; $2", Ghost,
                            Wrapping(Ghost, Step->isIncrementOp() ? "+" : "-",
                                     Other->getName()),
                            Unit.tokensOf(*Step)));
    }
    Unit.replace(Loop, c::statements("{ $0 $1 = $2; $3 }", Type, Ghost,
                                     Wrapping(A->getName(), "*", B->getName()),
                                     Unit.tokensOf(Loop)));
    Excluded.insert(A);
    Excluded.insert(B);
    return true;
  }

  RewrittenUnit &Unit;
  ASTContext &Context = Unit.Context;
  /// The variables whose address is taken, or whose steps are already edited.
  llvm::DenseSet<const VarDecl *> Excluded;
};

} // namespace

void reduceStrength(RewrittenUnit &Unit) {
  for (const FunctionDecl *F : definedFunctions(Unit.Context))
    StrengthReducer(Unit).run(*F->getBody());
}

} // namespace transver
