//===- Session.cpp - Running the commands of an engine --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/Session.h"
#include "driver/adapters/EngineError.h"
#include "driver/adapters/Native.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Cache.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Target.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <set>
#include <unistd.h>

using namespace llvm;

namespace transver {

Session::Session(const Task &T, const Session &Outer, double Seconds)
    : Session(T, Outer.Dir, Outer.Within) {
  Within.Deadline = std::min(Within.Deadline, after(Seconds));
}

ProcessStatus Session::run(ArrayRef<std::string> Command,
                           ArrayRef<std::string> Environment, double Seconds) {
  // Cap the nice value: at a very low priority, a testing engine would never
  // finish compiling a large program.
  Limits L = Within;
  L.Nice = std::min(L.Nice, 3);
  return runWithin(Command, Environment, L, Seconds);
}

ProcessStatus Session::runHere(ArrayRef<std::string> Command,
                               uint64_t DefaultMemory) {
  Limits L = Within;
  if (!L.Memory)
    L.Memory = DefaultMemory;
  return runWithin(Command, {}, L, 0, /*IsHere=*/true);
}

ProcessStatus Session::make(ArrayRef<std::string> Command, bool IsHere) {
  const auto Option = std::find(Command.rbegin(), Command.rend(), "-o");
  assert(Option != Command.rend() && Option != Command.rbegin() &&
         "no output file");
  const std::string &Output = *std::prev(Option), Stamp = Output + ".made";
  CacheKey Key("make");
  for (const std::string &Word : Command)
    Key.add(Word).add(Word == Output || &Word == Command.begin()
                          ? ""
                          : readRegularFile(Word));
  if (readRegularFile(Stamp) == Key.str())
    return {ProcessStatus::How::Exited, 0, {}};
  (void)sys::fs::remove(Stamp);
  const ProcessStatus E = IsHere ? runHere(Command) : run(Command);
  if (E.exitedWith(0))
    (void)writeWholeFile(Stamp, Key.str());
  return E;
}

ProcessStatus Session::runProgram(ArrayRef<std::string> Command,
                                  ArrayRef<std::string> Environment,
                                  double Seconds, bool HasShadow) {
  ProcessStatus E;
  E.Reason = getSandboxError();
  if (!E.Reason.empty())
    return E;
  Limits L = Within;
  if (HasShadow)
    L.Memory = 0;
  else if (!L.Memory)
    L.Memory = static_cast<uint64_t>(sysconf(_SC_PHYS_PAGES)) *
               static_cast<uint64_t>(sysconf(_SC_PAGESIZE)) / 2;
  std::vector<std::string> Emulated = {findEmulator(T)};
  if (!Emulated[0].empty() && Command[0] != "/bin/sh") {
    append_range(Emulated, Command);
    Command = Emulated;
    // QEMU reserves the address space of a 32-bit target.
    if (L.Memory)
      L.Memory += uint64_t(5) << 30;
  }
  if (isSandboxOff())
    return runWithin(Command, Environment, L, Seconds);
  // Also lower the priority of the sandbox's process session. Linux divides CPU
  // time among sessions regardless of their processes' nice values (sched(7),
  // "autogroup").
  std::vector<std::string> Inside;
  if (L.Nice)
    Inside = {"/bin/sh", "-c",
              "(for i in 1 2; do sleep 1; echo " + itostr(L.Nice / 2) +
                  " >/proc/self/autogroup; done &) 2>/dev/null; exec \"$@\"",
              "sh"};
  append_range(Inside, Command);
  E = runWithin(inSandbox(Inside, Environment, {Dir, written("")}), {}, L,
                Seconds);
  // The sandbox reports a signal as a shell does, as 128 plus its number.
  if (E.Termination == ProcessStatus::How::Exited && E.Status > 128) {
    E.Termination = ProcessStatus::How::Killed;
    E.Status -= 128;
  }
  return E;
}

std::string Session::written(StringRef Name) const {
  (void)sys::fs::create_directory(file("written"));
  return file("written") + (Name.empty() ? "" : "/") + Name.str();
}

ProcessStatus Session::runWithin(ArrayRef<std::string> Command,
                                 ArrayRef<std::string> Environment, Limits L,
                                 double Seconds, bool IsHere) {
  L.Latest = L.Deadline;
  if (Seconds > 0)
    L.Deadline = std::min(
        L.Deadline, Clock::now() + std::chrono::milliseconds(
                                       static_cast<long long>(Seconds * 1000)));
  std::string Printed = file("log");
  ProcessStatus E =
      runProcess(Command, IsHere ? "" : Dir, Printed, L, Environment);
  Log = readTrustedFile(Printed);
  return Last = E;
}

StringRef Session::lastLine() const {
  StringRef Rest = StringRef(Log).rtrim();
  size_t Break = Rest.rfind('\n');
  return Break == StringRef::npos ? Rest : Rest.substr(Break + 1);
}

std::string Session::file(StringRef Name) const {
  SmallString<128> Path(Dir);
  sys::path::append(Path, Name);
  return Path.str().str();
}

bool Session::write(StringRef Name, StringRef Text, Answer &Failure) {
  std::error_code Error = writeWholeFile(file(Name), Text);
  if (Error)
    Failure =
        Answer::failed("cannot write '" + file(Name) + "': " + Error.message());
  return !Error;
}

bool Session::compile(StringRef Compiler, ArrayRef<std::string> Before,
                      ArrayRef<std::string> After, StringRef Output,
                      Answer &Failure) {
  const bool IsOnHost = isCrossCompiled(T.Flags) && findEmulator(T).empty();
  const auto Refuse = [&](const std::string &Reason) {
    Failure =
        Answer::unknown("the program needs its own target to run: " + Reason);
    return false;
  };
  if (IsOnHost && !findTargetDependence(T).empty())
    return Refuse(findTargetDependence(T));
  std::vector<std::string> Command = {Compiler.str(), "-w"};
  Command.insert(Command.end(), Before.begin(), Before.end());
  append_range(Command, programFlags(T));
  const ArrayRef<std::string> Native = nativeFlags();
  Command.insert(Command.end(), Native.begin(), Native.end());
  Command.insert(Command.end(), After.begin(), After.end());
  if (is_contained(After, sanitizerFlags(Sanitize::Addresses)[0]))
    Command.push_back(ignoreListFlag(T.RuntimeDir + "/common/unchecked.txt",
                                     /*FromCoverage=*/false));
  Command.insert(Command.end(),
                 {"-x", "c", "-c", T.Program, "-o", file(Output)});
  ProcessStatus E = make(Command);
  if (!E.exitedWith(0))
    Failure = ended("the compiler", E);
  else if (IsOnHost)
    if (const std::string Name = findUnportableExternal(file(Output));
        !Name.empty())
      return Refuse("it uses '" + Name + "'");
  return E.exitedWith(0);
}

/// Returns the flags that bind the symbols that the linker's \p Log misses to
/// their substitutes in the program (plugin/passes/link/TaskIdioms.h).
static std::set<std::string> fallbackFlags(const Task &T, StringRef Log) {
  std::set<std::string> Flags;
  const auto Program = MemoryBuffer::getFile(T.Program);
  for (StringRef Line : split(Log, '\n'))
    for (StringRef Phrase : {"undefined reference to ", "undefined symbol: "}) {
      const std::string Name = Line.split(Phrase).second.trim("`'").str();
      const auto Bind = [&](const std::string &Fallback) {
        if (Program && !Name.empty() &&
            ((*Program)->getBuffer().contains(Fallback + "[") ||
             (*Program)->getBuffer().contains(Fallback + "(")))
          Flags.insert("-Wl,--defsym=" + Name + "=" + Fallback);
      };
      Bind("__model_fallback_" + Name);
      // An access beyond a guessed size must not count as a violation.
      if (!T.Property.FaultIsError && !T.Property.TracksAllocations)
        Bind("__model_unsized_" + Name);
    }
  return Flags;
}

bool Session::link(ArrayRef<std::string> Command, Answer &Failure) {
  std::vector<std::string> Whole = Command;
  append_range(Whole, libraryFlags(T));
  append_range(Whole, fastLinkerFlags(T, Whole));
  ProcessStatus E = make(Whole);
  if (const std::set<std::string> Flags = fallbackFlags(T, Log);
      !E.exitedWith(0) && !Flags.empty()) {
    append_range(Whole, Flags);
    E = make(Whole);
  }
  if (E.Termination == ProcessStatus::How::Exited && E.Status)
    Failure = Answer::unknown(cannotBeLinked(Log));
  else if (!E.exitedWith(0))
    Failure = ended("the compiler", E);
  return E.exitedWith(0);
}

double Session::left() const { return secondsLeft(Within); }

Answer Session::ended(StringRef Program, const ProcessStatus &E) const {
  return diagnoseFailure(Program, E, Log);
}

void PartialResult::setBounds(std::vector<Finding> Bounds, unsigned Unwound) {
  // Each verified iteration becomes a copy of the loop body in the residual
  // program. Beyond a few, the extra code outweighs the benefit.
  constexpr unsigned MaxIterationLimit = 3;
  Found.Bounds = std::move(Bounds);
  // Subtract 2 to be safe, because engines differ on whether the first and the
  // last loop test count as unwindings.
  Found.IterationLimit = std::min(std::max(Unwound, 2u) - 2, MaxIterationLimit);
}

} // namespace transver
