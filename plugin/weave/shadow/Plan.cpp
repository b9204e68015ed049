//===- Plan.cpp - The state to record at each loop and recursion ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/Plan.h"
#include "analysis/effects/Liveness.h"
#include "analysis/value/SimpleTermination.h"
#include "support/Inputs.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "weave/shadow/RecursionPlaces.h"
#include "weave/shadow/WriteSummary.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

bool hasFlexibleMember(QualType T) {
  const RecordDecl *R = T->getAsRecordDecl();
  return R && R->hasFlexibleArrayMember();
}

/// True if F is an external inline function, which must not refer to the static
/// ghost variables that instrumentation adds.
bool mayBeExpandedElsewhere(const FunctionDecl &F) {
  return F.isInlined() && F.isExternallyVisible();
}

bool mayDiscard(const UnitEffects &Effects, const Effect &Whole) {
  return Whole.has(HiddenEffect::Kind::Read) || Effects.hasBarrier(Whole);
}

/// True if \p Where is within the block that declares \p V.
bool isAliveAt(const VarDecl &V, SourceLocation Where) {
  const SourceManager &SM = V.getASTContext().getSourceManager();
  const auto Contains = [&](const Stmt *S, SourceLocation Loc) {
    return SM.isPointWithin(Loc, S->getBeginLoc(), S->getEndLoc());
  };
  for (const Stmt *S = cast<Decl>(V.getDeclContext())->getBody();;) {
    const auto Inner = llvm::find_if(S->children(), [&](const Stmt *Child) {
      return Child && !isa<Expr>(Child) && Contains(Child, V.getLocation());
    });
    if (Inner == S->child_end())
      return true;
    S = *Inner;
    if (isa<CompoundStmt, ForStmt>(S) && !Contains(S, Where))
      return false;
  }
}

/// True if the local \p V cannot be named at the head of \p Loop, although a
/// `goto` into its scope makes it live there.
bool isBypassed(const VarDecl &V, const LoopCycles &Loop) {
  if (llvm::none_of(Loop.Edges, [&](EdgeId E) {
        return Loop.C.Locations[Loop.C.Edges[E].To].Label;
      }))
    return false;
  const Location &Head = Loop.C.Locations[Loop.Head];
  const SourceLocation Check =
      Head.Loop ? loopBody(Head.Loop)->getBeginLoc() : Head.Where;
  return Check.isValid() &&
         (!isAliveAt(V, Check) ||
          V.getASTContext().getSourceManager().isBeforeInTranslationUnit(
              Check, V.getLocation()));
}

/// Returns an integer parameter that no branch of \p C mentions, and to which a
/// recursive call adds a constant. Returns null if there is none.
const ParmVarDecl *findIdleParameter(const CFA &C) {
  llvm::SmallSetVector<const ParmVarDecl *, 4> Stepped;
  for (const Edge &E : C.Edges) {
    const auto *Call = dyn_cast_or_null<CallExpr>(E.Op.Node);
    if (!Call || !declaresSameEntity(Call->getDirectCallee(), C.Function))
      continue;
    for (const auto &[Parameter, Argument] :
         llvm::zip(C.Function->parameters(), Call->arguments()))
      if (const auto *Sum =
              dyn_cast<BinaryOperator>(Argument->IgnoreParenImpCasts());
          Sum && Sum->getOpcode() == BO_Add &&
          Sum->getType()->isIntegerType() &&
          namedVariable(Sum->getLHS()->IgnoreParenImpCasts()) == Parameter &&
          isa<IntegerLiteral>(Sum->getRHS()->IgnoreParenImpCasts()))
        Stepped.insert(Parameter);
  }
  for (const Edge &E : C.Edges)
    if (E.Op.K == Operation::Kind::Assume && !Stepped.empty())
      forEachIn(E.Op.Node, [&](const Stmt *S) {
        if (const auto *Name = dyn_cast<DeclRefExpr>(S))
          Stepped.remove(dyn_cast<ParmVarDecl>(Name->getDecl()));
      });
  return Stepped.empty() ? nullptr : Stepped.front();
}

bool isWithin(const Stmt *Tree, const Stmt *S) {
  if (Tree == S)
    return true;
  if (isa<DeclStmt>(Tree))
    return false;
  for (const Stmt *Child : Tree->children())
    if (Child && !(isa<Expr>(Child) && !isa<Expr>(S)) && isWithin(Child, S))
      return true;
  return false;
}

} // namespace

