//===- Functions.cpp - Checking all functions of a library or project -----===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/Functions.h"
#include "driver/adapters/EngineError.h"
#include "driver/check/CandidateViolations.h"
#include "driver/check/Changed.h"
#include "driver/check/FunctionChecker.h"
#include "driver/check/LibraryCheck.h"
#include "driver/check/Loops.h"
#include "driver/check/OneFunction.h"
#include "driver/check/Staged.h"
#include "driver/check/Work.h"
#include "driver/execution/Sandbox.h"
#include "driver/portfolio/EngineSelection.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

namespace {

const auto DateOfRun = std::chrono::system_clock::now();

/// The portfolio's result for one function.
struct CachedFunction {
  TargetResult Result;
  std::string Layout; ///< See FunctionChecker::layoutOf().
  double Seconds = 0; ///< The time limit that it had.
  TRANSVER_FIELDS(Result, Layout, Seconds)
};

/// Returns true if code of \p F may have been edited since it was indexed.
bool isEditedDuringRun(const CheckedFunction &F) {
  return any_of(F.Reaches, [](const FunctionBody *Body) {
    sys::fs::file_status Status;
    return !sys::fs::status(Body->File, Status) &&
           Status.getLastModificationTime() > DateOfRun;
  });
}

std::string describeProgress(size_t Done, size_t Of) {
  return utostr(Done) + " of " + utostr(Of) + " functions";
}

/// Warns about suppression comments that had no effect in the proved \p F.
void warnUnusedSuppressions(const CheckedFunction &F) {
  for (const json::Object *Rule : objectsOf(*F.Listed, "ignores"))
    if (const unsigned Line = numberOf(*Rule, "line");
        Line && !is_contained(F.Ignored, Line))
      errs() << F.File << ':' << Line
             << ": warning: this suppression matches no check\n";
}

TargetResult unknownResult(UnknownReason Why, const Remark &Note) {
  TargetResult Result;
  Result.setUnknown(Why, Note);
  return Result;
}

/// Keeps of a worker's \p Result what the reports on many functions show.
void restrictTo(const CheckedFunction &F, TargetResult &Result) {
  for (PropertyResult &R : Result.Properties) {
    for (const CheckSite &Site : std::exchange(R.Sites, {}))
      if (Site.File == F.File &&
          F.Reaches[0]->Range.meets({Site.Line, Site.Line}))
        Result.Sites.push_back(Site);
    R.NextStep.clear();
    if (R.S != IsFalse)
      R.Page.clear();
  }
}

} // namespace

FunctionChecker::FunctionChecker(const CheckRequest &Request,
                                 Clock::time_point End,
                                 double SecondsPerFunction)
    : Request(Request), End(End), SecondsPerFunction(SecondsPerFunction) {
  Common.add(Request.key())
      .addAll(Request.CorpusDirs)
      .add(utostr(Request.Memory))
      .add(getSandboxError());
  for (const Engine *E : allEngines())
    Common.add(E->locate());
}

CacheKey FunctionChecker::keyOf(const CheckedFunction &F) const {
  // F.Key covers neither whether F is public nor its stated preconditions.
  CacheKey Key = Common;
  Key.add(F.Key)
      .add(F.Listed->get("conventions") ? "public" : "")
      .addAll(textsOf(*F.Listed, "requires"))
      .addAll(semanticFlags(F.Unit->Source.ClangFlags))
      .add(readRegularFile(realPath(projectFileOf(F.Unit->Source))));
  return Key;
}

std::string FunctionChecker::layoutOf(const CheckedFunction &F) const {
  CacheKey Key("layout");
  Key.add(realPath("."));
  SourceCache Sources;
  for (const auto &[File, RealFile, Part] : make_pointee_range(F.Reaches))
    Key.add(File)
        .add(utostr(Part.First))
        .add(Sources.lines(File, Part.First, Part.Last));
  return Key.add(serialize(Request.Output)).str();
}

