//===- Plan.cpp - The state to record at each loop and recursion ----------===//

#include "shadow/Plan.h"
#include "Compat.h"
#include "analysis/effects/Liveness.h"
#include "analysis/value/SimpleTermination.h"
#include "product/LoopOutcome.h"
#include "shadow/RecursionPlaces.h"
#include "support/Inputs.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

/// True if the global V is declared with a complete type before F.
bool isVisibleIn(const FunctionDecl &F, const VarDecl *V,
                 const SourceManager &SM) {
  for (const VarDecl *D : V->redecls())
    if (D->getLexicalDeclContext()->isTranslationUnit() &&
        !D->getType()->isIncompleteType() &&
        SM.isBeforeInTranslationUnit(D->getBeginLoc(), F.getBeginLoc()))
      return !V->getType()->isIncompleteType();
  return false;
}

bool hasFlexibleMember(QualType T) {
  const RecordDecl *R = T->getAsRecordDecl();
  return R && R->hasFlexibleArrayMember();
}

/// True if F is an external inline function, which must not refer to the static
/// ghost variables that instrumentation adds.
bool mayBeExpandedElsewhere(const FunctionDecl &F) {
  return F.isInlined() && F.isExternallyVisible();
}

/// Returns the edges within Region.
std::vector<EdgeId> edgesOf(const CFA &C, const llvm::BitVector &Region) {
  std::vector<EdgeId> Edges;
  for (EdgeId E = 0; E < C.Edges.size(); ++E)
    if (Region.test(C.Edges[E].From) && Region.test(C.Edges[E].To))
      Edges.push_back(E);
  return Edges;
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
bool ShadowPlan::isWanted(unsigned I, const LocationId *Head) {
  const FunctionDecl *F = Unit.Functions[I].Decl;
  if (isModelCode(*F))
    return false; // Library models are assumed to terminate.
  if (Head && Opts.Ending &&
      Opts.Ending->count(Unit.get(I).Locations[*Head].Loop))
    return false;
  if (Opts.Only.empty()) {
    const Stmt *Loop =
        Head && Opts.SkipsCounted ? Unit.get(I).Locations[*Head].Loop : nullptr;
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
  const CFA &C = Unit.get(I);
  const Location &L = C.Locations[*Head];
  SourceLocation Loc = L.Loop ? L.Loop->getBeginLoc() : L.Where;
  PresumedLoc Place = Unit.Context.getSourceManager().getPresumedLoc(Loc);
  return Place.isValid() && std::to_string(Place.getLine()) == Which;
}

ShadowPlan::ShadowPlan(UnitCFAs &Unit, const PlanOptions &Opts)
    : Unit(Unit), Effects(Unit), Opts(Opts), Notes(Unit, Effects, this->Opts) {
  llvm::BitVector Chosen(Unit.Functions.size(), true);
  if (Opts.WholeProgram && !Opts.AllFunctions && Opts.Only.empty())
    Chosen = recursionPlaces(Unit, Effects, [&](unsigned I) {
      return !mayBeExpandedElsewhere(*Unit.Functions[I].Decl);
    });
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    if (Opts.Functions &&
        (Opts.AllFunctions || Effects.graph().isRecursive(I)) &&
        Chosen.test(I) && isWanted(I, nullptr))
      planFunction(I);
    if (!Opts.Loops || Unit.Functions[I].HasNoLoop)
      continue;
    const CFA &C = Unit.get(I);
    llvm::BitVector Reachable = reachableLocations(C);
    llvm::BitVector Live = reachableLocations(C, &Unit.Context);
    for (LocationId L = 0; L < C.Locations.size(); ++L)
      if (C.Locations[L].IsLoopHead && Reachable[L] && isWanted(I, &L))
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
  return !Context.getTranslationUnitDecl()
              ->lookup(DeclarationName(&Context.Idents.get(CallOfHandlers)))
              .empty();
}

/// Checks whether a repeated state can be detected at the loop or function \p
/// P, whose side effects are \p Whole. If not, stores the reason in `P.Refusal`
/// and returns true.
bool ShadowPlan::refuses(Place &P, const Effect &Whole) {
  P.CallsOtherUnits = Opts.WholeProgram && Whole.CallsOut;
  P.ReadsShared = P.CallsOtherUnits || Whole.Refs.any() || Whole.ReadsMemory;
  // If the code calls other units, the constructs below may occur there unseen,
  // so checking for them statically is pointless. Executing one of them
  // invalidates the write log at run time instead.
  if (Whole.HasAsm && !P.CallsOtherUnits)
    P.Refusal = "it runs assembly code";
  else if (Whole.Jumps && !P.CallsOtherUnits)
    P.Refusal = "it contains a call of setjmp or longjmp";
  else if (Whole.CallsUnknown && !P.CallsOtherUnits)
    P.Refusal = "it calls an unknown function through a pointer";
  else if (Whole.KeepsLiteral && !P.CallsOtherUnits)
    P.Refusal = "it stores the address of a compound literal";
  else if (Whole.HasCleanup && !P.CallsOtherUnits)
    P.Refusal = "it declares a variable with a cleanup function";
  else if (Whole.ReadsVolatile && !P.CallsOtherUnits && !Opts.Unfair)
    P.Refusal = "it reads memory that is volatile or atomic, and may change "
                "asynchronously";
  else if (Effects.hasAliases())
    P.Refusal = "a variable has an alias or an asm label";
  else if ((Effects.hasConcurrency() || handlesSignals(Unit.Context)) &&
           !Opts.Unfair && (Whole.Refs.any() || Whole.ReadsMemory))
    P.Refusal = "it reads state that a thread or a signal handler may write";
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
    P.Refusal =
        ("it depends on '" + V->getName() +
         "', which is volatile or atomic, and may change asynchronously")
            .str();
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

bool ShadowPlan::takesAddressOfThreadStarter() const {
  return llvm::any_of(Unit.calls().takenExternals(), [](const FunctionDecl *F) {
    return has(*F, Trait::StartsAsyncCode);
  });
}

std::string ShadowPlan::findOtherNontermination() const {
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    if (const FunctionDecl &F = *Unit.Functions[I].Decl;
        !F.isMain() && !F.hasAttr<ConstructorAttr>() &&
        !F.hasAttr<DestructorAttr>())
      continue;
    const Effect &Whole = Effects.of(I);
    if (Whole.Jumps)
      return "it contains a call of setjmp or longjmp";
    if (Whole.HasAsm)
      return "it runs assembly code";
    for (unsigned F : Whole.Stateful.set_bits())
      if (has(*Effects.externals()[F], Trait::Waits))
        return "it calls '" + Effects.externals()[F]->getNameAsString() +
               "', which may block forever";
  }
  return {};
}

void ShadowPlan::finishPlace(Place &P, const Effect &Whole) {
  for (const ShadowVariable &S : P.Shadow) {
    if (!S.IsMirrored)
      refuseVolatile(P, S.V);
    if (hasFlexibleMember(S.V->getType()))
      P.Refusal =
          ("the size of '" + S.V->getName() + "' differs from that of its type")
              .str();
  }
  if (Whole.Allocates) {
    P.AlarmCaveat = "memory is unbounded";
    P.Caveats.push_back("it allocates memory");
  }
  if (P.CallsOtherUnits) {
    P.UsesLog = true;
    P.AlarmCaveat = "memory is unbounded";
    P.Caveats.push_back("it calls functions of other units");
  }
  if (P.UsesLog)
    P.Caveats.push_back(
        "only a limited number of its memory writes can be recorded");
  if (!P.IsLoop && llvm::any_of(P.Shadow, [&](const ShadowVariable &S) {
        return holdsPointer(S.V->getType(), Unit.Context) &&
               (isa<ParmVarDecl>(S.V) || passesOwnAddresses());
      }))
    P.Caveats.push_back(
        "addresses of its local variables may be passed to recursive calls");
  // The maximum number of functions that the caveats name.
  constexpr unsigned MaxListed = 4;
  unsigned Named = 0;
  for (unsigned F : Whole.Stateful.set_bits()) {
    if (Named++ == MaxListed) {
      P.Caveats.push_back("and " +
                          std::to_string(Whole.Stateful.count() - MaxListed) +
                          " more functions");
      break;
    }
    std::string Name = Effects.externals()[F]->getNameAsString();
    // If automata/library.txt declares the input functions stateful, a loop
    // that consumes an input in each iteration counts as terminating.
    if (compat::startsWith(Name, "__VERIFIER_nondet") &&
        !Effects.externals()[F]->getReturnType()->isVoidType())
      continue;
    if (Opts.Repeats && P.AlarmCaveat.empty())
      P.AlarmCaveat = "'" + Name + "' may repeat its results";
    P.Caveats.push_back("it calls '" + Name +
                        "', which may have internal state");
  }
  if (Effects.hasConcurrency() && Opts.Unfair)
    P.AlarmCaveat = "threads and handlers may never run";
  P.OnlyUnboundedMemory =
      (Whole.Allocates || P.CallsOtherUnits) && !Opts.Repeats && !Opts.Unfair;
  P.OnlyLog = P.UsesLog && P.Caveats.size() == 1;
  if (Whole.Stateful.any() && !Opts.Repeats)
    P.UsesLog = true;
  Notes.UsesLog |= P.UsesLog && P.Refusal.empty();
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

// Decides which variables to save at the loop with head \p Head.
//
// This function is long because its steps share the sets of modified,
// declared and live variables, and each step may reject the loop.
void ShadowPlan::planLoop(unsigned I, LocationId Head,
                          const llvm::BitVector &Reached) {
  const CFA &C = Unit.get(I);
  llvm::BitVector Region = loopRegion(C, Head, Unit.Context);
  std::vector<EdgeId> Edges = edgesOf(C, Region);
  if (Edges.empty())
    return; // The loop's back edge is never taken.
  Place P;
  P.Function = I;
  P.Head = Head;
  findEntries(P, C, Region, Reached);
  if (!Opts.Shadows)
    return addPlace(std::move(P));

  // The locations at which the state is compared.
  llvm::SmallVector<LocationId, 4> At;
  if (beginsIteration(C.Locations[Head]))
    At.push_back(Head);
  else
    for (const Edge &E : C.Edges)
      if (E.Statement && E.Statement == C.Locations[Head].Loop &&
          loopOutcome(E) == LoopOutcome::Continues)
        At.push_back(E.To);

  // The effect of one iteration.
  Effect Whole;
  llvm::SetVector<const VarDecl *> Mods;
  llvm::DenseSet<const VarDecl *> Declared;
  bool ReadsShared = false;
  for (EdgeId E : Edges) {
    Whole.join(Effects.ownEffect(I, E));
    EdgeFacts F = Effects.facts(I).edge(E);
    if (F.Call)
      Whole.join(Effects.ofCallees(F.Call));
    if (F.Write && F.Write->Var) {
      Mods.insert(F.Write->Var->getCanonicalDecl());
      if (!F.Write->LValue)
        Declared.insert(F.Write->Var->getCanonicalDecl());
    }
    for (const ReadFact &R : F.Reads)
      ReadsShared |=
          R.Var &&
          (!R.Var->hasLocalStorage() || Effects.isAddressTaken(R.Var) ||
           containsVolatile(R.Var->getType(), Unit.Context));
  }
  for (unsigned V : Whole.Mods.set_bits())
    Mods.insert(Effects.variables()[V]);
  if (ReadsShared && Effects.hasConcurrency() && !Opts.Unfair)
    P.Refusal = "it reads state that a thread or a signal handler may write";
  if (!P.Refusal.empty() || refuses(P, Whole)) {
    addPlace(std::move(P));
    return;
  }
  P.ReadsShared |= ReadsShared;

  llvm::SetVector<const VarDecl *> Live;
  if (Opts.All) {
    // Save every variable that the loop uses but does not declare, as the
    // published state-recording tools do.
    for (EdgeId E : Edges) {
      EdgeFacts F = Effects.facts(I).edge(E);
      for (const ReadFact &R : F.Reads)
        if (R.Var)
          Live.insert(R.Var->getCanonicalDecl());
      if (F.Write && F.Write->Var)
        Live.insert(F.Write->Var->getCanonicalDecl());
    }
    Live.remove_if([&](const VarDecl *V) { return Declared.count(V); });
    Mods.insert(Live.begin(), Live.end());
  } else {
    Live = liveIn(Effects, I, C, Region, At);
  }
  bool EscapedLive = false;
  const SourceManager &SM = Unit.Context.getSourceManager();
  for (const VarDecl *V : Live) {
    EscapedLive |= Effects.isAddressTaken(V);
    if (!Mods.count(V)) {
      refusePolled(P, V);
      continue;
    }
    if (!V->hasLocalStorage() && !isVisibleIn(*C.Function, V, SM)) {
      Notes.Hidden.insert(V->getCanonicalDecl());
      P.UsesLog = true;
      refuseVolatile(P, V);
      continue;
    }
    // A variable declared in the body is dead at the head of a structured loop.
    // The head of a `goto` loop may be in its scope.
    if (Declared.count(V) &&
        (C.Locations[Head].Loop || !Effects.isAddressTaken(V)))
      continue;
    if (Declared.count(V)) {
      P.Refusal = ("'" + V->getName() +
                   "' is declared in the loop and outlives an iteration")
                      .str();
      continue;
    }
    ShadowVariable S{V, false};
    if (V->hasLocalStorage() && !isa<ParmVarDecl>(V) && !V->getInit() &&
        !Effects.isAddressTaken(V) && V->getType()->isScalarType()) {
      llvm::BitVector Assigned = assignedAt(Effects, I, C, V);
      for (LocationId L : At)
        S.MaybeUninitialized |= !Assigned.test(L);
    }
    if (S.MaybeUninitialized)
      Notes.Flagged[I].insert(V);
    QualType Plain = V->getType();
    if (Plain.isVolatileQualified() && Plain->isScalarType() &&
        !Plain->isAtomicType() && V->hasLocalStorage() &&
        !isa<ParmVarDecl>(V) && !Effects.isAddressTaken(V) &&
        (!V->getInit() || V->getInit()->isEvaluatable(Unit.Context))) {
      S.IsMirrored = true;
      Notes.Mirrored[I].insert(V);
    }
    P.Shadow.push_back(S);
  }
  if (Whole.WritesMemory && (Whole.ReadsMemory || EscapedLive))
    P.UsesLog = true;

  if (!P.NoInstance.empty())
    P.Refusal = P.NoInstance;
  finishPlace(P, Whole);
  if (P.UsesLog && P.Refusal.empty()) {
    llvm::BitVector &All = Notes.Regions[I];
    All.resize(C.Locations.size());
    All |= Region;
    for (EdgeId E : Edges)
      Notes.addCallees(I, E);
  }
  addPlace(std::move(P));
}

void ShadowPlan::addPlace(Place P) {
  if (P.IsLoop)
    LoopIndex[{P.Function, P.Head}] = Places.size();
  else
    FunctionIndex[P.Function] = Places.size();
  Places.push_back(std::move(P));
}

void ShadowPlan::planFunction(unsigned I) {
  const CFA &C = Unit.get(I);
  Place P;
  P.Function = I;
  P.IsLoop = false;
  P.IsRecursive = Effects.graph().isRecursive(I);
  if (mayBeExpandedElsewhere(*C.Function))
    P.NoInstance = P.Refusal =
        "it is an inline function that other units may inline";
  if (!Opts.Shadows || !P.IsRecursive)
    return addPlace(std::move(P));
  const Effect &Whole = Effects.of(I);
  for (const Edge &E : C.Edges)
    if (const auto *Return = dyn_cast_or_null<ReturnStmt>(E.Op.Node);
        Return && Unit.calls().isTailCall(Return))
      P.Refusal = "it contains a musttail call";
  if (!P.Refusal.empty() || refuses(P, Whole))
    return addPlace(std::move(P));
  if (Whole.UsesOwnAddresses && !P.CallsOtherUnits) {
    P.Refusal = "it computes with the addresses of its local variables";
    return addPlace(std::move(P));
  }
  llvm::DenseSet<const VarDecl *> Read;
  for (EdgeId E = 0; E < C.Edges.size(); ++E)
    for (const ReadFact &R : Effects.facts(I).edge(E).Reads)
      if (R.Var)
        Read.insert(R.Var);
  for (const ParmVarDecl *Parameter : C.Function->parameters())
    if (Read.count(Parameter) ||
        (Whole.ReadsMemory && Effects.isAddressTaken(Parameter)))
      P.Shadow.push_back({Parameter, false});
  bool Escaped = false;
  const SourceManager &SM = Unit.Context.getSourceManager();
  for (unsigned Bit = 0; Bit < Effects.variables().size(); ++Bit) {
    const VarDecl *V = Effects.variables()[Bit];
    bool Read =
        Bit < Whole.Refs.size() && Whole.Refs.test(Bit) && Effects.isRead(V);
    Escaped |= Read && Effects.isAddressTaken(V);
    Read |= Whole.ReadsMemory && Effects.isAddressTaken(V);
    if (Read)
      refusePolled(P, V);
    if (!Read || Bit >= Whole.Mods.size() || !Whole.Mods.test(Bit))
      continue;
    if (!isVisibleIn(*C.Function, V, SM)) {
      Notes.Hidden.insert(V);
      P.UsesLog = true;
      refuseVolatile(P, V);
      continue;
    }
    P.Shadow.push_back({V, false});
  }
  if (Whole.WritesMemory && (Whole.ReadsMemory || Escaped))
    P.UsesLog = true;
  finishPlace(P, Whole);
  if (P.UsesLog && P.Refusal.empty()) {
    Notes.WholeFunctions.set(I);
    for (EdgeId E = 0; E < C.Edges.size(); ++E)
      Notes.addCallees(I, E);
  }
  addPlace(std::move(P));
}

} // namespace transver