/// Returns true if the options request instrumentation of the function with
/// index \p I or, if \p Head is not null, of its loop with that head.
bool ShadowPlan::isWanted(unsigned I, const Location *Head) {
  const FunctionDecl *F = Unit.Functions[I].Decl;
  if (isModelCode(*F))
    return false; // Library models are assumed to terminate.
  if (Head && Opts.Ending && Opts.Ending->count(Head->Loop))
    return false;
  if (Opts.Only.empty()) {
    const Stmt *Loop = Head && Opts.SkipsCounted ? Head->Loop : nullptr;
    const VarDecl *Counter = Loop ? counterOf(*Loop, Unit.Context) : nullptr;
    return !Counter || Effects.isAddressTaken(Counter);
  }
  auto [Kind, Which] = StringRef(Opts.Only).split(':');
  if (Kind == "function") { // `function:NAME` or `function:NAME:LINE`.
    const auto [Name, Line] = Which.split(':');
    const bool IsIt = F->getIdentifier() && F->getName() == Name;
    if (!IsIt || Line.empty())
      return IsIt;
    Which = Line;
  }
  if (!Head)
    return false;
  SourceLocation Loc = Head->Loop ? Head->Loop->getBeginLoc() : Head->Where;
  PresumedLoc Place = Unit.Context.getSourceManager().getPresumedLoc(Loc);
  return Place.isValid() && std::to_string(Place.getLine()) == Which;
}

ShadowPlan::ShadowPlan(UnitCFAs &Unit, const PlanOptions &Opts)
    : Effects(Unit, Opts), Notes(Unit, Effects), Unit(Unit), Opts(Opts) {
  const llvm::BitVector Chosen =
      recursionPlaces(Unit, Effects, [&](unsigned I) {
        return !mayBeExpandedElsewhere(*Unit.Functions[I].Decl);
      });
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    if (Opts.Functions &&
        (Opts.AllFunctions || Effects.graph().isRecursive(I)) &&
        isWanted(I, nullptr))
      planFunction(I, Chosen.test(I));
    if (!Opts.Loops || Unit.Functions[I].HasNoLoop)
      continue;
    const CFA &C = Unit.get(I);
    llvm::BitVector Reachable = reachableLocations(C);
    llvm::BitVector Live = reachableLocations(C, &Unit.Context);
    for (LocationId L = 0; L < C.Locations.size(); ++L)
      if (C.Locations[L].IsLoopHead && Reachable[L] &&
          isWanted(I, &C.Locations[L]))
        planLoop(I, L, Live);
  }
}

const Place *ShadowPlan::loopAt(unsigned Function, LocationId Head) const {
  auto Found = LoopIndex.find({Function, Head});
  return Found == LoopIndex.end() ? nullptr : &Places[Found->second];
}

const Place *ShadowPlan::functionAt(unsigned Function) const {
  auto Found = FunctionIndex.find(Function);
  return Found == FunctionIndex.end() ? nullptr : &Places[Found->second];
}

/// True if the program has signal handlers. Under fairness, a loop that waits
/// for a signal eventually receives it.
static bool handlesSignals(const ASTContext &Context) {
  return !lookupGlobal(CallOfHandlers, Context).empty();
}

/// Checks whether a repeated state can be detected at the loop or function \p
/// P, whose side effects are \p Whole. If not, stores the reason in `P.Refusal`
/// and returns true.
bool ShadowPlan::refuses(Place &P, const Effect &Whole) {
  if (Effects.hasAliases())
    P.Refusal = "a variable has an alias or an asm label";
  else if (((Effects.hasConcurrency() && Opts.AllowsRaces) ||
            handlesSignals(Unit.Context)) &&
           !Opts.Unfair && P.ReadsShared)
    P.Refusal = "it reads state that a thread or a signal handler may write";
  else if (Whole.Errno &&
           !isVisibleIn(*Unit.Functions[P.Function].Decl, *Whole.Errno))
    P.Refusal = "it depends on errno, which is declared later";
  return !P.Refusal.empty();
}

/// Marks \p P as unsupported if \p V, a variable to be saved, is volatile.
/// Saving it would add an observable read to the program.
void ShadowPlan::refuseVolatile(Place &P, const VarDecl *V) const {
  if (P.Refusal.empty() && containsVolatile(V->getType(), Unit.Context))
    P.Refusal = ("it changes '" + V->getName() +
                 "', which is volatile, and depends on its value")
                    .str();
}

