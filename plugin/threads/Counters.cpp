//===- Counters.cpp - Bounds on shared counters ---------------------------===//

#include "threads/Counters.h"
#include "Compat.h"
#include "support/Children.h"
#include "threads/Plan.h"

using namespace clang;

namespace transver::threads {

Counters::Counters(races::LockSets &Sets) : Sets(Sets) {
  for (const auto &[F, Threads] : Sets.Functions) {
    bool Jumps = false;
    forEachIn(F->getBody(), [&](const Stmt *S) {
      Jumps |= isa<GotoStmt, IndirectGotoStmt, SwitchStmt>(S);
    });
    walk(F->getBody(), {F, Jumps ? Plan::Many : 1});
  }
  // The walk does not see the calls in some array bounds.
  for (const auto &[F, Threads] : Sets.Functions)
    for (const CallExpr *Call :
         Sets.Unit.calls().sitesIn(Sets.Unit.indexOf(*F)).Calls) {
      const FunctionDecl *Callee = functionIn(
          races::syncOf(*Call) == races::Sync::Create ? Call->getArg(2)
                                                      : Call->getCallee());
      if (Callee)
        Entries.emplace(Callee->getDefinition(), Call);
      HasIndirectCalls |= !Callee;
    }
}

void Counters::walk(const Stmt *S, Frequency Own) {
  if (!S)
    return;
  // The condition of a `for` runs once more than its body.
  if (isa<ForStmt, WhileStmt, DoStmt>(S))
    Own.Times = llvm::SaturatingMultiply(
        Own.Times, llvm::SaturatingAdd<unsigned>(
                       iterationBoundOf(*S, *Own.Function), isa<ForStmt>(S)));
  Frequencies[S] = Own;
  for (const Stmt *Child : S->children())
    walk(Child, Own);
}

unsigned Counters::executionsOf(const Stmt *S) {
  const auto [F, Times] = Frequencies.lookup(S);
  if (!F || HasIndirectCalls)
    return Plan::Many;
  if (Activations.try_emplace(F, Plan::Many).second) {
    unsigned Sum = F->isMain();
    for (const auto &Entry : llvm::make_range(Entries.equal_range(F)))
      Sum = llvm::SaturatingAdd(Sum, executionsOf(Entry.second));
    Activations[F] = Sum;
  }
  return llvm::SaturatingMultiply(Activations[F], Times);
}

static bool isPlainInt(const Expr *LValue) {
  return LValue && !LValue->refersToBitField() &&
         LValue->getType()->isSpecificBuiltinType(BuiltinType::Int);
}

/// Returns the constant that \p Write adds or subtracts, or Plan::Many.
static unsigned strideOf(const races::Access &Write, ASTContext &Context) {
  if (!isPlainInt(Write.LValue))
    return Plan::Many;
  const auto *B = dyn_cast<BinaryOperator>(Write.Operation);
  if (!B)
    return 1;
  if (B->getOpcode() != BO_AddAssign && B->getOpcode() != BO_SubAssign) {
    const VarDecl *V =
        B->getOpcode() == BO_Assign ? namedVariable(Write.LValue) : nullptr;
    B = dyn_cast<BinaryOperator>(B->getRHS()->IgnoreParens());
    if (!V || !B || !B->isAdditiveOp() ||
        namedVariable(B->getLHS()->IgnoreParenImpCasts()) != V)
      return Plan::Many;
  }
  llvm::APSInt Amount;
  return isPlainInt(B->getRHS()) &&
                 compat::evaluateInt(*B->getRHS(), Context, Amount)
             ? Amount.abs().getLimitedValue(Plan::Many)
             : Plan::Many;
}

std::optional<unsigned> Counters::spreadOf(const races::Access &Read) {
  ASTContext &Context = Sets.Unit.Context;
  unsigned Sum = 0;
  llvm::DenseSet<const Stmt *> Seen;
  for (const races::Access &A : Sets.Accesses)
    if (A.Writes &&
        (Sets.Memory.mayOverlap(A.Memory, Read.Memory) ||
         (A.Memory.Variable && A.Memory.Variable == Read.Memory.Variable &&
          !races::isGlobal(*A.Memory.Variable))) &&
        Seen.insert(A.Operation).second)
      Sum = llvm::SaturatingMultiplyAdd(strideOf(A, Context),
                                        executionsOf(A.Operation), Sum);
  if (!isPlainInt(Read.LValue) || Sum > INT32_MAX / 2)
    return std::nullopt;
  return 2 * Sum;
}

} // namespace transver::threads
