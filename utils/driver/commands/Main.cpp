//===- Main.cpp - The command transver ------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// transver COMMAND [OPTION]... FILE [-- CLANG-FLAG...]
//
// Each command is a file of its own; the plugin does the work.
//
//===----------------------------------------------------------------------===//

#include "driver/commands/Commands.h"
#include "driver/commands/Manual.h"
#include "driver/execution/Sandbox.h"
#include "driver/functions/FunctionChecker.h"
#include "driver/portfolio/EngineSelection.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "shared/OutputFiles.h"
#include "transver/Config.h"
#include "transver/Revision.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;
using namespace transver;

/// Those from `tasks` on are listed as commands for research.
static const CommandInfo *const Commands[] = {
    &CheckCommand,    &TransformCommand, &HangsCommand,  &HarnessCommand,
    &AutomataCommand, &TasksCommand,     &ReduceCommand, &ConditionCommand,
    &ChainCommand,    &JoinCommand,      &DumpCFACommand};

static void printVersion() {
  outs() << "transver " TRANSVER_VERSION " for clang " TRANSVER_CLANG_VERSION
            "\ncommit: " TRANSVER_REVISION "\nsandbox: "
         << describeSandbox() << '\n';
  std::map<std::string, std::vector<StringRef>> ByPath;
  if (sys::fs::can_execute(besideDriver("transver-loop-prover")))
    ByPath["built in"].push_back(LoopProverName);
  for (const Engine *E : allEngines()) {
    const std::string Path = E->locate();
    ByPath[Path.empty()     ? "not installed"
           : Path[0] == '/' ? Path
                            : "built in"]
        .push_back(E->name());
  }
  outs() << "engines:\n";
  for (const auto &[Path, Names] : ByPath)
    outs() << "  " << join(Names, ", ") << ": " << Path << '\n';
}

static bool isOnUnusableDisk(StringRef Path) {
  const std::error_code Cause = errorToErrorCode(
      handleErrors(OutputFiles().add(Path, "\n"), [](const StringError &E) {
        return E.convertToErrorCode() == inconvertibleErrorCode()
                   ? Error::success()
                   : errorCodeToError(E.convertToErrorCode());
      }));
  return Cause == std::errc::no_space_on_device ||
         Cause == std::errc::read_only_file_system || Cause.value() == EDQUOT;
}

static int runCommand(const CommandInfo &Command, Arguments &Args) {
  if (!parseRequest(Command, Args) || !protectUsersFiles(Args))
    return Command.ErrorStatus;
  // `check` and `harness` read the compilation database themselves, to
  // process each input file with that file's flags.
  if (Command.Groups & ForProgram && &Command != &CheckCommand &&
      &Command != &HarnessCommand &&
      (!useCompileCommands(Args) || !checkInputFiles(Args)))
    return Command.ErrorStatus;
  const int Status = Command.Run(Args);
  // The plugin has given the cause, but Clang has only one status for all errors.
  const StringRef Output = Args.get("-o");
  return Status == 1 && Command.ErrorStatus == 1 && !Output.empty() &&
                 isOnUnusableDisk(Output)
             ? IsError
             : Status;
}

static int run(int Count, const char **Argv) {
  ArrayRef<const char *> AllArgs(Argv, Count);
  if (Count < 2) {
    printCommands(Commands, errs());
    return IsError;
  }
  StringRef Name = Argv[1];
  if (Name == "--help" || Name == "--help-all" || Name == "-h") {
    printCommands(Commands, outs());
    return 0;
  }
  if (Name == "--version") {
    printVersion();
    return 0;
  }
  // Hidden options for the build, child processes and shell completion.
  if (Name == "--manual" && Count == 3)
    return printManual(Argv[2], Commands);
  if (Name == WorkerCommand && Count == 4)
    return runWorker(Argv[2], Argv[3]);
  if (Name == "--complete") {
    complete(AllArgs.drop_front(2), Commands);
    return 0;
  }
  std::vector<std::string> Known;
  for (const CommandInfo *Command : Commands) {
    if (Name == Command->Name) {
      Arguments Args;
      switch (parseArguments(*Command, AllArgs.drop_front(2), Args)) {
      case Parsed::Help:
        printShortHelp(*Command);
        return 0;
      case Parsed::HelpAll:
        printFullHelp(*Command);
        return 0;
      case Parsed::Error:
        return Command->ErrorStatus;
      case Parsed::Arguments:
        return runCommand(*Command, Args);
      }
    }
    Known.push_back(Command->Name);
  }
  return reportErrorStatus("unknown command '" + Name + "'; the commands are " +
                           listOf(Known));
}

int main(int Count, const char **Argv) {
  DriverPath = sys::fs::getMainExecutable(
      Argv[0], reinterpret_cast<void *>(&printCommands));
  int Status = run(Count, Argv);
  outs().flush();
  // The reader of a pipe may stop at the first violation.
  if (outs().has_error() && outs().error() != std::errc::broken_pipe)
    Status = reportErrorStatus("cannot write to the standard output: " +
                               outs().error().message());
  if (hasFilledDisk())
    Status = reportErrorStatus(
        "no space left on the device of the temporary files; set TMPDIR");
  outs().clear_error();
  errs().clear_error();
  return Status;
}
