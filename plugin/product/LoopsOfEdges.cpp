//===- LoopsOfEdges.cpp - The loop instances that observe an edge ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/LoopsOfEdges.h"

using namespace clang;

namespace transver {

/// True if T matches at loop heads only.
static bool isOfLoopHead(const Trigger &T) {
  auto Is = [](const std::unique_ptr<Trigger> &Part) {
    return isOfLoopHead(*Part);
  };
  switch (T.K) {
  case Trigger::Kind::Cond:
  case Trigger::Kind::NotCond:
    return true;
  case Trigger::Kind::And:
    return llvm::any_of(T.Operands, Is);
  case Trigger::Kind::Or:
    return llvm::all_of(T.Operands, Is);
  default:
    return false;
  }
}

LoopsOfEdges::LoopsOfEdges(ASTContext &Context, const Automaton &A,
                           const CFA &C)
    : C(C) {
  bool LooksInside = llvm::any_of(A.States, [](const State &S) {
    return S.Where != At::LoopHead &&
           llvm::any_of(S.Transitions, [](const Transition &T) {
             return !isOfLoopHead(*T.When);
           });
  });
  for (LocationId L = 0; L < C.Locations.size(); ++L) {
    if (!C.Locations[L].IsLoopHead)
      continue;
    if (C.Locations[L].Loop)
      HeadOf[C.Locations[L].Loop] = L;
    if (LooksInside)
      Regions.push_back({L, loopRegion(C, L, Context)});
  }
  llvm::sort(Regions, [&](const auto &X, const auto &Y) {
    return std::make_pair(C.Locations[X.first].LoopDepth, X.first) <
           std::make_pair(C.Locations[Y.first].LoopDepth, Y.first);
  });
}

void LoopsOfEdges::of(const Edge &E,
                      llvm::SmallVectorImpl<LocationId> &Into) const {
  Into.clear();
  for (const auto &[Head, Region] : Regions)
    if (Region.test(E.From))
      Into.push_back(Head);
  if (C.Locations[E.From].IsLoopHead && !llvm::is_contained(Into, E.From))
    Into.push_back(E.From);
  auto Found = HeadOf.find(E.Statement);
  if (Found != HeadOf.end() && !llvm::is_contained(Into, Found->second))
    Into.push_back(Found->second);
}

LoopInstance::LoopInstance(const CFA &C, bool HasLoops) : C(C) {
  if (HasLoops)
    for (const Location &L : C.Locations)
      if (L.IsLoopHead && L.Loop)
        Loops.insert(L.Loop);
}

LoopOutcome LoopInstance::outcome(const Edge &E) const {
  if (!Loops.count(E.Statement) ||
      (Head != NoLoop && C.Locations[Head].Loop != E.Statement))
    return LoopOutcome::Undecided;
  return loopOutcome(E);
}

} // namespace transver
