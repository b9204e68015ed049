//===- Residual.cpp - Product of a program and a condition ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/residual/Residual.h"
#include "support/Library.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {

Residual::State Residual::resume(State Calling, State Exit) {
  if (Exit == 0 || States.context(Calling).empty())
    return Exit;
  return States.intern(States.members(Exit), States.context(Calling));
}

Residual::State Residual::after(State From, unsigned I, EdgeId E) {
  return From == 0 ? 0 : after(From, Steps.getSteps(Unit.get(I))[E]);
}

Residual::State Residual::at(unsigned I, State Entry, LocationId L, State S) {
  if (!IsPlace[I].test(L))
    return S;
  S = Folds.folded(I, Entry, L, S);
  return S == 0 || isLive(I, L, S, Entry) ? S : 0;
}

Residual::State Residual::afterEdge(unsigned I, State Entry, EdgeId Id,
                                    State S) {
  return isGhost() ? S : at(I, Entry, Unit.get(I).Edges[Id].To, S);
}

Residual::State Residual::entry(unsigned I, State S) {
  if (S == 0)
    return 0;
  // Drop the loop context (MergedStates::Context) from the state. It describes
  // the caller's loops, which do not matter in the callee.
  S = States.intern(States.members(S));
  const CFA &C = Unit.get(I);
  if (Kind == ReducerKind::FoldLocation)
    S = Folds.folded(I, 0, C.Entry, S);
  return S == 0 || isGhost() || isLive(I, C.Entry, S, S) ? S : 0;
}

const std::set<Residual::State> &Residual::exits(unsigned I,
                                                 State Entry) const {
  static const std::set<State> None;
  auto Found = Functions[I].find(Entry);
  return Found == Functions[I].end() ? None : Found->second.Exits;
}

CallEffects callEffectsOf(UnitCFAs &Unit, const CallExpr *Call) {
  CallEffects Result;
  const CallTargets &Calls = Unit.calls();
  bool Unknown;
  llvm::ArrayRef<unsigned> Targets = Calls.targets(Call, Unknown);
  auto MayCallBack = [&](const FunctionDecl *F) {
    if (F->getIdentifier() && F->getBuiltinID())
      return false;
    return externalOf(*F) == External::Stateful ||
           externalOf(*F) == External::Jumps ||
           (externalOf(*F) == External::NoReturn && Unit.HasExitHandlers);
  };
  if (const FunctionDecl *F = Call->getDirectCallee()) {
    Result.PassesThrough = Unknown;
    Result.CallsBack = Unknown && !Targets.empty() && MayCallBack(F);
    if (!Unknown)
      Result.Defined = Targets;
    return Result;
  }
  Result.PassesThrough = !Calls.hasMain() || !Calls.takenExternals().empty();
  Result.CallsBack =
      !Calls.hasMain() || llvm::any_of(Calls.takenExternals(), MayCallBack);
  Result.Defined = Targets;
  return Result;
}

//===----------------------------------------------------------------------===//
// Exploration
//===----------------------------------------------------------------------===//

/// Explores the product of the program and the condition automaton once from
/// its initial node, and rebuilds the nodes of all functions
/// (Residual::Instance).
class Residual::Explorer {
public:
  explicit Explorer(Residual &P);

  /// Returns the nodes from which a path can still become covered (already
  /// verified), and thus be cut off.
  std::set<Node> live() const;
  unsigned cuts() const { return Cutting.size(); }

private:
  struct Caller {
    Node From;     ///< The call site.
    State Calling; ///< The automaton state in which the call is made.
    EdgeId Call;
    bool operator<(const Caller &O) const {
      return std::tie(From, Calling, Call) <
             std::tie(O.From, O.Calling, O.Call);
    }
  };

