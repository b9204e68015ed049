//===- Hangs.cpp - transver hangs -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Runs a monitored program on inputs that have timed out. Instead of printing
// reports, its monitor writes each reply of the hang analyzer to a file.
//
//===----------------------------------------------------------------------===//

#include "runtime/hangs/hangs.h"
#include "driver/commands/Commands.h"
#include "driver/execution/HangDetector.h"
#include "driver/execution/Sandbox.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Status.h"
#include "driver/support/Terminal.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/Path.h"
#include <cmath>
#include <csignal>

using namespace llvm;

namespace transver {
namespace {

/// Why one input takes long.
struct Diagnosis {
  enum Kind { Infinite, NoProgress, Overflow, Slow, Fast, Failed } K = Failed;
  std::string Location, Message, Details;
  std::string Outcome = {}; ///< How the execution has ended, if that matters.
};

constexpr const char *DiagnosisNames[] = {"infinite", "no progress seen",
                                          "stack overflow", "slow", "fast"};

/// Returns the program's shared libraries. The dynamic linker lists them
/// without running any of their code.
std::vector<std::string> sharedLibrariesOf(const std::string &Program) {
  TemporaryDirectory Dir;
  std::vector<std::string> Paths;
  if (Dir.create())
    return Paths;
  runProcess({"/lib64/ld-linux-x86-64.so.2", "--list", Program}, "",
             Dir.file("log"), {after(10)});
  const std::string Log = readRegularFile(Dir.file("log"));
  for (const StringRef Line : split(Log, "\n"))
    if (SmallString<128> Path = Line.split("=> ").second.rsplit(" (").first;
        sys::fs::exists(Path) &&
        !StringRef(realPath(Path)).consume_front("/usr/"))
      Paths.emplace_back(Path);
  return Paths;
}

Diagnosis diagnosisOf(Diagnosis::Kind K, const HangReply &Reply) {
  const auto Text = [](const auto &Array) {
    return std::string(Array, strnlen(Array, sizeof Array));
  };
  return {K, Text(Reply.Location), Text(Reply.Message), Text(Reply.Details)};
}

/// Returns the innermost loop that accounts for much of the time, or else the
/// most frequent sample. \p Replies must not be empty.
const HangReply &findSlowestPlace(ArrayRef<HangReply> Replies) {
  uint64_t Longest = 0;
  StringMap<unsigned> Counts;
  for (const HangReply &R : Replies) {
    Longest = std::max(Longest, R.Age);
    ++Counts[diagnosisOf(Diagnosis::Slow, R).Location];
  }
  // There is one sample for each second.
  Longest = std::max<uint64_t>(
      Longest, 500000 * count_if(Replies, [](const auto &R) { return !R.SP; }));
  const auto Rank = [&](const HangReply &R) {
    const bool IsLong = R.SP && 3 * R.Age > Longest;
    return std::tuple(R.Verdict != HangWaiting, IsLong, IsLong ? ~R.SP : 0,
                      Counts[diagnosisOf(Diagnosis::Slow, R).Location], &R);
  };
  return *std::max_element(
      Replies.begin(), Replies.end(),
      [&](const auto &A, const auto &B) { return Rank(A) < Rank(B); });
}

Diagnosis diagnose(std::vector<HangReply> Replies, const ProcessStatus &End,
                   double Seconds) {
  erase_if(Replies, [](const HangReply &R) { return !*R.Message; });
  // The sandbox turns a signal into an exit status.
  const bool IsCutOff =
      End.Termination == ProcessStatus::How::TimedOut ||
      End.exitedWith(128 + SIGKILL) ||
      (End.Termination == ProcessStatus::How::Killed && End.Status == SIGKILL);
  const std::string Outcome =
      (IsCutOff ? "stopped after " : "ends after ") + seconds(Seconds) +
      " of wall time" +
      (IsCutOff || End.exitedWith(0) ? "" : ", " + describe(End));
  if (Replies.empty())
    return {IsCutOff ? Diagnosis::NoProgress : Diagnosis::Fast, "",
            IsCutOff ? "the program waits, or runs in uninstrumented code"
                     : "no loop runs long",
            "", Outcome};
  if (const HangReply &Last = Replies.back(); Last.Verdict >= HangInfinite)
    return diagnosisOf(Last.Verdict == HangInfinite        ? Diagnosis::Infinite
                       : Last.Verdict == HangDeepRecursion ? Diagnosis::Overflow
                                                           : Diagnosis::Failed,
                       Last);
  const auto Loop = find_if(reverse(Replies), [](const HangReply &R) {
    return R.SP && R.Verdict != HangUndecided;
  });
  const bool IsStuck = !End.exitedWith(0) && Loop != Replies.rend() &&
                       Loop->Verdict == HangNoProgress;
  Diagnosis D = IsStuck
                    ? diagnosisOf(Diagnosis::NoProgress, *Loop)
                    : diagnosisOf(Diagnosis::Slow, findSlowestPlace(Replies));
  D.Outcome = Outcome;
  return D;
}

struct MonitoredProgram {
  std::string Path;
  std::vector<std::string> Arguments, Libraries;
  double Seconds = 0;

