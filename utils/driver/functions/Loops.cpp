//===- Loops.cpp - Termination, loop by loop ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Loops.h"
#include "driver/functions/Bitcode.h"
#include "driver/functions/ConfirmLoops.h"
#include "driver/functions/Linkage.h"
#include "driver/program/SourceCache.h"
#include "driver/project/ProjectFile.h"
#include "driver/project/SameProgram.h"
#include "driver/report/LoopReport.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "shared/LibraryTable.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

constexpr char Termination[] = "termination";

static bool allowsLoopProver(const CheckRequest &Request) {
  return Request.PluginArgs.empty() && Request.Models.empty() &&
         !Request.InputSize && Request.Hints.empty() &&
         Request.Output.Witnesses.empty() &&
         EngineSelection(Request).hasLoopProver();
}

bool analyzesLoops(const CheckRequest &Request) {
  return Request.Properties.size() == 1 &&
         Request.Properties[0].Name == Termination &&
         !Request.Properties[0].IsAutomaton && allowsLoopProver(Request);
}

bool selectsOnlyLoops(const CheckRequest &Request) {
  const EngineSelection Selected(Request);
  return Selected.hasLoopProver() && !Selected.hasQueryEngines() &&
         !Selected.hasValueAnalysis();
}

bool diagnoseUnusableEngine(const CheckRequest &Request) {
  return selectsOnlyLoops(Request) && !analyzesLoops(Request) &&
         reportErrorStatus("the engine 'loops' supports only '--property "
                           "termination', and no transformation options");
}

/// Returns the functions that have a library model.
static StringSet<> modeledFunctions() {
  const std::string Index = readTrustedFile(
      sys::path::parent_path(runtimeDirectory()) + "/models/index");
  SmallVector<StringRef, 0> Words;
  SplitString(Index, Words);
  StringSet<> Names;
  Names.insert(Words.begin(), Words.end());
  return Names;
}

/// Returns the lines of \p Function for which the user has suppressed termination.
static std::vector<unsigned> intendedLines(const json::Object &Function) {
  std::vector<unsigned> Lines;
  for (const json::Object *Rule : objectsOf(Function, "ignores"))
    if (const std::vector<std::string> Names = textsOf(*Rule, "properties");
        Names.empty() ? textsOf(*Rule, "sanitizers").empty()
                      : is_contained(Names, Termination))
      Lines.push_back(numberOf(*Rule, "line"));
  return Lines;
}

/// Runs the engine. Returns nothing after reporting an error. The answers are missing
/// if the deadline comes first, or the engine fails.
static std::optional<std::vector<FunctionTermination>>
ask(LoopRequest &Query, const CheckRequest &Request,
    const TemporaryDirectory &Dir, Clock::time_point Deadline) {
  const std::string Answer = Dir.file("answer" + utostr(Query.Revised.size()));
  Query.Seconds = 0.9 * secondsLeft({Deadline});
  if (!writeFile(Dir.file("request"), serialize(Query)))
    return std::nullopt;
  const ProcessStatus E = runProcess(
      {besideDriver("transver-loop-prover"), Dir.file("request"), Answer}, "",
      Dir.file("log"), {Deadline, Request.Memory});
  auto Answers =
      deserialize<std::vector<FunctionTermination>>(readTrustedFile(Answer));
  if (Answers || isOver(Deadline))
    return Answers ? std::move(*Answers) : std::vector<FunctionTermination>();
  const OutputScope Printing;
  errs() << readRegularFile(Dir.file("log"));
  // The other engines can still answer.
  errs() << "transver: warning: the analysis of loops has failed: "
         << describe(E) << '\n';
  return std::vector<FunctionTermination>();
}