TargetResult FunctionChecker::check(const CheckedFunction &F,
                                    const std::string &Dir,
                                    Clock::time_point Deadline,
                                    size_t Workers) const {
  if (isOver(Deadline))
    return unknownResult(UnknownReason::NotChecked, NotCheckedInTime);
  // The key covers neither other units, nor what the options refer to.
  const bool IsKept = F.Others.empty() && Request.namedFiles().empty() &&
                      Request.EngineCommands.empty();
  const CacheKey Key = keyOf(F);
  const std::string Layout = layoutOf(F);
  if (auto Old = deserialize<CachedFunction>(readCache(Key).value_or(""));
      Old && IsKept &&
      (Old->Result.status() != IsUnknown ||
       SecondsPerFunction <= Old->Seconds)) {
    if (Old->Layout == Layout)
      return Old->Result;
    // A proof stays valid when the code moves, unless it mentions locations.
    Old->Result.Sites.clear();
    if (Old->Result.status() == IsTrue && Old->Result.preconditions().empty())
      return Old->Result;
  }
  // The worker enforces its own time limit, and needs a moment to report.
  const double Left = secondsLeft({Deadline}),
               Seconds = std::min(Left - 0.2, SecondsPerFunction);
  if (Left < 0.3)
    return unknownResult(UnknownReason::NotChecked, NotCheckedInTime);

  (void)sys::fs::create_directories(Dir);
  CheckRequest Own = forPortfolio(Request);
  Own.source() = {filesOfProgram(*F.Unit, F.Others, Dir),
                  F.Unit->Source.ClangFlags, Request.Clang, ""};
  Own.Entry = F.isMain() ? "" : F.Name;
  Own.Seconds = Seconds;
  if (Own.Jobs)
    *Own.Jobs /= Workers;
  if (Own.Files.empty() || writeWholeFile(Dir + "/request", serialize(Own)))
    return {};
  const Clock::time_point Exhausted = after(0.8 * Seconds);
  Limits Within = {after(Left + 0.2)};
  Within.ForwardsInterrupt = true;
  const ProcessStatus E =
      runProcess({DriverPath, WorkerCommand, Dir + "/request", Dir + "/result"},
                 "", Dir + "/log", Within);
  auto Result = deserialize<TargetResult>(readRegularFile(Dir + "/result"));
  // A later run continues here, but only after the functions that had no turn.
  const bool IsCutShort = (!Result || Result->status() == IsUnknown) &&
                          (Seconds < SecondsPerFunction || isOver(Exhausted));
  if (IsCutShort)
    writeCache(CacheKey(Key).add("attempted"),
               itostr(sys::toTimeT(std::chrono::system_clock::now())));
  if (!Result) {
    const std::string Log = readRegularFile(Dir + "/log");
    return isOver(Deadline)
               ? unknownResult(UnknownReason::NotChecked, NotCheckedInTime)
               : unknownResult(UnknownReason::Undecided,
                               Log.empty() ? describe(E) : firstError(Log));
  }
  restrictTo(F, *Result);
  if (IsKept && !IsCutShort && E.exitedWith(0) && !isEditedDuringRun(F))
    writeCache(Key, serialize(CachedFunction{*Result, Layout, Seconds}));
  return *Result;
}

bool FunctionChecker::adopt(CheckedFunction &F, bool IsCandidate) {
  const Status S = F.status();
  const bool IsLeft = S == IsUnknown ||
                      (F.isMain() && S == IsTrue && !F.preconditions().empty());
  const bool IsSeenWhole = all_of(F.Others, [&](const ListedUnit *U) {
    return F.isMain() && U->Source.ClangFlags == F.Unit->Source.ClangFlags;
  });
  // Only the portfolio can execute code for another target.
  const bool IsForPortfolio =
      (IsSeenWhole && !F.isUnknownFor(UnknownReason::CandidateBug)) ||
      isCrossCompiled(F.Unit->Source.ClangFlags);
  // If the engine was stopped, it has not even reported the reachable units.
  F.IsDone = !IsLeft || !IsForPortfolio ||
             Request.usesOnly(PreconditionEngine) ||
             (F.AwaitsProver && isOver(End)) ||
             (F.ByLoops && F.ByLoops->S == IsTrue && !F.isMain()) ||
             (F.MayBreakConvention && !F.isMain()) ||
             !textOf(F.Unit->List, "stated").empty();

  for (PropertyResult &R : F.Properties) {
    if (R.S != IsFalse)
      continue;
    const std::string Test =
                          sys::path::stem(F.File).str() + "-" + F.Name + ".c",
                      Path = Request.Output.Test + "/" + Test;
    if (!Request.Output.Test.empty() && !writeFile(Path, testOf(F, Path)))
      return false;
    if (IsCandidate) {
      Remark Fault = R.summary();
      Fault.Text += ", but no public calls were found that cause it";
      R.S = IsUnknown;
      F.setUnknown(UnknownReason::CandidateBug, Fault);
      break;
    }
    if (Printer)
      Printer->print(F);
    R.Test = testOf(F, Test);
    // A page takes several runs of the plugin.
    if (Request.Output.NeedsPages && !isOver(End))
      R.Page = renderPage(Request, F, R);
  }
  return true;
}

