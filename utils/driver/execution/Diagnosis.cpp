//===- Diagnosis.cpp - Why an input takes long ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Diagnosis.h"
#include "driver/execution/HangDetector.h"
#include "driver/execution/Sandbox.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "runtime/hangs/hangs.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <cmath>
#include <csignal>

using namespace llvm;

namespace transver {

namespace {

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
  // A program that computes reaches its limit on CPU time first.
  const bool IsAsleep = End.Termination == ProcessStatus::How::TimedOut;
  const bool IsStuck = !End.exitedWith(0) && Loop != Replies.rend() &&
                       (Loop->Verdict == HangNoProgress ||
                        (Loop->Verdict == HangWaiting && IsAsleep));
  Diagnosis D = IsStuck
                    ? diagnosisOf(Diagnosis::NoProgress, *Loop)
                    : diagnosisOf(Diagnosis::Slow, findSlowestPlace(Replies));
  D.Outcome = Outcome;
  return D;
}

} // namespace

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

Diagnosis MonitoredProgram::run(const std::string &Input) const {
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
    (void)sys::fs::create_link(realPath(Library),
                               Dir.file("lib/") + sys::path::filename(Library));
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
  return diagnose(std::move(Replies), End,
                  std::chrono::duration<double>(Clock::now() - Start).count());
}

} // namespace transver
