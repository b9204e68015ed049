//===- Reproducer.cpp - Reproducing a violation without TransVer ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/replay/Reproducer.h"
#include "driver/adapters/Native.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Clang.h"
#include "driver/support/Process.h"
#include "driver/support/Target.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns true if the program output \p Log mentions the file and line of the
/// violation in \p C, or of one of the violation's notes.
bool mentionsViolation(StringRef Log, const Counterexample &C) {
  auto Names = [&](const SourceLine &Where) {
    if (!Where.Line)
      return false;
    std::string Place =
        (sys::path::filename(Where.File) + ":" + Twine(Where.Line)).str();
    for (size_t At = Log.find(Place); At != StringRef::npos;
         At = Log.find(Place, At + 1))
      if (At + Place.size() == Log.size() || !isDigit(Log[At + Place.size()]))
        return true;
    return false;
  };
  return any_of(C.Events, [&](const Counterexample::Event &E) {
    return E.K == Counterexample::Event::Kind::Violation &&
           (Names(E.Where) || any_of(make_first_range(E.Notes), Names));
  });
}

/// Returns "clang" if that resolves to \p Clang, and the full path otherwise.
std::string nameOf(const std::string &Clang) {
  ErrorOr<std::string> Usual = sys::findProgramByName("clang");
  return Usual && sys::fs::equivalent(*Usual, Clang) ? "clang" : Clang;
}

constexpr char FillWithPattern[] = "-ftrivial-auto-var-init=pattern";

/// Returns the flags of the builds that may show a violation of these \p Kinds.
/// The last build is for targets without sanitizers.
std::vector<std::vector<std::string>> candidateBuilds(ViolationKinds Kinds) {
  std::vector<std::vector<std::string>> Builds = {
      sanitizerFlags(Sanitize::Usual)};
  // At -O0 a stale pointer can hide a leak from the sanitizer.
  if (Kinds.IsLeak || Kinds.ConcernsMemory)
    Builds.push_back(sanitizerFlags(Sanitize::Usual, {"-O1"}));
  if (Kinds.IsUninitialized || Kinds.ConcernsMemory) {
    Builds.insert(Kinds.IsUninitialized ? Builds.begin() : Builds.end(),
                  sanitizerFlags(Sanitize::Initialization));
    // No sanitizer checks that a printed string is initialized, but the pattern
    // leaves such a string without a terminator.
    Builds.push_back(sanitizerFlags(Sanitize::Addresses, {FillWithPattern}));
  }
  Builds.emplace_back();
  return Builds;
}

/// Builds the original program with \p Flags, to which it adds `-g`.
/// Returns the executable, or an empty string.
std::string buildOriginal(const ProgramOptions &Source,
                          std::vector<std::string> &Flags, Session &S) {
  // env(1) would take a name with `=` for a variable.
  std::string Name = "plain" + join(Flags, "");
  std::replace(Name.begin(), Name.end(), '=', '-');
  const std::string Output = S.file(Name);
  Flags.insert(Flags.begin(), "-g");
  std::vector<std::string> Command = {S.T.Clang, "-w"};
  append_range(Command, Flags);
  append_range(Command, Source.Files);
  append_range(Command, Source.ClangFlags);
  append_range(Command, fastLinkerFlags(S.T, Command));
  Command.insert(Command.end(), {"-o", Output});
  return S.make(Command, /*IsHere=*/true).exitedWith(0) ? Output : "";
}

} // namespace

std::string reproducerDirectory(const TemporaryDirectory &Dir) {
  (void)sys::fs::create_directory(Dir.file("reproducer"));
  return Dir.file("reproducer");
}

void prebuildReproducer(const ProgramOptions &Source, Session &S) {
  ViolationKinds Kinds;
  Kinds.IsUninitialized = S.T.Property.UninitializedIsError;
  buildOriginal(Source, candidateBuilds(Kinds).front(), S);
}

std::string reproducerCommand(const ProgramOptions &Source,
                              std::vector<std::string> Flags,
                              const ProgramInputs &Inputs) {
  const std::string Program =
      ("/tmp/" + sys::path::stem(Source.Files.front())).str();
  append_range(Flags, Source.Files);
  // Every query but the first has -w, and timing decides which finds the bug.
  append_range(Flags, selectFlags(Source.ClangFlags, "-w", /*Matching=*/false));
  std::string Line = shellWord(nameOf(Source.Clang));
  for (const std::string &Arg : Flags)
    Line += " " + shellWord(Arg);
  return Line + " -o " + shellWord(Program) + " && " +
         shellLine(Inputs, Program);
}

std::string findReproducer(const ProgramOptions &Source, const ProgramInputs &G,
                           const Counterexample &C, ViolationKinds Kinds,
                           Session &S) {
  if (isCrossCompiled(Source.ClangFlags))
    return {};
  // The fallback result: a command that triggers a sanitizer report, although
  // the report names no line of the violation.
  std::string Other;
  bool HasWaited = false, HasBuilt = false;
  for (std::vector<std::string> Argv : candidateBuilds(Kinds)) {
    if (Argv.empty() && HasBuilt)
      break;
    // After a timeout, try only the build that is most like the replay's.
    if (HasWaited && !is_contained(Argv, FillWithPattern))
      continue;
    const std::string Program = buildOriginal(Source, Argv, S);
    if (Program.empty()) {
      // The target may lack this sanitizer. Give up only on undefined symbols,
      // as in programs written for verifiers.
      if (StringRef(S.log()).contains("undefined ") || S.left() <= 0)
        return Other;
      continue;
    }
    HasBuilt = true;
    // Sanitizers look for the symbolizer in PATH.
    std::string Path =
        ("PATH=" + sys::path::parent_path(builtForClang()) + ":/usr/bin:/bin")
            .str();
    ProcessStatus E =
        S.runProgram({"/bin/sh", "-c", shellLine(G, Program)}, {Path},
                     Kinds.IsEndless ? 0.8 : S.timeForStep(1, 1),
                     /*HasShadow=*/true);
    // If the violation is non-termination, a timeout reproduces it. Otherwise a
    // timeout probably means that the program waits for input, as it will in
    // the other builds too.
    const bool Waits = E.Termination == ProcessStatus::How::TimedOut;
    if (Waits && S.left() <= 0)
      break;
    if (Waits && Kinds.IsEndless)
      return reproducerCommand(Source, {"-g", "-lm"}, G);
    const bool IsIt = mentionsViolation(S.log(), C);
    const std::string Fault = lastFaultIn(S.log());
    if (IsIt)
      return reproducerCommand(Source, Argv, G);
    if (Other.empty() && !Fault.empty() && (Fault == "leaked") == Kinds.IsLeak)
      Other = reproducerCommand(Source, Argv, G);
    HasWaited |= Waits;
  }
  return Other;
}

} // namespace transver