bool FunctionChecker::prove(const std::deque<ListedUnit> &Units,
                            MutableArrayRef<CheckedFunction> All,
                            Clock::time_point Deadline,
                            const StringSet<> &Candidates) {
  if (!canUsePreconditionEngine(Request) ||
      none_of(All, [](const CheckedFunction &F) { return F.AwaitsProver; }))
    return true;
  // The others are asked for too, so that no caller is blamed for their faults.
  std::vector<CheckedFunction> Answers;
  std::vector<CheckedFunction *> Asked;
  for (CheckedFunction &F : All)
    if (F.IsAffected && (F.AwaitsProver || !F.ByLoops)) {
      Answers.push_back(F);
      Asked.push_back(&F);
    }
  bool IsGood = true;
  const auto Adopt = [&](size_t I) {
    CheckedFunction &F = *Asked[I];
    if (!IsGood || !F.AwaitsProver)
      return;
    F = Answers[I];
    IsGood = adopt(F, Candidates.count(F.Name));
  };
  ProverOptions Prover = {Request.jobs(), SecondsPerFunction,
                          /*UsesCache=*/true, Deadline, End};
  std::unique_ptr<Activity> Shown;
  Prover.OnProgress = [&](size_t Done) {
    Shown = std::make_unique<Activity>(describeProgress(Done, Asked.size()),
                                       PreconditionEngine.str());
  };
  Prover.OnProgress(0);
  Prover.OnViolation = Adopt;
  if (!runPreconditionEngine(Request, Units, Answers, Prover))
    return false;
  for (size_t I = 0; I < Asked.size(); ++I)
    Adopt(I);
  return IsGood;
}

bool FunctionChecker::runPortfolio(MutableArrayRef<CheckedFunction> All,
                                   Clock::time_point Deadline) {
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return false;
  // The deadline may cut the list short. Start with what has waited longest, with
  // the application rather than its libraries, and with suspected violations.
  std::vector<std::tuple<std::string, bool, bool, CheckedFunction *>> Open;
  for (CheckedFunction &F : All)
    if (!F.IsDone)
      Open.emplace_back(F.IsEdited || isOver(Deadline)
                            ? ""
                            : readCache(keyOf(F).add("attempted")).value_or(""),
                        !F.Unit->function("main"),
                        !F.isUnknownFor(UnknownReason::Suspected), &F);
  llvm::sort(Open);
  // By default, each run of the portfolio gets two cores for its engines.
  const unsigned Jobs = Request.Jobs.value_or(std::max(1u, Request.jobs() / 2));
  inParallel(Open.size(), Jobs, [&](size_t I) {
    CheckedFunction &F = *std::get<CheckedFunction *>(Open[I]);
    const Activity Shown(F.Name + " (" + describeProgress(I + 1, Open.size()) +
                             ")",
                         "portfolio");
    TargetResult New = check(F, Dir.file(utostr(I)), Deadline,
                             std::min<size_t>(Jobs, Open.size()));
    // If the portfolio cannot decide either, keep the earlier result of the
    // `preconditions` engine, whose explanation is more specific.
    if (New.status() == IsUnknown && !F.Properties.empty() &&
        !New.isUnknownFor(UnknownReason::CandidateBug))
      return;
    F.Properties = std::move(New.Properties);
    if (F.Sites.empty())
      F.Sites = std::move(New.Sites);
    if (F.status() == IsFalse && Printer)
      Printer->print(F);
  });
  // Without this warning, users in containers would silently get no findings.
  if (any_of(All,
             [](const CheckedFunction &F) {
               return F.status() == IsUnknown || !F.IsDone;
             }) &&
      !getSandboxError().empty())
    errs() << "transver: warning: " << getSandboxError() << '\n';
  return true;
}

