//===- Interpreter.cpp - Fixpoint iteration over sets of states -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/Interpreter.h"
#include "engines/shapes/LocalHeap.h"
#include "engines/shapes/abstraction/Fold.h"
#include "engines/shapes/abstraction/GarbageCollect.h"
#include "engines/shapes/transfer/Callees.h"
#include "engines/shapes/transfer/Evaluate.h"
#include "engines/shapes/transfer/MemoryAccess.h"
#include "engines/shapes/transfer/Objects.h"
#include "engines/shapes/transfer/Primitives.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver::shape {

/// Limits on the number of states at a join point. Up to FewStates states are
/// kept separate, which is cheaper and more precise than joining them. If more
/// than ManyStates remain after joining, their heaps are abstracted (see
/// Fold.h) so that more of them can be joined.
constexpr size_t FewStates = 3, ManyStates = 32;
/// The maximum number of iterations for which a loop is unrolled.
constexpr unsigned MaxUnrollings = 12;

/// Creates a variable of type T with the value V.
static NodeId makeVariable(Path &Exec, const Value &V, QualType T,
                           const ValueDecl *Name) {
  const NodeId New = makeBlank(Exec, canonicalType(T), false, Name);
  if (New)
    store(Exec, Value::pointer(New), canonicalType(T), V);
  return New;
}

void enter(Path &Exec, const FunctionDecl &F, llvm::ArrayRef<Value> Arguments,
           llvm::ArrayRef<QualType> Types) {
  Frame New;
  New.Func = &Exec.Ctx.getInfo(F);
  New.At = New.Func->Automaton->Entry;
  const unsigned Count = F.getNumParams();
  if (!Exec.require(Arguments.size() >= Count,
                    "a function is called with too few arguments"))
    return;
  for (unsigned I = 0; I < Count; ++I) {
    const ParmVarDecl *const Own = F.getParamDecl(I);
    New.set(
        I,
        Value::pointer(makeVariable(
            Exec, convertArgument(Exec, Arguments[I], Types[I], Own->getType()),
            Own->getType(), Own)));
  }
  if (F.isVariadic()) {
    Node VarArgs;
    VarArgs.K = Node::Struct;
    VarArgs.T = canonicalType(Exec.Ctx.AST.VoidTy);
    for (unsigned I = Count; I < Arguments.size(); ++I)
      VarArgs.Members.push_back(
          makeVariable(Exec, Arguments[I], Types[I], nullptr));
    if (Exec.isOver())
      return;
    const NodeId All = Exec.S.add(VarArgs);
    for (NodeId Member : VarArgs.Members)
      Exec.S.edit(Member).Parent = All;
    New.set(FunctionInfo::VarArgs, Value::pointer(All));
  }
  Exec.S.push(std::move(New));
}

/// Evaluates the operands of \p Call. Then executes the callee if it is built
/// into the analysis (see Primitives.h), and otherwise pushes a stack frame for
/// it.
static void beginCall(Path &Exec, const CallExpr &Call) {
  const Value Callee = consumeValue(Exec, Call.getCallee());
  if (!Exec.require(Callee.K == Value::Function,
                    "a function pointer may be invalid"))
    return;
  const FunctionDecl &F = *Callee.F;
  const std::string Reason = explainUnsupported(F, Call, *Exec.S.top().Func);
  if (!Exec.require(Reason.empty(), Reason))
    return;
  StringRef Name = nameInUnit(F);
  Name.consume_front("__builtin_");
  for (StringRef Each : {Name, F.getName()})
    Exec.reportAlarm(MayCall + Each, Each + "() may be called");
  llvm::SmallVector<Value, 4> Arguments;
  llvm::SmallVector<QualType, 4> Types;
  for (const Expr *Argument : Call.arguments()) {
    Arguments.push_back(consumeValue(Exec, Argument));
    Types.push_back(Argument->getType());
  }
  if (!Exec.S.top().Func->IsLibrary && has(F, Trait::RejectsNull))
    for (size_t I = 0; I < Types.size(); ++I)
      if (Types[I]->isPointerType() &&
          focus(Exec, Arguments[I]).K < Value::Pointer)
        Exec.reportAlarm(MayHaveInvalidOperand,
                         "an argument of " + Name + "() may be null");
  if (Exec.isOver())
    return;
  if (isPrimitive(F))
    return produceValue(Exec, &Call, callPrimitive(Exec, F, Call, Arguments));
  enter(Exec, *F.getDefinition(), Arguments, Types);
}