/// Marks \p P as unsupported if it reads a variable \p V that can change
/// asynchronously. A repeated state would then not prove non-termination.
void ShadowPlan::refusePolled(Place &P, const VarDecl *V) const {
  if (P.Refusal.empty() && !Opts.Unfair &&
      (!V->hasLocalStorage() || Effects.isAddressTaken(V)) &&
      containsVolatile(V->getType(), Unit.Context))
    P.refuse(
        {"it depends on '" + V->getNameAsString() +
             "', which is volatile or atomic, and may change asynchronously",
         caveatFor({HiddenEffect::Kind::Volatile}).Remedy});
}

bool ShadowPlan::passesOwnAddresses() {
  if (!PassesOwnAddresses) {
    PassesOwnAddresses = false;
    for (unsigned I = 0; I < Unit.Functions.size(); ++I)
      *PassesOwnAddresses |=
          Effects.graph().isRecursive(I) &&
          llvm::any_of(Effects.facts(I).AddressTaken,
                       [](const VarDecl *V) { return V->hasLocalStorage(); });
  }
  return *PassesOwnAddresses;
}

void ShadowPlan::finishPlace(Place &P, const Effect &Whole) {
  for (const ShadowVariable &S : P.Shadow) {
    if (!S.IsMirrored && S.Object.Steps.empty())
      refuseVolatile(P, S.Object.Root);
    if (hasFlexibleMember(S.Object.type()))
      P.Refusal =
          "the size of '" + S.Object.str() + "' differs from that of its type";
  }
  P.Errno = Whole.Errno;
  P.UsesLog |= Whole.has(HiddenEffect::Kind::OtherUnit);
  addCaveats(P, Whole);
  P.TestsEndOfFile =
      Whole.has(HiddenEffect::Kind::Read) &&
      (Whole.has(HiddenEffect::Kind::EndOfFileTest) ||
       (Opts.SeesMismatches && namesAny(Unit.Context, Trait::Scans)));
  P.MayDiscard = mayDiscard(Effects, Whole);
  // When executed, several loops have saved states. The log knows whose it is.
  P.UsesLog |= P.MayDiscard && Opts.IsExecuted;
}

/// Finds the statements from which the loop P is entered.
static void findEntries(Place &P, const CFA &C, const llvm::BitVector &Region,
                        const llvm::BitVector &Reached) {
  P.Loop = C.Locations[P.Head].Loop;
  bool EnteredFromNowhere = false;
  for (const Edge &E : C.Edges) {
    if (Region.test(E.From) || !Region.test(E.To) || !Reached.test(E.From))
      continue;
    // A jump to a label inside the loop statement is an entry, even if the
    // label is at the head.
    if (E.To != P.Head || (P.Loop && E.Statement && E.Statement != P.Loop &&
                           isWithin(P.Loop, E.Statement)))
      P.Loop = nullptr;
    // Ghost variables are reset on function entry anyway.
    if (E.Op.K == Operation::Kind::FunctionEntry)
      continue;
    if (!E.Statement) {
      EnteredFromNowhere = true;
      continue;
    }
    // The loop may be the first statement in the body of an enclosing loop.
    const Location &From = C.Locations[E.From];
    for (const Stmt *Around :
         {E.Statement, From.IsLoopHead ? From.Loop : nullptr})
      if (const Stmt *Body =
              Around == C.Locations[P.Head].Loop ? nullptr : loopBody(Around))
        if (!llvm::is_contained(P.BodyEntries, Body))
          P.BodyEntries.push_back(Body);
    P.Entries.push_back(E.Statement);
  }
  if (P.Loop) {
    P.Entries.clear();
    P.BodyEntries.clear();
  } else if (EnteredFromNowhere) {
    P.NoInstance = "it is entered by a computed goto";
  }
}

void ShadowPlan::planLoop(unsigned I, LocationId Head,
                          const llvm::BitVector &Reached) {
  LoopCycles Loop(Unit, I, Head);
  if (Loop.Edges.empty())
    return; // The loop's back edge is never taken.
  Place P;
  P.Function = I;
  P.Head = Head;
  P.IsRecursive = Effects.graph().isRecursive(I);
  findEntries(P, Loop.C, Loop.Locations, Reached);
  P.Refusal = P.NoInstance;
  if (Opts.Shadows && P.Refusal.empty())
    planState(P, Loop);
  addPlace(std::move(P));
}

