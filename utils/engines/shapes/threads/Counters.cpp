//===- Counters.cpp - Bounds on shared counters ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/threads/Counters.h"
#include "passes/threads/Plan.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver::threads {

Counters::Counters(races::LockSets &Sets) : Sets(Sets) {
  for (const auto &[F, Threads] : Sets.Functions) {
    const bool Jumps = anyIn(F->getBody(), [](const Stmt *S) {
      return isa<GotoStmt, IndirectGotoStmt, SwitchStmt>(S);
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

static std::optional<int64_t> intValueOf(const Expr *E, ASTContext &Context) {
  llvm::APSInt Value;
  if (isPlainInt(E) && compat::evaluateInt(*E, Context, Value))
    return Value.getExtValue();
  return std::nullopt;
}

namespace {
/// The value `Source + Offset`, where Source is an lvalue or null.
struct Stored {
  const Expr *Source;
  int64_t Offset;
};
} // namespace

/// Returns the value that \p Write stores in an `int`, if it has that form.
static std::optional<Stored> storedBy(const races::Access &Write,
                                      ASTContext &Context) {
  if (!isPlainInt(Write.LValue))
    return std::nullopt;
  if (const auto *U = dyn_cast<UnaryOperator>(Write.Operation))
    return Stored{Write.LValue, U->isIncrementOp() ? 1 : -1};
  const auto *B = cast<BinaryOperator>(Write.Operation);
  const Expr *Source = Write.LValue;
  if (B->getOpcode() == BO_Assign) {
    if (const auto Constant = intValueOf(B->getRHS(), Context))
      return Stored{nullptr, *Constant};
    Source = B->getRHS()->IgnoreParens();
    B = dyn_cast<BinaryOperator>(Source);
    Source = (B ? B->getLHS() : Source)->IgnoreParenImpCasts();
    if (!Source->isLValue() || !isPlainInt(Source) ||
        Source->getType().isVolatileQualified())
      return std::nullopt;
    if (!B)
      return Stored{Source, 0};
    if (!B->isAdditiveOp())
      return std::nullopt;
  } else if (B->getOpcode() != BO_AddAssign && B->getOpcode() != BO_SubAssign) {
    return std::nullopt;
  }
  const bool Adds = B->getOpcode() == BO_Add || B->getOpcode() == BO_AddAssign;
  if (const auto Amount = intValueOf(B->getRHS(), Context))
    return Stored{Source, Adds ? *Amount : -*Amount};
  return std::nullopt;
}

/// Returns the constant that \p Write adds or subtracts, or Plan::Many.
static unsigned strideOf(const races::Access &Write, ASTContext &Context) {
  const std::optional<Stored> Value = storedBy(Write, Context);
  if (!Value || !Value->Source)
    return Plan::Many;
  const VarDecl *V = namedVariable(Write.LValue);
  return Value->Source == Write.LValue ||
                 (V && V == namedVariable(Value->Source))
             ? std::abs(Value->Offset)
             : Plan::Many;
}

/// Returns the initial value of each `int` in \p V, if it is global.
static std::optional<int64_t> initialValueOf(const VarDecl *V) {
  if (!V || !races::isGlobal(*V) || !V->hasDefinition() || isModelCode(*V))
    return std::nullopt;
  const Expr *Init = V->getAnyInitializer();
  return Init ? intValueOf(Init, V->getASTContext()) : 0;
}

std::optional<std::pair<int, int>>
Counters::rangeOf(const Expr *LValue, const races::Footprint &Where) {
  if (!isPlainInt(LValue) || LValue->getType().isVolatileQualified() ||
      Sets.Memory.StructsMayOverlap)
    return std::nullopt;
  // Each value is a constant plus the offsets of a chain of stores, in which no
  // execution of a store occurs twice.
  std::set<int64_t> Constants;
  unsigned Up = 0, Down = 0;
  llvm::DenseSet<const Stmt *> Seen;
  for (SmallVector<races::Footprint, 2> Work = {Where}; !Work.empty();) {
    const races::Footprint Memory = Work.pop_back_val();
    for (const VarDecl *V : Sets.Memory.variablesOf(Memory)) {
      if (!initialValueOf(V))
        return std::nullopt;
      Constants.insert(*initialValueOf(V));
    }
    for (const races::Access &A :
         llvm::concat<races::Access>(Sets.EarlyWrites, Sets.Accesses)) {
      if (!A.Writes || !Sets.Memory.mayOverlap(A.Memory, Memory) ||
          !Seen.insert(A.Operation).second)
        continue;
      const std::optional<Stored> Value = storedBy(A, Sets.Unit.Context);
      if (!Value)
        return std::nullopt;
      if (!Value->Source) {
        Constants.insert(Value->Offset);
        continue;
      }
      unsigned &Sum = Value->Offset < 0 ? Down : Up;
      Sum = llvm::SaturatingMultiplyAdd<unsigned>(
          std::abs(Value->Offset), executionsOf(A.Operation), Sum);
      if (Value->Source != A.LValue)
        Work.push_back(Sets.Memory.of(Value->Source, {}));
    }
  }
  const int64_t Least = *Constants.begin() - Down,
                Most = *Constants.rbegin() + Up;
  if (Least <= INT32_MIN || Most >= INT32_MAX ||
      Sets.Unit.Context.getIntWidth(Sets.Unit.Context.IntTy) != 32)
    return std::nullopt;
  return std::pair<int, int>(Least, Most);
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
