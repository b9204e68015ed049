//===- Weave.cpp - Weaving automata into a program ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/Weave.h"
#include "analysis/effects/PointerAlignment.h"
#include "analysis/races/Races.h"
#include "analysis/value/IntervalAnalysis.h"
#include "analysis/value/SimpleTermination.h"
#include "analysis/value/StackUsage.h"
#include "automaton/Embedded.h"
#include "automaton/Monitors.h"
#include "output/Report.h"
#include "product/Nodes.h"
#include "product/Product.h"
#include "support/DataModel.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/TripCountEstimate.h"
#include "weave/Caveats.h"
#include "weave/ModelBounds.h"
#include "weave/OpenUnit.h"
#include "weave/ReservedNames.h"
#include "weave/discharge/AutomatonQueries.h"
#include "weave/discharge/InferredFacts.h"
#include "weave/discharge/MemberPointers.h"
#include "weave/discharge/PatternMistakes.h"
#include "weave/discharge/SiteKinds.h"
#include "weave/discharge/Suppressions.h"
#include "weave/discharge/Unobserved.h"
#include "weave/ghost/Contracts.h"
#include "weave/ghost/GhostState.h"
#include "weave/place/FunctionWeave.h"
#include "weave/runtime/NativeRuntime.h"
#include "weave/unit/Helpers.h"
#include "weave/unit/Names.h"
#include "weave/unit/OtherUnits.h"
#include "weave/unit/SiteText.h"
#include "weave/unit/SupportCode.h"

using namespace clang;