void ShadowPlan::planState(Place &P, LoopCycles &Loop) {
  const unsigned I = P.Function;
  // longjmp() would enter the loop with indeterminate ghost variables.
  for (EdgeId E : Loop.Edges)
    if (const Operation &Op = Loop.C.Edges[E].Op; Op.K == Operation::Kind::Call)
      if (const FunctionDecl *F = cast<CallExpr>(Op.Node)->getDirectCallee();
          F && has(*F, Trait::ReturnsTwice)) {
        P.refuse(caveatFor({HiddenEffect::Kind::Jump}));
        return;
      }
  const auto SavesCounter =
      [&](llvm::function_ref<bool(const VarDecl *, bool)> Accepts) {
        const VarDecl *Counter =
            Opts.All ? nullptr : Loop.findCounter(Effects, Accepts);
        if (Counter)
          addObject(P, Loop, {{Counter}});
        return P.IsCounted = Counter != nullptr;
      };
  if (SavesCounter([](const VarDecl *, bool IsTested) { return IsTested; }))
    return;

  Effect Whole;
  std::vector<EdgeId> Observed;
  for (EdgeId E : Loop.avoidBarriers(Effects)) {
    if (const HiddenEffect Own = Effects.hiddenAt(I, E); Own.isConstruct()) {
      P.refuse(caveatFor(Own));
      return;
    }
    const Effect Its = Effects.ofEdge(I, E);
    const bool IsBarrier = Effects.isBarrier(I, E);
    for (HiddenEffect H : Its.Hidden)
      Whole.add(H);
    if (IsBarrier || Loop.contains(Loop.C.Edges[E]))
      Observed.push_back(E);
    if (!IsBarrier && Loop.contains(Loop.C.Edges[E]))
      Whole.join(Its);
  }
  P.NeverRepeats = Loop.Edges.empty();
  if (P.NeverRepeats)
    return addCaveats(P, Whole);

  std::optional<LoopSlice> Slice;
  if (!Opts.All)
    Slice = sliceLoop(Loop, Effects, Whole,
                      Opts.IsExecuted && mayDiscard(Effects, Whole));
  if (Slice && llvm::any_of(Slice->Saved, [&](const SlicedObject &S) {
        return S.OnlyIfAliased && isTooLarge(S);
      }))
    Slice = sliceLoop(Loop, Effects, Whole, /*HasLog=*/true);
  if (Slice && Whole.Hidden.empty() &&
      SavesCounter([&](const VarDecl *V, bool) {
        return Slice->Deciding.count(V) &&
               (Slice->NeedsLog || V->getType()->isPointerType());
      }))
    return;
  selectObjects(P, Loop, Whole, Slice ? &*Slice : nullptr);
  if (refuses(P, Whole))
    return;
  findArgumentReads(P, Loop);
  finishPlace(P, Whole);
  if (!P.isChecked())
    return;
  P.IdleCounter = Loop.findIdleMember([&](const Expr *Member) {
    const ObjectPath Path = PathResolver(Effects).locate(Member);
    return llvm::any_of(P.Shadow, [&](const ShadowVariable &S) {
      return !S.OnlyIfAliased && S.Object.contains(Path);
    });
  });
  Notes.observe(P, I, Observed);
  const unsigned Owner = Places.size();
  const auto Mark = [&](ArrayRef<const Expr *> Operations) {
    for (const Expr *E : Operations)
      Notes.add(I, {0, true, Note::Mark, E, nullptr, {}, Owner});
  };
  Mark(P.ArgumentReads);
  if (!Slice)
    return;
  for (const SlicedObject &S :
       llvm::concat<SlicedObject>(Slice->Saved, Slice->Unlogged))
    Mark(S.ValidAfter);
  for (const GuardedRead &Read : Slice->Reads)
    Notes.add(Read.Function, {0, true, Note::Guard, Read.Where, nullptr,
                              Read.ByLibrary, Owner});
  P.Watched = std::move(Slice->Watched);
  P.Unlogged = std::move(Slice->Unlogged);
  P.FixedReads = std::move(Slice->FixedReads);
}