/// Pops the callee's frame and passes its result to Call.
static void endCall(Path &Exec, const CallExpr &Call) {
  const Value Result = *Exec.S.top().find(FunctionInfo::Result);
  const QualType Returned = Exec.S.top().Func->Function.getReturnType();
  Exec.S.pop();
  if (Exec.S.top().Func->Uses.isUsed(&Call) && !Call.getType()->isVoidType())
    produceValue(Exec, &Call,
                 convertArgument(Exec, Result, Returned, Call.getType()));
}

std::vector<State> Interpreter::call(const CallExpr &Call, bool Returns,
                                     const std::vector<State> &From) {
  std::vector<State> Done, Begun;
  for (const State &S : From)
    Path::explore(Ctx, S, [&](Path &Exec) { beginCall(Exec, Call); }, Begun);

  llvm::MapVector<const FunctionInfo *, std::vector<State>> ByCallee;
  for (State &S : Begun)
    (S.depth() == From[0].depth() ? Done : ByCallee[S.top().Func])
        .push_back(std::move(S));
  const SourceLocation Where = Ctx.CurrentLoc;
  for (auto &[Callee, Entries] : ByCallee) {
    const FunctionDecl &F = Callee->Function;
    std::vector<State> Exits;
    if (Ctx.Recursive.count(&F)) {
      for (State &Entry : merge(std::move(Entries)))
        llvm::append_range(Exits, recurse(*Callee, std::move(Entry)));
      Exits = merge(std::move(Exits));
    } else if (llvm::is_contained(Running, Callee)) {
      Ctx.Recursive.insert(&F);
      Ctx.NeedsRestart = true;
    } else {
      Exits = runCached(*Callee, std::move(Entries));
    }
    Ctx.CurrentLoc = Where;
    if (!Exits.empty() && !Returns)
      Ctx.giveUp("a function declared 'noreturn' may return");
    for (const State &Exit : Exits)
      Path::explore(Ctx, Exit, [&](Path &Exec) { endCall(Exec, Call); }, Done);
  }
  return Done;
}

/// Returns true if \p S has only numbers and immortal strings, and its innermost
/// function is passed only numbers.
static bool isScalarCall(const State &S) {
  return llvm::all_of(S.top().Slots,
                      [&](const auto &Slot) {
                        return S[Slot.second.To].V.K == Value::Number;
                      }) &&
         llvm::all_of(S.reachableNodes(), [&](NodeId N) {
           const Node &Obj = S[N];
           return Obj.K == Node::Invalid || Obj.Lifetime == Storage::Immortal ||
                  (Obj.K == Node::Cell && Obj.Lifetime == Storage::Variable &&
                   (Obj.V.K != Value::Pointer ||
                    S[Obj.V.To].Lifetime == Storage::Immortal));
         });
}

/// Returns a key that differs for states whose variables have different ranges.
static std::string rangesOf(const State &S) {
  std::string Key;
  for (NodeId N : S.reachableNodes())
    if (S[N].K == Node::Cell && S[N].V.K == Value::Number) {
      const Interval Range = S.numbers().evalInterval(S[N].V.N);
      Key.append(reinterpret_cast<const char *>(&Range), sizeof Range);
    }
  return Key;
}

bool Interpreter::callThrough(CallCache &Cache, State Caller,
                              std::vector<State> &After) {
  constexpr size_t MaxEntries = 200;
  if (!Cache.IsUsable || Cache.Entries.size() > MaxEntries ||
      !isScalarCall(Caller) || !normalize(Caller, Ctx))
    return false;
  const FunctionInfo &Func = *Caller.top().Func;
  const HeapSplit Parts(std::move(Caller), Ctx);
  const std::string Key = rangesOf(Parts.LocalHeap);
  StateSet::Added Entry = Cache.Entries.add(Parts.LocalHeap, Key);
  if (Entry.HasChanged) {
    Cache.Exits.erase(Entry.Index);
    Entry = Cache.Entries.add(Parts.LocalHeap, Key);
  }
  if (Entry.HasChanged)
    return false;
  if (!Cache.Exits.count(Entry.Index)) {
    Cache.IsUsable = false;
    const size_t InnerCallsBefore = InnerCalls;
    StateSet Exits(Ctx, /*Widens=*/false);
    for (State &Exit :
         run(Func, {HeapSplit::withEntryGhosts(Cache.Entries[Entry.Index])}))
      if (normalize(Exit, Ctx))
        Exits.add(Exit, rangesOf(Exit));
    Cache.Exits[Entry.Index] = Exits.states();
    Cache.IsUsable = Solving.empty() || InnerCalls == InnerCallsBefore;
  }
  Parts.applySummary(Ctx, Cache.Exits[Entry.Index], Entry.Values, After);
  return true;
}

