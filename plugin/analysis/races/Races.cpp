//===- Races.cpp - The operations that may race ---------------------------===//

#include "analysis/races/Races.h"
#include "analysis/races/LockSets.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

std::optional<llvm::DenseSet<const Stmt *>>
findRacyOperations(ASTContext &Unit, bool UsesPointsTo) {
  const races::LockSets Sets(Unit, UsesPointsTo);
  if (!Sets.Problem.empty())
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