/// Returns the engine's answer for each of \p Asked, as ask() does.
static std::optional<std::vector<FunctionTermination>>
runEngine(const CheckRequest &Request, const std::deque<ListedUnit> &Units,
          ArrayRef<CheckedFunction *> Asked, bool IncludesCallees,
          Clock::time_point Deadline) {
  if (Asked.empty())
    return std::vector<FunctionTermination>();
  const Activity Shown("loops", StaticAnalysis);
  TemporaryDirectory Dir;
  LoopRequest Query;
  if (!Dir.createOrReport() ||
      !compileToBitcode(Units, Request.jobs(), Dir, Query.Units, Deadline))
    return std::nullopt;
  DenseMap<const ListedUnit *, unsigned> Numbers;
  for (const ListedUnit &U : Units)
    Numbers.insert({&U, Numbers.size()});
  for (const CheckedFunction *F : Asked)
    Query.Functions.push_back({Numbers[F->Unit], F->Name, {}});
  for (const ListedUnit &U : Units)
    for (const json::Object *F : objectsOf(U.List, "functions"))
      if (!intendedLines(*F).empty())
        Query.Functions.push_back({Numbers[&U], textOf(*F, "name"),
                                   intendedLines(*F), /*IsWanted=*/false});
  StringSet<> RuleFiles;
  for (const ListedUnit &U : Units) {
    if (RuleFiles.insert(projectFileOf(U.Source)).second)
      append_range(Query.Accepted, projectConditions(Request, U.Source));
    // A comment speaks only of the functions of its file.
    for (const StatedCondition &Each : conditionsInComments(U.Source))
      for (const json::Object *F : objectsOf(U.List, "functions"))
        if (const std::string Name = textOf(*F, "name");
            Each.Function.empty() || Each.Function == Name)
          Query.Accepted.push_back({Each.Pattern, Name});
  }
  Query.Driver = DriverPath;
  Query.Jobs = Request.jobs();
  Query.IncludesCallees = IncludesCallees;
  if (const char *AuditDir = std::getenv("TRANSVER_AUDIT_LOOPS"))
    Query.AuditDir = AuditDir;
  auto Answers = ask(Query, Request, Dir, Deadline);
  // The other engines wait, so they get most of the time that is left.
  const double Share = EngineSelection(Request).hasQueryEngines() &&
                               !Request.RequiresConfirmation
                           ? 0.3
                           : 0.85;
  if (!Answers || !IncludesCallees || !Query.AuditDir.empty() ||
      !confirmLoops(Request, Asked, *Answers, Dir,
                    Clock::now() +
                        std::chrono::milliseconds(
                            int64_t(1000 * Share * secondsLeft({Deadline})))))
    return Answers;
  for (const FunctionTermination &T : *Answers)
    Query.Revised.push_back(T.Loops);
  // The engine carries the revised results over to the callers.
  return ask(Query, Request, Dir, Deadline);
}

static PropertyResult resultOf(const CheckRequest &Request,
                               const FunctionTermination &T,
                               const StringSet<> &Library) {
  PropertyResult R;
  R.Property = Termination;
  if (T.Obstacle) {
    const bool IsLate = StringRef(T.Obstacle->Text).contains(LoopNotChecked);
    R.setUnknown(IsLate ? UnknownReason::NotChecked : UnknownReason::Undecided,
                 remarkOf(*T.Obstacle));
    R.NextStep =
        IsLate
            ? ""
            : "give a loop a '//@ loop variant EXPRESSION;', or mark it with "
              "'// transver: ignore termination' (--list loops shows all)";
    return R;
  }
  if (T.Condition) {
    Remark Note = remarkOf(*T.Condition);
    Note.Text = "holds if " + Note.Text;
    R.setUnknown(UnknownReason::Conditional, Note);
    R.NextStep =
        "check the conditions that --list loops shows, and accept them with "
        "'assume CONDITION' in .transver, or all with --preconditions any";
    return R;
  }
  std::vector<std::string> Foreign;
  for (const std::string &Name : T.Undefined)
    if (!(Library.count(Name) || isInTable(Name)) ||
        has(Name, Trait::IsInThreadLibrary))
      Foreign.push_back(Name + "()");
  if (T.CallsPointer)
    Foreign.push_back("callbacks");
  for (const LoopResult &L : T.Loops)
    for (const std::string &Each : L.Assumes)
      if (!is_contained(R.Assumes, "assuming that " + Each))
        R.Assumes.push_back("assuming that " + Each);
  if (T.HasAssumingCallee)
    R.Assumes.push_back("assuming the conditions of its callees' loops, which "
                        "--list loops shows");
  if (!Foreign.empty())
    R.addCondition("calls of " + abbreviateList(Foreign) + " return");
  if (Request.IsStrict && !Foreign.empty()) {
    R.setUnknown(UnknownReason::Undecided,
                 "--strict does not accept a proof with this assumption: " +
                     R.Assumes.back());
    return R;
  }
  R.S = IsTrue;
  R.Engine = "loop analysis";
  append_range(R.Notes, R.Assumes);
  R.Notes.insert(R.Notes.end(), {assumed::ByLoops, R.proofNote()});
  if (Request.CrossChecks)
    R.setSecondProver(T.HasConfirmed && !T.HasUnconfirmed ? "cbmc" : "",
                      Request.RequiresConfirmation && T.HasUnconfirmed);

  return R;
}

