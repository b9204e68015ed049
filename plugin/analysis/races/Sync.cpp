//===- Sync.cpp - Recognizing operations on threads and locks -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/LockSets.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver::races {

Sync syncOf(const CallExpr &Call) {
  constexpr unsigned Any = ~0u;
  static constexpr std::tuple<Trait, Sync, unsigned> KindAndArity[] = {
      {Trait::CreatesPthread, Sync::Create, 4},
      {Trait::JoinsPthread, Sync::Join, 2},
      {Trait::ExitsPthread, Sync::Exit, 1},
      {Trait::InitializesLock, Sync::Reset, 2},
      {Trait::AcquiresLock, Sync::Lock, 1},
      {Trait::TriesLock, Sync::TryLock, 1},
      {Trait::AcquiresReadLock, Sync::ReadLock, 1},
      {Trait::ReleasesLock, Sync::Unlock, 1},
      {Trait::WaitsOnCondition, Sync::Wait, 2},
      {Trait::BeginsAtomicSection, Sync::BeginAtomic, 0},
      {Trait::EndsAtomicSection, Sync::EndAtomic, 0},
      {Trait::KeepsLocks, Sync::Other, Any},
  };
  if (const FunctionDecl *F = Call.getDirectCallee(); F && !hasOwnBody(*F))
    for (const auto &[Class, Kind, Arity] : KindAndArity)
      if (has(*F, Class) && (Arity == Any || Arity == Call.getNumArgs()))
        return Kind;
  return Sync::None;
}

bool isFree(const Access &A) {
  const auto *Call = dyn_cast<CallExpr>(A.Operation);
  return Call && (externalOf(*Call->getDirectCallee()) == External::Frees ||
                  externalOf(*Call->getDirectCallee()) == External::Resizes);
}

bool isAtomicFunction(const FunctionDecl &F) {
  return F.getIdentifier() &&
         compat::startsWith(F.getName(), "__VERIFIER_atomic_");
}

const Expr *failureOfCreation(const Stmt &S) {
  const auto *Choice = dyn_cast<ConditionalOperator>(&S);
  const auto *Call =
      Choice ? dyn_cast<CallExpr>(Choice->getFalseExpr()) : nullptr;
  return Call && syncOf(*Call) == Sync::Create &&
                 isa<IntegerLiteral>(Choice->getTrueExpr()->IgnoreParens())
             ? Choice->getCond()->IgnoreParenImpCasts()
             : nullptr;
}

} // namespace transver::races
