//===- Functions.cpp - Checking each function of a project ----------------===//

#include "driver/project/Functions.h"
#include "driver/portfolio/EngineSelection.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Verdict.h"
#include "driver/program/ExcludedExecutions.h"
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
#include "driver/report/MergeReports.h"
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
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/xxhash.h"
#include <deque>
#include <mutex>
#include <set>
#include <thread>

using namespace llvm;

namespace transver {
namespace {

/// The options that concern the whole run, and are not passed on to the process
/// that checks one function.
const StringRef OfAll[] = {
    "--functions",    "-p",      "-j",       ChangedOption.Name, "--json",
    "--sarif",        "--junit", "--report", "--witness",        "--write-test",
    StagedOption.Name};

/// Each option that requests a report, with the name of the file to which the
/// check of a single function writes that report.
const std::pair<StringRef, StringRef> OwnFiles[] = {{"--sarif", "found.sarif"},
                                                    {"--junit", "tests.xml"},
                                                    {"--report", "page.html"}};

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

/// Returns the cache directory, or an empty string if there is none.
std::string answerCacheDirectory() {
  SmallString<256> Dir;
  if (const char *Cache = getenv("XDG_CACHE_HOME"); Cache && *Cache)
    Dir = Cache;
  else if (!sys::path::home_directory(Dir))
    return "";
  else
    sys::path::append(Dir, ".cache");
  sys::path::append(Dir, "transver", "functions");
  return sys::fs::create_directories(Dir) ? "" : Dir.str().str();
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
void warnUnusedSuppressions(const CheckedFunction &F) {
  for (const json::Object *Rule : objectsOf(*F.Listed, "ignores"))
    if (const unsigned Line = numberOf(*Rule, "line");
        Line && !is_contained(F.Ignored, Line))
      errs() << F.File << ':' << Line
             << ": warning: this suppression matches no check\n";
}

} // namespace

FunctionChecker::FunctionChecker(const Arguments &Args, const Arguments &First)
    : Args(Args) {
  // The cache key covers the options and the TransVer binaries.
  std::string Of;
  for (const auto &[Name, Value] :
       withoutPreconditionEngine(Args, HasOthers).Options)
    if (!is_contained(OfAll, Name)) {
      Options.push_back(Name);
      if (!Value.empty())
        Options.push_back(Value);
    }
  if (!Args.has("--timelimit"))
    Options.insert(Options.end(), {"--timelimit", "20s"});
  for (const std::string &Arg : Args.PluginArgs)
    Options.push_back("--" + Arg);
  std::string Plugin;
  (void)findPlugin(Plugin);
  for (const std::string &Program : {Plugin, DriverPath})
    if (sys::fs::file_status Status; !sys::fs::status(Program, Status))
      Of += std::to_string(Status.getSize()) + " " +
            std::to_string(
                Status.getLastModificationTime().time_since_epoch().count()) +
            " ";
  // The cache key also covers the installed engines and the availability of
  // the sandbox.
  Of += getSandboxError();
  for (const Engine *E : allEngines())
    Of += E->locate();
  std::vector<std::string> PluginArgs = Options;
  (void)addProjectOptions(First, PluginArgs);
  Same = utohexstr(xxHash64(Of + join(PluginArgs, " ")));
  CacheDir = answerCacheDirectory();
  // Cached results contain file names relative to the current directory.
  SmallString<128> Dir;
  (void)sys::fs::current_path(Dir);
  Here = utohexstr(xxHash64(Dir));
  for (const auto &Each : OwnFiles)
    if (Args.has(Each.first))
      Wanted.push_back(Each);
}

bool FunctionChecker::namePage() {
  const StringRef Stem = Args.Files.size() == 1 && !isWork(Args.Files[0])
                             ? sys::path::stem(Args.Files[0])
                             : "functions";
  return !Args.has("--report") ||
         readReportOption(Args.get("--report"), Stem, Page);
}

const TemporaryDirectory *FunctionChecker::createDirectory() {
  TemporaryDirectory &Dir = Directories.emplace_back();
  return Dir.createOrReport() ? &Dir : nullptr;
}

double FunctionChecker::secondsPerFunction() const {
  double Seconds = 20;
  (void)parseSeconds(Args.get("--timelimit", "20s"), Seconds);
  return Seconds;
}

void FunctionChecker::check(CheckedFunction &F, StringRef Dir,
                            Clock::time_point Deadline) {
  // Do not cache results that depend on other translation units, because the
  // cache key covers only the unit that defines the function. Nor does it cover
  // the user's automata, or the macros and headers that they refer to.
  const bool IsKept =
      !CacheDir.empty() && F.Others.empty() && !Args.has("--automaton");
  // A cached result stays valid when a function moves within its file, unless
  // the result mentions line numbers. The key of such a result includes the
  // positions of all reachable functions.
  std::string Places;
  for (const auto &[File, Part] : F.Reaches)
    Places += File + ":" + std::to_string(Part.First) + " ";
  // F.Key covers neither whether F is public nor its stated preconditions.
  const std::string Contract = (F.Listed->get("conventions") ? "public;" : "") +
                               join(textsOf(*F.Listed, "requires"), ";");
  const std::string Stem =
                        CacheDir + "/" + F.Key + "-" +
                        utohexstr(xxHash64(
                            Same + Contract +
                            join(semanticFlags(F.Unit->Args.ClangFlags), " "))),
                    At = Stem + "-" + utohexstr(xxHash64(Places));
  std::vector<std::string> Known = {Stem + ".json", At + ".json"};
  if (!Wanted.empty()) {
    F.Files = IsKept ? At + "-" + Here : (Dir + "/files").str();
    Known = {F.Files + "/answer.json"};
  }
  for (const std::string &Each : Known)
    if (IsKept && readAnswer(objectIn(Each), F))
      return;
  const double Left =
      std::chrono::duration<double>(Deadline - Clock::now()).count();
  if (Left < 0.1) {
    F.Description = "not checked: the time limit was reached";
    return;
  }
  const std::string Answer = (Dir + "/" + F.Name + ".json").str();
  std::vector<std::string> Command = {DriverPath, "check", "--json", Answer};
  if (!F.isMain())
    Command.insert(Command.end(), {"--entry", F.Name});
  Command.insert(Command.end(), Options.begin(), Options.end());
  const bool IsShortened = Left < secondsPerFunction();
  if (IsShortened)
    Command.insert(Command.end(), {"--timelimit", std::to_string(Left)});
  if (!Wanted.empty())
    (void)sys::fs::create_directories(F.Files);
  for (const auto &[Option, Name] : Wanted)
    Command.insert(Command.end(), {Option.str(), F.Files + "/" + Name.str()});
  const std::vector<std::string> Files = filesOfProgram(*F.Unit, F.Others, Dir);
  if (Files.empty())
    return;
  append_range(Command, Files);
  if (!F.Unit->Args.ClangFlags.empty())
    Command.push_back("--");
  Command.insert(Command.end(), F.Unit->Args.ClangFlags.begin(),
                 F.Unit->Args.ClangFlags.end());
  const std::string Log = (Dir + "/" + F.Name + ".log").str();
  // The child process enforces its own time limit, and needs a moment to
  // report.
  const ProcessStatus E =
      runProcess(Command, "", Log,
                 Limits{after(std::min(3600.0, Left + 2)), 0, nullptr, 0},
                 {std::string(SkipPreconditionEngine) + "=1"});
  if (!readAnswer(objectIn(Answer), F)) {
    auto Buffer = MemoryBuffer::getFile(Log);
    const StringRef Error = "error: ";
    F.Description =
        Buffer
            ? (*Buffer)->getBuffer().split(Error).second.split('\n').first.str()
            : "";
    if (F.Description.empty())
      F.Description = describe(E);
    return;
  }
  const bool HasLines =
      F.S == IsFalse || F.IsCandidateBug || !F.Preconditions.empty();
  auto Text = MemoryBuffer::getFile(Answer);
  if (!IsKept || !Text || (IsShortened && F.S == IsUnknown))
    return;
  (void)writeWholeFile((HasLines ? At : Stem) + ".json", (*Text)->getBuffer());
  // Write answer.json last, because its presence marks the other cached files
  // as complete.
  if (!Wanted.empty())
    (void)writeWholeFile(F.Files + "/answer.json", (*Text)->getBuffer());
}

/// Returns the name of each function in \p All whose check wrote the report
/// file \p Name, together with the contents of that file.
std::vector<Written> FunctionChecker::written(ArrayRef<CheckedFunction> All,
                                              StringRef Name) const {
  std::vector<Written> Result = Findings.lookup(Name);
  for (const CheckedFunction &F : All)
    if (auto Buffer = MemoryBuffer::getFile(F.Files + "/" + Name))
      Result.emplace_back(F.Name, (*Buffer)->getBuffer().str());
  return Result;
}

/// Copies the HTML reports of the violations of \p F next to the index page. \p
/// Taken holds the names already in use.
json::Array FunctionChecker::pagesOf(const CheckedFunction &F,
                                     std::set<std::string> &Taken) const {
  json::Array Pages;
  std::vector<std::string> Files;
  std::error_code Error;
  for (sys::fs::directory_iterator I(F.Files, Error), End;
       F.S == IsFalse && !Error && I != End; I.increment(Error))
    if (sys::path::extension(I->path()) == ".html")
      Files.push_back(I->path());
  llvm::sort(Files);
  const std::string Dir = (sys::path::stem(Page) + "-functions").str();
  for (const std::string &File : Files) {
    // The file is named `page.html` or `page.PROPERTY.html`.
    StringRef Property = sys::path::stem(File);
    Property = Property.split('.').second;
    std::string Name = F.Name + (Property.empty() ? "" : "." + Property.str());
    while (!Taken.insert(Name).second)
      Name += "-" + std::to_string(F.Line);
    SmallString<128> To(sys::path::parent_path(Page));
    sys::path::append(To, Dir);
    (void)sys::fs::create_directories(To);
    sys::path::append(To, Name + ".html");
    if (!sys::fs::copy_file(File, To))
      Pages.push_back(
          json::Object{{"name", Property.empty() ? "steps" : Property.str()},
                       {"href", Dir + "/" + Name + ".html"}});
  }
  return Pages;
}

/// Writes the requested reports on all functions.
bool FunctionChecker::writeFiles(ArrayRef<CheckedFunction> All) const {
  std::vector<Written> Logs = written(All, "found.sarif");
  // Write an empty SARIF log if no function produced one, for example because
  // no function changed.
  if (Logs.empty())
    Logs.emplace_back("", asSARIF(Args, {}));
  if (Args.has("--sarif") && !writeFile(Args.get("--sarif"), joinSARIF(Logs)))
    return false;
  if (Args.has("--junit") &&
      !writeFile(Args.get("--junit"), joinJUnit(written(All, "tests.xml"))))
    return false;
  json::Array Known;
  std::set<std::string> Taken;
  for (const CheckedFunction &F : All) {
    json::Object O = asJSON(F);
    if (!Page.empty())
      O["pages"] = pagesOf(F, Taken);
    Known.push_back(std::move(O));
  }
  if (Args.has("--json") &&
      !writeFile(Args.get("--json"),
                 formatv("{0:2}\n", json::Value(json::Array(Known))).str()))
    return false;
  return Page.empty() ||
         writeFile(Page, writeIndexPage(std::move(Known), Args.Files));
}

void FunctionChecker::showProgress(size_t Done, size_t Of) const {
  if (errs().is_displayed())
    errs() << '\r' << Done << " of " << Of << " functions"
           << (Done == Of ? "\r                              \r" : "");
}

bool FunctionChecker::prove(const std::deque<ListedUnit> &Units,
                            MutableArrayRef<CheckedFunction> All,
                            Clock::time_point Deadline) {
  if (!canUsePreconditionEngine(Args) || All.empty())
    return true;
  const TemporaryDirectory *Dir = createDirectory();
  if (!Dir)
    return false;
  unsigned Jobs;
  std::vector<FunctionAnswer> Answers;
  for (const CheckedFunction &F : All)
    Answers.push_back({F.Unit, F.Name, IsUnknown, ""});
  if (!readJobs(Args, std::thread::hardware_concurrency(), Jobs) ||
      !runPreconditionEngine(
          Args, Units, Answers, Jobs, secondsPerFunction(), CacheDir,
          [&](size_t Done) { showProgress(Done, All.size()); }, Deadline))
    return false;
  showProgress(All.size(), All.size());
  for (size_t I = 0; I < All.size(); ++I) {
    const FunctionAnswer &A = Answers[I];
    CheckedFunction &F = All[I];
    F.S = A.S;
    F.Description = A.Description;
    F.Preconditions = join(A.Preconditions, "; ");
    F.Assumes = A.Assumes;
    F.Ignored = A.Ignored;
    F.Seconds = A.Seconds;
    F.Others = A.Others;
    F.IsCandidateBug = A.IsCandidateBug;
    const bool IsLeft = A.S == IsUnknown || (F.isMain() && A.S == IsTrue &&
                                             !A.Preconditions.empty());
    const bool IsSeenWhole = all_of(A.Others, [&](const ListedUnit *U) {
      return F.isMain() && U->Args.ClangFlags == F.Unit->Args.ClangFlags;
    });
    // Only the portfolio can execute code for another target.
    const bool IsForPortfolio = (IsSeenWhole && !A.IsCandidateBug) ||
                                isCrossCompiled(F.Unit->Args.ClangFlags);
    F.IsDone = !IsLeft || !IsForPortfolio || !HasOthers ||
               (A.MayBreakConvention && !F.isMain()) ||
               !textOf(F.Unit->List, "stated").empty();
    if (const StringRef Tests = Args.get(WriteTestOption.Name);
        !Tests.empty() && A.S == IsFalse) {
      const std::string Path =
          (Tests + "/" + sys::path::stem(F.File) + "-" + F.Name + ".c").str();
      (void)sys::fs::create_directories(Tests);
      if (!writeFile(Path, testOf(A, Path)))
        return false;
    }
    if (Wanted.empty())
      continue;
    F.Files = Dir->file("files-" + std::to_string(I));
    (void)sys::fs::create_directory(F.Files);
    Arguments Own = F.Unit->Args;
    erase_if(Own.Options,
             [](const auto &O) { return is_contained(OfAll, O.first); });
    Own.Options.emplace_back(EntryOption.Name, F.Name);
    for (const auto &[Option, Name] : Wanted)
      if (Option != "--report" || A.S == IsFalse)
        Own.Options.emplace_back(Option, F.Files + "/" + Name.str());
    if (!reportAnswer(Own, A, /*Prints=*/false))
      return false;
  }
  return true;
}

bool FunctionChecker::runPortfolio(MutableArrayRef<CheckedFunction> All,
                                   Clock::time_point Deadline) {
  const TemporaryDirectory *Dir = createDirectory();
  // By default, run half as many jobs as there are cores, because each run of
  // the portfolio uses several processes.
  unsigned Jobs;
  if (!Dir || !readJobs(Args, std::thread::hardware_concurrency() / 2, Jobs))
    return false;
  std::vector<CheckedFunction *> Open;
  for (CheckedFunction &F : All)
    if (!F.IsDone)
      Open.push_back(&F);
  // The deadline may cut the list short. Start with the application rather than
  // its libraries, and with the functions that have a suspected violation.
  const auto Rank = [](const CheckedFunction *F) {
    return std::tuple(!F->Unit->function("main"),
                      !StringRef(F->Description).contains("possible violation"),
                      F);
  };
  llvm::sort(Open, [&](auto *A, auto *B) { return Rank(A) < Rank(B); });
  std::mutex Lock;
  size_t Done = 0;
  inParallel(Open.size(), Jobs, [&](size_t I) {
    const std::string Own = Dir->file(std::to_string(I));
    (void)sys::fs::create_directory(Own);
    CheckedFunction F = *Open[I];
    F.Description.clear();
    F.Assumes.clear();
    F.S = IsUnknown;
    check(F, Own, Deadline);
    // If the portfolio cannot decide either, keep the earlier result of the
    // `preconditions` engine, whose explanation is more specific.
    if (F.S != IsUnknown || F.IsCandidateBug ||
        (Open[I]->S == IsUnknown && Open[I]->Description.empty()))
      *Open[I] = std::move(F);
    const std::lock_guard<std::mutex> Held(Lock);
    showProgress(++Done, Open.size());
  });
  // Without this warning, users in containers would silently get no findings.
  if (any_of(All,
             [](const CheckedFunction &F) {
               return F.S == IsUnknown || !F.IsDone;
             }) &&
      !getSandboxError().empty())
    errs() << "transver: warning: " << getSandboxError() << '\n';
  return !stopSignal();
}

void FunctionChecker::addFinding(const Arguments &Unit, StringRef Function,
                                 const Result &Finding) {
  Findings["found.sarif"].emplace_back(Function, asSARIF(Unit, Finding));
  if (Finding.V->Confirmed)
    Findings["tests.xml"].emplace_back(Function, asJUnit(Unit, Finding));
}

int FunctionChecker::reportResult(std::vector<CheckedFunction> &All) const {
  // List the functions with violations first.
  std::vector<CheckedFunction> Sorted;
  for (Status S : {IsFalse, IsUnknown, IsTrue})
    for (CheckedFunction &F : All)
      if (F.S == S)
        Sorted.push_back(std::move(F));
  All = std::move(Sorted);
  unsigned Count[3] = {0, 0, 0};
  size_t Ignored = 0;
  for (const CheckedFunction &F : All) {
    ++Count[F.S];
    printFunction(F);
    Ignored += F.Ignored.size();
  }
  if (Count[IsTrue])
    outs() << describeFunctionProofs(!Args.has("--property") &&
                                     !Args.has("--automaton"))
           << '\n';
  if (Count[IsTrue] && All[0].Unit &&
      isBareMetal(targetOfFlags(All[0].Unit->Args.ClangFlags)))
    outs() << BareMetalAssumption << '\n';
  outs() << All.size() << (All.size() == 1 ? " function: " : " functions: ")
         << Count[IsTrue] << " proved, " << Count[IsFalse]
         << " with violations, ";
  const size_t Tested = count_if(All, [](const CheckedFunction &F) {
    return F.S == IsUnknown && F.CoveredPercent > 0u;
  });
  if (All.empty() || !All[0].CoveredPercent)
    outs() << Count[IsUnknown] << " open\n";
  else
    outs() << Tested << " only tested, " << Count[IsUnknown] - Tested
           << " never reached\n";
  if (Ignored)
    outs() << ignoredText(Ignored) << '\n';
  if (!writeFiles(All))
    return IsError;
  if (!Page.empty() && Page != "-")
    outs() << "report: " << Page << '\n';
  return Count[IsFalse] ? IsFalse : Count[IsUnknown] ? IsUnknown : IsTrue;
}

int reportFunctions(const Arguments &Args, std::vector<CheckedFunction> &All) {
  FunctionChecker Each(Args);
  return Each.namePage() ? Each.reportResult(All) : IsError;
}

int statusOfFailure() { return stopSignal() ? 128 + stopSignal() : IsError; }

bool decideFunctions(const Arguments &Args, const std::deque<ListedUnit> &Units,
                     MutableArrayRef<CheckedFunction> All,
                     Clock::time_point Deadline) {
  FunctionChecker Each(Args, Units.front().Args);
  return Each.prove(Units, All, Deadline) && Each.runPortfolio(All, Deadline);
}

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
  std::deque<ListedUnit> Units;
  return listUnits(Args, Files, 1, Units) && Units.size() == Files.size() &&
         none_of(functionsOf(Units),
                 [](const CheckedFunction &F) { return F.Name == "main"; });
}

int checkFunctions(const Arguments &Args) {
  const Clock::time_point Start = Clock::now();
  std::deque<ListedUnit> Units;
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
  if (diagnoseUnusableEngine(Args) ||
      !listUnits(Args, Files, std::thread::hardware_concurrency(), Units))
    return IsError;
  std::vector<CheckedFunction> All = functionsOf(Units);
  if (Args.has(ChangedOption.Name)) {
    Changes Changed;
    if (!changedSince(Args.get(ChangedOption.Name), Files[0], Changed))
      return IsError;
    keepChanged(All, Changed);
  }
  const CleanupScope Tidy;
  if (Args.has(WriteWorkOption.Name))
    return writeWork(Args, Units, All);
  FunctionChecker Each(Args, Units.front().Args);
  if (!Each.namePage())
    return IsError;
  // Without fuzzing, the two kinds of provers share the budget.
  double Budget = 0;
  if (Args.has(BudgetOption.Name) &&
      !parseSeconds(Args.get(BudgetOption.Name), Budget))
    return wrong("--budget must be a time such as 30s or 5m, not '" +
                 Args.get(BudgetOption.Name) + "'");
  const Clock::time_point End =
      Budget ? Start + std::chrono::milliseconds(int64_t(1000 * Budget))
             : NoDeadline;
  if (fuzzesLibraries(Args) && !isCrossCompiled(Units[0].Args.ClangFlags)
          ? !checkLibrary(Args, Units, All, Each, Start)
          : !Each.prove(Units, All, Budget ? Start + (End - Start) / 2 : End) ||
                !Each.runPortfolio(All, End))
    return statusOfFailure();
  for (const CheckedFunction &F : All)
    if (F.S == IsTrue && F.IsDone && !Args.has("--property"))
      warnUnusedSuppressions(F);
  return Each.reportResult(All);
}

} // namespace transver