/// Withdraws all that \p T has proved, because of \p At.
static void withdrawProofs(FunctionTermination &T, const BuildDifference &At) {
  if (!T.Obstacle)
    T.Obstacle = {At.File, At.Line, 0, At.Text};
  for (LoopResult &L : T.Loops)
    if (L.isRanked()) {
      L.Is = LoopResult::Unknown;
      L.Where.Text = Remark({At.File, "", At.Line}, 0, At.Text).str();
      L.Assumes.clear();
      L.Second = LoopResult::NotAsked;
    }
}

/// Returns where \p U has an operator that compilers evaluate differently. The loop
/// prover sees only the IR that Clang makes of it.
static std::optional<BuildDifference> findDispute(const ListedUnit &U) {
  const json::Object *At = U.List.getObject("disputed");
  if (!At)
    return std::nullopt;
  return BuildDifference{textOf(*At, "file"), unsigned(*At->getInteger("line")),
                         textOf(*At, "text")};
}

/// Sets the Loops and ByLoops of the affected functions in \p All.
static bool analyzeLoops(const CheckRequest &Request,
                         const std::deque<ListedUnit> &Units,
                         MutableArrayRef<CheckedFunction> All,
                         Clock::time_point Deadline) {
  std::vector<CheckedFunction *> Asked;
  for (const bool IsEdited : {true, false})
    for (CheckedFunction &F : All)
      if (F.IsAffected && F.IsEdited == IsEdited)
        Asked.push_back(&F);
  std::atomic<bool> MayDiffer = false;
  inParallel(Units.size(), Request.jobs(), [&](size_t I) {
    if (isOver(Deadline) || findDispute(Units[I]) ||
        findBuildDifference(Units[I].Source))
      MayDiffer = true;
  });
  auto Answers =
      runEngine(Request, Units, Asked, /*IncludesCallees=*/true, Deadline);
  if (!Answers)
    return false;
  const StringSet<> Library = modeledFunctions();
  const bool IsOnlyEngine = !EngineSelection(Request).hasQueryEngines();
  const Linkage Linked(Units);
  for (auto [F, T] : zip(Asked, *Answers)) {
    std::optional<BuildDifference> Difference, Dispute = findDispute(*F->Unit);
    if (MayDiffer) {
      const auto Others = Linked.reachedBy(*F).Others;
      Difference = findBuildDifference(withBuildsOf(*F->Unit, Others));
      for (const ListedUnit *Other : Others)
        Dispute = Dispute ? Dispute : findDispute(*Other);
    }
    if (Difference || Dispute)
      withdrawProofs(T, Difference ? *Difference : *Dispute);
    F->Loops = T.Loops;
    F->ByLoops = resultOf(Request, T, Library);
    if (!F->ByLoops->Conditions.empty())
      F->ByLoops->rejectConditions(acceptedConditions(Request, F->Unit->Source),
                                   F->Name);
    if (Difference)
      F->ByLoops->NextStep = Difference->File +
                             " differs between the compilers; " +
                             UseBuildOfClang;
    F->Properties = {*F->ByLoops};
    // Only a whole program may do without the conditions of its loops.
    const bool Assumes =
        T.HasAssumingCallee || any_of(T.Loops, [](const LoopResult &L) {
          return L.isRanked() && L.Is != LoopResult::Proved;
        });
    F->IsDone = IsOnlyEngine ||
                (!T.Obstacle && !(Assumes && F->isMain()) &&
                 (F->ByLoops->isConditional() || F->status() == IsTrue));
  }
  return true;
}

