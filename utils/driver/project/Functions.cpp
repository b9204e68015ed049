//===- Functions.cpp - Checking each function of a project ----------------===//

#include "driver/project/Functions.h"
#include "driver/portfolio/EngineSelection.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Verdict.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/program/SourceCache.h"
#include "driver/project/CandidateBugs.h"
#include "driver/project/CandidateViolations.h"
#include "driver/project/Changed.h"
#include "driver/project/FunctionChecker.h"
#include "driver/project/LibraryCheck.h"
#include "driver/project/OneFunction.h"
#include "driver/project/PluginOptions.h"
#include "driver/project/Staged.h"
#include "driver/project/Work.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/PrintVerdict.h"
#include "driver/report/RegressionTest.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Defaults.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Sandbox.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "driver/witness/UserText.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <deque>
#include <mutex>
#include <set>
#include <thread>

using namespace llvm;

namespace transver {
namespace {

/// Time limits count from the start of the process.
const Clock::time_point StartOfRun = Clock::now();
const auto DateOfRun = std::chrono::system_clock::now();

/// The options that concern the whole run, and are not passed on to the process
/// that checks one function.
const StringRef OfAll[] = {"--functions",
                           "-p",
                           "-j",
                           ChangedOption.Name,
                           "--json",
                           "--sarif",
                           "--junit",
                           "--report",
                           "--witness",
                           "--write-test",
                           StagedOption.Name,
                           "--timelimit",
                           "--budget"};

/// Each option that requests a report, with the name of the file to which the
/// check of a single function writes that report.
const std::pair<StringRef, StringRef> OwnFiles[] = {
    {"--sarif", OwnSARIF}, {"--junit", OwnJUnit}, {"--report", OwnPage}};

/// Sets \p Jobs to the value of `-j`, or to \p Otherwise if the option is
/// absent. Returns false after reporting an error.
bool readJobs(const Arguments &Args, unsigned Otherwise, unsigned &Jobs) {
  Jobs = std::max(1u, Otherwise);
  return !Args.has("-j") || (!Args.get("-j").getAsInteger(10, Jobs) && Jobs) ||
         bad("-j must be a positive number, not '" + Args.get("-j") + "'");
}

/// Merges the JSON result for one property into \p F.
void readProperty(const json::Object &O, CheckedFunction &F,
                  std::vector<std::string> &Open,
                  std::vector<std::string> &Preconditions) {
  const std::string Verdict = textOf(O, "verdict");
  if (const json::Array *Array = O.getArray("preconditions"))
    for (const json::Value &V : *Array)
      if (const json::Object *Precondition = V.getAsObject())
        if (std::string Text = textOf(*Precondition, "condition");
            !is_contained(Preconditions, Text))
          Preconditions.push_back(std::move(Text));
  for (const std::string &Assumption : textsOf(O, "assumptions"))
    if (!is_contained(F.Assumes, Assumption) &&
        Assumption != BareMetalAssumption)
      F.Assumes.push_back(Assumption);
  if (Verdict == "true")
    return;
  if (StringRef(Verdict).split('(').first != "false") {
    if (const std::string Bug = findCandidateBug(textsOf(O, "notes"));
        !Bug.empty() && !std::exchange(F.IsCandidateBug, true))
      Open.insert(Open.begin(), Bug);
    std::string Name = textOf(O, "finds");
    const json::Array *Notes = O.getArray("notes");
    if (Name.empty() && Notes && !Notes->empty())
      if (auto Note = (*Notes)[0].getAsString())
        Name = Note->str();
    if (!is_contained(Open, Name))
      Open.push_back(std::move(Name));
    return;
  }
  F.S = IsFalse;
  append_range(F.Violations, violationsOf(O));
  const json::Array *Events = O.getArray("counterexample");
  const json::Object *Last =
      Events && !Events->empty() ? Events->back().getAsObject() : nullptr;
  if (!F.Description.empty() || !Last)
    return;
  std::string Place = textOf(*Last, "file");
  for (StringRef Key : {"line", "column"})
    if (auto Number = Last->getInteger(Key))
      Place += ":" + std::to_string(*Number);
  const std::string Text = textOf(*Last, "text");
  F.Description =
      Place + ": " + (Text.empty() ? textOf(*Last, "operation") : Text);
}

/// Reads the JSON output of `check --entry`. Returns false if it has no
/// verdict.
bool readAnswer(const json::Object &O, CheckedFunction &F) {
  if (textOf(O, "verdict").empty())
    return false;
  std::vector<std::string> Open, Preconditions;
  F.S = IsTrue;
  for (const json::Object *Property : objectsOf(O, "properties"))
    readProperty(*Property, F, Open, Preconditions);
  if (!O.get("properties"))
    readProperty(O, F, Open, Preconditions);
  F.Preconditions = join(Preconditions, "; ");
  if (F.S == IsTrue && !Open.empty()) {
    F.S = IsUnknown;
    F.Description = F.IsCandidateBug ? Open[0] : join(Open, ", ");
  }
  F.IsCandidateBug &= F.S == IsUnknown;
  return true;
}

/// Adds the checks of the JSON output \p O of `check --entry` that lie in \p F.
void readSites(const json::Object &O, CheckedFunction &F) {
  for (const json::Object *Property : objectsOf(O, "properties"))
    readSites(*Property, F);
  if (const json::Object *Checks = O.getObject("checks");
      Checks && !F.Reaches.empty())
    for (const json::Object *Site : objectsOf(*Checks, "sites"))
      if (const unsigned Line = numberOf(*Site, "line");
          textOf(*Site, "file") == F.File &&
          F.Reaches[0].second.meets({Line, Line}))
        F.Sites.push_back(json::Object(*Site));
}

/// Reads the reports of \p F from \p Dir. Keeps only the pages of violations.
void readReports(const Arguments &Args, StringRef Dir, CheckedFunction &F) {
  F.Reports.clear();
  for (const std::string &Path : listDirectory(Dir))
    if (F.S == IsFalse || sys::path::extension(Path) != ".html")
      F.Reports[sys::path::filename(Path).str()] = readRegularFile(Path);
  if (!Args.has("--property") && !Args.has("--automaton"))
    F.Reports.erase(OwnPage); // It is the overview of the default properties.
}

/// Returns true if code of \p F may have been edited since it was indexed.
bool isEditedDuringRun(const CheckedFunction &F) {
  return any_of(F.Reaches, [](const auto &Each) {
    sys::fs::file_status Status;
    return !sys::fs::status(Each.first, Status) &&
           Status.getLastModificationTime() > DateOfRun;
  });
}

/// Returns true if --timelimit limits the whole run instead of each function.
bool limitsWholeRun(const Arguments &Args) {
  return fuzzesLibraries(Args) && !Args.has(BudgetOption.Name) &&
         Args.has(TimeLimitOption.Name);
}

/// Returns the end of the run that \p Args asks for, or NoDeadline.
Clock::time_point requestedEnd(const Arguments &Args) {
  double Seconds = 0;
  if (Args.has(WriteWorkOption.Name) ||
      !parseSeconds(Args.get(limitsWholeRun(Args) ? TimeLimitOption.Name
                                                  : BudgetOption.Name),
                    Seconds))
    return NoDeadline;
  return StartOfRun + std::chrono::milliseconds(int64_t(1000 * Seconds));
}

std::string describeProgress(size_t Done, size_t Of) {
  return utostr(Done) + " of " + utostr(Of) + " functions";
}

/// Returns true if the end of the source \p Text is inside an `#if`.
bool endsInConditional(StringRef Text) {
  int Depth = 0;
  for (StringRef Line : split(Text, '\n'))
    if (Line = Line.ltrim(); Line.consume_front("#"))
      Depth += Line.ltrim().consume_front("if") -
               Line.ltrim().consume_front("endif");
  return Depth > 0;
}

/// Warns about suppression comments that had no effect in the proved \p F.
void warnUnusedSuppressions(const CheckedFunction &F, std::string &Warnings) {
  for (const json::Object *Rule : objectsOf(*F.Listed, "ignores"))
    if (const unsigned Line = numberOf(*Rule, "line");
        Line && !is_contained(F.Ignored, Line))
      raw_string_ostream(Warnings)
          << F.File << ':' << Line
          << ": warning: this suppression matches no check\n";
}

} // namespace

FunctionChecker::FunctionChecker(const Arguments &Args, const Arguments &First,
                                 Clock::time_point End)
    : FunctionReporter(Args), End(End) {
  for (const auto &[Name, Value] :
       withoutPreconditionEngine(Args, HasOthers).Options)
    if (!is_contained(OfAll, Name)) {
      Options.push_back(Name);
      if (!Value.empty())
        Options.push_back(Value);
    }
  for (const std::string &Arg : Args.PluginArgs)
    Options.push_back("--" + Arg);
  (void)parseSeconds(Args.get("--timelimit", "20s"), SecondsPerFunction);
  Common.addAll(Options).add(getSandboxError());
  for (const Engine *E : allEngines())
    Common.add(E->locate());
  for (const auto &Each : OwnFiles)
    if (Args.has(Each.first))
      Wanted.push_back(Each);
  Record.IsBareMetal = isBareMetal(targetOfFlags(First.ClangFlags));
  Record.IsComplete = getSandboxError().empty();
}

void FunctionChecker::requestAllReports() {
  Wanted.assign(std::begin(OwnFiles), std::end(OwnFiles));
}

CacheKey FunctionChecker::keyOf(const CheckedFunction &F) const {
  // F.Key covers neither whether F is public nor its stated preconditions.
  CacheKey Key = Common;
  Key.add(F.Key)
      .add(F.Listed->get("conventions") ? "public" : "")
      .addAll(textsOf(*F.Listed, "requires"))
      .addAll(semanticFlags(F.Unit->Args.ClangFlags))
      .add(readRegularFile(realPath(projectFileOf(F.Unit->Args))));
  return Key;
}

std::string FunctionChecker::layoutOf(const CheckedFunction &F) const {
  CacheKey Key("layout");
  Key.add(realPath("."));
  SourceCache Sources;
  for (const auto &[File, Part] : F.Reaches)
    Key.add(File)
        .add(utostr(Part.First))
        .add(Sources.lines(File, Part.First, Part.Last));
  for (const auto &Each : Wanted)
    Key.add(Each.first);
  return Key.str();
}

void FunctionChecker::check(CheckedFunction &F, const std::string &Dir,
                            Clock::time_point Deadline) {
  // Do not cache results that depend on other translation units, because the
  // cache key covers only the unit that defines the function.
  const bool IsKept = F.Others.empty() && !hasUntrackedInputs(Args),
             NeedsSites = F.Sites.empty();
  const CacheKey Key = keyOf(F);
  const std::string Layout = layoutOf(F);
  json::Object Answer = IsKept ? readCachedObject(Key) : json::Object();
  // A result stays valid when the code moves, unless it mentions locations.
  const bool IsInPlace = textOf(Answer, "layout") == Layout;
  if (const auto Limit = Answer.getNumber("validUpTo");
      (!Limit || SecondsPerFunction <= *Limit) &&
      (IsInPlace || (Wanted.empty() && !integerOf(Answer, "hasLines"))) &&
      readAnswer(Answer, F)) {
    if (NeedsSites && IsInPlace)
      readSites(Answer, F);
    F.Reports = textsByName(Answer, "reports");
    return;
  }
  // The child process enforces its own time limit, and needs a moment to report.
  const double Left = std::chrono::duration<double>(Deadline - Clock::now())
                          .count(),
               Seconds = std::min(Left - 0.2, SecondsPerFunction);
  if (Left < 0.3 || isOver(Deadline)) {
    F.Description = NotCheckedInTime;
    return;
  }
  const std::string Output = Dir + "/answer.json", Log = Dir + "/log",
                    Reports = Dir + "/reports";
  (void)sys::fs::create_directories(Reports);
  std::vector<std::string> Command = {DriverPath,    "check",
                                      "--json",      Output,
                                      "--timelimit", std::to_string(Seconds)};
  if (!F.isMain())
    Command.insert(Command.end(), {"--entry", F.Name});
  append_range(Command, Options);
  for (const auto &[Option, Name] : Wanted)
    Command.insert(Command.end(), {Option.str(), Reports + "/" + Name.str()});
  const std::vector<std::string> Files = filesOfProgram(*F.Unit, F.Others, Dir);
  if (Files.empty())
    return;
  append_range(Command, Files);
  Command.push_back("--");
  append_range(Command, F.Unit->Args.ClangFlags);
  const Clock::time_point Exhausted = after(0.8 * Seconds);
  Limits Within = {after(std::min(Seconds + 3600, Left + 0.2))};
  Within.ForwardsInterrupt = true;
  const ProcessStatus E = runProcess(
      Command, "", Log, Within, {std::string(SkipPreconditionEngine) + "=1"});
  Answer = objectIn(Output);
  const bool HasAnswer = readAnswer(Answer, F);
  // A later run continues here, but only after the functions that had no turn.
  const bool IsCutShort =
      F.S == IsUnknown && (Seconds < SecondsPerFunction || isOver(Exhausted));
  if (IsCutShort)
    writeCache(CacheKey(Key).add("attempted"),
               itostr(sys::toTimeT(std::chrono::system_clock::now())));
  if (!HasAnswer) {
    F.Description = StringRef(readRegularFile(Log))
                        .split("error: ")
                        .second.split('\n')
                        .first.str();
    if (F.Description.empty())
      F.Description = isOver(Deadline) ? NotCheckedInTime : describe(E);
    return;
  }
  if (NeedsSites)
    readSites(Answer, F);
  readReports(Args, Reports, F);
  if (!IsKept || IsCutShort || E.Termination != ProcessStatus::How::Exited ||
      isEditedDuringRun(F))
    return;
  if (F.S == IsUnknown)
    Answer["validUpTo"] = Seconds;
  Answer["reports"] = asObject(F.Reports);
  Answer["layout"] = Layout;
  Answer["hasLines"] =
      int(F.S == IsFalse || F.IsCandidateBug || !F.Preconditions.empty());
  writeCachedObject(Key, std::move(Answer));
}

bool FunctionChecker::adopt(const FunctionAnswer &A, bool IsCandidate,
                            CheckedFunction &F) {
  F.S = A.S;
  F.Description = A.Description;
  F.Preconditions = join(A.Preconditions, "; ");
  F.Assumes = A.Assumes;
  F.Ignored = A.Ignored;
  F.Seconds = A.Seconds;
  F.Others = A.Others;
  F.Sites = A.Sites;
  F.IsCandidateBug = A.IsCandidateBug;
  F.AwaitsProver = A.IsSkipped;
  F.Reports.clear();
  const bool IsLeft = A.S == IsUnknown ||
                      (F.isMain() && A.S == IsTrue && !A.Preconditions.empty());
  const bool IsSeenWhole = all_of(A.Others, [&](const ListedUnit *U) {
    return F.isMain() && U->Args.ClangFlags == F.Unit->Args.ClangFlags;
  });
  // Only the portfolio can execute code for another target.
  const bool IsForPortfolio = (IsSeenWhole && !A.IsCandidateBug) ||
                              isCrossCompiled(F.Unit->Args.ClangFlags);
  // If the engine was stopped, it has not even reported the reachable units.
  F.IsDone = !IsLeft || !IsForPortfolio || !HasOthers ||
             (A.IsSkipped && isOver(End)) ||
             (A.MayBreakConvention && !F.isMain()) ||
             !textOf(F.Unit->List, "stated").empty();
  if (A.S == IsFalse) {
    const std::string Test =
        (sys::path::stem(F.File) + "-" + F.Name + ".c").str();
    if (const std::string Tests = Args.get(WriteTestOption.Name).str();
        !Tests.empty()) {
      (void)sys::fs::create_directories(Tests);
      if (!writeFile(Tests + "/" + Test, testOf(A, Tests + "/" + Test)))
        return false;
    }
    if (IsCandidate) {
      F.S = IsUnknown;
      F.IsDone = F.IsCandidateBug = true;
      F.Description += ", but no public calls were found that cause it";
      return true;
    }
    if (PrintsViolations)
      print(describeFunction(F));
    for (const QueryResult &Each : A.Properties)
      if (Each.V.S == IsFalse) {
        const Counterexample::Event &E = Each.V.Alarm.Events.back();
        F.Violations.push_back(violationAt(E.Where.File, E.Where.Line, E.Column,
                                           E.Operation, testOf(A, Test)));
      }
  }
  if (Wanted.empty())
    return true;
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return false;
  Arguments Own = F.Unit->Args;
  erase_if(Own.Options,
           [](const auto &O) { return is_contained(OfAll, O.first); });
  Own.Options.emplace_back(EntryOption.Name, F.Name);
  // A page takes several runs of the plugin.
  for (const auto &[Option, Name] : Wanted)
    if (Option != "--report" || (A.S == IsFalse && !isOver(End)))
      Own.Options.emplace_back(Option, Dir.file(Name));
  if (!reportAnswer(Own, A, /*Prints=*/false) && !isOver(End))
    return false;
  readReports(Args, Dir.path(), F);
  return true;
}

bool FunctionChecker::prove(const std::deque<ListedUnit> &Units,
                            MutableArrayRef<CheckedFunction> All,
                            Clock::time_point Deadline,
                            const StringSet<> &Candidates) {
  if (!canUsePreconditionEngine(Args) ||
      none_of(All, [](const CheckedFunction &F) { return F.AwaitsProver; }))
    return true;
  // The others are asked for too, so that no caller is blamed for their faults.
  std::vector<FunctionAnswer> Answers;
  for (const CheckedFunction &F : All)
    Answers.push_back({F.Unit, F.Name, IsUnknown, ""});
  bool IsGood = true;
  const auto Adopt = [&](size_t I) {
    if (IsGood && All[I].AwaitsProver)
      IsGood = adopt(Answers[I], Candidates.count(All[I].Name), All[I]);
  };
  ProverOptions Prover = {1, SecondsPerFunction, /*UsesCache=*/true, Deadline,
                          End};
  std::unique_ptr<Activity> Shown;
  Prover.OnProgress = [&](size_t Done) {
    Shown = std::make_unique<Activity>(describeProgress(Done, All.size()),
                                       PreconditionEngine.str());
  };
  Prover.OnProgress(0);
  Prover.OnViolation = Adopt;
  if (!readJobs(Args, std::thread::hardware_concurrency(), Prover.Jobs) ||
      !runPreconditionEngine(Args, Units, Answers, Prover))
    return false;
  for (size_t I = 0; I < All.size(); ++I)
    Adopt(I);
  return IsGood;
}

bool FunctionChecker::runPortfolio(MutableArrayRef<CheckedFunction> All,
                                   Clock::time_point Deadline) {
  TemporaryDirectory Dir;
  // By default, run half as many jobs as there are cores, because each run of
  // the portfolio uses several processes.
  unsigned Jobs;
  if (!Dir.createOrReport() ||
      !readJobs(Args, std::thread::hardware_concurrency() / 2, Jobs))
    return false;
  // The deadline may cut the list short. Start with what has waited longest, with
  // the application rather than its libraries, and with suspected violations.
  std::vector<std::tuple<std::string, bool, bool, CheckedFunction *>> Open;
  for (CheckedFunction &F : All)
    if (!F.IsDone)
      Open.emplace_back(
          readCache(keyOf(F).add("attempted")).value_or(""),
          !F.Unit->function("main"),
          !StringRef(F.Description).contains("possible violation"), &F);
  llvm::sort(Open);
  std::mutex Lock;
  inParallel(Open.size(), Jobs, [&](size_t I) {
    CheckedFunction &Before = *std::get<CheckedFunction *>(Open[I]), F = Before;
    F.Description.clear();
    F.Assumes.clear();
    F.S = IsUnknown;
    const Activity Shown(F.Name + " (" + describeProgress(I + 1, Open.size()) +
                             ")",
                         "portfolio");
    check(F, Dir.file(std::to_string(I)), Deadline);
    const std::lock_guard<std::mutex> Held(Lock);
    Record.IsComplete &= F.S != IsUnknown;
    if (F.S == IsFalse && PrintsViolations)
      print(describeFunction(F));
    // If the portfolio cannot decide either, keep the earlier result of the
    // `preconditions` engine, whose explanation is more specific.
    if (F.S != IsUnknown || F.IsCandidateBug ||
        (Before.S == IsUnknown && Before.Description.empty()))
      Before = std::move(F);
  });
  // Without this warning, users in containers would silently get no findings.
  if (any_of(All,
             [](const CheckedFunction &F) {
               return F.S == IsUnknown || !F.IsDone;
             }) &&
      !getSandboxError().empty())
    errs() << "transver: warning: " << getSandboxError() << '\n';
  return true;
}

int statusOfFailure() { return stopSignal() ? 128 + stopSignal() : IsError; }

bool isLibrary(const Arguments &Args, const std::vector<std::string> &Files) {
  // Look for main textually before running the compiler.
  for (StringRef File : Files) {
    auto Buffer = MemoryBuffer::getFile(File);
    StringRef Kind = sys::path::extension(File);
    if (!Buffer || (Kind != ".c" && Kind != ".i" && Kind != ".h"))
      return false;
    const std::string Code = codeOf((*Buffer)->getBuffer());
    const StringRef Text = Code; // Code has no comments or string literals.
    for (size_t At = 0; (At = Text.find("main", At)) != StringRef::npos; ++At)
      if ((At == 0 || !(isAlnum(Text[At - 1]) || Text[At - 1] == '_')) &&
          Text.substr(At + strlen("main")).ltrim().take_front(1) == "(" &&
          !endsInConditional((*Buffer)->getBuffer().take_front(At)))
        return false;
  }
  const CleanupScope Tidy;
  const Clock::time_point End = requestedEnd(Args);
  std::vector<Arguments> Each;
  if (!argumentsOfUnits(Args, Files, Each))
    return false;
  if (const auto Key = keyOfRun(Args, Each, End); Key && readCache(*Key))
    return true;
  std::deque<ListedUnit> Units;
  return listUnits(Each, std::thread::hardware_concurrency(),
                   /*Complains=*/true, Units, End) &&
         (Units.size() == Files.size() || isOver(End)) &&
         none_of(functionsOf(Units),
                 [](const CheckedFunction &F) { return F.isMain(); });
}

/// Reports that the run has ended before the functions of \p Units were known.
static int reportUnlisted(const Arguments &Args, ArrayRef<Arguments> Units) {
  std::vector<CheckedFunction> All;
  for (const Arguments &Unit : Units) {
    CheckedFunction &F = All.emplace_back();
    F.Name = "(all functions)";
    F.File = Unit.Files[0];
    F.Line = 1;
    markUnchecked(F, IsUnknown, NotCheckedInTime);
  }
  FunctionReporter Reporter(Args);
  return Reporter.namePage() ? Reporter.reportResult(All) : IsError;
}

int checkFunctions(const Arguments &Args) {
  std::vector<std::string> Files = Args.Files;
  if (!filesOfBuild(Args, Files))
    return IsError;
  if (Files.empty())
    return wrong("no input file, see 'transver check --help'");
  if (Args.has(BaseOption.Name) || Args.has(PartOption.Name))
    return wrong("'--base' and '--part' apply to whole programs; use "
                 "--changed-since for functions");
  if (Args.has("--witness"))
    return wrong("'--witness' requires a single program; select a function "
                 "with --entry, or use --json");
  if (Args.has(WriteTestOption.Name) && !canUsePreconditionEngine(Args) &&
      !fuzzesLibraries(Args))
    return wrong("'--write-test' requires a single function here; select it "
                 "with --entry");
  if (double Budget; !parseSeconds(Args.get(BudgetOption.Name, "5m"), Budget))
    return wrong("--budget must be a time such as 30s or 5m, not '" +
                 Args.get(BudgetOption.Name) + "'");
  const CleanupScope Tidy;
  RequestedLimits Unused;
  std::vector<Arguments> Sources;
  if (!readLimits(Args, Unused) || diagnoseUnusableEngine(Args) ||
      !argumentsOfUnits(Args, Files, Sources))
    return IsError;
  Clock::time_point End = requestedEnd(Args);
  const std::optional<CacheKey> Key = keyOfRun(Args, Sources, End);
  std::vector<CheckedFunction> All;
  if (FunctionReporter Earlier(Args);
      Key && loadRun(*Key, Earlier.Record, All)) {
    errs() << "transver: note: nothing has changed, so these are the results "
              "of an earlier run\n";
    for (const std::string &Text : std::exchange(Earlier.Record.Printed, {}))
      Earlier.print(Text);
    return Earlier.namePage() ? Earlier.reportResult(All) : IsError;
  }
  std::deque<ListedUnit> Units;
  if (!listUnits(Sources, std::thread::hardware_concurrency(),
                 /*Complains=*/true, Units, End))
    return IsError;
  if (isOver(End))
    return reportUnlisted(Args, Sources);
  if (Units.empty())
    return IsError;
  All = functionsOf(Units);
  if (Args.has(ChangedOption.Name)) {
    Changes Changed;
    if (!changedSince(Args.get(ChangedOption.Name), Files[0], Changed))
      return IsError;
    keepChanged(All, Changed);
  }
  if (Args.has(WriteWorkOption.Name))
    return writeWork(Args, Units, All);
  const bool Fuzzes =
      fuzzesLibraries(Args) && !isCrossCompiled(Units[0].Args.ClangFlags);
  if (Fuzzes && End == NoDeadline)
    End = after(5 * 60);
  FunctionChecker Each(Args, Units.front().Args, End);
  if (!Each.namePage())
    return IsError;
  Each.PrintsViolations = true;
  if (limitsWholeRun(Args))
    Each.SecondsPerFunction /= std::clamp<size_t>(All.size(), 1, 3);
  // Without fuzzing, the two kinds of provers share the budget.
  const Clock::time_point Start = Clock::now();
  const bool Shares =
      End != NoDeadline && Args.get(EngineOption.Name) != PreconditionEngine;
  if (Fuzzes
          ? !checkLibrary(Args, Units, All, Each, Start)
          : !Each.prove(Units, All, Shares ? Start + (End - Start) / 2 : End) ||
                !Each.runPortfolio(All, End))
    return statusOfFailure();
  for (const CheckedFunction &F : All)
    if (F.S == IsTrue && F.IsDone && !Args.has("--property"))
      warnUnusedSuppressions(F, Each.Record.Warnings);
  // A file may have been edited in the meantime.
  if (Key && !isOver(End) && Units.size() == Sources.size())
    if (const auto Now = keyOfRun(Args, Sources, End);
        Now && Now->str() == Key->str())
      saveRun(*Key, Each.Record, All);
  return Each.reportResult(All);
}

} // namespace transver
