//===- Work.cpp - Distributing a project over machines --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Work.h"
#include "driver/functions/Fuzz.h"
#include "driver/functions/Linkage.h"
#include "driver/functions/Slurm.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

constexpr StringLiteral WorkEnd = ".work", AnswerEnd = ".answer",
                        FirstLine = "# Made by transver check --write-work.";

struct WorkUnit {
  CheckRequest Request;
  std::vector<Compilation> Sources; ///< The first defines the functions.
  std::string Directory;            ///< The paths are relative to this.
  std::vector<TargetResult> Functions;
  TRANSVER_FIELDS(Request, Sources, Directory, Functions)
};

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

/// Returns a file name for \p U that requires no quoting and is not in \p
/// Taken.
std::string nameOfWork(const ListedUnit &U, StringSet<> &Taken) {
  std::string Name = sys::path::stem(U.Source.Files[0]).str();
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

/// Returns the BenchExec definition. \p Seconds is the time limit of a unit.
std::string benchmark(double Seconds) {
  return formatv(R"(<?xml version="1.0"?>
<!DOCTYPE benchmark PUBLIC "+//IDN sosy-lab.org//DTD BenchExec benchmark 2.3//EN" "https://www.sosy-lab.org/benchexec/benchmark-2.3.dtd">
<benchmark tool="toolinfo.transver" timelimit="{0} s">
  <rundefinition/>
  <tasks><include>*.work</include></tasks>
</benchmark>
)",
                 int64_t(2 * Seconds) + 120);
}

/// Returns nothing after reporting an error.
std::optional<WorkUnit> readWork(const std::string &Path) {
  auto Work = deserialize<WorkUnit>(readRegularFile(realPath(Path)));
  if (Work && !Work->Sources.empty() &&
      all_of(Work->Sources,
             [](const Compilation &C) { return C.Files.size() == 1; }))
    return Work;
  fail("'" + Path + "' is not a work unit written by --write-work");
  return std::nullopt;
}

int doWork(const CheckRequest &Request, WorkUnit Work) {
  SmallString<256> Path(Request.Files[0]);
  (void)sys::fs::make_absolute(Path);
  const std::string &Dir = Work.Directory;
  if (std::error_code Error = sys::fs::set_current_path(Dir))
    return reportErrorStatus("cannot change to the project directory '" + Dir +
                             "': " + Error.message());
  CheckRequest Its = Work.Request;
  Its.Seconds = Request.Seconds.value_or(
      Its.Seconds.value_or(CheckRequest::LibrarySeconds));
  Its.Memory = Request.Memory ? Request.Memory : Its.Memory;
  Its.Clang = Request.Clang.empty() ? Its.Clang : Request.Clang;
  // The summary may be requested in any format.
  Its.Output.NeedsPages = Its.Output.NeedsSteps = true;
  std::deque<ListedUnit> Units;
  for (Compilation &Source : Work.Sources)
    Source.Clang = Its.Clang;
  if (!listUnits(Work.Sources, Its.jobs(), /*Complains=*/true, Units))
    return IsError;
  // Fail if a file does not compile. Its functions would be replaced by stubs,
  // which could hide violations.
  if (Units.size() < Work.Sources.size())
    return reportErrorStatus("not all files of '" + Request.Files[0] +
                             "' compile");
  const std::vector<CheckedFunction> Defined = functionsOf(Units);
  std::vector<CheckedFunction> All;
  for (const TargetResult &Requested : Work.Functions) {
    const auto Found = find_if(Defined, [&](const CheckedFunction &F) {
      return F.Name == Requested.Name && F.Unit == &Units.front();
    });
    if (Found == Defined.end())
      return reportErrorStatus("'" + Work.Sources[0].Files[0] +
                               "' no longer defines the function '" +
                               Requested.Name + "'; rerun --write-work");
    All.push_back(*Found);
  }
  const CleanupScope Tidy;
  FunctionQuery Query = {Its, Units, All,
                         planLibrary({All.size(), All.size()}, *Its.Seconds,
                                     Clock::now(), Its.deadline())};
  if (!runFunctionEngines(Query, {runLoopProver, runProvers}))
    return statusOfFailure();
  Its.Output = {};
  Its.Output.ListsFunctions = true;
  FunctionPrinter Printer;
  const std::vector<TargetResult> Results(All.begin(), All.end());
  const int Status = reportFunctions(Its, Results, Printer);
  if (stopSignal())
    return Status; // Without an answer, the unit is run again.
  // Failing to write the answer file is only a warning, because the caller may
  // rely on the standard output alone.
  if (std::error_code Error =
          writeWholeFile(answerOf(Path), serialize(Results)))
    errs() << "transver: warning: '" << answerOf(Path)
           << "' cannot be written: " << Error.message() << '\n';
  return Status;
}

/// Records in \p F why its unit \p Work has no answer.
void explainMissingAnswer(const std::string &Work, TargetResult &F) {
  const bool IsDamaged = sys::fs::exists(answerOf(Work)),
             IsLost = IsDamaged || sys::fs::exists(logOfWork(Work));
  // The error may also be one of Slurm or of the shell.
  const std::string Log = readRegularFile(logOfWork(Work));
  const StringRef Error =
      StringRef(Log).rsplit("error: ").second.split('\n').first;
  const std::string Cause = IsDamaged ? "its result is damaged"
                            : Error.empty()
                                ? "it was submitted, but no result has arrived"
                                : Error.str();
  F.setUnknown(
      UnknownReason::NotChecked,
      "'" + Work +
          (IsLost ? "' is lost: " + Cause : "' has not been checked yet"),
      "run the unit alone: transver check " + shellWord(Work));
  if (IsLost)
    F.Properties[0].S = IsError;
}