  /// Schedules \p N unless it has been reached before, and returns it.
  Node reach(Node N);
  Node enter(unsigned I, State S) {
    return reach({I, S, Unit.get(I).Entry, S});
  }
  void expand(const Node &N);
  void call(const Node &N, EdgeId Id, State S);
  void callFunction(const Caller &Call, unsigned I);
  void returnTo(const Caller &Call, State Exit, const Node &From);
  void returnToCallers(const Node &N);
  Node enterExternal(State S);

  /// External code is explored as one more function with this index. At its
  /// only location, it may call back into the unit, or return.
  static constexpr unsigned ExternalCode = ~0u;

  Residual &P;
  UnitCFAs &Unit;
  std::map<std::pair<unsigned, State>, std::set<Caller>> Callers;
  std::vector<Node> Work;
  std::vector<std::pair<Node, Node>> Graph;
  std::vector<Node> Cutting;
};

Residual::Node Residual::Explorer::reach(Node N) {
  std::set<State> &Here = N.Function == ExternalCode
                              ? P.ExternalExits[N.Entry]
                              : P.Functions[N.Function][N.Entry].At[N.At];
  if (Here.insert(N.S).second)
    Work.push_back(N);
  return N;
}

/// Starts external code in the automaton state \p S, and returns its node.
Residual::Node Residual::Explorer::enterExternal(State S) {
  const State Entry = P.isGhost() ? S : 0;
  return reach({ExternalCode, Entry, 0, Entry});
}

/// Continues the exploration after the call site \p Call, whose callee returns
/// from the product node \p From in the automaton state \p Exit.
void Residual::Explorer::returnTo(const Caller &Call, State Exit,
                                  const Node &From) {
  Node Next = Call.From;
  Next.S = P.resume(Call.Calling, Exit);
  if (Next.Function != ExternalCode) {
    Next.At = Unit.get(Next.Function).Edges[Call.Call].To;
    Next.S = P.afterEdge(Next.Function, Next.Entry, Call.Call, Next.S);
  }
  Graph.push_back({From, reach(Next)});
}

void Residual::Explorer::returnToCallers(const Node &N) {
  for (const Caller &Call : Callers[{N.Function, N.Entry}])
    returnTo(Call, N.S, N);
}

void Residual::Explorer::callFunction(const Caller &Call, unsigned I) {
  const State Entry = P.entry(I, Call.Calling);
  Graph.push_back({Call.From, enter(I, Entry)});
  Callers[{I, Entry}].insert(Call);
  for (State Exit : P.exits(I, Entry))
    returnTo(Call, Exit, {I, Entry, Unit.get(I).Exit, Exit});
}

void Residual::Explorer::call(const Node &N, EdgeId Id, State S) {
  const Edge &E = Unit.get(N.Function).Edges[Id];
  CallEffects To = callEffectsOf(Unit, cast<CallExpr>(E.Op.Node));
  Caller Call = {N, S, Id};
  if (To.CallsBack) {
    const Node Entry = enterExternal(S);
    if (!P.isGhost()) {
      if (S != 0)
        P.ResettingCalls.insert({N.Function, Id});
      return returnTo(Call, 0, N);
    }
    Graph.push_back({N, Entry});
    Callers[{ExternalCode, S}].insert(Call);
    for (State Exit : P.externalExits(S))
      returnTo(Call, Exit, {ExternalCode, S, 0, Exit});
  }
  if (To.PassesThrough)
    returnTo(Call, S, N);
  for (unsigned I : To.Defined)
    callFunction(Call, I);
}