/// Marks the innermost of \p Loops that contains \p Fault, preferably an unproved one.
static void markViolated(std::vector<LoopResult> &Loops, const Remark &Fault) {
  const auto Fit = [&](const LoopResult &L) {
    const bool Contains =
        L.Where.Line <= Fault.Line && Fault.Line <= L.LastLine;
    return std::tuple(Contains || L.IsRecursion, L.Is != LoopResult::Proved,
                      Contains, L.Where.Line);
  };
  const auto Best =
      std::max_element(Loops.begin(), Loops.end(),
                       [&](auto &A, auto &B) { return Fit(A) < Fit(B); });
  if (Best == Loops.end() || !std::get<0>(Fit(*Best)))
    return;
  Best->Is = LoopResult::Violated;
  Best->Where.Text = Fault.Text;
}

void concludeLoops(const CheckRequest &Request, CheckedFunction &F) {
  if (!F.ByLoops || !F.Loops)
    return;
  F.Ignored.clear();
  for (const LoopResult &L : *F.Loops)
    if (L.Is == LoopResult::Intended)
      F.Ignored.push_back(L.Where.Line);
  for (const PropertyResult *R : F.violations())
    markViolated(*F.Loops, R->summary());
  if (F.status() == IsFalse || F.isUnknownFor(UnknownReason::OtherViolation) ||
      F.isUnknownFor(UnknownReason::OldViolation))
    return;
  // An inferred precondition on values may exclude just the input that hangs.
  if (F.status() != IsTrue || F.ByLoops->S == IsTrue ||
      !(F.preconditions().empty() || Request.AllowsAnyPrecondition)) {
    F.Properties = {*F.ByLoops};
    return;
  }
  for (LoopResult &L : *F.Loops)
    if (L.Is == LoopResult::Unknown || L.Is == LoopResult::HoldsIf) {
      L.Is = LoopResult::ProvedIf;
      L.Assumes = {"the assumptions of the proof of " + F.Name + "() " +
                   F.worst().provers() + " hold"};
      L.Path.clear();
      L.Suspicion = 0;
    }
}

static bool hasUnknownLoop(const CheckedFunction &F) {
  return F.Loops && any_of(*F.Loops, [](const LoopResult &L) {
           return L.Is == LoopResult::Unknown;
         });
}

/// Returns the functions of \p Units that have one of \p Names, with their Loops.
static std::optional<std::vector<CheckedFunction>>
loopsOf(const CheckRequest &Request, const std::deque<ListedUnit> &Units,
        const StringSet<> &Names, Clock::time_point Deadline) {
  std::vector<CheckedFunction> All = functionsOf(Units);
  erase_if(All, [&](const CheckedFunction &F) { return !Names.count(F.Name); });
  const auto Answers =
      runEngine(Request, Units, to_vector<8>(make_pointer_range(All)),
                /*IncludesCallees=*/false, Deadline);
  if (!Answers)
    return std::nullopt;
  for (const auto [F, T] : zip(All, *Answers))
    F.Loops = T.Loops;
  return All;
}

