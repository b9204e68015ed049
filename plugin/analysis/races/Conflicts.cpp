//===- Conflicts.cpp - Which accesses can happen together -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/LockSets.h"

namespace transver::races {

bool LockSets::areParallel(const Moment &A, const Moment &B) const {
  if (B.Thread == MainThread)
    return A.Thread != MainThread && areParallel(B, A);
  if (A.Thread == MainThread)
    return Nested.count(B.Thread) ? !A.State->Started.empty()
                                  : A.State->Running.count(B.Thread);
  return Nested.count(A.Thread) || Nested.count(B.Thread) ||
         Overlapping.count({A.Thread, B.Thread}) ||
         Overlapping.count({B.Thread, A.Thread});
}

bool LockSets::mayInterfere(const Moment &Earlier, const Moment &Later) const {
  if (areParallel(Earlier, Later))
    return true;
  if (Later.Thread == MainThread)
    return Later.State->Started.count(Earlier.Thread);
  return Earlier.Thread != MainThread &&
         (Earlier.Thread != Later.Thread || Restarted.count(Later.Thread));
}

bool LockSets::haveCommonLock(const ThreadState &A,
                              const ThreadState &B) const {
  return (A.AtomicDepth && B.AtomicDepth) ||
         llvm::any_of(A.Locks, [&](const auto &Lock) {
           const auto Other = B.Locks.find(Lock.first);
           return Other != B.Locks.end() && (Lock.second || Other->second) &&
                  !BrokenLocks.count(Lock.first);
         });
}

bool LockSets::owns(const Moment &At, const Address &Lock) const {
  if (Lock == AtomicSection)
    return At.State->AtomicDepth;
  const auto Held = At.State->Locks.find(Lock);
  return Held != At.State->Locks.end() && Held->second &&
         !BrokenLocks.count(Lock);
}

bool LockSets::mayRace(const Access &A) const {
  return !A.IsPrivate && llvm::any_of(Accesses, [&](const Access &B) {
    return !B.IsPrivate && (A.Writes || B.Writes) &&
           Memory.mayOverlap(A.Memory, B.Memory) && areParallel(A, B) &&
           !haveCommonLock(*A.State, *B.State);
  });
}

} // namespace transver::races
