//===- WrappingBounds.cpp - Loop bounds that may have wrapped -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/WrappingBounds.h"
#include "analysis/value/SimpleTermination.h"
#include "support/ast/Children.h"
#include "clang/AST/ASTContext.h"

using namespace clang;

namespace transver {
namespace {

constexpr unsigned MinBits = 32;

/// Returns the side of the comparison \p B that it requires to be the greater.
const Expr *greaterSide(const BinaryOperator &B) {
  return B.getOpcode() == BO_LT || B.getOpcode() == BO_LE ? B.getRHS()
                                                          : B.getLHS();
}

/// The expression `Minuend - Subtrahend - Constant`, of two variables.
struct Difference {
  explicit Difference(const Expr *E) {
    const BinaryOperator *B = nullptr;
    for (; (B = dyn_cast<BinaryOperator>(E->IgnoreParenImpCasts())) &&
           B->getOpcode() == BO_Sub;
         E = B->getLHS()) {
      const Expr *Right = B->getRHS()->IgnoreParenImpCasts();
      if (const auto *Number = dyn_cast<IntegerLiteral>(Right))
        Constant += Number->getValue().getLimitedValue(UINT32_MAX);
      else if (Subtrahend || !(Subtrahend = namedVariable(Right)))
        return;
    }
    Minuend = namedVariable(E->IgnoreParenImpCasts());
  }
  const VarDecl *Minuend =
      nullptr; ///< Null if the expression has another form.
  const VarDecl *Subtrahend = nullptr;
  uint64_t Constant = 0;
};

class BoundFinder {
public:
  BoundFinder(ArrayRef<const FunctionDecl *> Functions,
              const KnownValues *Known)
      : Context(Functions[0]->getASTContext()), Known(Known) {
    for (const FunctionDecl *F : Functions)
      forEachIn(F->getBody(), [&](const Stmt *S) { addDefinitions(*S); });
  }

  const Expr *find(const Stmt *S) {
    if (!S)
      return nullptr;
    const size_t Outer = Enclosing.size();
    const Expr *Found = nullptr;
    if (isa<WhileStmt, DoStmt, ForStmt>(S)) {
      const auto Tests = conjunctsOf(controllingExpression(S));
      Found = findIn(Tests);
      if (!isa<DoStmt>(S))
        llvm::append_range(Enclosing, Tests);
    }
    forEachChild(
        S, [&](const Stmt *Child) { return !Found && !(Found = find(Child)); });
    Enclosing.resize(Outer);
    return Found;
  }

private:
  void addDefinitions(const Stmt &S) {
    if (const auto *B = dyn_cast<BinaryOperator>(&S);
        B && B->getOpcode() == BO_Assign && namedVariable(B->getLHS()))
      Definitions[namedVariable(B->getLHS())].push_back(B->getRHS());
    if (const auto *Decls = dyn_cast<DeclStmt>(&S))
      for (const Decl *D : Decls->decls())
        if (const auto *V = dyn_cast<VarDecl>(D); V && V->hasInit())
          Definitions[V].push_back(V->getInit());
    const auto *Call = dyn_cast<CallExpr>(&S);
    if (const FunctionDecl *F = Call && Call->getDirectCallee()
                                    ? Call->getDirectCallee()->getDefinition()
                                    : nullptr)
      for (const auto [Parameter, Argument] :
           llvm::zip(F->parameters(), Call->arguments()))
        Definitions[Parameter].push_back(Argument);
  }

  /// Returns a bound among \p Tests that may have wrapped, unless another one is sound.
  const Expr *findIn(ArrayRef<const Expr *> Tests) {
    const Expr *Found = nullptr;
    for (const Expr *Test : Tests) {
      const auto *B = dyn_cast<BinaryOperator>(Test);
      if (B && B->isRelationalOp() && !mayHaveWrapped(greaterSide(*B)))
        return nullptr;
      if (B && B->isRelationalOp())
        Found = greaterSide(*B);
      else if (B && B->getOpcode() == BO_NE &&
               (mayHaveWrapped(B->getLHS()) || mayHaveWrapped(B->getRHS())))
        Found = B;
      else if (isa<UnaryOperator>(Test) && mayHaveWrapped(Test))
        Found = Test;
    }
    return Found;
  }

  bool followsFromEnclosing(const Difference &D) const {
    return D.Minuend && D.Subtrahend &&
           llvm::any_of(Enclosing, [&](const Expr *Test) {
             const auto *B = dyn_cast<BinaryOperator>(Test);
             if (!B || B->getOpcode() != BO_LT)
               return false;
             const Difference Bound(B->getRHS());
             return Bound.Minuend == D.Minuend && !Bound.Subtrahend &&
                    D.Constant <= Bound.Constant + 1 &&
                    namedVariable(B->getLHS()->IgnoreParenImpCasts()) ==
                        D.Subtrahend;
           });
  }

  bool mayHaveWrapped(const Expr *E) {
    E = E->IgnoreParens();
    Interval Own, Left, Right;
    if (!E->getType()->isUnsignedIntegerType() ||
        Context.getIntWidth(E->getType()) < MinBits ||
        E->isEvaluatable(Context) || !intervalOf(E, Context, Own, Known) ||
        Own.High.getActiveBits() < Context.getIntWidth(E->getType()))
      return false;
    if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      const Expr *From = Cast->getSubExpr();
      return From->getType()->isSignedIntegerType()
                 ? !isDistance(*From) &&
                       intervalOf(From, Context, Left, Known) &&
                       Left.Low.isNegative()
                 : mayHaveWrapped(From);
    }
    if (const auto *U = dyn_cast<UnaryOperator>(E))
      return U->isDecrementOp() && mayHaveWrapped(U->getSubExpr());
    if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      if (B->getOpcode() == BO_Sub && !followsFromEnclosing(Difference(B)) &&
          intervalOf(B->getLHS(), Context, Left, Known) &&
          intervalOf(B->getRHS(), Context, Right, Known) &&
          Left.Low.slt(Right.High))
        return true;
      return (B->getOpcode() == BO_Add || B->getOpcode() == BO_Mul) &&
             (mayHaveWrapped(B->getLHS()) || mayHaveWrapped(B->getRHS()));
    }
    const VarDecl *V = namedVariable(E);
    if (const auto [Old, IsNew] = Wrapped.try_emplace(V, false); !V || !IsNew)
      return Old->second;
    const bool Has =
        llvm::any_of(Definitions.lookup(V),
                     [&](const Expr *Value) { return mayHaveWrapped(Value); });
    return Wrapped[V] = Has;
  }

  /// The difference of two pointers is nearly always the length of a range.
  static bool isDistance(const Expr &E) {
    const auto *B = dyn_cast<BinaryOperator>(E.IgnoreParens());
    return B && B->getOpcode() == BO_Sub &&
           B->getRHS()->getType()->isPointerType();
  }

  const ASTContext &Context;
  const KnownValues *Known;
  llvm::DenseMap<const VarDecl *, SmallVector<const Expr *, 2>> Definitions;
  llvm::DenseMap<const VarDecl *, bool> Wrapped;
  SmallVector<const Expr *, 8> Enclosing; ///< The tests of the enclosing loops.
};

} // namespace

const Expr *findWrappingBound(ArrayRef<const FunctionDecl *> Functions,
                              const KnownValues *Known) {
  if (Functions.empty())
    return nullptr;
  BoundFinder Finder(Functions, Known);
  for (const FunctionDecl *F : Functions)
    if (const Expr *Found = Finder.find(F->getBody()))
      return Found;
  return nullptr;
}

} // namespace transver