namespace transver {

namespace {

/// Appends to \p Observations the instances of the automata in \p Woven, and to
/// \p Names their names. Normally an automaton has one instance. An automaton
/// declared FOR EACH ALLOCATION has one per allocation call, named after the
/// location of the call.
void createObservations(UnitCFAs &CFAs, llvm::ArrayRef<WovenAutomaton> Woven,
                        std::vector<Observation> &Observations,
                        std::vector<std::string> &Names) {
  for (const WovenAutomaton &W : Woven) {
    if (W.A->ForEach != Automaton::Each::Allocation) {
      Observations.push_back({W.A});
      Names.push_back(W.Name);
      continue;
    }
    for (const CallExpr *Call : allocationsOf(CFAs)) {
      Observations.push_back({W.A, Call});
      PresumedLoc Place =
          CFAs.Context.getSourceManager().getPresumedLoc(Call->getExprLoc());
      Names.push_back(W.Name + ":" + std::to_string(Place.getLine()) + ":" +
                      std::to_string(Place.getColumn()));
    }
  }
}

/// Returns the sites (points to instrument) for the transitions that \p
/// Automata take at the end of the program, after all exit handlers have run.
/// No CFA edge represents that point, so the sites are attached to the entry
/// edge of \p C, which is `main` if the unit defines it.
std::vector<Site> sitesAtEnd(const CFA &C,
                             llvm::ArrayRef<const Automaton *> Automata) {
  std::vector<Site> Sites;
  for (unsigned A = 0; A < Automata.size(); ++A) {
    Site S;
    S.Automaton = A;
    S.E = &C.Edges[C.Locations[C.Entry].Out.front()];
    S.Reactions = reactionsAtEnd(*Automata[A]);
    S.Dynamic = Automata[A]->States.size() > 1;
    if (!S.Reactions.empty())
      Sites.push_back(std::move(S));
  }
  return Sites;
}

/// Replaces each automaton in \p Woven whose property is already proved by
/// static analysis with a copy that has no transitions, so that it generates no
/// instrumentation. \p Idle takes ownership of the copies.
void disableProvedAutomata(UnitCFAs &CFAs, const Options &Opts,
                           const KnownValues &Known,
                           std::vector<WovenAutomaton> &Woven,
                           std::vector<std::unique_ptr<Automaton>> &Idle) {
  ASTContext &Context = CFAs.Context;
  const bool HasWholeProgramFacts =
      Opts.UsesValueAnalysis && CFAs.isWholeProgram();
  const auto IsProvedBy = [&](StringRef Native) {
    if (Native == "static stack")
      return estimateStack(CFAs, &Known).value_or(UINT64_MAX) <=
             usableStack(uint64_t(Opts.StackKiB) << 10);
    return Native == "static alignment" && !findMisalignedPointer(Context);
  };
  for (WovenAutomaton &W : Woven)
    if ((CFAs.isWholeProgram() && llvm::any_of(W.A->Native, IsProvedBy)) ||
        (onlyChecksLeaks(*W.A) &&
         (Opts.CannotLeak ||
          (HasWholeProgramFacts && neverAddsBlocks(*W.A, Context, Known))))) {
      Idle.push_back(cloneWithoutTransitions(*W.A));
      W.A = Idle.back().get();
    }
}

/// Configures \p CFAs to build the kinds of edges that the automata match.
void requestEdgeKinds(UnitCFAs &CFAs, const Options &Opts,
                      ArrayRef<WovenAutomaton> Woven) {
  CFAs.AbortIgnored = Opts.AbortIgnored;
  CFAs.Wanted.Loops = CFAs.Wanted.Joins = false;
  for (const WovenAutomaton &W : Woven) {
    CFADetail Wanted = detailFor(*W.A);
    CFAs.Wanted.Loops |= Wanted.Loops;
    // The analysis that decides whether variables are initialized needs the CFA
    // edges at which control flow joins.
    CFAs.Wanted.Joins |= Wanted.Joins || usesAssigned(*W.A);
    CFAs.Wanted.Places |= Wanted.Places;
    CFAs.Wanted.Loads |= Wanted.Loads;
    CFAs.Wanted.Conversions |= Wanted.Conversions;
  }
  CFAs.HasExitHandlers |= Opts.IsPart;
}

/// Adds to the report the facts that do not depend on the automata, such as the
/// data model, loop invariants and trip counts. Returns the loops that the
/// value analysis proves to terminate.
llvm::DenseSet<const Stmt *> reportProgramFacts(UnitWeave &Unit, UnitCFAs &CFAs,
                                                const KnownValues &Known) {
  ASTContext &Context = Unit.Context;
  const Options &Opts = Unit.Opts;
  ReportBuilder &Report = Unit.Report;
  const TerminatingLoops Plain =
      Opts.UsesValueAnalysis && !Opts.EnvironmentRepeats
          ? findTerminatingLoops(Context, Known)
          : TerminatingLoops();
  llvm::DenseSet<const Stmt *> TerminatingLoops;
  for (const auto &[Loop, Argument] : Plain) {
    TerminatingLoops.insert(Loop);
    const PresumedLoc At =
        Context.getSourceManager().getPresumedLoc(Loop->getBeginLoc());
    if (At.isValid() &&
        !Context.getSourceManager().isInSystemHeader(Loop->getBeginLoc()))
      Report.addTerminatingLoop(
          {At.getFilename(), At.getLine(), Argument.RankingFunction});
  }
  if (Opts.ExportsInvariants)
    Report.setLoopInvariants(exportLoopInvariants(Context, Known, Plain));
  DataModel Model = dataModelOf(Context);
  Report.setDataModel(Model.Bits, std::move(Model.Differences));
  if (Opts.Report.empty())
    return TerminatingLoops;
  if (namesAny(Context, Trait::TakesFileName))
    Report.setNamesFiles();
  if (CFAs.isWholeProgram() && CFAs.typePunning().areWritten())
    Report.setHalvesPointers();
  for (const TripCount &Each : estimateTripCounts(Context))
    Report.addTripCount(
        Each.Function->getName(),
        Context.getSourceManager().getPresumedLoc(Each.Where).getLine(),
        Each.Iterations, Each.Altogether);
  return TerminatingLoops;
}

/// Adds each automaton to the report and chooses names for its ghost variables.
/// If an automaton cannot be used with the current options, reports an error
/// and returns false.
bool registerAutomata(UnitWeave &Unit, UnitCFAs &CFAs,
                      ArrayRef<Observation> Observations) {
  const Options &Opts = Unit.Opts;
  ReportBuilder &Report = Unit.Report;
  DiagnosticsEngine &Diags = Unit.Context.getDiagnostics();
  bool Good = true;
  for (unsigned I = 0; I < Unit.Automata.size(); ++I) {
    const Automaton *A = Unit.Automata[I];
    const unsigned Number = Report.addAutomaton(
        Unit.Names[I], A->Property, A->IfLiterals ? std::string() : A->Caveat,
        A->States.size(), A->IfEndless);
    Report.setNative(Number, A->Native);
    Ghosts &G = Unit.GhostsOf.emplace_back();
    for (const Local &L : A->Locals)
      G.Locals[L.Name] = Unit.Fresh.fresh(A->Name + "_" + L.Name);
    if (Opts.IsPart && A->ForEach == Automaton::Each::Allocation) {
      errorAt(Diags, Observations[I].OwnAllocation->getExprLoc(),
              "automaton '%0' tracks this allocation through the whole "
              "program, but this unit is compiled separately; use 'transver "
              "transform' to link the units first")
          << A->Name;
      return false;
    }
    const bool KeepsBlocks =
        !A->BlockSets.empty() &&
        !(Unit.isNative() && llvm::is_contained(A->Native, MonitorsHeap));
    if (Opts.IsPart && (KeepsBlocks || !A->ElementSets.empty())) {
      errorAt(Diags, {},
              "automaton '%0' tracks %select{the allocations|a set}1 of the "
              "whole program, but this unit is compiled separately; use "
              "'transver transform' to link the units first")
          << A->Name << !KeepsBlocks;
      return false;
    }
    if (MonitorPlan Plan = Unit.isMonitor() ? planMonitor(*A) : MonitorPlan();
        Plan.KeepsConfigurations) {
      G.Monitor = std::make_shared<MonitorPlan>(std::move(Plan));
      G.Configurations = Unit.Fresh.fresh(A->Name + "_configurations");
      continue;
    }
    if (!Unit.isNative() || !hasForks(*A))
      continue;
    G.IsSet = true;
    StringRef Reason = checkStateSetSupport(*A);
    if (A->isPerLoopOrFunction())
      Reason = "it has an instance for each loop or function";
    if (Reason.empty())
      continue;
    errorAt(Diags, {},
            "automaton '%0' is nondeterministic and cannot be monitored at run "
            "time: %1")
        << Unit.Names[I] << Reason;
    Good = false;
  }
  if (Report.keepsOperations())
    reportSharedCaveats(Unit, CFAs);
  return Good;
}

/// Instruments the functions of a translation unit one at a time. For each
/// function, the product of the program and the automata supplies the sites,
/// that is, the CFA edges at which an automaton must act.
class UnitWeaver {
public:
  /// \p KeepsError is true if the checked property is that the input program
  /// never calls its `reach_error` function, so that those calls can stay
  /// unchanged.
  UnitWeaver(UnitWeave &Unit, UnitCFAs &CFAs, GhostState &Ghost,
             bool KeepsError)
      : Unit(Unit), CFAs(CFAs), Ghost(Ghost), KeepsError(KeepsError) {
    for (const Automaton *A : Unit.Automata)
      Of.push_back({A->anyTransition([](const Transition &T) {
                      return hasAction(T, Action::Kind::Caveat);
                    }),
                    Unit.BlockSets && Unit.BlockSets->canDropUpdates(*A)});
    if (Opts.UsesValueAnalysis && CFAs.isWholeProgram() &&
        llvm::any_of(Unit.Automata, onlyChecksRaces))
      Racy = findRacyOperations(Unit.Context);
  }

