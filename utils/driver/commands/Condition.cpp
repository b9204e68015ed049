//===- Condition.cpp - transver condition ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Builds a condition automaton from what a verifier proved or a test suite
// executed. This file runs the tool and records its findings; the plugin
// combines them with the control flow (plugin/reduce/produce/Produce.h).
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/FramaC.h"
#include "driver/chain/Coverage.h"
#include "driver/commands/Commands.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "driver/support/Process.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {
namespace {

/// Runs Frama-C's Eva. Returns false after reporting an error.
bool findByEva(const Arguments &Args, const TemporaryDirectory &Dir,
               Limits Within, Findings &Found) {
  std::string Program = framaCEngine().locate();
  if (Program.empty())
    return reportFailure("frama-c was not found in PATH");
  Task T;
  T.Program = Dir.file("preprocessed.c");
  T.Clang = clangPath(Args.get("--clang"));
  T.Flags = flagsForOutput(Args);
  T.Is32 = is_contained(T.Flags, "-m32");
  T.Options.MallocMayFail = Args.get("--malloc") == "may-fail";
  std::vector<std::string> Flags = {"-E", "-o", T.Program};
  const std::string FactsFile = Dir.file("facts.json");
  if (runOnInput(Args, {}, Flags) ||
      runOnInput(Args, {"dump-cfa=facts", "output=" + FactsFile},
                 {"-fsyntax-only", "-w"}))
    return false;
  Expected<reported::ProgramFacts> Facts =
      json::parse<reported::ProgramFacts>(readTrustedFile(FactsFile));
  if (!Facts)
    return reportFailure(
        "cannot read the plugin's description of the program: " +
        toString(Facts.takeError()));
  T.Facts = std::move(*Facts);
  Session S(T, Dir.path(), Within);
  Answer A = findWithEva(Program, S, Args.Files[0], Found);
  if (Found.Goals.empty() && Found.Unproved.empty() && !A.proof())
    return reportFailure("frama-c: " + A.reason());
  return true;
}

/// Prints a summary to standard error, as the condition may go to standard
/// output.
void reportResult(const Findings &F) {
  errs() << "transver: " << (F.AreExecuted ? "executed " : "verified ")
         << countDone(F) << " of " << F.Goals.size() << " goals";
  if (!F.AreExecuted)
    errs() << ", unproved checks at " << F.Unproved.size() << " places";
  errs() << '\n';
}

int condition(const Arguments &Args) {
  if (!hasOneInput(Args, "condition"))
    return 1;
  const std::string &File = Args.Files[0];
  StringRef From = Args.get("--from");
  if (From != "frama-c" && From != "coverage")
    return fail(From.empty()
                    ? Twine("no source of results specified; use --from "
                            "frama-c or --from coverage")
                    : "--from must be 'frama-c' or 'coverage', not '" + From +
                          "'");
  if (!checkNoStreams(Args))
    return 1;

  std::vector<std::string> Tests;
  for (const auto &[Name, Value] : Args.Options)
    if (Name == "--tests" && !findTestFiles(Value, Tests))
      return 1;
  if (From == "coverage" && !Args.has("--tests"))
    return fail("no tests specified; use --tests");
  if (From != "coverage" && (Args.has("--tests") || Args.has("--goals")))
    return fail("'--tests' and '--goals' require --from coverage");

  const CleanupScope Tidy;
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return 1;
  const Limits Within = {Args.deadline()};
  Findings Found;
  bool Good = From == "frama-c"
                  ? findByEva(Args, Dir, Within, Found)
                  : findByTests(Args, Args.get("--goals", "cover-branches"),
                                Tests, Dir, Within, Found);
  if (int Signal = stopSignal())
    return 128 + Signal;
  if (!Good)
    return 1;
  std::string Path = Dir.file("findings.json");
  if (std::error_code Error = writeWholeFile(Path, printFindings(Found)))
    return fail("cannot write '" + Path + "': " + Error.message());
  std::string Output = Args.get("-o").str();
  if (Output.empty())
    Output = sys::path::stem(File).str() + ".condition.txt";
  if (Args.has("--findings") &&
      writeWholeFile(Args.get("--findings"), printFindings(Found)))
    return fail("cannot write '" + Args.get("--findings") + "'");
  if (int Status = runOnInput(Args, {"findings=" + Path, "output=" + Output},
                              {"-fsyntax-only"}))
    return Status;
  reportResult(Found);
  return 0;
}

} // namespace

const CommandInfo ConditionCommand = {
    "condition",
    "--from frama-c|coverage [OPTION]... FILE [-- CLANG-FLAG...]",
    "Writes a condition that covers the verified or tested paths of FILE.",
    ForCondition | ForProgram,
    /*ForwardsPluginArgs=*/false,
    condition};

} // namespace transver
