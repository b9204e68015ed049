//===- Caveats.cpp - What keeps a success from being a proof --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/Caveats.h"
#include "analysis/effects/AddressDependence.h"
#include "analysis/effects/Literals.h"
#include "analysis/effects/OrderDependence.h"
#include "analysis/effects/PointerAlignment.h"
#include "analysis/init/HeapInit.h"
#include "analysis/races/Races.h"
#include "analysis/value/IntervalAnalysis.h"
#include "analysis/value/WrappingBounds.h"
#include "output/ProgramFacts.h"
#include "output/Report.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/Locations.h"
#include "support/ModelCode.h"
#include "support/PerUnit.h"
#include "weave/OpenUnit.h"
#include "weave/discharge/AutomatonQueries.h"
#include "weave/discharge/MemberPointers.h"
#include "weave/discharge/SupportedSubset.h"
#include "weave/discharge/UncheckedCalls.h"
#include "weave/discharge/UnsafeConversions.h"
#include "weave/discharge/UntrackedPointers.h"
#include "weave/ghost/AssignedFlags.h"
#include "weave/ghost/Blocks.h"
#include "weave/ghost/Shadows.h"
#include "weave/unit/OtherUnits.h"

using namespace clang;

namespace transver {

/// Returns true if further gaps are worth an analysis of the whole unit.
static bool wantsMoreGaps(const UnitWeave &Unit) {
  return announcesGaps(Unit) && Unit.Gaps.size() < MaxListedGaps;
}

static const UncheckedCalls &getUncheckedCalls(const UnitWeave &Unit) {
  struct OfOpenUnit : UncheckedCalls {
    explicit OfOpenUnit(ASTContext &Context)
        : UncheckedCalls(Context, /*IsOpen=*/true) {}
  };
  return Unit.IsOpen ? perUnit<OfOpenUnit>(Unit.Context)
                     : perUnit<UncheckedCalls>(Unit.Context);
}

/// Returns true if the unit uses an undefined function that satisfies \p Is.
static bool usesExternal(const ASTContext &Context,
                         llvm::function_ref<bool(const FunctionDecl &)> Is) {
  return llvm::any_of(getLinkedDecls(Context), [&](const ValueDecl *D) {
    return isa<FunctionDecl>(D) && D->isReferenced() && !D->hasBody() &&
           Is(*cast<FunctionDecl>(D));
  });
}

static bool hasVariablyModifiedParameter(const UnitCFAs::Function &F) {
  return llvm::any_of(F.Decl->parameters(), [](const ParmVarDecl *P) {
    return P->getOriginalType()->isVariablyModifiedType();
  });
}

static std::string findAddressBitsCaveat(UnitCFAs &CFAs, const Options &Opts) {
  // An abstract slice replaces every address by an arbitrary value.
  if (Opts.SliceDepth)
    return "";
  const Expr *Bits = findAddressDependence(CFAs.Context);
  const SourceManager &SM = CFAs.Context.getSourceManager();
  const PresumedLoc At =
      Bits ? SM.getPresumedLoc(SM.getExpansionLoc(Bits->getExprLoc()))
           : PresumedLoc();
  return At.isInvalid()
             ? ""
             : std::string("the program depends on the value of an address, "
                           "which no engine models: ") +
                   At.getFilename() + ":" + std::to_string(At.getLine());
}

static bool matchesCallOf(const Automaton &A, StringRef Name) {
  const auto Calls = [&](const Trigger &T) {
    const CExpr *E = T.Pattern.Expr.get();
    return E && E->K == CExpr::Kind::Call && E->Operands[0]->Text == Name;
  };
  return A.anyTransition(
      [&](const Transition &T) { return hasNode(*T.When, Calls); });
}

/// Returns false if \p A observes no function that could serve as a callback.
static bool mayObserveCallback(const Automaton &A, const ASTContext &Context) {
  const llvm::StringSet<> Observed =
      findObservedFunctions(A, getLinkedDecls(Context));
  return llvm::any_of(Observed, [&](const auto &Each) {
    return matchesCallOf(A, Each.getKey()) &&
           (!isKnown(Each.getKey()) || has(Each.getKey(), Trait::Aborts));
  });
}

void reportSharedCaveats(UnitWeave &Unit, UnitCFAs &CFAs) {
  ReportBuilder &Report = Unit.Report;
  const auto AddCaveat = [&](unsigned Automaton, StringRef Reason) {
    Report.addSharedCaveat(Automaton, Reason);
    addGap(Unit, Reason.str());
  };
  const bool BreaksLocks =
      (Unit.Opts.Avoids & AvoidThreads ||
       (!Unit.isNative() && llvm::any_of(Unit.Automata, onlyChecksRaces))) &&
      mayOverwriteLock(Unit.Context);
  for (unsigned I = 0; I < Unit.Automata.size(); ++I) {
    const Automaton *A = Unit.Automata[I];
    if (Report.keepsOperations() || mayObserveCallback(*A, Unit.Context))
      if (const LocatedReason Reason = getUncheckedCalls(Unit).findCallback(
              [&](StringRef Name) { return matchesCallOf(*A, Name); });
          !Reason.empty()) {
        Report.addUniversalCaveat(I, Reason.str());
        addGap(Unit, Reason, "pass a function of your own that calls it");
      }
    if (A->IfLiterals && findWrittenLiteral(CFAs))
      AddCaveat(I, A->Caveat);
    // Races with the thread library are not observed, and sequentialization
    // omits context switches where locks exclude other threads.
    if (BreaksLocks)
      AddCaveat(I, "a lock may be overwritten while it is in use");
    else if (onlyChecksRaces(A) && !Unit.isNative() &&
             mayRaceOnLock(Unit.Context))
      AddCaveat(I, "a lock may be accessed as data, or destroyed while in use");
    // No thread runs while such a write is in progress, so none observes it.
    if (onlyChecksRaces(A) && !Unit.isNative() &&
        mayRaceWithAtomicWrite(Unit.Context))
      AddCaveat(I, "a read may race with a write in an "
                   "atomic section, which is not detected");
  }
}

namespace {

/// Adds a soundness caveat to each automaton that satisfies a predicate.
struct CaveatReporter {
  /// \p ComputeReason returns the text of the caveat, or an empty string if there
  /// is none, and is called at most once. \p Add determines to which engines the
  /// caveat applies.
  void operator()(llvm::function_ref<bool(const Automaton &)> Concerns,
                  llvm::function_ref<LocatedReason()> ComputeReason,
                  void (ReportBuilder::*Add)(unsigned, StringRef) =
                      &ReportBuilder::addCaveat,
                  bool IsGap = true) const {
    if (Unit.Opts.Report.empty() && !(IsGap && wantsMoreGaps(Unit)))
      return;
    std::optional<LocatedReason> Reason;
    for (unsigned I = 0; I < Unit.Automata.size(); ++I) {
      if (!Concerns(*Unit.Automata[I]))
        continue;
      if (!Reason)
        Reason = ComputeReason();
      if (!Reason->empty())
        (Unit.Report.*Add)(I, Reason->str());
    }
    if (IsGap && Reason && !Reason->empty())
      addGap(Unit, *Reason);
  }

