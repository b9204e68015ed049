//===- Folding.cpp - Merging the states of the product --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/residual/Residual.h"
#include "llvm/ADT/STLExtras.h"

namespace transver {

MergedStates::MergedStates(ConditionRun &Run) : Run(Run) {
  Sets.push_back({{ConditionRun::Residual}, {}});
  Index[Sets[0]] = 0;
}

MergedStates::State MergedStates::intern(Members M, Context Around) {
  assert(!M.empty() && "a state without members is Cut");
  llvm::sort(M);
  M.erase(std::unique(M.begin(), M.end()), M.end());
  if (M.front() == ConditionRun::Residual)
    // A path in the residual state (0) can never count as verified, so a set
    // that contains this state is equivalent to state 0.
    return 0;
  auto [Found, New] =
      Index.try_emplace({std::move(M), std::move(Around)}, Sets.size());
  if (New)
    Sets.push_back(Found->first);
  return Found->second;
}

std::string MergedStates::describe(State S) const {
  if (S == Cut)
    return "cut";
  std::string Text;
  for (ConditionRun::Id D : Sets[S].first)
    Text += (Text.empty() ? "" : " | ") + Run.describe(D);
  return Text;
}

MergedStates::State MergedStates::after(State From, const EdgeSteps &Edge) {
  if (From == 0 || Edge.Steps.empty())
    return From;
  assert(From < Sets.size() && "a path continues after its cut");
  Members Next;
  for (ConditionRun::Id D : Sets[From].first)
    for (ConditionRun::Id To : Run.after(D, Edge))
      if (To != ConditionRun::Cut)
        Next.push_back(To);
  return Next.empty() ? Cut : intern(std::move(Next), Sets[From].second);
}

Folder::Folder(UnitCFAs &Unit, MergedStates &States, ReducerKind Kind,
               unsigned Bound)
    : Unit(Unit), States(States), Kind(Kind), Bound(Bound),
      LoopsOf(Unit.Functions.size()) {
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    for (LocationId L = 0; L < C.Locations.size(); ++L)
      if (C.Locations[L].IsLoopHead && (Kind == ReducerKind::FoldContext ||
                                        Kind == ReducerKind::FoldExceptLoops))
        LoopsOf[I].push_back({L, loopRegion(C, L, Unit.Context)});
  }
}

bool Folder::hasGrown() {
  for (auto &[Place, U] : MergePoints)
    complete(U);
  return std::exchange(Grown, false);
}

void Folder::complete(MergePoint &U) {
  if (U.Merged != 0)
    U.Merged = States.intern({U.Members.begin(), U.Members.end()},
                             States.context(U.Merged));
}

bool Folder::isFolded(unsigned I, LocationId L) const {
  switch (Kind) {
  case ReducerKind::FoldLocation:
    return true;
  // At a loop head, FoldBound keeps the first Bound states separate. FoldContext
  // merges only the paths that entered the loop in the same state.
  case ReducerKind::FoldLoops:
  case ReducerKind::FoldBound:
  case ReducerKind::FoldContext:
    return Unit.Functions[I].Automaton->Locations[L].IsLoopHead;
  case ReducerKind::FoldExceptLoops:
    return llvm::none_of(LoopsOf[I],
                         [&](const auto &Loop) { return Loop.second.test(L); });
  default:
    return false;
  }
}

Folder::State Folder::folded(unsigned I, State Entry, LocationId L, State S) {
  if (Kind == ReducerKind::FoldContext && S != 0) {
    MergedStates::Context Around;
    for (const auto &[Head, From] : States.context(S))
      for (const auto &[Other, Region] : LoopsOf[I])
        if (Other == Head && Region.test(L))
          Around.push_back({Head, From});
    bool IsHead = Unit.Functions[I].Automaton->Locations[L].IsLoopHead;
    if (IsHead && llvm::none_of(Around, [&](const auto &Loop) {
          return Loop.first == L;
        }))
      Around.push_back({L, States.intern(States.members(S))});
    S = States.intern(States.members(S), std::move(Around));
  }
  if (S == 0 || !isFolded(I, L))
    return S;
  State Key = Kind == ReducerKind::FoldLocation ? 0 : Entry;
  if (Kind == ReducerKind::FoldContext)
    Key = States.intern({ConditionRun::Id(Entry + 1)}, States.context(S));
  MergePoint &U = MergePoints[{I, Key, L}];
  if (Kind == ReducerKind::FoldBound) {
    if (llvm::is_contained(U.Separate, S))
      return S;
    if (U.Separate.size() < Bound) {
      U.Separate.push_back(S);
      return S;
    }
  }
  const size_t Before = U.Members.size();
  if (S != U.Merged)
    U.Members.insert(States.members(S).begin(), States.members(S).end());
  if (Before == 0)
    U.Merged = S;
  if (Before == 0 || U.Members.size() == Before)
    return U.Merged;
  Grown = true;
  // A merged state that gains one member per loop iteration would cause the
  // loop to be explored once per member. After the merged state has grown
  // MaxGrowths times, propagate new states separately instead.
  constexpr unsigned MaxGrowths = 32;
  if (++U.Growths > MaxGrowths)
    return S;
  complete(U);
  return U.Merged;
}

} // namespace transver
