//===- Check.cpp - transver check -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Selects the targets: one program, one function, or the functions of a library,
// of a commit, or of work units.
//
//===----------------------------------------------------------------------===//

#include "driver/check/CheckProgram.h"
#include "driver/check/Publish.h"
#include "driver/check/Validate.h"
#include "driver/commands/Commands.h"
#include "driver/functions/Functions.h"
#include "driver/functions/Loops.h"
#include "driver/functions/OneFunction.h"
#include "driver/functions/Staged.h"
#include "driver/functions/Work.h"
#include "driver/program/TaskFile.h"
#include "driver/report/Reports.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Paths.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

namespace {

int checkAndReport(const CheckRequest &Request) {
  TargetResult Target = targetOf(Request);
  const int Status = checkProgram(Request, Target);
  return Status ? Status : reportTarget(Request, Target);
}

/// Checks a task file's properties, or those given on the command line.
int checkTask(CheckRequest Request) {
  TaskFile Task;
  if (!hasOneInput(Request, "check") || !readTaskFile(Request.Files[0], Task))
    return IsError;
  if (!Task.IsC || Task.Inputs.empty())
    return reportErrorStatus("'" + Task.Path +
                             "' is not a verification task for a C program");
  Request.Files = Task.Inputs;
  if (Task.Is32)
    Request.ClangFlags.insert(Request.ClangFlags.begin(), "-m32");
  Request.Output.UsesCompetitionWords =
      !Request.checksDefaults() || !Task.Properties.empty();
  if (!Request.checksDefaults() || Task.Properties.empty())
    return checkAndReport(Request);

  TargetResult Target = targetOf(Request);
  const Clock::time_point End = Request.deadline();
  size_t Waiting = Task.Properties.size();
  int Error = 0;
  for (const TaskFile::Property &P : Task.Properties) {
    if (stopSignal())
      break;
    Request.Properties = {{P.File}};
    Request.Start = Clock::now();
    Request.Seconds = secondsLeft({End}) / Waiting--;
    // The status line would overwrite an unfinished line.
    outs() << sys::path::filename(P.File)
           << (outs().is_displayed() ? ":\n" : ": ");
    outs().flush();
    TargetResult One;
    Error = std::max(Error, checkProgram(Request, One));
    if ((P.Expected == TaskFile::Verdict::True && One.status() == IsFalse) ||
        (P.Expected == TaskFile::Verdict::False && One.status() == IsTrue))
      outs() << "  the task expects " << toStringRef(One.status() == IsFalse)
             << '\n';
    append_range(Target.Properties, One.Properties);
  }
  return Error ? Error : reportTarget(Request, Target);
}

/// Reports an error and returns false if options do not fit together.
bool checkCombination(const Arguments &Args) {
  const bool IsWork = any_of(Args.Files, isWork),
             IsSummary = IsWork && sys::fs::is_directory(Args.Files[0]);
  if (Args.UsesSlurm && Args.WorkDir.empty() && !IsWork)
    return reportFailure(
        "'--slurm' needs '--write-work DIR', or such a directory");
  if (Args.RequiresCoverage && Args.ChangedSince.empty())
    return reportFailure("'--require-coverage' needs '--changed-since'");
  if (Args.WritesBaseline && Args.BaselineFile == "no")
    return reportFailure("'--write-baseline' needs a file, not 'no'");
  for (const std::string &Name : make_first_range(Args.Options)) {
    const auto IsAmong = [&](StringRef Names) {
      return is_contained(split(Names, " "), Name);
    };
    const bool IsReport = IsAmong("--json --sarif --junit --report");
    if (Args.IsStaged &&
        (IsReport ||
         IsAmong("--entry --changed-since --part --witness --write-test")))
      return reportFailure("'--staged' cannot be combined with '" + Name + "'");
    if (Args.WritesBaseline && IsAmong("--staged --changed-since"))
      return reportFailure("'--write-baseline' checks the whole project, and "
                           "cannot be combined with '" +
                           Name + "'");
    if (IsAmong("--baseline --write-baseline --require-coverage") &&
        (Args.hasEntry() || !Args.WorkDir.empty()))
      return reportFailure("'" + Name + "' cannot be combined with '" +
                           (Args.hasEntry() ? "--entry'" : "--write-work'"));
    if (IsReport && !Args.WorkDir.empty() && !Args.UsesSlurm)
      return reportFailure(
          "'--write-work' runs no checks and cannot be combined with '" + Name +
          "'");
    // Units that are summarized together must answer the same question.
    if (IsWork && !(IsSummary ? IsReport || IsAmong("--slurm -j --list")
                              : IsAmong("--timelimit --memlimit --clang")))
      return reportFailure(
          "'" + Name + "' cannot be used with " +
          (IsSummary ? "a directory of work units" : "a work unit") +
          ", which uses the options given to '--write-work'");
  }
  return true;
}

int checkConfiguration(CheckRequest Request) {
  TemporaryDirectory Preprocessed;
  if (Request.hasEntry() && Request.WitnessToValidate.empty())
    if (const std::optional<int> Status = checkEntry(Request, Preprocessed))
      return *Status;
  if (!useCompileCommands(Request) || !checkInputFiles(Request))
    return IsError;
  if (Request.Files.empty())
    return reportErrorStatus("no input file, see 'transver check --help'");
  if (!Request.WitnessToValidate.empty())
    return validate(Request);
  return isTaskFile(Request.Files[0]) ? checkTask(Request)
                                      : checkAndReport(Request);
}

int checkInput(CheckRequest Request) {
  for (const std::string &Dir : Request.CorpusDirs)
    if (!sys::fs::is_directory(Dir))
      return reportErrorStatus("'" + Dir + "' is not a directory");
  if (!EngineSelection(Request).checkWords() || diagnoseUnusableEngine(Request))
    return IsError;
  enableImplementation(Request);
  if (Request.IsStaged)
    return checkStaged(Request);
  if (any_of(Request.Files, isWork))
    return checkWork(Request);
  std::vector<std::string> Files = Request.Files;
  if (!filesOfBuild(Request, Files))
    return IsError;
  if (Request.ChecksFunctions || !Request.ChangedSince.empty() ||
      !Request.WorkDir.empty() || Request.WritesBaseline ||
      !Request.BaselineFile.empty() ||
      (!Request.hasEntry() &&
       (Request.Files.empty() || isLibrary(Request, Files))))
    return checkFunctions(Request);

  if (!Request.Output.Test.empty() &&
      !checkWritable(
          pathOfProperty(Request, Request.Output.Test, "PROPERTY", "c")))
    return IsError;
  size_t Count = 1;
  if (Compilation Trial = Request;
      !Request.hasEntry() || Request.Files.size() == 1)
    if (!useCompileCommands(Trial, &Count))
      return IsError;
  int Status = IsTrue;
  while ((Status == IsTrue || Status == IsUnknown) &&
         Request.Configuration++ < Count) {
    if (Count > 1)
      outs() << "configuration " << Request.Configuration << " of " << Count
             << ":\n";
    Request.Output.HasOpenResult = Status == IsUnknown;
    if (const int Own = checkConfiguration(Request); Own != IsTrue)
      Status = Own;
  }
  return Status;
}

int check(const Arguments &Args) {
  if (!checkCombination(Args) || !checkNoStreams(Args) ||
      !checkOutputPaths(Args))
    return IsError;
  const StatusLine Progress;
  const bool HasSpace = TemporaryDirectory().createOrReport();
  const int Status = HasSpace ? checkInput(Args) : IsError;
  outs().flush();
  if (Status >= IsError || stopSignal() || hasFilledDisk())
    reportFailedRun(Args);
  return stopSignal() ? 128 + stopSignal() : Status;
}

constexpr OptionSection CheckSections[] = {
    {"what to check",
     "--property --automaton -p --entry --changed-since --staged"},
    {"as a required check", "--baseline --write-baseline --require-coverage"},
    {"limits", "--timelimit --memlimit -j --max-runs --max-unwind "
               "--max-refinements --seed"},
    {"reports", "--list --report --json --sarif --junit --write-test"},
    {"assumptions", "--malloc --models --input-size --preconditions --strict"},
    {"the meaning of properties",
     "--function --label --stack-limit --abort --environment --fairness "
     "--library --threads --skip"},
    {"engines and their hints",
     "--engine --engine-command --cross-check --corpus --invariant "
     "--ranking-function --candidates --plugin-arg --clang"},
    {"competitions and clusters",
     "--witness --validate --part --write-work --slurm"}};

} // namespace

int runWorker(StringRef RequestFile, StringRef ResultFile) {
  const auto Request = deserialize<CheckRequest>(readRegularFile(RequestFile));
  if (!Request || Request->Files.empty())
    return reportErrorStatus("'" + RequestFile + "' is not a request");
  TargetResult Target;
  if (const int Status = checkProgram(*Request, Target))
    return Status;
  return writeFile(ResultFile, serialize(Target)) ? 0 : IsError;
}

const CommandInfo CheckCommand = {
    "check",
    "[--property NAME | --automaton FILE]... [OPTION]... FILE... [-- "
    "CLANG-FLAG...]",
    "Checks a program or library. A property is proved, violated or unknown.\n"
    "Without a property, checks the defaults that 'transver automata' lists.\n"
    "The exit status is 0, 1 or 2; 3 and more mean an error.",
    ForCheck | ForProgram,
    /*ForwardsPluginArgs=*/false,
    check,
    IsError,
    describeEngines,
    CheckSections};

} // namespace transver