/// Warns about the loops of \p New whose counterparts in \p Old are proved.
static void compareLoops(ArrayRef<LoopResult> Old, ArrayRef<LoopResult> New,
                         StringRef Base) {
  SourceCache Sources;
  const auto TextOf = [&](const LoopResult &L) {
    return withoutBlanks(Sources.line(L.Where.File, L.Where.Line));
  };
  for (size_t I = 0; I < New.size(); ++I) {
    if (New[I].Is != LoopResult::Unknown || New[I].Where.Text == LoopNotChecked)
      continue;
    std::vector<LoopResult> Same;
    copy_if(Old, std::back_inserter(Same),
            [&](const LoopResult &L) { return TextOf(L) == TextOf(New[I]); });
    if (Same.size() != 1 && Old.size() == New.size())
      Same = {Old[I]};
    if (!Same.empty() &&
        all_of(Same, [](const LoopResult &L) { return L.isRanked(); }))
      printLostProof(New[I], Base);
  }
}

/// Warns about the loops that are unknown, but were proved before \p Reviewed. Without
/// analyzeLoops(), looks only at edited functions.
static bool warnAboutLostProofs(const CheckRequest &Request,
                                const std::deque<ListedUnit> &Units,
                                ArrayRef<CheckedFunction> All, Change &Reviewed,
                                Clock::time_point Deadline) {
  const bool IsAnalyzed = analyzesLoops(Request);
  if (!IsAnalyzed && !(Request.checksDefaults() && allowsLoopProver(Request) &&
                       EngineSelection(Request).hasQueryEngines()))
    return true;
  std::deque<ListedUnit> Edited, Before;
  std::optional<std::vector<CheckedFunction>> Own;
  StringSet<> Names;
  if (!IsAnalyzed) {
    std::set<const ListedUnit *> Seen;
    std::vector<Compilation> Sources;
    for (const CheckedFunction &F : All)
      if (F.IsEdited && (Names.insert(F.Name), Seen.insert(F.Unit).second))
        Sources.push_back(F.Unit->Source);
    if (!listUnits(Sources, Request.jobs(), /*Complains=*/false, Edited,
                   Deadline) ||
        !(Own = loopsOf(Request, Edited, std::exchange(Names, {}), Deadline)))
      return false;
    All = *Own;
  }
  for (const CheckedFunction &F : make_filter_range(All, hasUnknownLoop))
    Names.insert(F.Name);
  if (Names.empty())
    return true;
  // Both versions must see the same callees.
  std::vector<Compilation> Sources;
  for (const ListedUnit &U : IsAnalyzed ? Units : Edited)
    if (const auto Old =
            Reviewed.touches(U.Inputs) ? Reviewed.inBase(U.Source) : U.Source)
      Sources.push_back(*Old);
  if (!listUnits(Sources, Request.jobs(), /*Complains=*/false, Before,
                 Deadline))
    return false;
  const auto Earlier = loopsOf(Request, Before, Names, Deadline);
  if (!Earlier)
    return false;
  for (const CheckedFunction &F : make_filter_range(All, hasUnknownLoop))
    for (const CheckedFunction &Old : *Earlier)
      if (Old.Loops && F.Loops && Old.Name == F.Name &&
          sys::path::filename(Old.File) == sys::path::filename(F.File))
        compareLoops(*Old.Loops, *F.Loops, Reviewed.Base);
  return true;
}

bool runLoopProver(FunctionQuery &Query) {
  const auto &[Request, Units, All] =
      std::tie(Query.Request, Query.Units, Query.All);
  if (analyzesLoops(Request)) {
    if (!analyzeLoops(Request, Units, All, Query.Plan.Loops))
      return false;
    if (Query.Printer)
      Query.Printer->printLoopsOf(
          Request, std::vector<TargetResult>(All.begin(), All.end()));
  }
  return !Query.Reviewed ||
         warnAboutLostProofs(Request, Units, All, *Query.Reviewed,
                             deadlineForLostProofs(Query.Plan));
}

} // namespace transver
