//===- Reachability.cpp - Backward reachability of open edges -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/produce/Reachability.h"
#include "product/CallTargets.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {

Targets targetsOf(UnitCFAs &Unit, const Edge &E) {
  Targets T;
  if (E.Op.K != Operation::Kind::Call)
    return T;
  const auto *Call = cast<CallExpr>(E.Op.Node);
  T.Defined = Unit.calls().targets(Call, T.Unknown);
  // An indirect call may enter the library, which may call back.
  if (!Call->getDirectCallee() && !Unit.calls().takenExternals().empty())
    return {Unit.calls().calledBack(), true};
  return T;
}

std::string explainIrregularCalls(UnitCFAs &Unit) {
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    if (C.Function->isMultiVersion())
      return "a function has several versions";
    if (C.Function->isNoReturn() && !C.Locations[C.Exit].In.empty())
      return "a function declared 'noreturn' may return";
    for (const Edge &E : C.Edges)
      if (E.Op.K == Operation::Kind::Call &&
          !cast<CallExpr>(E.Op.Node)->getDirectCallee() &&
          targetsOf(Unit, E).Defined.size() < Unit.calls().calledBack().size())
        return "an indirect call may enter a function of another type";
  }
  return "";
}

OpenEdgeReachability::OpenEdgeReachability(UnitCFAs &Unit, EdgeTest IsOpen,
                                           EdgeTest IsDead)
    : Unit(Unit), IsOpen(IsOpen), IsDead(IsDead) {
  const unsigned Count = Unit.Functions.size();
  Functions.resize(Count);
  llvm::SetVector<unsigned> Work;
  for (unsigned I = 0; I < Count; ++I) {
    const CFA &C = Unit.get(I);
    Functions[I].Open.assign(C.Locations.size(), false);
    Functions[I].Ends.assign(C.Locations.size(), false);
    Functions[I].Ends[C.Exit] = true;
    Work.insert(I);
    for (const Edge &E : C.Edges)
      for (unsigned T : targetsOf(Unit, E).Defined)
        if (!llvm::is_contained(Functions[T].Callers, I))
          Functions[T].Callers.push_back(I);
  }
  // Propagate function summaries to the callers until they stabilize.
  while (!Work.empty())
    if (const unsigned I = Work.pop_back_val(); propagate(I))
      Work.set_union(Functions[I].Callers);
  // Then determine for each function whether a searched-for edge is reachable
  // after it returns, by propagating from the return sites to the callees.
  for (bool Changed = true; std::exchange(Changed, false);)
    for (unsigned I = 0; I < Count; ++I)
      Changed |= markOpenAfterReturn(I);
}

bool OpenEdgeReachability::isOpenCall(const Edge &E) const {
  return llvm::any_of(targetsOf(Unit, E).Defined, [&](unsigned T) {
    return Functions[T].Open[Unit.get(T).Entry];
  });
}

bool OpenEdgeReachability::mayReturn(const Edge &E) const {
  if (E.Op.K != Operation::Kind::Call)
    return true;
  Targets To = targetsOf(Unit, E);
  return To.Unknown || llvm::any_of(To.Defined, [&](unsigned T) {
           return Functions[T].Ends[Unit.get(T).Entry];
         });
}

/// Recomputes, for each location of the function with index \p I, whether a
/// searched-for edge and whether the exit are reachable. Returns true if the
/// result for the function's entry has changed.
bool OpenEdgeReachability::propagate(unsigned I) {
  const CFA &C = Unit.get(I);
  PerFunction &F = Functions[I];
  bool WasOpen = F.Open[C.Entry], WasEnding = F.Ends[C.Entry];
  std::vector<LocationId> Work;
  for (LocationId L = 0; L < C.Locations.size(); ++L)
    Work.push_back(L);
  // Revisit a location whenever one of its successors changes.
  while (!Work.empty()) {
    LocationId L = Work.back();
    Work.pop_back();
    bool Open = F.Open[L], Ends = F.Ends[L];
    for (EdgeId Id : C.Locations[L].Out) {
      const Edge &E = C.Edges[Id];
      if (IsDead(I, Id) || isNeverTaken(E, Unit.Context))
        continue;
      Open = Open || IsOpen(I, Id) || isOpenCall(E);
      if (!mayReturn(E))
        continue;
      Open = Open || F.Open[E.To];
      Ends = Ends || F.Ends[E.To];
    }
    if (Open == F.Open[L] && Ends == F.Ends[L])
      continue;
    F.Open[L] = Open;
    F.Ends[L] = Ends;
    for (EdgeId Id : C.Locations[L].In)
      Work.push_back(C.Edges[Id].From);
  }
  return F.Open[C.Entry] != WasOpen || F.Ends[C.Entry] != WasEnding;
}

/// Sets IsOpenAfterReturn for the callees of the function with index \p I that
/// return to an open location. Returns true if that has changed one.
bool OpenEdgeReachability::markOpenAfterReturn(unsigned I) {
  const CFA &C = Unit.get(I);
  bool Changed = false;
  for (EdgeId Id = 0; Id < C.Edges.size(); ++Id) {
    const Edge &E = C.Edges[Id];
    // External code may call back repeatedly.
    if (const Targets To = targetsOf(Unit, E);
        !To.Defined.empty() && !IsDead(I, Id) &&
        (reachesFrom(I, E.To) || (To.Unknown && isOpenCall(E))))
      for (unsigned T : To.Defined)
        Changed |= !std::exchange(Functions[T].IsOpenAfterReturn, true);
  }
  return Changed;
}

bool OpenEdgeReachability::reachesFrom(unsigned I, LocationId L) const {
  const PerFunction &F = Functions[I];
  return F.Open[L] || (F.Ends[L] && F.IsOpenAfterReturn);
}

bool OpenEdgeReachability::reachesThrough(unsigned I, EdgeId Id) const {
  const Edge &E = Unit.get(I).Edges[Id];
  return IsOpen(I, Id) || isOpenCall(E) ||
         (mayReturn(E) && reachesFrom(I, E.To));
}

} // namespace transver