void Residual::Explorer::expand(const Node &N) {
  if (N.Function == ExternalCode) {
    for (unsigned I = 0; I < Unit.Functions.size(); ++I)
      if (Unit.calls().isEnteredFromOutside(I))
        callFunction({N, N.S, 0}, I);
    return returnToCallers(N);
  }
  const CFA &C = Unit.get(N.Function);
  if (N.At == C.Exit) {
    P.Functions[N.Function][N.Entry].Exits.insert(N.S);
    if (Unit.HasExitHandlers && C.Function->isMain())
      Graph.push_back({N, enterExternal(N.S)});
    return returnToCallers(N);
  }
  for (EdgeId Id : C.Locations[N.At].Out) {
    const Edge &E = C.Edges[Id];
    if (isNeverTaken(E, Unit.Context))
      continue;
    State S = P.after(N.S, N.Function, Id);
    if (S == Cut)
      Cutting.push_back(N);
    else if (E.Op.K == Operation::Kind::Call)
      call(N, Id, S);
    else
      Graph.push_back({N, reach({N.Function, N.Entry, E.To,
                                 P.afterEdge(N.Function, N.Entry, Id, S)})});
  }
}

Residual::Explorer::Explorer(Residual &P) : P(P), Unit(P.Unit) {
  P.Functions.assign(Unit.Functions.size(), {});
  P.ExternalExits.clear();
  const CallTargets &Calls = Unit.calls();
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (Unit.Functions[I].Decl->isMain())
      enter(I, P.entry(I, P.Initial));
  // If the order of execution is unknown, every state may occur at every
  // location.
  if (!Calls.hasMain() || Calls.hasUnknownCallOrder())
    enterExternal(P.Initial);
  std::set<State> Seen;
  do {
    while (!Work.empty()) {
      Node N = Work.back();
      Work.pop_back();
      expand(N);
    }
    if (!Calls.hasUnknownCallOrder() || !P.isGhost())
      break;
    size_t Before = Seen.size();
    for (unsigned I = 0; I < P.Functions.size(); ++I)
      for (const auto &[Entry, In] : P.Functions[I])
        for (const auto &[L, States] : In.At)
          Seen.insert(States.begin(), States.end());
    if (Seen.size() == Before)
      break;
    for (unsigned I = 0; I < P.Functions.size(); ++I)
      for (LocationId L = 0; L < Unit.get(I).Locations.size(); ++L)
        for (State S : Seen)
          reach({I, 0, L, S});
  } while (true);
}

std::set<Residual::Node> Residual::Explorer::live() const {
  std::map<Node, std::vector<const Node *>> Back;
  for (const auto &[From, To] : Graph)
    Back[To].push_back(&From);
  std::set<Node> Found;
  for (std::vector<Node> Pending = Cutting; !Pending.empty();) {
    const Node N = Pending.back();
    Pending.pop_back();
    if (Found.insert(N).second)
      for (const Node *From : Back[N])
        Pending.push_back(*From);
  }
  std::set<Node> All;
  for (Node N : Found) {
    // If the automaton state is kept in a variable, nodes cannot be
    // distinguished by the state in which their function was entered.
    N.Entry = P.isGhost() ? 0 : N.Entry;
    All.insert(N);
  }
  return All;
}

Residual::Residual(UnitCFAs &Unit, ProgramSteps &Steps, ConditionRun &Run,
                   ReducerKind Kind, unsigned Bound)
    : Unit(Unit), Steps(Steps), Kind(Kind), States(Run),
      Folds(Unit, States, Kind, Bound), Functions(Unit.Functions.size()) {
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    IsPlace.emplace_back(C.Locations.size());
    IsPlace.back().set(C.Exit);
    for (const auto &[Where, L] : C.Places)
      IsPlace.back().set(L);
  }
  Initial =
      Run.initial() == ConditionRun::Cut ? Cut : States.intern({Run.initial()});
  if (Initial == Cut || Initial == 0)
    return;
  std::optional<Explorer> Walk;
  do
    Walk.emplace(*this);
  while (Folds.hasGrown());
  // Find the nodes from which a path can be cut off, so that the automaton
  // state can be forgotten at all others. This is not possible if the order of
  // execution is unknown.
  if (!Unit.calls().hasUnknownCallOrder()) {
    Live = Walk->live();
    for (unsigned I = 0; I < Unit.Functions.size(); ++I)
      if (Unit.Functions[I].Decl->isMain()) {
        Initial = entry(I, Initial);
        if (Initial != 0 && !isLive(I, Unit.get(I).Entry, Initial, Initial))
          Initial = 0;
      }
  }
  Measured.Cuts = Walk.emplace(*this).cuts();
  for (const std::map<State, Instance> &Instances : Functions)
    for (const auto &[Entry, In] : Instances)
      for (const auto &[L, Here] : In.At)
        Measured.Locations += Here.size();
  forEachEdge([&](unsigned, State, LocationId, State, EdgeId, LocationId,
                  State) { ++Measured.Edges; });
}