  UnitWeave &Unit;
};

} // namespace

/// Reports the calls, conversions and array lengths that no check covers.
static void reportUncheckedCalls(UnitWeave &Unit, UnitCFAs &CFAs) {
  ASTContext &Context = Unit.Context;
  const CaveatReporter AddCaveat{Unit};
  const auto Calls = [&]() -> auto & { return getUncheckedCalls(Unit); };
  AddCaveat([](const Automaton &A) { return usesBuildingBlock(A, "INBOUNDS"); },
            [&] { return Calls().findInvalidAccess(); },
            &ReportBuilder::addSharedCaveat);
  AddCaveat([](const Automaton &A) { return usesBuildingBlock(A, "INBOUNDS"); },
            [&] {
              const Expr *E = findUnboundedArgument(CFAs, Unit.MeasuredMembers);
              return E ? LocatedReason("it is not checked that this pointer "
                                       "stays within an array member",
                                       E->getExprLoc(), Context)
                       : "";
            },
            &ReportBuilder::addSharedCaveat);
  const auto Declares = [](StringRef Native) {
    return [=](const Automaton &A) {
      return llvm::is_contained(A.Native, Native);
    };
  };
  AddCaveat(
      Declares("static types"), [&] { return findUnsafeConversion(Context); },
      &ReportBuilder::addUniversalCaveat);
  AddCaveat(Declares("static types"), [&] {
    return Calls().findEmptyArray(Unit.Known, /*InTypes=*/false);
  });
  AddCaveat(
      Declares("static types"),
      [&] { return Calls().findEmptyArray(Unit.Known, /*InTypes=*/true); },
      &ReportBuilder::addUniversalCaveat);
  AddCaveat(Declares("static types"),
            [&] { return Calls().findUncheckedExtent(); });
  AddCaveat(Declares("static attributes"),
            [&] { return Calls().findUncheckedAttribute(); });
  AddCaveat(
      Declares("shapes memory"), [&] { return Calls().findIgnoredPointer(); },
      &ReportBuilder::addUniversalCaveat);
  AddCaveat([](const Automaton &A) { return usesBuildingBlock(A, "INBOUNDS"); },
            [&] {
              return Calls().findKeptLibraryString(
                  [&] { return findWrittenLiteral(CFAs) != nullptr; });
            },
            &ReportBuilder::addUniversalCaveat);
  AddCaveat(usesAssigned, [&] { return Calls().findMissingValue(); });
  AddCaveat([](const Automaton &) { return true; },
            [&] { return Unit.Opts.UncheckedRequirement; },
            &ReportBuilder::addUniversalCaveat);
  AddCaveat(matchesExit, [&] {
    return usesExternal(Context, UncheckedCalls::isHiddenExit)
               ? Calls().findHiddenExit()
               : "";
  });
  AddCaveat([](const Automaton &A) { return !A.Shadows.empty(); },
            [&] { return Calls().findBlockingCall(); },
            &ReportBuilder::addUniversalCaveat);
  AddCaveat([](const Automaton &) { return true; },
            [&] {
              return llvm::any_of(CFAs.Functions, hasVariablyModifiedParameter)
                         ? Calls().findCallInParameter()
                         : "";
            },
            &ReportBuilder::addUniversalCaveat);
}

/// Reports where a proof would need a convention of verification tasks.
static void reportConventions(UnitWeave &Unit, UnitCFAs &CFAs) {
  ASTContext &Context = Unit.Context;
  if (Unit.Opts.Report.empty() || Unit.IsOpen ||
      collectProgramFacts(Context).IsVerificationTask)
    return;
  const auto Locate = [&](const Expr *E, const char *Text) {
    return E ? LocatedReason(Text, E->getExprLoc(), Context) : "";
  };
  const CaveatReporter AddCaveat{Unit};
  AddCaveat([](const Automaton &A) { return !A.Shadows.empty(); },
            [&] {
              std::vector<const FunctionDecl *> Functions;
              for (const Decl *D : findReachableDecls(Context))
                if (const auto *F = dyn_cast<FunctionDecl>(D);
                    F && F->doesThisDeclarationHaveABody() && !isModelCode(*F))
                  Functions.push_back(F);
              const Expr *Bound = findWrappingBound(Functions, Unit.Known);
              // Intervals are needed here even if they may discharge no check.
              if (Bound && !Unit.Known) {
                const KnownValues Known = analyzeValues(CFAs);
                Bound = findWrappingBound(Functions, &Known);
              }
              return Locate(
                  Bound,
                  "the bound of this loop may have wrapped around below zero");
            },
            &ReportBuilder::addUniversalCaveat, /*IsGap=*/false);
  AddCaveat([](const Automaton &) { return true; },
            [&] {
              return Locate(findOrderDependence(CFAs),
                            "the result may depend on the order in which these "
                            "operands are evaluated");
            },
            &ReportBuilder::addUniversalCaveat, /*IsGap=*/false);
}

void reportUnitCaveats(UnitWeave &Unit, UnitCFAs &CFAs) {
  for (const DeclRefExpr *Use : Unit.Opts.Unmodeled)
    Unit.Gaps.push_back({Use->getLocation(),
                         "the verifier gets no model of '" +
                             Use->getDecl()->getNameAsString() + "'",
                         "define it for the verifier"});
  for (const SourceLocation Test : Unit.Opts.VerifierTests)
    Unit.Gaps.push_back(
        {Test,
         "CBMC defines '__CPROVER__', and may take a branch that is not "
         "instrumented",
         "pass '-D__CPROVER__' to the compiler"});
  for (const Automaton *A : Unit.Automata)
    if (!A->Caveat.empty() && !A->IfLiterals)
      addGap(Unit, A->Caveat,
             A->IfEndless ? "check that the program terminates"
                          : UseOtherEngines);
  if (!Unit.Report.keepsOperations() && wantsMoreGaps(Unit))
    reportSharedCaveats(Unit, CFAs);
  ASTContext &Context = Unit.Context;
  const CaveatReporter AddCaveat{Unit};
  AddCaveat(
      [&](const Automaton &A) { return Unit.Shadow && !A.Shadows.empty(); },
      [&] { return Unit.Shadow->getSoundnessCaveat(); },
      &ReportBuilder::addCaveat, /*IsGap=*/false);
  AddCaveat(usesAssigned,
            [&] { return findUntrackedUninitRead(Context, Unit.IsOpen); });
  AddCaveat(matchesAccesses, [&] { return findUnobservedAccess(Context); });
  AddCaveat(
      [&](const Automaton &A) {
        return Unit.Opts.Prof != Profile::Native &&
               usesBuildingBlock(A, "WITHIN");
      },
      [&] { return findUnobservedLifetimeEnd(Context); },
      &ReportBuilder::addSharedCaveat);
  AddCaveat([&](const Automaton &A) { return missesAtomics(A, Context); },
            [] { return "accesses by atomic builtins are not checked"; });
  AddCaveat([&](const Automaton &A) { return missesComplex(A, Context); },
            [] { return "operations on complex integers are not checked"; },
            &ReportBuilder::addSharedCaveat);
  // Verifiers align every object more strictly than a compiler must.
  AddCaveat([](const Automaton &A) { return usesBuildingBlock(A, "ALIGNED"); },
            [&] {
              const Expr *E = findMisalignedPointer(Context);
              return E ? LocatedReason(
                             "the alignment of this pointer is not known",
                             E->getExprLoc(), Context)
                       : "";
            });
  reportUncheckedCalls(Unit, CFAs);
  // Unlike the engines, the analyses that discharge assertions take an address as an arbitrary number.
  const auto NeedsEngine = [&](const Automaton &A) {
    return !llvm::is_contained(A.Native, "static own-code") ||
           A.isPerLoopOrFunction() ||
           A.ForEach == Automaton::Each::Allocation || !A.BlockSets.empty() ||
           Unit.Report.hasWoven(llvm::find(Unit.Automata, &A) -
                                Unit.Automata.begin());
  };
  AddCaveat(
      NeedsEngine, [&] { return findAddressBitsCaveat(CFAs, Unit.Opts); },
      &ReportBuilder::addCaveat, /*IsGap=*/false);
  reportConventions(Unit, CFAs);
  AddCaveat([](const Automaton &) { return true; },
            [&] { return findUnsupportedConstruct(Context); },
            &ReportBuilder::addUniversalCaveat, /*IsGap=*/false);
}

} // namespace transver