  Diagnosis run(const std::string &Input) const {
    TemporaryDirectory Dir;
    const auto Fail = [](const Twine &Why) {
      return Diagnosis{Diagnosis::Failed, "", Why.str(), ""};
    };
    std::error_code Error = Dir.create();
    // A program may look at the extension.
    const std::string Copy =
        Dir.file(("input" + sys::path::extension(Input)).str());
    if (Error || (Error = sys::fs::copy_file(Input, Copy)) ||
        (Error = sys::fs::create_directory(Dir.file("out"))) ||
        (Error = sys::fs::create_directory(Dir.file("lib"))))
      return Fail("cannot copy '" + Input + "': " + Error.message());
    Shown Files = {Dir.path(), Dir.file("out")};
    Files.ReadOnly = {Path};
    for (const std::string &Library : Libraries) {
      Files.ReadOnly.push_back(realPath(Library));
      (void)sys::fs::create_link(
          realPath(Library), Dir.file("lib/") + sys::path::filename(Library));
    }
    std::vector<std::string> Command = {
        "/bin/sh", "-c",
        "ulimit -c 0; ulimit -t " + utostr(std::ceil(Seconds)) +
            "; exec \"$@\" <\"$0\" >/dev/null 2>&1",
        Copy, Path};
    for (std::string Argument : Arguments) {
      if (const size_t At = Argument.find("@@"); At != std::string::npos)
        Argument.replace(At, 2, Copy);
      else if (sys::fs::is_regular_file(Argument))
        Files.ReadOnly.push_back(Argument = realPath(Argument));
      Command.push_back(Argument);
    }
    const std::vector<std::string> Environment = {
        "TRANSVER_OPTIONS=replies=" + Dir.file("out/replies") +
            ":analyzer=" + realPath(hangAnalyzerPath()),
        "LD_LIBRARY_PATH=" + Dir.file("lib"), "ASAN_OPTIONS=detect_leaks=0"};
    const Clock::time_point Start = Clock::now();
    const Limits Within = {after(4 * Seconds + 5)};
    const ProcessStatus End =
        isSandboxOff()
            ? runProcess(Command, "", Dir.file("log"), Within, Environment)
            : runProcess(inSandbox(Command, Environment, Files), "",
                         Dir.file("log"), Within);
    const std::string Bytes = readRegularFile(Dir.file("out/replies"));
    std::vector<HangReply> Replies(Bytes.size() / sizeof(HangReply));
    if (Replies.empty())
      return Fail("'" + Path + "' does not start, or has no hang monitor (" +
                  describe(End) +
                  "); build it with CC=\"transver-cc --property termination\"");
    memcpy(Replies.data(), Bytes.data(), Replies.size() * sizeof(HangReply));
    return diagnose(
        std::move(Replies), End,
        std::chrono::duration<double>(Clock::now() - Start).count());
  }
};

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
