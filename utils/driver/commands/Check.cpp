//===- Check.cpp - transver check -----------------------------------------===//
//
// Selects the mode of the command: one program, a task file, the functions of
// a project, or the validation of a witness.
//
//===----------------------------------------------------------------------===//

#include "driver/commands/CheckAll.h"
#include "driver/commands/CheckOptions.h"
#include "driver/commands/Commands.h"
#include "driver/commands/Output.h"
#include "driver/commands/Validate.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/program/TaskFile.h"
#include "driver/project/CandidateBugs.h"
#include "driver/project/Changed.h"
#include "driver/project/Functions.h"
#include "driver/project/LibraryCheck.h"
#include "driver/project/Modular.h"
#include "driver/project/OneFunction.h"
#include "driver/project/PluginOptions.h"
#include "driver/project/Preconditions.h"
#include "driver/project/ProofCache.h"
#include "driver/project/Staged.h"
#include "driver/project/Work.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/OpenChecks.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Samples.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

/// Decides the properties \p Names together, within the time limit. Returns 0,
/// or an exit status after an error.
int decideProperty(const Arguments &Args, const CheckOptions &W,
                   ArrayRef<std::string> Names, const TemporaryDirectory &Dir,
                   InstrumentedProgram &P, Verdict &V) {
  const TimeLimitScope Limit(W.End);
  ProofCache Cache(Args, W);
  if (std::optional<Verdict> Known = Cache.lookup(V.Property)) {
    V = std::move(*Known);
    return 0;
  }
  if (int Status = checkQuery(Args, W, W.Limits.until(W.End), Dir, P, V))
    return Status;
  if (V.S == IsTrue && W.CrossChecks)
    if (std::optional<Verdict> Found =
            crossCheck(ProgramOptions(Args), P, Names, W.End)) {
      Found->ReportFile = V.ReportFile;
      V = std::move(*Found);
    }
  // Without time left, the tests of the proof may have been cut short.
  if (V.S == IsTrue && secondsLeft({W.End}) > 0) {
    Cache.insert(V);
    Cache.save();
  }
  if (V.S != IsUnknown)
    return 0;
  V.ReportFile = W.ReportFile;
  V.NextStep = suggestNextStep(Args, P, V);
  if (!missingProverHint(Args).empty())
    V.Notes.push_back(missingProverHint(Args));
  return 0;
}

int checkProgram(const Arguments &Args, std::vector<QueryResult> &All) {
  InstrumentedProgram P;
  CheckOptions W;
  std::vector<std::string> Names;
  if (!buildPluginOptions(Args, P.PluginArgs, Names) ||
      !parseCheckOptions(Args, W))
    return IsError;
  if (Args.has("--report") &&
      !readReportOption(
          Args.get("--report"),
          (sys::path::stem(Args.Files[0]) + "." + join(Names, ".")).str(),
          W.ReportFile))
    return IsError;
  const CleanupScope Tidy;
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return IsError;
  Verdict V;
  V.Property = join(Names, "+");
  if (int Status = decideProperty(Args, W, Names, Dir, P, V))
    return Status;
  const int Status = reportResult(Args, P, Dir, V);
  All.push_back({std::move(Names), std::move(V)});
  return Status;
}

/// Checks a task file's properties, or those given on the command line.
int checkTask(const Arguments &Args, std::vector<QueryResult> &All) {
  TaskFile Task;
  if (!readTaskFile(Args.Files[0], Task))
    return IsError;
  if (!Task.IsC || Task.Inputs.empty())
    return wrong("'" + Task.Path +
                 "' is not a verification task for a C program");
  Arguments Each = Args;
  Each.Files = Task.Inputs;
  if (Task.Is32)
    Each.ClangFlags.insert(Each.ClangFlags.begin(), "-m32");
  if (Args.has("--property") || Args.has("--automaton"))
    return checkProgram(Each, All);
  if (Task.Properties.empty())
    return checkAll(Each, All);
  // Combine exit statuses by severity: error, violation, unknown, true.
  int Worst = IsTrue;
  auto Rank = [](int Status) {
    return Status >= IsError     ? 3
           : Status == IsFalse   ? 2
           : Status == IsUnknown ? 1
                                 : 0;
  };
  for (const TaskFile::Property &P : Task.Properties) {
    Arguments One = Each;
    One.Options.emplace_back("--property", P.File);
    // The status line would overwrite an unfinished line.
    outs() << sys::path::filename(P.File)
           << (outs().is_displayed() ? ":\n" : ": ");
    outs().flush();
    int Status = checkProgram(One, All);
    if ((P.Expected == TaskFile::Verdict::True && Status == IsFalse) ||
        (P.Expected == TaskFile::Verdict::False && Status == IsTrue))
      outs() << "  the task expects " << (Status == IsFalse ? "true" : "false")
             << '\n';
    if (Rank(Status) > Rank(Worst))
      Worst = Status;
    if (stopSignal())
      return Status;
  }
  return Worst;
}

