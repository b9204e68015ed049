//===- Slurm.cpp - Running work units as a Slurm job array ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Slurm.h"
#include "driver/execution/ProgramInputs.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Status.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Terminal.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <thread>

using namespace llvm;

namespace transver {
namespace {

struct SlurmReply {
  bool Succeeded = false;
  std::string Output, Errors;
};

/// Runs a client of Slurm. Unlike runProcess(), works after an interruption.
SlurmReply askSlurm(ArrayRef<StringRef> Command,
                    const TemporaryDirectory &Dir) {
  const ErrorOr<std::string> Program = sys::findProgramByName(Command[0]);
  if (!Program)
    return {false, "", ("'" + Command[0] + "' was not found in PATH").str()};
  const std::string Output = Dir.file("output"), Errors = Dir.file("errors");
  const int Status =
      sys::ExecuteAndWait(*Program, Command, {},
                          {StringRef(), StringRef(Output), StringRef(Errors)});
  const auto Take = [](const std::string &File) {
    const std::string Text = readRegularFile(File);
    (void)sys::fs::remove(File);
    return StringRef(Text).trim().str();
  };
  return {Status == 0, Take(Output), Take(Errors)};
}

size_t maxArraySize(const TemporaryDirectory &Dir) {
  const std::string Config =
      askSlurm({"scontrol", "show", "config"}, Dir).Output;
  size_t Size = 0;
  StringRef(Config)
      .split("\nMaxArraySize")
      .second.ltrim(" =")
      .consumeInteger(10, Size);
  return Size ? Size : 1000;
}

/// Returns a batch script whose \p Tasks tasks take the \p Units in turns.
std::string batchScript(StringRef Dir, ArrayRef<std::string> Units,
                        size_t Tasks) {
  std::string Script = "#!/bin/sh\n#SBATCH --job-name=transver\n#SBATCH "
                       "--output=/dev/null\ncd " +
                       shellWord(realPath(Dir)) + " || exit\ncheck() { " +
                       shellWord(DriverPath) +
                       " check \"$1.work\" >>\"$1.log\" 2>&1; [ $? -lt 3 ] || "
                       "failed=1; }\nfailed=0\ncase $SLURM_ARRAY_TASK_ID in\n";
  for (size_t Task = 0; Task < Tasks; ++Task) {
    Script += utostr(Task) + ")\n";
    for (size_t I = Task; I < Units.size(); I += Tasks)
      Script += "check " + shellWord(sys::path::stem(Units[I])) + "\n";
    Script += ";;\n";
  }
  return Script + "esac\nexit $failed\n";
}

/// Returns true if \p Job has ended, or nothing if Slurm does not answer.
std::optional<bool> hasJobEnded(StringRef Job, const TemporaryDirectory &Dir) {
  const SlurmReply Queue =
      askSlurm({"squeue", "--noheader", "--format=%i", "--jobs", Job}, Dir);
  // Slurm forgets a job some time after its end.
  if (!Queue.Succeeded && !StringRef(Queue.Errors).contains("Invalid job id"))
    return std::nullopt;
  return Queue.Output.empty();
}

} // namespace

std::string logOfWork(StringRef Work) {
  return (Work.rsplit('.').first + ".log").str();
}

bool runJobArray(StringRef Dir, ArrayRef<std::string> Units, unsigned AtOnce,
                 function_ref<size_t()> Poll) {
  TemporaryDirectory Scratch;
  if (!Scratch.createOrReport())
    return false;
  // The user's filters would hide a running job, or show one that has ended.
  for (const char *Filter :
       {"SQUEUE_ACCOUNT", "SQUEUE_NAMES", "SQUEUE_PARTITION", "SQUEUE_QOS",
        "SQUEUE_STATES", "SQUEUE_USERS"})
    unsetenv(Filter);
  const size_t Tasks = std::min(Units.size(), maxArraySize(Scratch));
  const std::string Script = Scratch.file("array.sh"),
                    Range = "--array=0-" + utostr(Tasks - 1) +
                            (AtOnce ? "%" + utostr(AtOnce) : "");
  if (!writeFile(Script, batchScript(Dir, Units, Tasks)) ||
      !all_of(Units,
              [](StringRef Work) { return writeFile(logOfWork(Work), ""); }))
    return false;
  // The tasks inherit the environment, but this directory is local and private.
  const SlurmReply Submission = askSlurm(
      {"env", "-u", "TMPDIR", "sbatch", "--parsable", Range, Script}, Scratch);
  const StringRef Job = StringRef(Submission.Output)
                            .substr(Submission.Output.rfind('\n') + 1)
                            .take_while(isDigit);
  if (!Submission.Succeeded || Job.empty()) {
    for (const std::string &Work : Units)
      (void)sys::fs::remove(logOfWork(Work));
    return reportFailure("cannot submit the job array: " + Submission.Errors);
  }
  errs() << "transver: submitted " << countOf(Units.size(), "unit")
         << " as Slurm job " << Job << '\n';
  constexpr unsigned MaxFailures = 20;
  unsigned Failures = 0;
  std::unique_ptr<Activity> Shown;
  // Ask less and less often, to spare the controller.
  for (double Pause = 0.2; !isOver(Clock::time_point::max());
       Pause = std::min(1.1 * Pause, 10.0)) {
    for (const Clock::time_point Next = after(Pause); !isOver(Next);) {
      Shown = std::make_unique<Activity>("Slurm job " + Job.str(),
                                         utostr(Poll()) + " units to go");
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
    const std::optional<bool> HasEnded = hasJobEnded(Job, Scratch);
    if (HasEnded.value_or(false))
      return true;
    Failures = HasEnded.has_value() ? 0 : Failures + 1;
    if (const OutputScope Printing; Failures == MaxFailures)
      return reportFailure("squeue does not answer, and job " + Job +
                           " may still be running; 'transver check " + Dir +
                           "' reports its results");
  }
  Shown.reset();
  const SlurmReply Canceled = askSlurm({"scancel", Job}, Scratch);
  if (!Canceled.Succeeded)
    errs() << "transver: warning: cannot cancel job " << Job << ": "
           << Canceled.Errors << '\n';
  return true;
}

} // namespace transver