/// Decides which objects \p Loop saves, and whether it needs the log.
void ShadowPlan::selectObjects(Place &P, const LoopCycles &Loop,
                               const Effect &Whole, const LoopSlice *Slice) {
  llvm::SetVector<const VarDecl *> Used, Mods;
  for (EdgeId E : Loop.Edges) {
    const EdgeFacts F = Effects.facts(P.Function).edge(E);
    for (const ReadFact &R : F.Reads)
      if (R.Var) {
        Used.insert(R.Var->getCanonicalDecl());
        P.ReadsShared |=
            !R.Var->hasLocalStorage() || Effects.isAddressTaken(R.Var);
      }
    if (F.Write && F.Write->Var) {
      Used.insert(F.Write->Var->getCanonicalDecl());
      Mods.insert(F.Write->Var->getCanonicalDecl());
    }
  }
  for (unsigned V : Whole.Mods.set_bits())
    Mods.insert(Effects.variables()[V]);
  // The published tools save every variable that the loop uses.
  Used.remove_if([&](const VarDecl *V) { return Loop.Declared.count(V); });
  bool ReadsMemory = Whole.ReadsMemory;
  for (const VarDecl *V : Opts.All ? Used
                                   : liveIn(Effects, P.Function, Loop.C,
                                            Loop.Locations, Loop.Checks)) {
    ReadsMemory |= Effects.isAddressTaken(V);
    if (!Opts.All && !Mods.count(V) && (!Slice || Slice->Deciding.count(V)))
      refusePolled(P, V);
    if (!Slice || Loop.Declared.count(V)) {
      if (Opts.All || Mods.count(V))
        addObject(P, Loop, {{V}});
      continue;
    }
    for (const SlicedObject &S : Slice->Saved)
      if (S.Object.Root == V && S.Object.isInVariable())
        addObject(P, Loop, S);
    // Saving other members does not show that a volatile one is unchanged.
    if (Slice->Deciding.count(V) && !V->getType()->isScalarType())
      refusePolled(P, V);
  }
  P.UsesLog |= Slice ? Slice->NeedsLog : Whole.WritesMemory && ReadsMemory;
  P.ReadsShared = Slice ? Slice->ReadsShared
                        : P.ReadsShared || ReadsMemory || Whole.Refs.any();
  if (!Slice)
    return;
  for (const SlicedObject &S : Slice->Saved)
    if (S.OnlyIfAliased && isTooLarge(S))
      P.UsesLog = true;
    else if (!S.Object.isInVariable())
      P.Shadow.push_back({S});
}

bool ShadowPlan::isTooLarge(const SlicedObject &S) const {
  return Opts.LimitsCopies &&
         countScalars(S.Object.type(), Unit.Context) > MaxCopiedScalars;
}

bool ShadowPlan::logsInstead(Place &P, const SlicedObject &Object,
                             bool IsVisible) {
  const VarDecl *V = Object.Object.Root;
  if (IsVisible) {
    const QualType T = Object.Object.type();
    // The helpers that copy arrays are at file scope.
    const bool IsLocalType = !isKnown(T) && containsArray(T);
    if (V->getStorageClass() == SC_Register ||
        !(IsLocalType || isTooLarge(Object)))
      return false;
  }
  Notes.Hidden.insert(V->getCanonicalDecl());
  refuseVolatile(P, V);
  return P.UsesLog = true;
}

/// Adds \p Object, a variable or a part of one, to the state of \p Loop.
void ShadowPlan::addObject(Place &P, const LoopCycles &Loop,
                           const SlicedObject &Object) {
  const VarDecl *V = Object.Object.Root;
  // A variable declared in the body is dead at the head of a structured loop.
  // The head of a `goto` loop may be in its scope.
  if (Loop.Declared.count(V)) {
    if (const Location &Head = Loop.C.Locations[P.Head];
        !Head.Loop && Effects.isAddressTaken(V) &&
        (!Head.Label || isAliveAt(*V, Head.Label->getLocation())))
      P.Refusal = ("'" + V->getName() +
                   "' is declared in the loop and outlives an iteration")
                      .str();
    return;
  }
  // A jump may bypass the declaration, as at the start of a switch.
  if (const Stmt *Body = loopBody(Loop.C.Locations[P.Head].Loop);
      Body && V->hasLocalStorage() &&
      Unit.Context.getSourceManager().isPointWithin(
          V->getLocation(), Body->getBeginLoc(), Body->getEndLoc()))
    return;
  if (V->hasLocalStorage() && isBypassed(*V, Loop)) {
    P.Refusal =
        ("a jump bypasses the declaration of '" + V->getName() + "'").str();
    return;
  }
  if (logsInstead(P, Object,
                  V->hasLocalStorage() || canBeVisibleIn(*Loop.C.Function, *V)))
    return;
  ShadowVariable &S = P.Shadow.emplace_back(ShadowVariable{Object});
  const QualType T = V->getType();
  if (!V->hasLocalStorage() || isa<ParmVarDecl>(V) ||
      Effects.isAddressTaken(V) || !T->isScalarType())
    return;
  S.MaybeUninitialized =
      !V->getInit() && mayBeUnassigned(Loop.C, V, Loop.Checks);
  if (S.MaybeUninitialized)
    Notes.Flagged[P.Function].insert(V);
  S.IsMirrored = T.isVolatileQualified() &&
                 (!V->getInit() || V->getInit()->isEvaluatable(Unit.Context));
  if (S.IsMirrored)
    Notes.Mirrored[P.Function].insert(V);
}