/// Reports the results of the units in \p Dir, after running them with --slurm.
int sumUp(CheckRequest Request, StringRef Dir) {
  FunctionPrinter Printer;
  const std::vector<std::string> Units = filesIn(Dir, WorkEnd);
  std::vector<std::vector<TargetResult>> ByUnit;
  std::map<std::string, size_t> Awaited; // Indices, by the path of the answer.
  std::string SourceRoot;
  for (const std::string &Path : Units) {
    const std::optional<WorkUnit> Work = readWork(Path);
    if (!Work)
      return IsError;
    Awaited[answerOf(Path)] = ByUnit.size();
    ByUnit.push_back(Work->Functions);
    SourceRoot = Work->Directory;
    Request.Output.ListsFunctions |= !fuzzesLibraries(Work->Request);
    Request.specification() = Work->Request.specification();
  }
  // List the directory, because NFS clients remember that a file was missing.
  const auto Collect = [&] {
    for (const std::string &Answer : filesIn(Dir, AnswerEnd)) {
      const auto It = Awaited.find(Answer);
      if (It == Awaited.end())
        continue;
      const auto Results =
          deserialize<std::vector<TargetResult>>(readRegularFile(Answer));
      std::vector<TargetResult> &Own = ByUnit[It->second];
      if (!Results ||
          !std::equal(Own.begin(), Own.end(), Results->begin(), Results->end(),
                      [](const TargetResult &A, const TargetResult &B) {
                        return A.Name == B.Name;
                      }))
        continue;
      for (const TargetResult &F : Own = *Results)
        if (F.status() == IsFalse)
          Printer.print(F);
      Awaited.erase(It);
    }
    return Awaited.size();
  };
  Collect();
  if (Request.UsesSlurm && !Awaited.empty()) {
    std::vector<std::string> Missing;
    for (const size_t I : make_second_range(Awaited))
      Missing.push_back(Units[I]);
    if (!runJobArray(Dir, Missing, Request.Jobs.value_or(0), Collect))
      return statusOfFailure();
    Collect();
  }
  for (const size_t I : make_second_range(Awaited))
    for (TargetResult &F : ByUnit[I])
      explainMissingAnswer(Units[I], F);
  std::vector<TargetResult> All;
  for (const std::vector<TargetResult> &Own : ByUnit)
    append_range(All, Own);
  return reportFunctions(Request, All, Printer, SourceRoot);
}

} // namespace

int writeWork(const CheckRequest &Request, const std::deque<ListedUnit> &Units,
              ArrayRef<CheckedFunction> All) {
  const std::string Dir = Request.WorkDir;
  std::error_code Error = sys::fs::create_directories(Dir);
  if (Error)
    return reportErrorStatus("cannot create the directory '" + Dir +
                             "': " + Error.message());
  if (!isWork(Dir) &&
      sys::fs::directory_iterator(Dir, Error) != sys::fs::directory_iterator())
    return reportErrorStatus("'" + Dir +
                             "' is not empty; specify a new directory");
  // A unit without the files of its callees could hide violations.
  if (stopSignal())
    return reportErrorStatus("interrupted; no work units were written");
  SmallString<256> Here;
  (void)sys::fs::current_path(Here);
  for (StringRef End : {WorkEnd, AnswerEnd, StringLiteral(".log")})
    for (const std::string &Old : filesIn(Dir, End))
      (void)sys::fs::remove(Old);
  if (!writeFile(Dir + "/Makefile", makefile()) ||
      !writeFile(Dir + "/benchmark.xml", benchmark(Request.Seconds.value_or(
                                             CheckRequest::LibrarySeconds))))
    return IsError;
  StringSet<> Taken;
  const Linkage Linked(Units);
  for (const ListedUnit &U : Units) {
    WorkUnit Work = {Request, {U.Source}, Here.str().str(), {}};
    Work.Request.source() = U.Source;
    Work.Request.Jobs.reset();
    Work.Request.Output.Test.clear();
    std::set<const ListedUnit *> Seen;
    for (const CheckedFunction &F : All) {
      if (F.Unit != &U)
        continue;
      Work.Functions.push_back(F);
      for (const ListedUnit *Other : Linked.reachedBy(F).Others)
        if (Seen.insert(Other).second)
          Work.Sources.push_back(Other->Source);
    }
    if (!Work.Functions.empty() &&
        !writeFile(Dir + "/" + nameOfWork(U, Taken), serialize(Work)))
      return IsError;
  }
  outs() << countOf(Taken.size(), "unit") << " of work in " << Dir << '\n';
  outs().flush();
  return Request.UsesSlurm ? sumUp(Request, Dir) : 0;
}

bool isWork(StringRef Path) {
  const auto Made = MemoryBuffer::getFile(Path + "/Makefile");
  return Made ? (*Made)->getBuffer().take_front(FirstLine.size()) == FirstLine
              : sys::path::extension(Path) == WorkEnd;
}

int checkWork(const CheckRequest &Request) {
  if (!hasOneInput(Request, "check"))
    return IsError;
  if (!Request.PluginArgs.empty() || !Request.ClangFlags.empty())
    return reportErrorStatus(
        "a work unit takes no plugin options or compiler flags");
  if (sys::fs::is_directory(Request.Files[0])) {
    const CleanupScope Tidy;
    return sumUp(Request, Request.Files[0]);
  }
  const std::optional<WorkUnit> Work = readWork(Request.Files[0]);
  return Work ? doWork(Request, *Work) : IsError;
}

} // namespace transver
