//===- Interpreter.cpp - Fixpoint iteration over sets of states -----------===//

#include "analysis/shape/Interpreter.h"
#include "analysis/shape/transfer/Callees.h"
#include "analysis/shape/transfer/Evaluate.h"
#include "analysis/shape/abstraction/Fold.h"
#include "analysis/shape/LocalHeap.h"
#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/transfer/Objects.h"
#include "analysis/shape/transfer/Primitives.h"
#include "analysis/shape/abstraction/GarbageCollect.h"
#include "support/ModelCode.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver::shape {

/// Up to FewStates states are kept separate, which is cheaper and more precise
/// than joining them. More than ManyStates are folded so that more of them can
/// be joined.
constexpr size_t FewStates = 3, ManyStates = 32;
/// The limit for unrolling a loop.
constexpr unsigned FewRounds = 12;

/// Creates a variable of type T with the value V.
static NodeId holding(Path &On, const Value &V, QualType T,
                      const ValueDecl *Name) {
  const NodeId New = makeBlank(On, plain(T), false, Name);
  if (New)
    store(On, Value::pointer(New), plain(T), V);
  return New;
}

void enter(Path &On, const FunctionDecl &F, llvm::ArrayRef<Value> Arguments,
           llvm::ArrayRef<QualType> Types) {
  Frame New;
  New.Of = &On.P.codeOf(F);
  New.At = New.Of->Automaton->Entry;
  const unsigned Count = F.getNumParams();
  if (!On.require(Arguments.size() >= Count,
                  "a function is called with too few arguments"))
    return;
  for (unsigned I = 0; I < Count; ++I) {
    const ParmVarDecl *const Own = F.getParamDecl(I);
    New.set(I, Value::pointer(
                   holding(On, pass(On, Arguments[I], Types[I], Own->getType()),
                           Own->getType(), Own)));
  }
  if (F.isVariadic()) {
    Node Surplus;
    Surplus.K = Node::Record;
    Surplus.T = plain(On.P.Context.VoidTy);
    for (unsigned I = Count; I < Arguments.size(); ++I)
      Surplus.Members.push_back(holding(On, Arguments[I], Types[I], nullptr));
    if (On.isOver())
      return;
    const NodeId All = On.S.add(Surplus);
    for (NodeId Member : Surplus.Members)
      On.S.edit(Member).Parent = All;
    New.set(Code::Surplus, Value::pointer(All));
  }
  On.S.push(std::move(New));
}

/// Evaluates the operands of Call, then executes a primitive or pushes the
/// callee's frame.
static void beginCall(Path &On, const CallExpr &Call) {
  const Value Callee = take(On, Call.getCallee());
  if (!On.require(Callee.K == Value::Function,
                  "what is called may be no function"))
    return;
  const FunctionDecl &F = *Callee.F;
  const std::string Why = whyNotFollowed(F, Call, *On.S.top().Of);
  if (!On.require(Why.empty(), Why))
    return;
  StringRef Name = nameInUnit(F);
  Name.consume_front("__builtin_");
  for (StringRef Each : {Name, F.getName()})
    On.doubt(MayCall + Each, Each + "() may be called");
  llvm::SmallVector<Value, 4> Arguments;
  llvm::SmallVector<QualType, 4> Types;
  for (const Expr *Argument : Call.arguments()) {
    Arguments.push_back(take(On, Argument));
    Types.push_back(Argument->getType());
  }
  if (On.isOver())
    return;
  if (isPrimitive(F))
    return offer(On, &Call, callPrimitive(On, F, Call, Arguments));
  enter(On, *F.getDefinition(), Arguments, Types);
}

/// Pops the callee's frame and passes its result to Call.
static void endCall(Path &On, const CallExpr &Call) {
  const Value Result = *On.S.top().find(Code::Result);
  const QualType Returned = On.S.top().Of->Function.getReturnType();
  On.S.pop();
  if (On.S.top().Of->Uses.isUsed(&Call) && !Call.getType()->isVoidType())
    offer(On, &Call, pass(On, Result, Returned, Call.getType()));
}

