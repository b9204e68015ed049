//===- Bounds.cpp - Mapping unwinding bounds to edges ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/produce/Bounds.h"
#include "product/CallTargets.h"
#include "reduce/produce/Reachability.h"
#include "support/Library.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

bool mayCallItself(UnitCFAs &Unit, unsigned Function) {
  llvm::SetVector<unsigned> Entered;
  Entered.insert(Function);
  for (size_t I = 0; I < Entered.size(); ++I)
    for (const Edge &E : Unit.get(Entered[I]).Edges) {
      const llvm::ArrayRef<unsigned> To = targetsOf(Unit, E).Defined;
      if (llvm::is_contained(To, Function))
        return true;
      Entered.insert(To.begin(), To.end());
    }
  return false;
}

/// Returns true if \p Call may enter a library function whose model in the
/// verifier may contain a loop.
bool mayLoopInModel(UnitCFAs &Unit, const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F)
    return !Unit.calls().takenExternals().empty();
  if (F->isDefined() || isVerifierIntrinsic(*F) || has(*F, Trait::Aborts))
    return false;
  const External Does = externalOf(*F);
  return Does != External::NoReturn &&
         (Does != External::Fresh || Call.getNumArgs() > 0);
}

/// Returns a set of loop heads in the CFA \p C such that each iteration of a
/// loop on the source line \p Line passes one of them.
std::vector<LocationId> headsOn(unsigned Line, const CFA &C) {
  const SourceManager &SM = C.Function->getASTContext().getSourceManager();
  std::vector<LocationId> All, Around;
  bool HasLabel = false;
  for (LocationId L = 0; L < C.Locations.size(); ++L) {
    const Location &Here = C.Locations[L];
    HasLabel |= Here.Label != nullptr;
    if (!Here.IsLoopHead)
      continue;
    All.push_back(L);
    if (!Here.Loop ||
        (SM.getPresumedLineNumber(Here.Loop->getBeginLoc()) <= Line &&
         Line <= SM.getPresumedLineNumber(Here.Loop->getEndLoc())))
      Around.push_back(L);
  }
  // Return all loop heads if the line is unknown or the function has a label,
  // because a backward goto may form a loop anywhere.
  return HasLabel || !Line ? All : Around;
}

} // namespace

BoundedEdges boundedEdges(const Finding &Bound, UnitCFAs &Unit, unsigned I) {
  const CFA &C = Unit.get(I);
  const StringRef Name = C.Function->getName();
  const bool AppliesToAll = Bound.Function.empty() && Bound.Callee.empty();
  const EdgeId Entry = C.Locations[C.Entry].Out.front();
  BoundedEdges Found;
  Found.NamesFunction = Name == Bound.Function || Name == Bound.Callee;
  if (Name == Bound.Callee || (AppliesToAll && mayCallItself(Unit, I)))
    Found.Counted.push_back(Entry);
  if (Name == Bound.Function || AppliesToAll) {
    const std::vector<LocationId> Heads = headsOn(Bound.Line, C);
    for (LocationId Head : Heads)
      llvm::append_range(Found.Counted, C.Locations[Head].Out);
    if (Heads.empty() && !AppliesToAll)
      Found.Unknown.push_back(Entry);
  }
  for (EdgeId Id = 0; AppliesToAll && Id < C.Edges.size(); ++Id)
    if (C.Edges[Id].Op.K == Operation::Kind::Call &&
        mayLoopInModel(Unit, *cast<CallExpr>(C.Edges[Id].Op.Node)))
      Found.Unknown.push_back(Id);
  return Found;
}

} // namespace transver