std::vector<State> Interpreter::runCached(const FunctionInfo &Func,
                                          std::vector<State> Entries) {
  constexpr size_t MinSteps = 1000, MinStepsPerCall = 30;
  // Ranking functions and exported invariants concern the callers' frames too.
  if (Ranks || Seen || Func.IsLibrary)
    return run(Func, std::move(Entries));
  CallCache &Cache = Caches.try_emplace(&Func, Ctx).first->second;
  std::vector<State> Exits;
  if (Cache.Steps > std::max(MinSteps, MinStepsPerCall * Cache.Calls))
    llvm::erase_if(Entries, [&](const State &S) {
      return !Ctx.isOver() && callThrough(Cache, S, Exits);
    });
  llvm::erase_if(Exits, [&](State &S) { return !normalize(S, Ctx); });
  Exits = merge(std::move(Exits));
  if (!Entries.empty()) {
    const size_t StepsBefore = Ctx.StepsLeft;
    llvm::append_range(Exits, run(Func, std::move(Entries)));
    ++Cache.Calls;
    Cache.Steps += StepsBefore - Ctx.StepsLeft;
  }
  return Exits;
}

void Interpreter::computeSummaries(Summaries &Known) {
  // A function summary must not depend on the current call stack, so compute it
  // with an empty stack of running functions.
  const llvm::SaveAndRestore<std::vector<const FunctionInfo *>> Outer(Running,
                                                                      {});
  while (std::exchange(Known.HasChanged, false) && !Ctx.isOver())
    for (size_t I = 0; I < Known.Entries.size() && !Ctx.isOver(); ++I) {
      State Entry = HeapSplit::withEntryGhosts(Known.Entries[I]);
      if (Ranks)
        Ranks->begin(Entry, {&Known.Func, Known.Func.Automaton->Entry});
      if (!Known.Exits[I])
        Known.Exits[I].emplace(Ctx, /*Widens=*/true);
      for (State &Exit : run(Known.Func, {std::move(Entry)}))
        // If run() weakened this entry state, it also discarded the set of exit
        // states, and these results are out of date.
        if (Known.Exits[I] && normalize(Exit, Ctx)) {
          fold(Exit, Ctx, nullptr);
          Known.HasChanged |= Known.Exits[I]->add(std::move(Exit)).HasChanged;
        }
    }
}

std::vector<State> Interpreter::recurse(const FunctionInfo &Func,
                                        State Caller) {
  const auto Outer = llvm::find_if(
      Solving, [&](const Summaries *S) { return &S->Func == &Func; });
  const bool IsInner = Outer != Solving.end();
  InnerCalls += IsInner;
  if (Ranks && IsInner && Outer + 1 == Solving.end())
    Ranks->end(Caller, {&Func, Func.Automaton->Entry}, /*Begun=*/2);
  else if (IsInner)
    Ctx.reportAlarm(MayDiverge,
                    "unsupported: termination of nested recursion cycles");
  if (!normalize(Caller, Ctx))
    return {};
  const HeapSplit Parts(std::move(Caller), Ctx);
  Summaries Own{Func, StateSet(Ctx, /*Widens=*/true), {}};
  Summaries &Known = IsInner ? **Outer : Own;
  StateSet::Added Entry = Known.Entries.add(Parts.LocalHeap);
  while (Entry.HasChanged && !Ctx.isOver()) {
    Known.HasChanged = true;
    Known.Exits.resize(Known.Entries.size());
    Known.Exits[Entry.Index].reset();
    if (IsInner)
      return {};
    Solving.push_back(&Known);
    computeSummaries(Known);
    Solving.pop_back();
    Entry = Known.Entries.add(Parts.LocalHeap);
  }
  std::vector<State> After;
  if (!Ctx.isOver() && Known.Exits[Entry.Index])
    Parts.applySummary(Ctx, Known.Exits[Entry.Index]->states(), Entry.Values,
                       After);
  llvm::erase_if(After, [&](State &S) { return !normalize(S, Ctx); });
  return After;
}

