//===- Work.cpp - Distributing functions over machines --------------------===//

#include "driver/project/Work.h"
#include "driver/project/FunctionChecker.h"
#include "driver/project/Slurm.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/ProgramInputs.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <thread>

using namespace llvm;

namespace transver {
namespace {

constexpr StringLiteral WorkEnd = ".work", AnswerEnd = ".answer",
                        FirstLine = "# Made by transver check --write-work.";

/// The options that are allowed when summarizing a directory of work units
/// (OfSummary) and when checking one work unit (OfMachine), and the options
/// that are not copied into work units (OfChoice).
const StringRef OfSummary[] = {"--json",  "--report", "--sarif",
                               "--junit", "--slurm",  "-j"},
                OfMachine[] = {"--timelimit", "--memlimit", "--clang"},
                OfChoice[] = {"--write-work", "--functions", "--changed-since"};

std::string answerOf(StringRef Work) {
  return (Work.drop_back(WorkEnd.size()) + AnswerEnd).str();
}

/// Returns the files in \p Dir with the extension \p End, sorted.
std::vector<std::string> filesIn(StringRef Dir, StringRef End) {
  std::vector<std::string> Files;
  std::error_code Error;
  for (sys::fs::directory_iterator I(Dir, Error), Last; !Error && I != Last;
       I.increment(Error))
    if (sys::path::extension(I->path()) == End)
      Files.push_back(I->path());
  llvm::sort(Files);
  return Files;
}

/// Returns a file name for \p F that requires no quoting and is not in \p
/// Taken.
std::string nameOfWork(const CheckedFunction &F, StringSet<> &Taken) {
  std::string Name = (sys::path::stem(F.File) + "-" + F.Name).str();
  for (char &C : Name)
    if (!isAlnum(C) && (C != '-' || &C == Name.data()))
      C = '_';
  Name.resize(std::min<size_t>(Name.size(), 200));
  std::string Own = Name;
  // Some file systems are case-insensitive.
  for (unsigned N = 2; !Taken.insert(StringRef(Own).lower()).second; ++N)
    Own = Name + "-" + std::to_string(N);
  return Own + WorkEnd.str();
}

std::string makefile() {
  std::string Driver;
  for (char C : shellWord(DriverPath))
    Driver += C == '$' ? "$$" : C == '#' ? "\\#" : std::string(1, C);
  return (FirstLine + "\nTRANSVER = " + Driver + R"(
summary: $(patsubst %.work,%.answer,$(wildcard *.work))
	@$(TRANSVER) check .
# A violation, or an open question, is an answer, too.
%.answer: %.work
	@$(TRANSVER) check $< >/dev/null; test $$? -lt 3
.PHONY: summary
)")
      .str();
}

/// Returns the BenchExec definition. \p Seconds is each engine's time per
/// function.
std::string benchmark(double Seconds) {
  return formatv(R"(<?xml version="1.0"?>
<!DOCTYPE benchmark PUBLIC "+//IDN sosy-lab.org//DTD BenchExec benchmark 2.3//EN" "https://www.sosy-lab.org/benchexec/benchmark-2.3.dtd">
<benchmark tool="toolinfo.transver" timelimit="{0} s">
  <rundefinition/>
  <tasks><include>*.work</include></tasks>
</benchmark>
)",
                 int64_t(4 * Seconds) + 120);
}

/// Returns the function that the work unit \p Work asks to check. The
/// function's name is empty if \p Work is invalid.
CheckedFunction functionOf(const json::Object &Work) {
  CheckedFunction F;
  F.Name = textsOf(Work, "files").empty() ? "" : textOf(Work, "function");
  F.File = textOf(Work, "file");
  F.Line = numberOf(Work, "line");
  return F;
}

int doWork(const Arguments &Args, const json::Object &Work) {
  SmallString<256> Path(Args.Files[0]);
  (void)sys::fs::make_absolute(Path);
  const CheckedFunction Requested = functionOf(Work);
  const std::string Dir = textOf(Work, "folder");
  if (std::error_code Error = sys::fs::set_current_path(Dir))
    return wrong("cannot change to the project directory '" + Dir +
                 "': " + Error.message());
  Arguments Its = {{},
                   textsOf(Work, "words"),
                   textsOf(Work, "files"),
                   textsOf(Work, "flags")};
  for (const json::Object *Each : objectsOf(Work, "options"))
    Its.Options.emplace_back(textOf(*Each, "name"), textOf(*Each, "value"));
  append_range(Its.Options, Args.Options);
  std::deque<ListedUnit> Units;
  if (!listUnits(Its, Its.Files, 1, Units))
    return IsError;
  // Fail if a file does not compile. Its functions would be replaced by stubs,
  // which could hide violations.
  if (Units.size() < Its.Files.size())
    return wrong("not all files of '" + Args.Files[0] + "' compile");
  std::vector<CheckedFunction> All = functionsOf(Units);
  erase_if(All, [&](const CheckedFunction &F) {
    return F.Name != Requested.Name || F.Unit != &Units.front();
  });
  if (All.empty())
    return wrong("'" + Its.Files[0] + "' no longer defines the function '" +
                 Requested.Name + "'; rerun --write-work");
  const CleanupScope Tidy;
  FunctionChecker Each(Its, Units.front().Args);
  Each.requestAllReports();
  if (!Each.prove(Units, All) || !Each.runPortfolio(All))
    return statusOfFailure();
  const int Status = Each.reportResult(All);
  if (stopSignal())
    return Status; // Without an answer, the unit is run again.
  // Failing to write the answer file is only a warning, because the caller may
  // rely on the standard output alone.
  if (std::error_code Error = writeWholeFile(
          answerOf(Path),
          formatv("{0:2}\n", json::Value(asRecord(All[0]))).str()))
    errs() << "transver: warning: '" << answerOf(Path)
           << "' cannot be written: " << Error.message() << '\n';
  return Status;
}

/// Records in \p F why its unit \p Work has no answer.
void explainMissingAnswer(const std::string &Work, CheckedFunction &F) {
  F.NextStep = "run the unit alone: transver check " + shellWord(Work);
  if (!sys::fs::exists(logOfWork(Work)) && !sys::fs::exists(answerOf(Work)))
    return markUnchecked(F, IsUnknown,
                         "'" + Work + "' has not been checked yet");
  const std::string Log = readRegularFile(logOfWork(Work));
  const StringRef Error =
      StringRef(Log).rsplit("error: ").second.split('\n').first;
  markUnchecked(F, IsError,
                "'" + Work + "' is lost: " +
                    (sys::fs::exists(answerOf(Work)) ? "its result is damaged"
                     : Error.empty()
                         ? "it was submitted, but no result has arrived"
                         : Error.str()));
}

/// Reports the results of the units in \p Dir, after running them with --slurm.
int sumUp(const Arguments &Args, StringRef Dir) {
  FunctionReporter Reporter(Args);
  unsigned AtOnce = 0;
  if (Args.has("-j") && (Args.get("-j").getAsInteger(10, AtOnce) || !AtOnce))
    return wrong("-j must be a positive number, not '" + Args.get("-j") + "'");
  if (!Reporter.namePage())
    return IsError;
  const std::vector<std::string> Units = filesIn(Dir, WorkEnd);
  std::vector<CheckedFunction> All;
  std::map<std::string, size_t> Awaited; // Indices, by the path of the answer.
  for (const std::string &Path : Units) {
    const json::Object Work = objectIn(Path);
    Awaited[answerOf(Path)] = All.size();
    Reporter.SourceRoot = textOf(Work, "folder");
    if (All.emplace_back(functionOf(Work)).Name.empty())
      return wrong("'" + Path + "' is not a work unit written by --write-work");
  }
  // List the directory, because NFS clients remember that a file was missing.
  const auto Collect = [&] {
    for (const std::string &Answer : filesIn(Dir, AnswerEnd)) {
      const auto It = Awaited.find(Answer);
      if (It == Awaited.end() || !readRecord(objectIn(Answer), All[It->second]))
        continue;
      if (All[It->second].S == IsFalse)
        Reporter.print(describeFunction(All[It->second]));
      Awaited.erase(It);
    }
    return Awaited.size();
  };
  Collect();
  if (Args.has(SlurmOption.Name) && !Awaited.empty()) {
    std::vector<std::string> Missing;
    for (const size_t I : make_second_range(Awaited))
      Missing.push_back(Units[I]);
    if (!runJobArray(Dir, Missing, AtOnce, Collect))
      return statusOfFailure();
    Collect();
  }
  for (const size_t I : make_second_range(Awaited))
    explainMissingAnswer(Units[I], All[I]);
  return Reporter.reportResult(All);
}

} // namespace