//===----------------------------------------------------------------------===//
// Sizes
//===----------------------------------------------------------------------===//

unsigned distinctLocations(UnitCFAs &Unit, const Residual &Product) {
  std::set<std::pair<unsigned, LocationId>> Seen;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    for (const auto &[Entry, In] : Product.instances(I))
      for (const auto &[L, States] : In.At)
        Seen.insert({I, L});
  return Seen.size();
}

void Residual::forEachEdge(
    llvm::function_ref<void(unsigned, State, LocationId, State, EdgeId,
                            LocationId, State)>
        Visit) {
  // Returns the automaton states in which a call may return if it is made in
  // state S.
  const auto ReturnsOf = [&](const CallExpr *Call, State S) -> std::set<State> {
    const CallEffects To = callEffectsOf(Unit, Call);
    if (To.CallsBack && !isGhost())
      return {0};
    std::set<State> All = To.CallsBack ? externalExits(S) : std::set<State>();
    if (To.PassesThrough)
      All.insert(S);
    for (unsigned I : To.Defined) {
      const std::set<State> &Its = exits(I, entry(I, S));
      All.insert(Its.begin(), Its.end());
    }
    return All;
  };
  for (unsigned I = 0; I < Functions.size(); ++I)
    for (const auto &[Entry, In] : Functions[I])
      for (const auto &[L, Here] : In.At)
        for (State S : Here)
          for (EdgeId Id : Unit.get(I).Locations[L].Out) {
            const Edge &E = Unit.get(I).Edges[Id];
            if (isNeverTaken(E, Unit.Context))
              continue;
            State To = after(S, I, Id);
            if (To == Cut)
              Visit(I, Entry, L, S, Id, E.To, Cut);
            else if (E.Op.K != Operation::Kind::Call)
              Visit(I, Entry, L, S, Id, E.To, afterEdge(I, Entry, Id, To));
            else
              // A call has one edge for each state in which it returns.
              for (State Exit : ReturnsOf(cast<CallExpr>(E.Op.Node), To))
                Visit(I, Entry, L, S, Id, E.To,
                      afterEdge(I, Entry, Id, resume(To, Exit)));
          }
}

Residual::Size programSize(UnitCFAs &Unit) {
  Residual::Size Program;
  llvm::SetVector<unsigned> Entered;
  const auto EnterFromOutside = [&] {
    for (unsigned I = 0; I < Unit.Functions.size(); ++I)
      if (Unit.calls().isEnteredFromOutside(I))
        Entered.insert(I);
  };
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (Unit.Functions[I].Decl->isMain())
      Entered.insert(I);
  if (!Unit.calls().hasMain())
    EnterFromOutside();
  for (size_t Next = 0; Next < Entered.size(); ++Next) {
    const CFA &C = Unit.get(Entered[Next]);
    const llvm::BitVector Reached = reachableLocations(C, &Unit.Context);
    Program.Locations += Reached.count();
    for (const Edge &E : C.Edges) {
      if (!Reached[E.From] || isNeverTaken(E, Unit.Context))
        continue;
      ++Program.Edges;
      if (E.Op.K != Operation::Kind::Call)
        continue;
      const CallEffects To = callEffectsOf(Unit, cast<CallExpr>(E.Op.Node));
      Entered.set_union(To.Defined);
      if (To.CallsBack)
        EnterFromOutside();
    }
  }
  return Program;
}

} // namespace transver
