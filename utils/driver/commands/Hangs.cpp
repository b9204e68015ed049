//===- Hangs.cpp - transver hangs -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Runs a monitored program on inputs that have timed out. Instead of printing
// reports, its monitor writes each reply of the hang analyzer to a file.
//
//===----------------------------------------------------------------------===//

#include "driver/commands/Commands.h"
#include "driver/execution/Diagnosis.h"
#include "driver/execution/HangDetector.h"
#include "driver/execution/Sandbox.h"
#include "driver/support/Paths.h"
#include "driver/support/Status.h"
#include "driver/support/Terminal.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

constexpr const char *DiagnosisNames[] = {"infinite", "no progress seen",
                                          "stack overflow", "slow", "fast"};

Status printGroups(ArrayRef<std::string> Inputs, ArrayRef<Diagnosis> Results) {
  std::map<std::pair<Diagnosis::Kind, std::string>, std::vector<size_t>> Groups;
  size_t Counts[std::size(DiagnosisNames)] = {};
  for (size_t I = 0; I < Results.size(); ++I)
    if (Results[I].K != Diagnosis::Failed) {
      Groups[{Results[I].K, Results[I].Location}].push_back(I);
      ++Counts[Results[I].K];
    }
  for (const auto &[Key, Members] : Groups) {
    const Diagnosis &First = Results[Members[0]];
    outs() << DiagnosisNames[First.K] << (First.Location.empty() ? "" : ": ")
           << First.Location << "\n  " << First.Message << '\n'
           << First.Details << "  inputs:\n";
    for (const size_t I : Members)
      outs() << "    " << Inputs[I]
             << (Results[I].Outcome.empty() ? ""
                                            : " (" + Results[I].Outcome + ")")
             << '\n';
    outs() << '\n';
  }
  ListSeparator Comma;
  for (size_t K = 0; K < std::size(Counts); ++K)
    if (Counts[K] || (K != Diagnosis::Overflow && K != Diagnosis::Fast))
      outs() << Comma << Counts[K] << ' ' << DiagnosisNames[K];
  outs() << '\n';
  return Counts[Diagnosis::Infinite] ? IsFalse
         : Counts[Diagnosis::NoProgress] || Counts[Diagnosis::Overflow]
             ? IsUnknown
             : IsTrue;
}

int sortTimeouts(const Arguments &Args) {
  if (Args.Files.size() < 2)
    return reportErrorStatus(
        "expected a program and its inputs, see 'transver hangs --help'");
  if (!hasHangDetector())
    return reportErrorStatus("the hang detector needs x86-64 Linux");
  const CleanupScope Cleanup;
  if (!getSandboxError().empty())
    return reportErrorStatus(getSandboxError());
  MonitoredProgram Program = {realPath(Args.Files[0]), Args.ClangFlags, {}};
  Program.Seconds = Args.Seconds.value_or(5);
  if (!sys::fs::can_execute(Program.Path))
    return reportErrorStatus("'" + Args.Files[0] + "' is not an executable");
  if (Program.Arguments.empty())
    Program.Arguments = {"@@"};
  Program.Libraries = sharedLibrariesOf(Program.Path);

  std::vector<std::string> Inputs;
  for (const std::string &Path : drop_begin(Args.Files))
    if (sys::fs::is_directory(Path))
      copy_if(listDirectory(Path), std::back_inserter(Inputs),
              [](StringRef File) { return sys::fs::is_regular_file(File); });
    else if (sys::fs::is_regular_file(Path))
      Inputs.push_back(Path);
    else
      return reportErrorStatus("'" + Path +
                               "' is neither a file nor a directory");
  if (Inputs.empty())
    return reportErrorStatus("there are no inputs in '" + Args.Files[1] + "'");

  std::vector<Diagnosis> Results(Inputs.size());
  std::atomic<const Diagnosis *> Failure = nullptr;
  inParallel(Inputs.size(), Args.Jobs.value_or(1), [&](size_t I) {
    const Activity Running(Inputs[I], "running");
    if (Failure)
      return;
    if (Diagnosis D = Program.run(Inputs[I]);
        !stopSignal() && (Results[I] = std::move(D)).K == Diagnosis::Failed)
      Failure = &Results[I];
  });
  const Status Verdict =
      Failure == Results.data() ? IsError : printGroups(Inputs, Results);
  return Failure        ? reportErrorStatus(Failure.load()->Message)
         : stopSignal() ? 128 + stopSignal()
                        : Verdict;
}

} // namespace

const CommandInfo HangsCommand = {
    "hangs",
    "[OPTION]... PROGRAM DIR|FILE... [-- ARGUMENT...]",
    "Tells infinite loops from slow inputs. PROGRAM, which may be a fuzz "
    "target, "
    "must be built by 'transver-cc --property termination'. It gets each input "
    "as its standard input, and in place of the argument @@, which is the "
    "default. The exit status is 1 if an input is infinite, 2 if one may be, "
    "and "
    "3 after an error.",
    ForHangs,
    /*ForwardsPluginArgs=*/false,
    sortTimeouts,
    IsError};

} // namespace transver