int writeWork(const Arguments &Args, const std::deque<ListedUnit> &Units,
              ArrayRef<CheckedFunction> All) {
  const std::string Dir = Args.get(WriteWorkOption.Name).str();
  for (StringRef Name : {"--json", "--report", "--sarif", "--junit"})
    if (Args.has(Name) && !Args.has(SlurmOption.Name))
      return wrong(
          "'--write-work' runs no checks and cannot be combined with '" + Name +
          "'");
  std::error_code Error = sys::fs::create_directories(Dir);
  if (Error)
    return wrong("cannot create the directory '" + Dir +
                 "': " + Error.message());
  if (!isWork(Dir) &&
      sys::fs::directory_iterator(Dir, Error) != sys::fs::directory_iterator())
    return wrong("'" + Dir + "' is not empty; specify a new directory");
  // With a time limit of 0, the engine only reports the reachable units.
  std::vector<FunctionAnswer> Reaches;
  for (const CheckedFunction &F : All)
    Reaches.push_back({F.Unit, F.Name, IsUnknown, ""});
  if (canUsePreconditionEngine(Args) && !All.empty() &&
      !runPreconditionEngine(Args, Units, Reaches,
                             {std::thread::hardware_concurrency()}))
    return statusOfFailure();
  // A unit without the files of its callees could hide violations.
  if (stopSignal())
    return wrong("interrupted; no work units were written");
  SmallString<256> Here;
  (void)sys::fs::current_path(Here);
  json::Array Options;
  for (const auto &[Name, Value] : Args.Options)
    if (!is_contained(OfChoice, Name) && !is_contained(OfSummary, Name))
      Options.push_back(json::Object{{"name", Name}, {"value", utf8(Value)}});
  const auto Texts = [](ArrayRef<std::string> Each) {
    return json::Array(map_range(Each, utf8));
  };
  for (StringRef End : {WorkEnd, AnswerEnd, StringLiteral(".log")})
    for (const std::string &Old : filesIn(Dir, End))
      (void)sys::fs::remove(Old);
  double Seconds = 20;
  (void)parseSeconds(Args.get("--timelimit", "20s"), Seconds);
  if (!writeFile(Dir + "/Makefile", makefile()) ||
      !writeFile(Dir + "/benchmark.xml", benchmark(Seconds)))
    return IsError;
  StringSet<> Taken;
  for (const auto &[F, Reach] : zip(All, Reaches)) {
    std::vector<std::string> Files = F.Unit->Args.Files;
    for (const ListedUnit *Other : Reach.Others)
      Files.push_back(Other->Args.Files[0]);
    const json::Value Work = json::Object{
        {"function", utf8(F.Name)},        {"file", utf8(F.File)},
        {"line", int64_t(F.Line)},         {"folder", utf8(Here)},
        {"files", Texts(Files)},           {"options", json::Array(Options)},
        {"words", Texts(Args.PluginArgs)}, {"flags", Texts(Args.ClangFlags)}};
    if (!writeFile(Dir + "/" + nameOfWork(F, Taken),
                   formatv("{0:2}\n", Work).str()))
      return IsError;
  }
  outs() << All.size() << (All.size() == 1 ? " unit" : " units")
         << " of work in " << Dir << '\n';
  outs().flush();
  return Args.has(SlurmOption.Name) ? sumUp(Args, Dir) : 0;
}