std::vector<State> Interpreter::call(const CallExpr &Call, bool Returns,
                                     const std::vector<State> &From) {
  std::vector<State> Done, Begun;
  for (const State &S : From)
    Path::explore(P, S, [&](Path &On) { beginCall(On, Call); }, Begun);

  llvm::MapVector<const Code *, std::vector<State>> ByCallee;
  for (State &S : Begun)
    (S.depth() == From[0].depth() ? Done : ByCallee[S.top().Of])
        .push_back(std::move(S));
  const SourceLocation Where = P.Where;
  for (auto &[Callee, Entries] : ByCallee) {
    const FunctionDecl &F = Callee->Function;
    std::vector<State> Exits;
    if (P.Recursive.count(&F)) {
      for (State &Entry : meet(std::move(Entries)))
        llvm::append_range(Exits, recurse(*Callee, std::move(Entry)));
      Exits = meet(std::move(Exits));
    } else if (llvm::is_contained(Running, Callee)) {
      P.Recursive.insert(&F);
      P.IsOutdated = true;
    } else {
      Exits = run(*Callee, std::move(Entries));
    }
    P.Where = Where;
    if (!Exits.empty() && !Returns)
      P.giveUp("a function returns that is said not to");
    for (const State &Exit : Exits)
      Path::explore(P, Exit, [&](Path &On) { endCall(On, Call); }, Done);
  }
  return Done;
}

void Interpreter::summarise(Summaries &Known) {
  // A summary is independent of the current call stack.
  const llvm::SaveAndRestore<std::vector<const Code *>> Outer(Running, {});
  while (std::exchange(Known.HasChanged, false) && !P.isOver())
    for (size_t I = 0; I < Known.Entries.size() && !P.isOver(); ++I) {
      State Entry = Split::withSymbols(Known.Entries[I]);
      if (Ranks)
        Ranks->begin(Entry, {&Known.Of, Known.Of.Automaton->Entry});
      if (!Known.Exits[I])
        Known.Exits[I].emplace(P, /*Widens=*/true);
      for (State &Exit : run(Known.Of, {std::move(Entry)}))
        // The exit states have been reset if the entry state changed during
        // run().
        if (Known.Exits[I] && tidy(Exit, P)) {
          fold(Exit, P, nullptr);
          Known.HasChanged |= Known.Exits[I]->add(std::move(Exit)).HasChanged;
        }
    }
}

std::vector<State> Interpreter::recurse(const Code &Of, State Caller) {
  const auto Outer =
      llvm::find_if(Solving, [&](const Summaries *S) { return &S->Of == &Of; });
  const bool IsInner = Outer != Solving.end();
  if (Ranks && IsInner && Outer + 1 == Solving.end())
    Ranks->end(Caller, {&Of, Of.Automaton->Entry}, /*Begun=*/2);
  else if (IsInner)
    P.doubt(MayNotEnd, "functions call each other in several circles");
  if (!tidy(Caller, P))
    return {};
  const Split Parts(std::move(Caller), P);
  Summaries Own{Of, StateSet(P, /*Widens=*/true), {}};
  Summaries &Known = IsInner ? **Outer : Own;
  StateSet::Added Entry = Known.Entries.add(Parts.Reached);
  while (Entry.HasChanged && !P.isOver()) {
    Known.HasChanged = true;
    Known.Exits.resize(Known.Entries.size());
    Known.Exits[Entry.Index].reset();
    if (IsInner)
      return {};
    Solving.push_back(&Known);
    summarise(Known);
    Solving.pop_back();
    Entry = Known.Entries.add(Parts.Reached);
  }
  std::vector<State> After;
  if (!P.isOver() && Known.Exits[Entry.Index])
    for (const State &Exit : Known.Exits[Entry.Index]->states())
      Path::explore(
          P, Parts.Rest,
          [&](Path &On) { Parts.putBack(On, Exit, Entry.Values); }, After);
  llvm::erase_if(After, [&](State &S) { return !tidy(S, P); });
  return After;
}