/// In each state of \p All, ends the lifetime of the variables that are out of
/// scope inside the statement \p S. If \p IsBefore is set, \p S is a loop, and
/// the scope at its head is used instead.
static void leave(ShapeContext &Ctx, const Stmt *S, bool IsBefore,
                  std::vector<State> &All) {
  for (size_t I = 0; S && I < All.size(); ++I) {
    const Frame &Top = All[I].top();
    const FunctionInfo &Func = *Top.Func;
    const auto Ends = [&](unsigned Slot) {
      return !Func.isInScope(Slot, S, IsBefore);
    };
    if (llvm::none_of(Top.Slots,
                      [&](const auto &Slot) { return Ends(Slot.first); }))
      continue;
    std::vector<State> After;
    Path::explore(
        Ctx, All[I], [&](Path &Exec) { leaveScopes(Exec, Ends); }, After);
    if (!After.empty())
      All[I] = std::move(After[0]);
  }
}

std::vector<State> Interpreter::step(const FunctionInfo &Func, const Edge &E,
                                     std::vector<State> From) {
  if (const SourceLocation At = placeOf(E.Op); At.isValid() && !Func.IsLibrary)
    Ctx.CurrentLoc = At;
  Ctx.spend(From.size());
  if (isa_and_nonnull<IndirectGotoStmt>(E.Statement))
    Ctx.giveUp("unsupported: computed goto");
  leave(Ctx, E.Statement, false, From);
  using Kind = Operation::Kind;
  for (State &S : From)
    S.editTop().At = E.To;
  if (E.Op.K == Kind::Blank || E.Op.K == Kind::Read || E.Op.K == Kind::Return ||
      E.Op.K == Kind::FunctionEntry)
    return From;
  if (E.Op.K == Kind::Call)
    return call(*cast<CallExpr>(E.Op.Node),
                !Func.Automaton->Locations[E.To].Out.empty(), From);
  std::vector<State> After;
  for (const State &S : From)
    Path::explore(Ctx, S, [&](Path &Exec) { execute(Exec, E); }, After);
  return After;
}

/// Returns a key such that states with different keys are not joined. The key
/// records which character variables and `int` parameters are zero, and which
/// candidate ranking functions are unchanged in the current loop iteration.
std::string Interpreter::tagOf(const State &S) const {
  std::string Tag = Ranks ? Ranks->progressIn(S) : "";
  for (const auto &[Slot, V] : S.top().Slots)
    if (const VarDecl *Own = S.top().Func->variableAt(Slot);
        Own && (Own->getType()->isCharType() ||
                (isa<ParmVarDecl>(Own) &&
                 Own->getType()->isSpecificBuiltinType(BuiltinType::Int))))
      Tag += S[V.To].V.isNull() ? '0' : '.';
  return Tag;
}

std::vector<State> Interpreter::merge(std::vector<State> All) {
  if (All.size() <= (Ctx.Precision > 1 ? ManyStates : FewStates))
    return All;
  StateSet Joined(Ctx, /*Widens=*/false);
  for (State &S : All)
    if (!Ctx.isOver() && normalize(S, Ctx))
      Joined.add(S, tagOf(S));
  if (Joined.size() <= ManyStates)
    return Joined.states();
  StateSet Folded(Ctx, /*Widens=*/false);
  for (State &S : Joined.states()) {
    fold(S, Ctx, &S.top().Func->liveAt(S.top().At));
    Folded.add(S, tagOf(S));
  }
  return Folded.states();
}