/// Taking an argument from a va_list of the loop's own function is progress.
/// The lists that callees create do not outlive the iteration.
void ShadowPlan::findArgumentReads(Place &P, const LoopCycles &Loop) {
  bool Restarts = false;
  for (EdgeId E : Loop.Edges) {
    const EdgeFacts F = Effects.facts(P.Function).edge(E);
    if (F.NextArgument)
      P.ArgumentReads.push_back(F.NextArgument);
    if (!F.Call ||
        llvm::none_of(F.Call->arguments(), [&](const Expr *Argument) {
          return isArgumentList(Argument->IgnoreParenImpCasts()->getType(),
                                Unit.Context);
        }))
      continue;
    if (Effects.isLibrary(F.Call->getDirectCallee()) &&
        !Effects.callsOut(F.Call))
      Restarts = true;
    else
      P.ArgumentReads.push_back(F.Call);
  }
  if (Restarts && !P.ArgumentReads.empty())
    P.Caveats.push_back(caveatFor({HiddenEffect::Kind::ArgumentList}));
}

void ShadowPlan::addPlace(Place P) {
  if (P.IsLoop)
    LoopIndex[{P.Function, P.Head}] = Places.size();
  else
    FunctionIndex[P.Function] = Places.size();
  Places.push_back(std::move(P));
}

/// True if function \p I may call itself without leaving the unit and, if \p
/// AvoidsBarriers is set, without passing a barrier.
bool ShadowPlan::mayRecurse(unsigned I, bool AvoidsBarriers) {
  const CallGraph &Graph = Effects.graph();
  const auto CalleesOf = [&](CallGraph::Node N) -> ArrayRef<unsigned> {
    if (!Graph.isFunction(N) && !Opts.Repeats &&
        (N == Graph.externalNode() || !Unit.calls().hasMain()))
      return {};
    if (!Graph.isFunction(N) || !AvoidsBarriers)
      return Graph.callees(N);
    const auto [Known, IsNew] = EarlyCallees.try_emplace(N);
    if (IsNew) {
      const CFA &C = Unit.get(N);
      const llvm::BitVector Reached =
          Effects.reachedBeforeBarrier(N, C.Entry, nullptr);
      for (EdgeId E = 0; E < C.Edges.size(); ++E)
        if (const CallExpr *Call = Effects.facts(N).edge(E).Call;
            Call && Reached.test(C.Edges[E].From) &&
            !Effects.isBarrier(Effects.hiddenAt(*Call)))
          Known->second.push_back(Graph.nodeOf(*Call));
    }
    return Known->second;
  };
  llvm::SetVector<unsigned> Reached;
  Reached.insert(I);
  for (size_t Next = 0; Next < Reached.size(); ++Next)
    for (unsigned Callee : CalleesOf(Reached[Next])) {
      if (Callee == I)
        return true;
      if (Graph.componentOf(Callee) == Graph.componentOf(I))
        Reached.insert(Callee);
    }
  return false;
}

