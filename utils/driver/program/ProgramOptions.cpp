//===- ProgramOptions.cpp - The user's program and its options ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/ProgramOptions.h"
#include "driver/support/Clang.h"
#include "driver/support/Paths.h"
#include "driver/support/Terminal.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/raw_ostream.h"
#include <cstring>

using namespace llvm;

namespace transver {

/// Returns \p Source with _FORTIFY_SOURCE turned off. Reproducers print the flags,
/// so none is added unless it is needed.
static Compilation unfortified(Compilation Source) {
  if (any_of(Source.ClangFlags,
             [](StringRef Flag) { return Flag.contains("_FORTIFY_SOURCE"); }))
    Source.ClangFlags.push_back(NoFortifyFlag);
  return Source;
}

ProgramOptions::ProgramOptions(const CheckRequest &Request)
    : Clang(clangPath(Request.Clang)), Files(Request.Files),
      ClangFlags(unfortified(Request).ClangFlags),
      OutputFlags(flagsForOutput(unfortified(Request))),
      CorpusDirs(Request.CorpusDirs), HasEntry(Request.hasEntry()),
      IsStrict(Request.IsStrict),
      AllowsUnfairness(Request.pluginArg("environment") == "repeats" ||
                       Request.pluginArg("fairness") == "none"),
      InputFlags(withInput(unfortified(Request), {"-fsyntax-only"})) {
  InputSize = Request.InputSize.value_or(InputSize);
}

ProgramOptions ProgramOptions::withoutWarnings() const {
  ProgramOptions Quiet = *this;
  Quiet.InputFlags.insert(Quiet.InputFlags.begin(), "-w");
  return Quiet;
}

ProgramOptions ProgramOptions::silent() const {
  ProgramOptions Quiet = withoutWarnings();
  Quiet.IsSilent = true;
  return Quiet;
}

ProgramOptions ProgramOptions::within(const Limits &L) const {
  ProgramOptions Limited = *this;
  Limited.Within = Limits{L.Deadline, /*Memory=*/0, L.Stop};
  Limited.Within->Yield = L.Yield;
  return Limited;
}

int ProgramOptions::runPlugin(ArrayRef<std::string> Options) const {
  TemporaryDirectory Dir;
  if (!Within || is_contained(Files, "-") || Dir.create())
    return runClang(Clang, Options, InputFlags);
  std::vector<std::string> Flags;
  if (usesColor(errs()))
    Flags.push_back("-fcolor-diagnostics");
  const std::vector<std::string> Command = pluginCommand(Options, Flags);
  if (Command.empty())
    return 1;
  const ProcessStatus E = runProcess(Command, "", Dir.file("log"), *Within);
  if (IsSilent)
    return !E.exitedWith(0);
  const OutputScope Printing;
  errs() << readTrustedFile(Dir.file("log"));
  if (E.Termination == ProcessStatus::How::NotRun)
    fail("cannot run '" + Command[0] + "': " + E.Reason);
  if (E.Termination == ProcessStatus::How::Killed) {
    fail("clang crashed: '" + Command[0] + "': " + strsignal(E.Status));
    return 128;
  }
  return E.Termination == ProcessStatus::How::Exited ? E.Status : 1;
}

std::vector<std::string>
ProgramOptions::pluginCommand(ArrayRef<std::string> Options,
                              std::vector<std::string> Flags) const {
  append_range(Flags, InputFlags);
  std::vector<std::string> Command;
  clangCommand(Clang, Options, Flags, Command);
  return Command;
}

} // namespace transver