std::vector<State> Interpreter::widenAtHead(const FunctionInfo &Func,
                                            LocationId Head,
                                            std::vector<State> All,
                                            StateSet &Known) {
  // Join all results of one iteration before widening with the earlier states.
  StateSet Iteration(Ctx, /*Widens=*/false);
  for (State &S : All)
    if (!Ctx.isOver() && normalize(S, Ctx)) {
      fold(S, Ctx, &Func.Loops.at(Head).Mentioned);
      Iteration.add(std::move(S));
    }
  std::vector<size_t> Changed;
  for (State &S : Iteration.states())
    if (const StateSet::Added New = Known.add(std::move(S)); New.HasChanged)
      Changed.push_back(New.Index);
  Known.beginToWiden();
  All.clear();
  for (size_t I : Changed) {
    All.push_back(Known[I]);
    if (Ranks)
      Ranks->begin(All.back(), {&Func, Head});
  }
  return All;
}

std::vector<State> Interpreter::run(const FunctionInfo &Func,
                                    std::vector<State> Entries) {
  Running.push_back(&Func);
  const auto Leave = llvm::make_scope_exit([&] { Running.pop_back(); });
  const CFA &Automaton = *Func.Automaton;
  std::map<std::pair<unsigned, LocationId>, std::vector<State>> Waiting;
  std::map<LocationId, StateSet> AtHeads;
  std::map<LocationId, unsigned> Iterations;
  const auto Close = [&](LocationId Head) {
    Iterations.erase(Head);
    if (const auto Own = AtHeads.find(Head); Seen && Own != AtHeads.end())
      for (const State &S : Own->second.states())
        Seen->add(Automaton.Locations[Head].Loop, S);
    AtHeads.erase(Head);
  };
  std::vector<State> Exits;
  Waiting[{Func.Order[Automaton.Entry], Automaton.Entry}] = std::move(Entries);
  while (!Waiting.empty() && !Ctx.isOver()) {
    const LocationId L = Waiting.begin()->first.second;
    std::vector<State> Here = std::move(Waiting.begin()->second);
    Waiting.erase(Waiting.begin());
    const Location &At = Automaton.Locations[L];
    if (L == Automaton.Exit) {
      llvm::append_range(Exits, Here);
      continue;
    }
    if (At.Label) {
      Ctx.reportAlarm(MayReachLabel + At.Label->getName(),
                      "the label may be reached");
      leave(Ctx, At.Label->getStmt(), false, Here);
    }
    if (At.IsLoopHead) {
      if (At.Where.isValid() && !Func.IsLibrary)
        Ctx.CurrentLoc = At.Where;
      leave(Ctx, At.Loop, true, Here);
      for (const auto &Inner : Func.Loops)
        if (Inner.first != L && Func.Loops.at(L).Region[Inner.first])
          Close(Inner.first);
      if (Ctx.Unrolls && ++Iterations[L] > MaxUnrollings)
        Ctx.giveUp("a loop has too many iterations to unroll");
      Here = widenAtHead(
          Func, L, std::move(Here),
          AtHeads.try_emplace(L, Ctx, /*Widens=*/false).first->second);
    } else if (At.In.size() > 1 &&
               (!Func.IsLibrary || Here.size() > ManyStates)) {
      Here = merge(std::move(Here));
    }
    for (size_t I = 0; I < At.Out.size() && !Here.empty(); ++I) {
      const Edge &E = Automaton.Edges[At.Out[I]];
      std::vector<State> After = step(
          Func, E, I + 1 == At.Out.size() ? std::exchange(Here, {}) : Here);
      if (Ranks)
        endIterations(Func, E, After);
      if (!After.empty())
        llvm::append_range(Waiting[{Func.Order[E.To], E.To}], After);
    }
  }
  while (!AtHeads.empty())
    Close(AtHeads.begin()->first);
  return Ctx.isOver() ? std::vector<State>() : merge(std::move(Exits));
}

void Interpreter::endIterations(const FunctionInfo &Func, const Edge &E,
                                std::vector<State> &After) {
  const auto Loop = Func.Loops.find(E.To);
  for (State &S : After) {
    if (Loop != Func.Loops.end() && Loop->second.Region[E.From])
      Ranks->end(S, {&Func, E.To}, S.depth() - 1);
    Ranks->forget(S, [&](Ranking::CutPoint At) {
      const auto Own = Func.Loops.find(At.second);
      return Own != Func.Loops.end() &&
             (At.second == E.To || !Own->second.Region[E.To]);
    });
  }
}

} // namespace transver::shape