bool isWork(StringRef Path) {
  const auto Made = MemoryBuffer::getFile(Path + "/Makefile");
  return Made ? (*Made)->getBuffer().take_front(FirstLine.size()) == FirstLine
              : sys::path::extension(Path) == WorkEnd;
}

int checkWork(const Arguments &Args) {
  if (!hasOneInput(Args, "check"))
    return IsError;
  const bool IsAll = sys::fs::is_directory(Args.Files[0]);
  // Reject most options, because all work units that are summarized together
  // must be checked with the same options.
  for (const auto &[Name, Value] : Args.Options)
    if (IsAll ? !is_contained(OfSummary, Name) : !is_contained(OfMachine, Name))
      return wrong("'" + Name + "' cannot be used with " +
                   (IsAll ? "a directory of work units" : "a work unit") +
                   ", which uses the options given to '--write-work'");
  if (!Args.PluginArgs.empty() || !Args.ClangFlags.empty())
    return wrong("a work unit takes no plugin options or compiler flags");
  if (IsAll) {
    const CleanupScope Tidy;
    return sumUp(Args, Args.Files[0]);
  }
  const json::Object Work = objectIn(Args.Files[0]);
  return functionOf(Work).Name.empty()
             ? wrong("'" + Args.Files[0] +
                     "' is not a work unit written by --write-work")
             : doWork(Args, Work);
}

} // namespace transver