/// Ends the lifetime of the variables that are out of scope within S or, with
/// IsBefore, at the head of the loop S.
static void leave(Program &P, const Stmt *S, bool IsBefore,
                  std::vector<State> &All) {
  for (size_t I = 0; S && I < All.size(); ++I) {
    const Frame &Top = All[I].top();
    const Code &Of = *Top.Of;
    const auto Ends = [&](unsigned Slot) {
      return !Of.isInScope(Slot, S, IsBefore);
    };
    if (llvm::none_of(Top.Slots,
                      [&](const auto &Slot) { return Ends(Slot.first); }))
      continue;
    std::vector<State> After;
    Path::explore(P, All[I], [&](Path &On) { leaveScopes(On, Ends); }, After);
    if (!After.empty())
      All[I] = std::move(After[0]);
  }
}

std::vector<State> Interpreter::step(const Code &Of, const Edge &E,
                                     std::vector<State> From) {
  if (const SourceLocation At = placeOf(E.Op); At.isValid() && !Of.IsOfLibrary)
    P.Where = At;
  P.spend(From.size());
  if (isa_and_nonnull<IndirectGotoStmt>(E.Statement))
    P.giveUp("a computed goto is not followed");
  leave(P, E.Statement, false, From);
  using Kind = Operation::Kind;
  for (State &S : From)
    S.editTop().At = E.To;
  if (E.Op.K == Kind::Blank || E.Op.K == Kind::Read || E.Op.K == Kind::Return ||
      E.Op.K == Kind::FunctionEntry)
    return From;
  if (E.Op.K == Kind::Call)
    return call(*cast<CallExpr>(E.Op.Node),
                !Of.Automaton->Locations[E.To].Out.empty(), From);
  std::vector<State> After;
  for (const State &S : From)
    Path::explore(P, S, [&](Path &On) { execute(On, E); }, After);
  return After;
}

/// Returns a key for distinctions that joins should preserve: whether a
/// character variable is the null terminator, and which ranking measures have
/// changed in this iteration.
std::string Interpreter::tagOf(const State &S) const {
  std::string Tag = Ranks ? Ranks->progressIn(S) : "";
  for (const auto &[Slot, V] : S.top().Slots)
    if (const VarDecl *Own = S.top().Of->variableAt(Slot);
        Own && (Own->getType()->isCharType() ||
                (isa<ParmVarDecl>(Own) &&
                 Own->getType()->isSpecificBuiltinType(BuiltinType::Int))))
      Tag += S[V.To].V.isNull() ? '0' : '.';
  return Tag;
}

std::vector<State> Interpreter::meet(std::vector<State> All) {
  if (All.size() <= (P.Care > 1 ? ManyStates : FewStates))
    return All;
  StateSet Joined(P, /*Widens=*/false);
  for (State &S : All)
    if (!P.isOver() && tidy(S, P))
      Joined.add(S, tagOf(S));
  if (Joined.size() <= ManyStates)
    return Joined.states();
  StateSet Folded(P, /*Widens=*/false);
  for (State &S : Joined.states()) {
    fold(S, P, &S.top().Of->liveAt(S.top().At));
    Folded.add(S, tagOf(S));
  }
  return Folded.states();
}