int checkInput(const Arguments &Given) {
  if (!checkPreconditionsOption(Given))
    return IsError;
  for (const std::string &Dir : corpusOptions(Given))
    if (!sys::fs::is_directory(Dir))
      return wrong("'" + Dir + "' is not a directory");
  Arguments Args = Given;
  enableImplementation(Args);
  const bool IsOfOne = Args.has(EntryOption.Name);
  if (Args.has(SlurmOption.Name) && !Args.has(WriteWorkOption.Name) &&
      none_of(Args.Files, isWork))
    return wrong("'--slurm' needs '--write-work DIR', or such a directory");
  if (Args.has(StagedOption.Name))
    return checkStaged(Args);
  if (any_of(Args.Files, isWork))
    return checkWork(Args);
  if (Args.has(FunctionsOption.Name) || Args.has(ChangedOption.Name) ||
      Args.has(WriteWorkOption.Name) ||
      (!IsOfOne && Args.has("-p") && Args.Files.empty()))
    return checkFunctions(Args);
  TemporaryDirectory Preprocessed;
  if (IsOfOne && !Args.has("--validate"))
    if (const std::optional<int> Status = checkEntry(Args, Preprocessed))
      return *Status;
  std::vector<std::string> Files = Args.Files;
  if (!filesOfBuild(Args, Files))
    return IsError;
  if (!IsOfOne && !Files.empty() && isLibrary(Args, Files))
    return checkFunctions(Args);
  if (!useCompileCommands(Args) || !checkInputFiles(Args))
    return IsError;
  if (Args.Files.empty())
    return wrong("no input file, see 'transver check --help'");
  if (Args.has("--validate"))
    return validate(Args);
  std::vector<QueryResult> All;
  int Status = IsError;
  if (!isTaskFile(Args.Files[0]))
    Status = Args.has("--property") || Args.has("--automaton")
                 ? checkProgram(Args, All)
                 : checkAll(Args, All);
  else if (hasOneInput(Args, "check"))
    Status = checkTask(Args, All);
  return Status >= IsError || writeResults(Args, All) ? Status : IsError;
}

int check(const Arguments &Args) {
  const StatusLine Progress;
  const int Status = checkInput(Args);
  outs().flush();
  // The reader of a pipe may stop at the first violation.
  if (outs().error() == std::errc::broken_pipe)
    outs().clear_error();
  return stopSignal() ? 128 + stopSignal() : Status;
}

std::vector<std::pair<std::string, std::string>> listEngines() {
  std::vector<std::pair<std::string, std::string>> Rows;
  for (const Engine *E : allEngines())
    Rows.emplace_back(E->name().str(), E->description().str());
  // The precondition engine is not in allEngines(), because it checks functions
  // modularly, outside the portfolio.
  Rows.emplace_back(PreconditionEngine.str(),
                    "precondition inference, for --entry and --functions");
  return Rows;
}

} // namespace

const CommandInfo CheckCommand = {
    "check",
    "[--property NAME | --automaton FILE]... [OPTION]... FILE... [-- "
    "CLANG-FLAG...]",
    "Checks whether FILE satisfies the property: true, false(NAME) or "
    "unknown.\n"
    "Without a property, checks the defaults that 'transver automata' lists.\n"
    "The exit status is 0, 1 or 2; 3 and more mean an error.",
    ForCheck | ForWeaving | ForProgram,
    /*ForwardsPluginArgs=*/true,
    check,
    IsError,
    listEngines};

} // namespace transver
