//===- Functions.cpp - Checking all functions of a library or project -----===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Functions.h"
#include "driver/functions/Changed.h"
#include "driver/functions/Fuzz.h"
#include "driver/functions/Gate.h"
#include "driver/functions/Loops.h"
#include "driver/functions/Staged.h"
#include "driver/functions/Work.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

bool runFunctionEngines(FunctionQuery &Query,
                        ArrayRef<FunctionEngine *> Engines) {
  for (FunctionEngine *Run : Engines)
    if (!Run(Query))
      return false;
  for (CheckedFunction &F : Query.All)
    concludeLoops(Query.Request, F);
  return true;
}

int statusOfFailure() { return stopSignal() ? 128 + stopSignal() : IsError; }

/// Warns about suppression comments that had no effect in the proved \p F.
static void warnUnusedSuppressions(const CheckedFunction &F) {
  for (const json::Object *Rule : objectsOf(*F.Listed, "ignores"))
    if (const unsigned Line = numberOf(*Rule, "line");
        Line && !is_contained(F.Ignored, Line))
      errs() << F.File << ':' << Line
             << ": warning: this suppression matches no check\n";
}

static void warnMistypedSuppressions(const std::deque<ListedUnit> &Units) {
  std::vector<std::pair<std::string, std::string>> Mistakes;
  for (const ListedUnit &U : Units)
    serialization::read(*U.List.get("mistakes"), Mistakes);
  for (const auto &[Place, Text] : std::set(Mistakes.begin(), Mistakes.end()))
    errs() << Place << ": warning: " << Text << '\n';
}

bool isLibrary(const CheckRequest &Request, ArrayRef<std::string> Files) {
  for (const StringRef File : Files)
    if (const StringRef Kind = sys::path::extension(File);
        !sys::fs::is_regular_file(File) ||
        (Kind != ".c" && Kind != ".i" && Kind != ".h"))
      return false;
  const CleanupScope Tidy;
  std::vector<Compilation> Units;
  if (!argumentsOfUnits(Request, Files, Units))
    return false;
  std::atomic<bool> IsLibrary = true;
  inParallel(Units.size(), Request.jobs(), [&](size_t I) {
    if (IsLibrary && definesMain(Units[I], Request.deadline()) != false)
      IsLibrary = false;
  });
  return IsLibrary;
}

int checkFunctions(const CheckRequest &Request) {
  std::vector<std::string> Files = Request.Files;
  if (!filesOfBuild(Request, Files))
    return IsError;
  if (Files.empty())
    return reportErrorStatus("no input file, see 'transver check --help'");
  if (!Request.pluginArg("base").empty() || !Request.pluginArg("part").empty())
    return reportErrorStatus(
        "'--base' and '--part' apply to whole programs; use "
        "--changed-since for functions");
  if (!Request.Output.Witnesses.empty())
    return reportErrorStatus(
        "'--witness' requires a single program; select a function "
        "with --entry, or use --json");
  if (const std::string &Tests = Request.Output.Test; !Tests.empty()) {
    (void)sys::fs::create_directories(Tests);
    if (!checkWritable(Tests + "/test.c"))
      return IsError;
  }
  const CleanupScope Tidy;
  // A log has no status line, and the plan of a large build may take a second.
  if (constexpr size_t ManyFiles = 100; Files.size() > ManyFiles)
    errs() << "reading the build of " << countOf(Files.size(), "file") << '\n';
  std::optional<Project> P;
  if (const Activity Shown("reading the build", "transver");
      !(P = loadProject(Request)))
    return IsError;
  if (P->IsWholeBuild)
    printPlan(*P, errs());
  if (Request.ChangedSince.empty())
    return checkProject(Request, *P, /*Reviewed=*/nullptr);
  Change Reviewed;
  return Reviewed.read(P->IsWholeBuild
                           ? P->Root
                           : sys::path::parent_path(realPath(Files[0])).str(),
                       Request.ChangedSince)
             ? checkProject(Request, *P, &Reviewed)
             : IsError;
}

/// Returns a result for each of \p Sources that is not among \p Units, so that the
/// project does not count as proved without it.
static std::vector<TargetResult>
unlistedUnits(ArrayRef<Compilation> Sources,
              const std::deque<ListedUnit> &Units, const Change *Reviewed,
              bool IsLate) {
  std::vector<TargetResult> Results;
  for (const Compilation &Source : Sources) {
    if (!IsLate && (any_of(Units,
                           [&](const ListedUnit &U) {
                             return U.Source.Files == Source.Files;
                           }) ||
                    (Reviewed && !mayConcern(*Reviewed, Source))))
      continue;
    TargetResult &F = Results.emplace_back();
    std::tie(F.Name, F.File, F.Line) =
        std::tuple("(all functions)", Source.Files[0], 1);
    if (IsLate)
      F.setUnknown(UnknownReason::NotChecked, NotCheckedInTime);
    else
      F.setUnknown(UnknownReason::NotChecked,
                   "not checked: the file does not compile",
                   "make " + relativeTo(realPath("."), F.File) +
                       " compile; if it needs generated headers, build the "
                       "project first");
  }
  return Results;
}