std::vector<State> Interpreter::atHead(const Code &Of, LocationId Head,
                                       std::vector<State> All,
                                       StateSet &Known) {
  // Join all results of one iteration before widening with the earlier states.
  StateSet Round(P, /*Widens=*/false);
  for (State &S : All)
    if (!P.isOver() && tidy(S, P)) {
      fold(S, P, &Of.Loops.at(Head).Names);
      Round.add(std::move(S));
    }
  std::vector<size_t> Changed;
  for (State &S : Round.states())
    if (const StateSet::Added New = Known.add(std::move(S)); New.HasChanged)
      Changed.push_back(New.Index);
  Known.beginToWiden();
  All.clear();
  for (size_t I : Changed) {
    All.push_back(Known[I]);
    if (Ranks)
      Ranks->begin(All.back(), {&Of, Head});
  }
  return All;
}

std::vector<State> Interpreter::run(const Code &Of,
                                    std::vector<State> Entries) {
  Running.push_back(&Of);
  const auto Leave = llvm::make_scope_exit([&] { Running.pop_back(); });
  const CFA &Automaton = *Of.Automaton;
  std::map<std::pair<unsigned, LocationId>, std::vector<State>> Waiting;
  std::map<LocationId, StateSet> AtHeads;
  std::map<LocationId, unsigned> Rounds;
  const auto Close = [&](LocationId Head) {
    Rounds.erase(Head);
    if (const auto Own = AtHeads.find(Head); Seen && Own != AtHeads.end())
      for (const State &S : Own->second.states())
        Seen->add(Automaton.Locations[Head].Loop, S);
    AtHeads.erase(Head);
  };
  std::vector<State> Exits;
  Waiting[{Of.Order[Automaton.Entry], Automaton.Entry}] = std::move(Entries);
  while (!Waiting.empty() && !P.isOver()) {
    const LocationId L = Waiting.begin()->first.second;
    std::vector<State> Here = std::move(Waiting.begin()->second);
    Waiting.erase(Waiting.begin());
    const Location &At = Automaton.Locations[L];
    if (L == Automaton.Exit) {
      llvm::append_range(Exits, Here);
      continue;
    }
    if (At.Label) {
      P.doubt(MayPass + At.Label->getName(), "the label may be reached");
      leave(P, At.Label->getStmt(), false, Here);
    }
    if (At.IsLoopHead) {
      if (At.Where.isValid() && !Of.IsOfLibrary)
        P.Where = At.Where;
      leave(P, At.Loop, true, Here);
      for (const auto &Inner : Of.Loops)
        if (Inner.first != L && Of.Loops.at(L).Region[Inner.first])
          Close(Inner.first);
      if (P.Unrolls && ++Rounds[L] > FewRounds)
        P.giveUp("a loop has many rounds");
      Here = atHead(Of, L, std::move(Here),
                    AtHeads.try_emplace(L, P, /*Widens=*/false).first->second);
    } else if (At.In.size() > 1 &&
               (!Of.IsOfLibrary || Here.size() > ManyStates)) {
      Here = meet(std::move(Here));
    }
    for (size_t I = 0; I < At.Out.size() && !Here.empty(); ++I) {
      const Edge &E = Automaton.Edges[At.Out[I]];
      std::vector<State> After =
          step(Of, E, I + 1 == At.Out.size() ? std::exchange(Here, {}) : Here);
      if (Ranks)
        endRounds(Of, E, After);
      if (!After.empty())
        llvm::append_range(Waiting[{Of.Order[E.To], E.To}], After);
    }
  }
  while (!AtHeads.empty())
    Close(AtHeads.begin()->first);
  return P.isOver() ? std::vector<State>() : meet(std::move(Exits));
}

void Interpreter::endRounds(const Code &Of, const Edge &E,
                            std::vector<State> &After) {
  const auto Loop = Of.Loops.find(E.To);
  for (State &S : After) {
    if (Loop != Of.Loops.end() && Loop->second.Region[E.From])
      Ranks->end(S, {&Of, E.To}, S.depth() - 1);
    Ranks->forget(S, [&](Ranking::Place At) {
      const auto Own = Of.Loops.find(At.second);
      return Own != Of.Loops.end() &&
             (At.second == E.To || !Own->second.Region[E.To]);
    });
  }
}

} // namespace transver::shape