void ShadowPlan::planFunction(unsigned I, bool BreaksCycle) {
  Place P;
  P.Function = I;
  P.IsLoop = false;
  P.IsRecursive = Effects.graph().isRecursive(I);
  if (mayBeExpandedElsewhere(*Unit.Functions[I].Decl))
    P.NoInstance = "it is an inline function that other units may inline";
  if (!Opts.Shadows || !P.IsRecursive)
    return addPlace(std::move(P));
  if (Effects.isLarge(I) ? BreaksCycle : mayRecurse(I, false)) {
    planRecursion(P);
  } else {
    // Nearly every function may be on such a cycle, so one stands for all.
    const FunctionDecl &F = *Unit.Functions[I].Decl;
    P.IsRecursive =
        !F.isMain() &&
        !Unit.Context.getSourceManager().isInSystemHeader(F.getLocation()) &&
        !std::exchange(HasIndirectRecursion, true);
    P.NeverRepeats = true;
    P.Caveats.push_back(
        {"it, or a later function, may recurse through code outside this unit",
         nullptr});
  }
  if (P.IsRecursive || Opts.AllFunctions)
    addPlace(std::move(P));
}

void ShadowPlan::planRecursion(Place &P) {
  const unsigned I = P.Function;
  const FunctionDecl &F = *Unit.Functions[I].Decl;
  P.Refusal = P.NoInstance;
  if (Effects.isLarge(I))
    P.refuse(caveatFor({HiddenEffect::Kind::LargeCallee, &F}));
  if (!P.Refusal.empty())
    return;
  const CFA &C = Unit.get(I);
  const Effect &Whole = Effects.of(I);
  P.NeverRepeats = !mayRecurse(I, /*AvoidsBarriers=*/true);
  if (P.NeverRepeats)
    return addCaveats(P, Whole);
  for (EdgeId E = 0; E < C.Edges.size(); ++E) {
    if (const auto *Return = dyn_cast_or_null<ReturnStmt>(C.Edges[E].Op.Node);
        Return && Unit.calls().isTailCall(Return))
      P.Refusal = "it contains a musttail call";
    if (const HiddenEffect Own = Effects.hiddenAt(I, E); Own.isConstruct())
      P.refuse(caveatFor(Own));
  }
  if (F.isVariadic() ||
      llvm::any_of(F.parameters(), [&](const ParmVarDecl *Parameter) {
        return isArgumentList(Parameter->getType(), Unit.Context);
      })) {
    P.NeverRepeats = true;
    P.Caveats.push_back(caveatFor({HiddenEffect::Kind::ArgumentList}));
    return addCaveats(P, Whole);
  }
  P.ReadsShared = Whole.Refs.any() || Whole.ReadsMemory;
  if (refuses(P, Whole))
    return;
  if (llvm::any_of(Effects.calleesOf(I), [&](unsigned Callee) {
        return Effects.usesOwnAddresses(Callee);
      })) {
    P.Refusal = "it computes with the addresses of its local variables";
    return;
  }
  llvm::DenseSet<const VarDecl *> Read;
  for (EdgeId E = 0; E < C.Edges.size(); ++E)
    for (const ReadFact &R : Effects.facts(I).edge(E).Reads)
      if (R.Var)
        Read.insert(R.Var);
  for (const ParmVarDecl *Parameter : C.Function->parameters())
    if (Read.count(Parameter) ||
        (Whole.ReadsMemory && Effects.isAddressTaken(Parameter)))
      P.Shadow.push_back({{{Parameter}}});
  bool Escaped = false;
  for (unsigned Bit = 0; Bit < Effects.variables().size(); ++Bit) {
    const VarDecl *V = Effects.variables()[Bit];
    bool Read = Bit < Whole.Refs.size() && Whole.Refs.test(Bit);
    Escaped |= Read && Effects.isAddressTaken(V);
    Read |= Whole.ReadsMemory && Effects.isAddressTaken(V);
    if (Read)
      refusePolled(P, V);
    if (!Read || Bit >= Whole.Mods.size() || !Whole.Mods.test(Bit))
      continue;
    if (!logsInstead(P, {{V}}, isVisibleIn(F, *V)))
      P.Shadow.push_back({{{V}}});
  }
  if (Whole.WritesMemory && (Whole.ReadsMemory || Escaped))
    P.UsesLog = true;
  finishPlace(P, Whole);
  if (llvm::any_of(P.Shadow, [&](const ShadowVariable &S) {
        return holdsPointer(S.Object.type(), Unit.Context) &&
               (isa<ParmVarDecl>(S.Object.Root) || passesOwnAddresses());
      })) {
    P.Caveats.push_back(
        {"addresses of its local variables may be passed to recursive calls",
         TryOtherProvers});
    P.OnlyLog = false;
  }
  P.IdleCounter = findIdleParameter(C);
  if (P.isChecked())
    Notes.observe(P, I);
}

} // namespace transver