int checkProject(const CheckRequest &Request, const Project &P,
                 Change *Reviewed) {
  const double Seconds =
      Request.Seconds.value_or(Request.IsStaged ? CheckRequest::ProgramSeconds
                                                : CheckRequest::LibrarySeconds);
  const Clock::time_point Limit =
      Request.WorkDir.empty() ? Request.deadline(Seconds) : NoDeadline;
  KnownFindings Known;
  if (Request.WorkDir.empty() && !Known.read(Request, P, Reviewed))
    return IsError;
  const std::vector<Compilation> Sources = P.checkedSources();
  std::deque<ListedUnit> Units;
  if (!listUnits(Sources, Request.jobs(), /*Complains=*/!Request.IsStaged,
                 Units, Limit))
    return IsError;
  // The index does not know the names of the user's automata.
  if (none_of(Request.Properties,
              [](const auto &Each) { return Each.IsAutomaton; }))
    warnMistypedSuppressions(Units);
  const bool IsLate = isOver(Limit);
  std::vector<TargetResult> Results =
      unlistedUnits(Sources, Units, Reviewed, IsLate);
  std::vector<CheckedFunction> All =
      IsLate ? std::vector<CheckedFunction>() : functionsOf(Units);
  if (All.empty() && !IsLate && !Request.IsStaged)
    return Units.empty() && !Sources.empty()
               ? IsError
               : reportErrorStatus("the input defines no function");
  if (Reviewed)
    markAffected(All, P, *Reviewed);
  const auto IsOmitted = [](const CheckedFunction &F) {
    return !F.IsAffected && F.status() != IsFalse && F.Warnings.empty();
  };
  if (!Request.WorkDir.empty()) {
    // The summary of the work would count the project as proved without that unit.
    if (!Results.empty())
      return reportErrorStatus(Results[0].File + ": " +
                               Results[0].summary().Text +
                               "; no work units were written");
    erase_if(All, IsOmitted);
    return writeWork(Request, Units, All);
  }

  LibraryWorkload Work;
  Work.Functions = All.size();
  Work.Affected = All.size() - count_if(All, IsOmitted);
  Work.IsFuzzed = Work.Affected && fuzzesLibraries(Request) &&
                  !isCrossCompiled(Units[0].Source.ClangFlags);
  Work.IsChange = Reviewed;
  Work.HasExplicitLimit = Request.Seconds.has_value();
  FunctionPrinter Printer;
  FunctionQuery Query = {
      Request, Units,
      All,     planLibrary(Work, Seconds, Clock::now(), Limit),
      &P,      Reviewed,
      &Printer};
  Known.addTo(Query);
  std::vector<FunctionEngine *> Engines = {runLoopProver};
  if (Work.IsFuzzed)
    Engines.push_back(runFuzzer);
  if (!Work.IsFuzzed || EngineSelection(Request).hasOtherEngines())
    Engines.push_back(runProvers);
  if (!runFunctionEngines(Query, Engines))
    return statusOfFailure();
  std::vector<std::string> Unchecked;
  if (Reviewed || (Request.WritesBaseline && !Results.empty()))
    Unchecked = findUnchecked(Query, Results);
  Known.removeFixed(Query);
  erase_if(All, IsOmitted);
  if (const size_t Missed =
          Reviewed ? printChangedLines(*Reviewed, All, Query.Coverage) : 0;
      Missed && Request.RequiresCoverage)
    Unchecked.push_back("--require-coverage: the check has missed " +
                        countOf(Missed, "changed line"));
  if (Request.IsStaged)
    return reportStaged(Request, P, All, Results);
  for (CheckedFunction &F : All) {
    if (F.status() == IsTrue && Request.checksDefaults())
      warnUnusedSuppressions(F);
    Results.push_back(std::move(static_cast<TargetResult &>(F)));
  }
  const int Status =
      reportFunctions(Request, Results, Printer, /*SourceRoot=*/"", Unchecked);
  if (!Request.WritesBaseline || stopSignal())
    return Status;
  if (Status >= IsError)
    return reportErrorStatus("the baseline is not written");
  return Known.write(Results) ? IsTrue : IsError;
}

} // namespace transver
