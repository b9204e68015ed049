//===- TripCountEstimate.cpp - Estimates loop trip counts -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/TripCountEstimate.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"
#include <optional>

using namespace clang;

namespace transver {
namespace {

using Number = std::optional<int64_t>;

const VarDecl *variable(const Expr *E) {
  return declOf<VarDecl>(E->IgnoreParenImpCasts());
}

/// How one iteration changes a variable.
struct Step {
  enum { Unknown, Adds, Shrinks, Grows } K = Unknown;
  int64_t By = 0; ///< the increment or factor
};

class Counter : public Visitor {
public:
  Counter(const ASTContext &Context, std::vector<TripCount> &Found)
      : Context(Context), Found(Found) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    if (!F->doesThisDeclarationHaveABody())
      return true;
    Function = F;
    Known = Everywhere;
    for (const ParmVarDecl *P : F->parameters())
      if (auto Passed = Largest.find(P); Passed != Largest.end())
        Known[P] = Passed->second;
    return TraverseStmt(F->getBody());
  }
  bool VisitVarDecl(VarDecl *V) override {
    set(V, V->getInit() ? valueOf(V->getInit()) : Number());
    if (!Function && V->getInit())
      Everywhere = Known;
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isAssignmentOp())
      if (const VarDecl *V = variable(E->getLHS()))
        set(V, E->getOpcode() == BO_Assign ? valueOf(E->getRHS()) : Number());
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (const VarDecl *V =
            E->isIncrementDecrementOp() ? variable(E->getSubExpr()) : nullptr)
      set(V, {});
    return true;
  }
  /// Records the largest known argument of each parameter.
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *Callee = E->getDirectCallee();
    Callee = Callee ? Callee->getDefinition() : nullptr;
    for (unsigned I = 0; Callee && I < E->getNumArgs(); ++I)
      if (const Number Value =
              I < Callee->getNumParams() ? valueOf(E->getArg(I)) : Number()) {
        auto [At, IsNew] = Largest.try_emplace(Callee->getParamDecl(I), *Value);
        if (!IsNew)
          At->second = std::max(At->second, *Value);
      }
    return true;
  }

  bool TraverseForStmt(ForStmt *S) override {
    return TraverseStmt(S->getInit()) &&
           loop(S->getForLoc(), S->getCond(), S->getInc(), S->getBody());
  }
  bool TraverseWhileStmt(WhileStmt *S) override {
    return loop(S->getWhileLoc(), S->getCond(), nullptr, S->getBody());
  }
  bool TraverseDoStmt(DoStmt *S) override {
    return loop(S->getWhileLoc(), S->getCond(), nullptr, S->getBody());
  }

