//===- Races.cpp - The operations that may race ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/Races.h"
#include "analysis/races/LockSets.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

std::optional<llvm::DenseSet<const Stmt *>>
findRacyOperations(ASTContext &Unit, bool UsesPointsTo) {
  const races::LockSets Sets(Unit, UsesPointsTo);
  if (!Sets.Problem.empty() || (UsesPointsTo && Sets.MayOverwriteLock))
    return std::nullopt;
  llvm::DenseSet<const Stmt *> Racy;
  for (const races::Access &A : Sets.Accesses)
    if (!Racy.count(A.Operation) && Sets.mayRace(A)) {
      Racy.insert(A.Operation);
      if (A.LValue)
        Racy.insert(A.LValue);
    }
  return Racy;
}

/// Returns true if a write in an atomic section may satisfy \p Matters.
static bool hasAtomicWrite(
    ASTContext &Unit,
    llvm::function_ref<bool(const races::LockSets &, const races::Access &)>
        Matters) {
  if (!namesAny(Unit, Trait::StartsThreads))
    return false;
  // The atomic sections of library models touch only their own data.
  if (!namesAny(Unit, Trait::BeginsAtomicSection) &&
      llvm::none_of(Unit.getTranslationUnitDecl()->decls(), [](const Decl *D) {
        const auto *F = dyn_cast<FunctionDecl>(D);
        return F && F->isReferenced() && races::isAtomicFunction(*F) &&
               hasOwnBody(*F);
      }))
    return false;
  const races::LockSets Sets(Unit, /*UsesPointsTo=*/true);
  if (!Sets.Problem.empty())
    return true;
  return llvm::any_of(Sets.Accesses, [&](const races::Access &A) {
    return A.Writes && (A.State->AtomicDepth || A.State->MayBeDeeper) &&
           Matters(Sets, A);
  });
}

bool mayRaceWithAtomicWrite(ASTContext &Unit) {
  return hasAtomicWrite(Unit, [](const auto &Sets, const auto &Write) {
    return Sets.mayRace(Write) &&
           llvm::any_of(Sets.Accesses, [&](const races::Access &Read) {
             return !(Read.Writes && Read.LValue) && !Read.State->AtomicDepth &&
                    Sets.Memory.mayOverlap(Read.Memory, Write.Memory) &&
                    Sets.areParallel(Read, Write);
           });
  });
}

bool mayWritePointerAtomically(ASTContext &Unit) {
  return hasAtomicWrite(Unit, [&](const auto &, const auto &Write) {
    return !Write.LValue || holdsPointer(Write.LValue->getType(), Unit);
  });
}

bool mayOverwriteLock(ASTContext &Unit) {
  return namesAny(Unit, Trait::StartsThreads) &&
         races::LockSets(Unit, /*UsesPointsTo=*/true).MayOverwriteLock;
}

bool mayRaceOnLock(ASTContext &Unit) {
  return namesAny(Unit, Trait::StartsThreads) &&
         races::LockSets(Unit, /*UsesPointsTo=*/true).MayRaceOnLock;
}

void dumpRaces(raw_ostream &OS, ASTContext &Unit) {
  const races::LockSets Sets(Unit, /*UsesPointsTo=*/true);
  if (!Sets.Problem.empty()) {
    OS << "unsupported: " << Sets.Problem << '\n';
    return;
  }
  std::set<unsigned> Lines;
  for (const races::Access &A : Sets.Accesses)
    if (Sets.mayRace(A))
      Lines.insert(Unit.getSourceManager().getPresumedLineNumber(
          A.Operation->getBeginLoc()));
  for (unsigned Line : Lines)
    OS << "line " << Line << " may race\n";
}

} // namespace transver