int statusOfFailure() { return stopSignal() ? 128 + stopSignal() : IsError; }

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

double secondsPerFunction(double Seconds, size_t Count) {
  return std::max(std::min(20.0, Seconds / std::clamp<size_t>(Count, 1, 3)),
                  Seconds / 15);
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
    if (!canUsePreconditionEngine(Request) && !Request.fuzzesLibraries())
      return reportErrorStatus(
          "'--write-test' requires a single function here; select it "
          "with --entry");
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
      diagnoseUnusableEngine(Request) || !(P = loadProject(Request)))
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
                    (Reviewed && !Reviewed->touches(Source.Files))))
      continue;
    TargetResult &F = Results.emplace_back();
    std::tie(F.Name, F.File, F.Line) =
        std::tuple("(all functions)", Source.Files[0], 1);
    if (IsLate)
      F.setUnknown(UnknownReason::NotChecked, NotCheckedInTime);
    else
      F.setUnknown(UnknownReason::NotChecked,
                   "not checked: the file does not compile",
                   "make " + F.File +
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
  const std::vector<Compilation> Sources = P.checkedSources();
  std::deque<ListedUnit> Units;
  if (!listUnits(Sources, Request.jobs(), /*Complains=*/!Request.IsStaged,
                 Units, Limit))
    return IsError;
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
    erase_if(All, IsOmitted);
    return writeWork(Request, Units, All);
  }

  // Cleaning up and writing the reports take time in proportion to the project.
  const Clock::time_point Start = Clock::now();
  const Clock::time_point Last =
      Limit -
      std::min<Clock::duration>(All.size() * std::chrono::microseconds(500),
                                (Limit - Start) / 20);
  const size_t Affected = All.size() - count_if(All, IsOmitted);
  const bool Fuzzes = Affected && Request.fuzzesLibraries() &&
                      !isCrossCompiled(Units[0].Source.ClangFlags);
  // The provers' violations must yet be compared with the base commit.
  const Clock::time_point End =
      Reviewed ? Last - (Last - Start) / (Fuzzes ? 16 : 2) : Last;
  FunctionPrinter Printer;
  FunctionChecker Each(
      Request, End, secondsPerFunction(Seconds / (Reviewed ? 2 : 1), Affected));
  Each.Printer = Reviewed ? nullptr : &Printer;
  if (analyzesLoops(Request)) {
    if (!analyzeLoops(Request, Units, All,
                      Fuzzes ? Start + (End - Start) / 2 : End))
      return statusOfFailure();

    Printer.printLoopsOf(Request,
                         std::vector<TargetResult>(All.begin(), All.end()));
  }
  if (Reviewed && !warnAboutLostProofs(Request, Units, All, *Reviewed,
                                       after(secondsLeft({End}) / 4)))
    return statusOfFailure();
  std::optional<LineCoverage> Coverage = LineCoverage();
  if (Fuzzes ? !(Coverage = checkLibrary(Request, P, Reviewed, Units, All, Each,
                                         Start))
             : !Each.prove(Units, All,
                           Request.usesOnly(PreconditionEngine)
                               ? End
                               : Start + (End - Start) / 2) ||
                   !Each.runPortfolio(All, End))
    return statusOfFailure();
  if (Reviewed && !excuseOldViolations(Request, P, *Reviewed, All, Last))
    return statusOfFailure();
  erase_if(All, IsOmitted);
  for (CheckedFunction &F : All)
    concludeLoops(Request, F);
  if (Reviewed)
    printChangedLines(*Reviewed, All, *Coverage);
  if (Request.IsStaged)
    return reportStaged(Request, P, All, Results);
  for (CheckedFunction &F : All) {
    if (F.status() == IsTrue && F.IsDone && Request.checksDefaults())
      warnUnusedSuppressions(F);
    Results.push_back(std::move(static_cast<TargetResult &>(F)));
  }
  return reportFunctions(Request, Results, Printer);
}

} // namespace transver