private:
  void set(const VarDecl *V, Number Value) {
    if (Value)
      Known[V] = *Value;
    else
      Known.erase(V);
  }

  /// Evaluates E from constants and variables with a known value.
  Number valueOf(const Expr *E) const {
    if (!E->getType()->isIntegralOrEnumerationType())
      return {};
    E = E->IgnoreParenImpCasts();
    if (const VarDecl *V = variable(E)) {
      auto Value = Known.find(V);
      return Value == Known.end() ? Number() : Value->second;
    }
    Expr::EvalResult Value;
    if (E->EvaluateAsInt(Value, Context)) {
      const llvm::APSInt &Constant = Value.Val.getInt();
      return Constant.getBitWidth() < 64 || Constant.getActiveBits() < 64
                 ? Number(Constant.getExtValue())
                 : Number();
    }
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (!B || !(B->isAdditiveOp() || B->isMultiplicativeOp()))
      return {};
    const Number L = valueOf(B->getLHS()), R = valueOf(B->getRHS());
    constexpr int64_t Most = 1 << 30;
    if (!L || !R || *L < -Most || *L > Most || *R < -Most || *R > Most)
      return {};
    switch (B->getOpcode()) {
    case BO_Add:
      return *L + *R;
    case BO_Sub:
      return *L - *R;
    case BO_Mul:
      return *L * *R;
    case BO_Div:
      return *R ? Number(*L / *R) : Number();
    default:
      return {};
    }
  }

  /// Returns how the first recognized assignment in E changes V.
  Step stepOf(const Stmt *E, const VarDecl &V) const {
    if (!E)
      return {};
    if (const auto *U = dyn_cast<UnaryOperator>(E);
        U && U->isIncrementDecrementOp() && variable(U->getSubExpr()) == &V)
      return {Step::Adds, U->isIncrementOp() ? 1 : -1};
    if (const auto *B = dyn_cast<BinaryOperator>(E);
        B && B->isAssignmentOp() && variable(B->getLHS()) == &V) {
      BinaryOperatorKind K = plainOpcode(*B);
      const Expr *By = B->getRHS();
      if (K == BO_Assign) { // `n = n / 2`
        const auto *Right = dyn_cast<BinaryOperator>(By->IgnoreParenImpCasts());
        if (!Right || variable(Right->getLHS()) != &V)
          return {};
        K = Right->getOpcode();
        By = Right->getRHS();
      }
      const Number Value = valueOf(By);
      if (!Value)
        return {};
      if (K == BO_Add || K == BO_Sub)
        return {Step::Adds, K == BO_Add ? *Value : -*Value};
      if ((K == BO_Shl || K == BO_Shr) && *Value > 0 && *Value < 32)
        return {K == BO_Shl ? Step::Grows : Step::Shrinks, int64_t(1)
                                                               << *Value};
      if ((K == BO_Mul || K == BO_Div) && *Value > 1)
        return {K == BO_Mul ? Step::Grows : Step::Shrinks, *Value};
      return {};
    }
    for (const Stmt *Child : E->children())
      if (const Step Found = stepOf(Child, V); Found.K != Step::Unknown)
        return Found;
    return {};
  }

  /// Returns the number of iterations until `V Comparison Limit` is false.
  std::optional<uint64_t> tripCount(const VarDecl &V,
                                    BinaryOperatorKind Comparison, Number Limit,
                                    Step By) const {
    if (By.K == Step::Unknown || (By.K == Step::Adds && By.By == 0))
      return {};
    if (By.K != Step::Adds) {
      uint64_t Iterations = 1;
      for (uint64_t Value = ~0ull >> (64 - Context.getIntWidth(V.getType()));
           Value; Value /= By.By)
        ++Iterations;
      return Iterations;
    }
    const auto Start = Known.find(&V);
    const int64_t Size = By.By < 0 ? -By.By : By.By;
    if (!Limit || (Start == Known.end() && By.By < 0))
      return {};
    const int64_t From = Start == Known.end() ? 0 : Start->second;
    constexpr int64_t Most = 1 << 30;
    if (From < -Most || From > Most || *Limit < -Most || *Limit > Most)
      return {};
    const int64_t Distance = By.By > 0 ? *Limit - From : From - *Limit;
    if (Distance < 0)
      return {};
    return (Distance + Size - 1) / Size +
           (Comparison == BO_LE || Comparison == BO_GE);
  }

  /// Returns the smallest trip count that a conjunct of E allows.
  std::optional<uint64_t> tripCount(const Expr *E, const Stmt *Increment,
                                    const Stmt *Body) const {
    if (!E)
      return {};
    E = E->IgnoreParenImpCasts();
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (B && B->getOpcode() == BO_LAnd) {
      const auto L = tripCount(B->getLHS(), Increment, Body),
                 R = tripCount(B->getRHS(), Increment, Body);
      return L && R ? std::min(*L, *R) : L ? L : R;
    }
    const bool Compares = B && (B->isRelationalOp() || B->getOpcode() == BO_NE);
    const auto Try = [&](const Expr *Side, const Expr *Other,
                         BinaryOperatorKind K) -> std::optional<uint64_t> {
      Side = Side->IgnoreParenImpCasts();
      const auto *U = dyn_cast<UnaryOperator>(Side); // `n-- > 0`
      const VarDecl *V =
          variable(U && U->isIncrementDecrementOp() ? U->getSubExpr() : Side);
      if (!V || !V->getType()->isIntegerType())
        return {};
      Step By = stepOf(Side, *V);
      for (const Stmt *In : {Increment, Body})
        if (By.K == Step::Unknown)
          By = stepOf(In, *V);
      return tripCount(*V, K, Other ? valueOf(Other) : Number(0), By);
    };
    if (!Compares)
      return Try(E, nullptr, BO_NE);
    if (const auto Left = Try(B->getLHS(), B->getRHS(), B->getOpcode()))
      return Left;
    return Try(B->getRHS(), B->getLHS(), B->getOpcode());
  }

  bool loop(SourceLocation Where, Expr *Condition, Expr *Increment,
            Stmt *Body) {
    const auto Iterations = tripCount(Condition, Increment, Body);
    llvm::SaveAndRestore<uint64_t> Saved(
        Around, Iterations ? Around * std::min<uint64_t>(*Iterations + 1, Many)
                           : Around);
    Around = std::min(Around, Many);
    if (Iterations && *Iterations < Many) {
      const auto *B =
          dyn_cast<BinaryOperator>(Condition->IgnoreParenImpCasts());
      Found.push_back(
          {Function, Where, *Iterations, Around,
           B && (B->getOpcode() == BO_LT || B->getOpcode() == BO_LE) &&
               B->getRHS()->isEvaluatable(Context)});
    }
    // Forget the variables that the loop modifies.
    return TraverseStmt(Condition) && TraverseStmt(Body) &&
           TraverseStmt(Increment);
  }

  static constexpr uint64_t Many = 1 << 24;
  const ASTContext &Context;
  std::vector<TripCount> &Found;
  const FunctionDecl *Function = nullptr;
  llvm::DenseMap<const VarDecl *, int64_t> Known, Everywhere;
  /// The largest known argument of each parameter.
  llvm::DenseMap<const ParmVarDecl *, int64_t> Largest;
  uint64_t Around = 1;
};

} // namespace

std::vector<TripCount> estimateTripCounts(const ASTContext &Unit) {
  std::vector<TripCount> Found;
  Counter Count(Unit, Found);
  // The second pass uses the argument values that the first one found.
  for (int Time = 0; Time < 2; ++Time) {
    Found.clear();
    Count.TraverseDecl(Unit.getTranslationUnitDecl());
  }
  return Found;
}

} // namespace transver