  void weave(const CFA &C, std::vector<Site> &Sites);
  /// Warns about automata that can never be violated in this program, and about
  /// unused suppression rules.
  void warn(ArrayRef<WovenAutomaton> Woven);

  std::vector<unsigned>
      WithSites; ///< The functions in which an automaton acts.

private:
  /// Removes the sites (matched operations) that need no instrumentation.
  void dischargeSites(const CFA &C, std::vector<Site> &Sites);
  bool tryDischarge(Site &S, const FunctionDecl &F);

  UnitWeave &Unit;
  UnitCFAs &CFAs;
  GhostState &Ghost;
  const bool KeepsError;
  const Options &Opts = Unit.Opts;
  ReportBuilder &Report = Unit.Report;
  Suppressions Ignores{Unit.Context, Opts.IgnoreRules};
  SiteTemplates Templates;
  struct AutomatonInfo {
    bool HasCaveats, Forgets;
    bool HasGhosts = false, HasMatched = false;
  };
  std::vector<AutomatonInfo> Of;
  const bool DefinesMain =
      llvm::any_of(CFAs.Functions, [](const UnitCFAs::Function &F) {
        return F.Decl->isMain();
      });
  bool EndIsWoven = false;
  /// The operations that may race, if they are needed and known.
  std::optional<llvm::DenseSet<const Stmt *>> Racy;
};

bool UnitWeaver::tryDischarge(Site &S, const FunctionDecl &F) {
  if (S.anyAlternative([](const Alternative &Alt) {
        return Alt.T->To == Transition::Target::Goal;
      })) {
    S.Goal = ++Unit.NumGoals;
    Report.addGoal(S.Automaton, Unit.describe(S, F, ""));
  }
  if (KeepsError && isOwnErrorCall(S, ReachError)) {
    ReportBuilder::Operation O = Unit.describe(S, F, "woven");
    O.Form = "K";
    Report.add(S.Automaton, std::move(O));
    return true;
  }
  if (!Opts.Explain &&
      needsNoCode(S, *Unit.Automata[S.Automaton], Unit.GhostsOf[S.Automaton],
                  Of[S.Automaton].Forgets))
    return true;
  if ((Opts.IsPart && isConfigureProbe(S)) || Ghost.isNeedless(S))
    return true;
  if (!holdsAlways(S, Unit, Unit.Known))
    return false;
  ReportBuilder::Operation O = Unit.describe(S, F, "holds");
  if (Unit.Known && !Opts.Report.empty() &&
      llvm::is_contained(Unit.Automata[S.Automaton]->Native,
                         "static own-code") &&
      !holdsAlways(S, Unit, nullptr))
    O.Reason = "relies on the value analysis";
  Report.add(S.Automaton, std::move(O));
  return true;
}

void UnitWeaver::dischargeSites(const CFA &C, std::vector<Site> &Sites) {
  for (const Site &S : Sites)
    addMeasuredMembers(S, Unit.Context, Unit.MeasuredMembers);
  if (isOpaque(*C.Function))
    Sites.clear();
  if (isGeneratedStub(*C.Function))
    llvm::erase_if(Sites, onlyChecks);
  llvm::erase_if(Sites, [&](const Site &S) {
    const bool IsIgnored = Ignores.covers(
        S, *C.Function, *Unit.Automata[S.Automaton], Unit.Names[S.Automaton]);
    if (IsIgnored && !isModelCode(*C.Function))
      Report.addIgnored(S.Automaton,
                        Unit.Context.getSourceManager().getPresumedLineNumber(
                            locationOf(S, *C.Function)));
    return IsIgnored;
  });
  if (isHarnessMain(*C.Function))
    llvm::erase_if(Sites, [&](const Site &S) {
      return onlyChecks(S) && Unit.GhostsOf[S.Automaton].State.empty();
    });
  llvm::erase_if(Sites, [&](const Site &S) {
    if (!Racy || !onlyChecksRaces(Unit.Automata[S.Automaton]) ||
        Racy->count(S.E->Op.Node) ||
        (isModelCode(*C.Function) && !Racy->empty()))
      return false;
    Of[S.Automaton].HasMatched = true;
    Report.add(S.Automaton, Unit.describe(S, *C.Function, "holds"));
    return true;
  });
  for (const Site &S : Sites) {
    Of[S.Automaton].HasMatched = true;
    if (Of[S.Automaton].HasCaveats)
      reportDeclaredCaveats(S, *C.Function, Unit);
  }
  // Not std::remove_if: its predicate must not modify the element.
  auto End = Sites.begin();
  for (Site &S : Sites) {
    if (tryDischarge(S, *C.Function))
      continue;
    if (&*End != &S)
      *End = std::move(S);
    ++End;
  }
  Sites.erase(End, Sites.end());
  for (const Site &S : Sites)
    if (onlyUpdatesBlockSets(S, *Unit.Automata[S.Automaton]))
      Report.addBookkeeping(S.Automaton);
  if (Unit.Flags)
    Unit.Flags->prepare(C, Sites, [&](Site &S) {
      Report.add(S.Automaton, Unit.describe(S, *C.Function, "holds"));
    });
}

void UnitWeaver::weave(const CFA &C, std::vector<Site> &Sites) {
  // Do not copy a system header for the sake of a function that never runs.
  if (Opts.IsReadable && !C.Function->isReferenced() &&
      !Unit.Context.DeclMustBeEmitted(C.Function) &&
      Unit.Context.getSourceManager().isInSystemHeader(
          C.Function->getLocation()))
    return;
  dischargeSites(C, Sites);
  if (Unit.IsOpen)
    reportCallsOfOtherUnits(Unit, Sites);
  const unsigned Index = CFAs.indexOf(*C.Function);
  if (!Sites.empty())
    WithSites.push_back(Index);
  const bool IsLastCall = llvm::is_contained(Opts.LastCalls, C.Function);
  if (Sites.empty() && !Unit.Shadow && !Ghost.concerns(Index) && !IsLastCall &&
      !C.Function->isMain())
    return;
  TokenIndex Begin = Unit.Tokens.indexOf(C.Function->getBeginLoc());
  if (Begin == Unit.Tokens.size()) {
    errorAt(Unit.Context.getDiagnostics(), C.Function->getLocation(),
            "cannot instrument a function that has no source tokens");
    Unit.Failed = true;
    return;
  }
  Unit.Shared.moveTo(findExternalDeclStart(Unit.Tokens, Begin));
  Ghost.prepare(Index, C, Sites);
  std::vector<Site> AtEnd;
  bool IsMain = C.Function->isMain();
  // Attribute end-of-program violations to main if this unit defines it.
  bool HasEnd = IsMain || (Opts.IsPart && !DefinesMain && !Sites.empty());
  if (IsLastCall || (HasEnd && !EndIsWoven && CFAs.HasExitHandlers)) {
    AtEnd = sitesAtEnd(C, Unit.Automata);
    for (const Site &S : AtEnd)
      Report.setChecksAtExit(S.Automaton);
    EndIsWoven = true;
  }
  // Count the active calls of `main` if something applies only to the
  // outermost.
  const auto IsForOutermost = [](const Site &S) {
    return S.anyAlternative(std::mem_fn(&Alternative::OutermostOnly));
  };
  if (IsMain && (llvm::any_of(Sites, IsForOutermost) ||
                 (!AtEnd.empty() && CFAs.CallsMain && !Opts.IsPart))) {
    Unit.End.CountsMain = true;
    Unit.Shared.line(c::statements("static int $0 = 0;", Unit.End.MainDepth));
    for (const Edge &E : C.Edges)
      if (E.Op.K == Operation::Kind::FunctionReturn)
        Sites.push_back(Site::upkeep(E, /*Before=*/true,
                                     c::quote("$0--", Unit.End.MainDepth)));
  }
  if (Sites.empty() && AtEnd.empty())
    return;
  for (const Site &S : llvm::concat<Site>(Sites, AtEnd))
    if (!S.Inst && !S.Upkeep && !std::exchange(Of[S.Automaton].HasGhosts, true))
      defineGhosts(Unit, CFAs, S.Automaton);
  weaveFunction(Unit, Templates, C, Sites, AtEnd);
  Unit.RangeOf.forget();
}

void UnitWeaver::warn(ArrayRef<WovenAutomaton> Woven) {
  DiagnosticsEngine &Diags = Unit.Context.getDiagnostics();
  for (unsigned I = 0; I < Unit.Automata.size(); ++I)
    if (llvm::any_of(Woven, [&](const WovenAutomaton &W) {
          return W.IsUsers && W.A == Unit.Automata[I];
        }))
      reportPatternMistakes(Unit, I, Of[I].HasMatched);
  if (!Opts.IsQuiet && !Opts.IgnoreRules.empty()) {
    std::vector<std::string> Known = propertyNames(propertyDirectories());
    llvm::append_range(Known, Unit.Names);
    for (const auto &[Place, Text] : mistakesIn(Opts.IgnoreRules, Known))
      diagnose(Diags, DiagnosticsEngine::Warning, {}, "%0: %1")
          << Place << Text;
  }
  if (!Opts.IsQuiet && !Unit.IsOpen && !Opts.IsPart && !Opts.IsPruned)
    Ignores.forEachUnused(Unit.Names, [&](const Ignored &Rule) {
      diagnose(Diags, DiagnosticsEngine::Warning, {},
               "%0:%1: this suppression matches no check")
          << Rule.File << Rule.Line;
    });
}

/// Adds the declarations and definitions that the instrumentation needs to the
/// prologue and the epilogue of \p Result.
void addDefinitions(UnitWeave &Unit, GhostState &Ghost, bool KeepsError,
                    WeaveResult &Result) {
  const auto Add = [](std::vector<std::string> &To, ArrayRef<Code> Lines) {
    for (const Code &Line : Lines)
      if (!Line.empty())
        To.push_back(Line.str());
  };
  defineBounds(Unit, Result.Epilogue);
  Add(Result.Epilogue, Ghost.epilogue());
  Add(Result.Prologue, declarePrimitives(Unit, KeepsError));
  Add(Result.Prologue, Ghost.prologue());
  const PrimitiveEmitter &Prims = Unit.Prims;
  if (Unit.isNative())
    addNativeRuntime({Prims.isUsed(c::UsesError), Prims.isUsed(c::UsesChoice),
                      Prims.isUsed(c::UsesAssume), Prims.isUsed(c::UsesExplain),
                      Unit.isMonitor(), Unit.HasConfigurations},
                     Unit.Context, Unit.Fresh, Result.Prologue,
                     Result.Epilogue);
  else if (Prims.isUsed(c::UsesExplain))
    Add(Result.Prologue, explainDeclarations(Unit.Context));
  if (Unit.isForReader())
    gatherSupportCode(Unit, Result.Prologue, Result.Epilogue);
}

} // namespace

WeaveResult weave(ASTContext &Context, const TokenBuffer &Tokens,
                  const std::vector<WovenAutomaton> &Given,
                  const Options &Requested, StringRef InputName, EditSet &Edits,
                  OriginMarks *Marks) {
  assert(llvm::none_of(Given,
                       [](const WovenAutomaton &W) {
                         return W.A->K == Automaton::Kind::Condition;
                       }) &&
         "a condition is reduced, not woven");
  // Analyses that are being tested must not discharge checks.
  const bool IsAudit = llvm::any_of(
      Given, [](const WovenAutomaton &W) { return usesInferredFacts(*W.A); });
  Options Opts = Requested;
  Opts.UsesValueAnalysis &= !IsAudit;
  WeaveResult Result;
  if (Opts.IsPart && listsWovenSymbols(Context))
    return Result;
  std::vector<WovenAutomaton> Woven = Given;
  std::vector<std::unique_ptr<Automaton>> Idle;
  UnitCFAs CFAs(Context);
  const bool IsOpen =
      isOpenUnit(Context, Opts) || needsHandlerList(CFAs, Opts, Given);
  CFAs.IsPart = Opts.IsPart;
  if (IsOpen)
    allowOtherUnits(CFAs, Given);
  KnownValues Known;
  if (Opts.UsesValueAnalysis)
    Known = analyzeValues(CFAs);
  std::optional<InferredFacts> Inferred;
  if (IsAudit)
    Inferred.emplace(CFAs);
  else
    disableProvedAutomata(CFAs, Opts, Known, Woven, Idle);
  for (WovenAutomaton &W : Woven)
    if (Inferred && Inferred->hasNothingFor(*W.A))
      W.A = Idle.emplace_back(cloneWithoutTransitions(*W.A)).get();
  requestEdgeKinds(CFAs, Opts, Woven);
  std::vector<Observation> Observations;
  std::vector<std::string> NameOf;
  createObservations(CFAs, Woven, Observations, NameOf);
  std::vector<const Automaton *> Automata;
  for (const Observation &O : Observations)
    Automata.push_back(O.A);
  Names Fresh(Tokens);
  if (Opts.Explain)
    reserveExplainNames(Fresh);
  Helpers Shared(Fresh, Edits);
  Ranges RangeOf(Tokens);
  const bool NeedsReport =
      !Opts.Report.empty() || Opts.Slice != SliceKind::None;
  ReportBuilder Report(NeedsReport);
  UnitWeave Unit{Context, Tokens, Edits,  Opts,    Automata, NameOf,
                 {},      Fresh,  Shared, RangeOf, Report};
  Unit.IsOpen = IsOpen;
  Unit.Marks = Marks;
  for (const WovenAutomaton &W : Given)
    Unit.TextOf[W.A] = W.Text;
  const llvm::DenseSet<const Stmt *> TerminatingLoops =
      reportProgramFacts(Unit, CFAs, Known);
  if (Opts.UsesValueAnalysis) {
    Unit.Known = &Known;
    Unit.TerminatingLoops = &TerminatingLoops;
  }
  Unit.Inferred = Inferred ? &*Inferred : nullptr;
  Result.Good = registerAutomata(Unit, CFAs, Observations);
  Result.Good &= reportUnobserved(Unit);
  if (!Result.Good)
    return Result;
  const bool KeepsError = renameReservedNames(Unit, Result.Epilogue);
  if (IsOpen)
    declareIndirectCallees(Unit);

  GhostState Ghost(Unit, CFAs);
  UnitWeaver Weaver(Unit, CFAs, Ghost, KeepsError);
  if (CFAs.CallsMain)
    Unit.End.MainDepth = Fresh.fresh("main_depth");
  // Reserve a name for each automaton's state variable in advance. Which
  // automata need such a variable is known only after the product of the
  // program and the automata is built.
  std::vector<std::string> StateNames;
  for (const Automaton *A : Automata)
    StateNames.push_back(A->States.size() > 1 ? Fresh.fresh(A->Name + "_state")
                                              : std::string());
  buildProduct(
      CFAs, Observations,
      [&](const std::vector<bool> &NeedsState) {
        for (unsigned I = 0; I < Automata.size(); ++I)
          if (NeedsState[I]) {
            Unit.GhostsOf[I].State = StateNames[I];
            Report.setGhostState(I);
          }
      },
      [&](unsigned I) {
        return Ghost.concerns(I) ||
               llvm::is_contained(Opts.LastCalls, CFAs.Functions[I].Decl);
      },
      [&](const CFA &C, std::vector<Site> &Sites) { Weaver.weave(C, Sites); });
  reportLimitsOfUnits(Unit, CFAs, Weaver.WithSites);
  reportUnitCaveats(Unit, CFAs);
  if (llvm::any_of(Automata,
                   [](const Automaton *A) { return matchesAccesses(*A); }))
    Result.Avoids |= AvoidLiterals | AvoidOffsets |
                     (Opts.Explain ? AvoidMissingArguments : 0u) |
                     (Unit.hasValidityTest() ? AvoidParameters : 0u);
  Weaver.warn(Woven);
  if (Opts.Goal > Unit.NumGoals) {
    errorAt(Context.getDiagnostics(), {},
            "goal %0 does not exist; the number of goals in this unit is %1")
        << Opts.Goal << Unit.NumGoals;
    Unit.Failed = true;
  }
  Result.Good = !Unit.Failed;
  extendAssignsClauses(Unit);
  addDefinitions(Unit, Ghost, KeepsError, Result);
  announceGaps(Unit, Result.Prologue);
  if (NeedsReport)
    Result.Report = Report.json(InputName, Opts.Output);
  return Result;
}

} // namespace transver
