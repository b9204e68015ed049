//===- LockInvariants.cpp - Candidates for lock invariants ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/threads/LockInvariants.h"
#include "support/Compat.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver::threads {

std::optional<Guard> findGuard(races::LockSets &Sets, const VarDecl &V) {
  const races::Footprint Memory = Sets.Memory.of(V);
  std::optional<std::vector<races::Address>> Common;
  Guard Found;
  for (const races::Access &A : Sets.Accesses) {
    if (!Sets.Memory.mayOverlap(A.Memory, Memory))
      continue;
    Found.Threads.insert(A.Thread);
    if (!Sets.mayRunInParallel(A))
      continue;
    if (!Common)
      llvm::append_range(Common.emplace(1, races::AtomicSection),
                         llvm::make_first_range(A.State->Locks));
    llvm::erase_if(*Common, [&](const races::Address &Lock) {
      return !Sets.owns(A, Lock);
    });
  }
  if (!Common || Common->empty())
    return std::nullopt;
  // An outer lock is held during the operations on an inner one.
  const auto Rank = [&](const races::Address &Lock) {
    unsigned Calls = 0;
    for (const auto &Call : Sets.LibraryCalls)
      for (const races::Moment &At : Call.second)
        Calls += Found.Threads.count(At.Thread) && Sets.owns(At, Lock) &&
                 At.State->Locks.size() + At.State->AtomicDepth == 1;
    return std::tuple(Calls, Lock.first ? Lock.first->getName() : "",
                      Lock.second);
  };
  Found.Lock = *std::max_element(
      Common->begin(), Common->end(),
      [&](const auto &A, const auto &B) { return Rank(A) < Rank(B); });
  return Found;
}

namespace {
/// What the text of the program suggests about a variable.
struct Hints {
  std::set<int64_t> Constants = {0}; ///< Assigned to it or compared with it.
  /// The functions that assign it a constant other than zero or null.
  std::set<const FunctionDecl *> Setters;

  /// Adds \p E if it is a constant, and returns true if it is one that is not zero.
  bool add(const Expr *E, ASTContext &Context) {
    llvm::APSInt Value;
    if (!E || !E->getType()->isIntegerType() ||
        !compat::evaluateInt(*E, Context, Value) ||
        !(Value = Value.extend(Value.getBitWidth() + 1)).isSignedIntN(33))
      return false;
    Constants.insert(Value.getSExtValue());
    return Value != 0;
  }
};
} // namespace

std::vector<LockInvariant> guessLockInvariants(const races::LockSets &Sets,
                                               const GuardMap &Guards) {
  ASTContext &Context = Sets.Unit.Context;
  std::map<const VarDecl *, Hints> Of;
  bool HasAtomicFunctions = false;
  for (const FunctionDecl *F : llvm::make_first_range(Sets.Functions)) {
    HasAtomicFunctions |= races::isAtomicFunction(*F);
    forEachIn(F->getBody(), [&](const Stmt *S) {
      const auto *B = dyn_cast<BinaryOperator>(S);
      if (!B || (!B->isComparisonOp() && B->getOpcode() != BO_Assign))
        return;
      Of[namedVariable(B->getRHS()->IgnoreParenImpCasts())].add(B->getLHS(),
                                                                Context);
      Hints &Left = Of[namedVariable(B->getLHS()->IgnoreParenImpCasts())];
      if ((Left.add(B->getRHS(), Context) || B->getType()->isPointerType()) &&
          B->isAssignmentOp())
        Left.Setters.insert(F);
    });
  }
  std::vector<LockInvariant> All;
  for (const auto &[V, By] : Guards) {
    // Invariants are not asserted where an atomic function returns.
    if (By.Lock == races::AtomicSection && HasAtomicFunctions)
      continue;
    Hints &Own = Of[V];
    Own.add(V->getAnyInitializer(), Context);
    if (V->getType()->isIntegerType() && !V->getType()->isBooleanType())
      for (int64_t Bound : Own.Constants)
        for (const char *Form : {"$0 <= $1", "$0 >= $1"})
          All.push_back(
              {c::quote(Form, V->getName(), std::to_string(Bound)), {V}, By});
    if (!V->getType()->isPointerType())
      continue;
    All.push_back({c::quote("$0 != 0", V->getName()), {V}, By});
    for (auto [Flag, Both] : Guards)
      if (Both.Lock == By.Lock && Flag->getType()->isIntegerType() &&
          !Of[Flag].Setters.empty() &&
          llvm::all_of(Of[Flag].Setters, [&](const FunctionDecl *F) {
            return Own.Setters.count(F);
          })) {
        Both.Threads.insert(By.Threads.begin(), By.Threads.end());
        All.push_back(
            {c::quote("$0 != 0 || $1 == 0", V->getName(), Flag->getName()),
             {V, Flag},
             Both});
      }
  }
  constexpr size_t MaxCandidates = 100;
  All.resize(std::min(All.size(), MaxCandidates));
  return All;
}

} // namespace transver::threads
