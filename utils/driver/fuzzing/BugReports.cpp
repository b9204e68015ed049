//===- BugReports.cpp - The fuzzer's bugs as results ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/BugReports.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "shared/OwnFiles.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

bool BugReports::writeReproducer(const LibraryBug &Bug, PropertyResult &V) {
  if (const auto It = Reproducers.find(Bug.Number); It != Reproducers.end()) {
    std::tie(V.Reproducer, V.Test) = It->second;
    return true;
  }
  if (sys::fs::create_directories(Dir) && Request.Output.Test.empty())
    return true;
  const std::string Stem = formatv("{0}/{1}-{2}", Dir, Bug.Where.Function,
                                   sys::path::filename(Bug.Property));
  const unsigned Number = ++ReproducerCounts[Stem];
  V.Reproducer = Stem + (Number > 1 ? "-" + utostr(Number) : "") + ".c";
  std::string Command = shellWord(clangPath(Request.Clang));
  if (Bug.Trigger.Kind == AutomatonFault) {
    Command = shellWord(DriverPath + "-cc");
    for (const std::string &Option : Options.Automata)
      Command += " " + shellWord("--" + Option);
  } else if (Bug.Property == "termination") {
    Command = shellWord(DriverPath + "-cc") + " --property termination";
  }
  // Other undefined behavior on the way must not end the run early. The command
  // checks all functions, also if the fuzzer has checked only the changed ones.
  const bool IsFirst =
      Bug.IsFirstOfCheck && !is_contained(Options.OnlyInChange, Bug.Property);
  std::vector<std::string> Words = {"-g", "-w", "-Wl,-zmuldefs",
                                    Bug.Check.empty()
                                        ? sanitizerFlags(Sanitize::Addresses)[0]
                                        : checkFlag(Bug.Check)};
  if (!Bug.Check.empty() && IsFirst)
    append_range(Words,
                 sanitizerFlags(Sanitize::StopAtFirst, strictArrayFlags(L)));
  append_range(Words, Bug.Trigger.LinkFlags);
  append_range(Words, L.buildArguments(V.Reproducer, Bug.Trigger.Entry));
  for (const std::string &Word : Words)
    Command += " " + shellWord(Word);
  V.Test = formatv(
      "// {0}:{1}: {2}\n// Run: {3} && {4}\n// {5}\n{6}", Bug.Where.File,
      Bug.Where.Line, V.Alarm.Events[0].Operation, Command,
      IsFirst ? "./a.out" : "! ./a.out 2>&1 | grep 'runtime error'", Signature,
      Bug.Trigger.Source);
  if (Options.Reviewed)
    V.Test = Options.Reviewed->movePaths(V.Test, Options.Reviewed->Root);
  Reproducers[Bug.Number] = {V.Reproducer, V.Test};
  if (!Bug.Trigger.Entry.empty())
    (void)writeWholeFile(V.Reproducer.substr(0, V.Reproducer.size() - 1) +
                             "input",
                         Bug.Trigger.Input);
  // A full cache must not hide the bug.
  if (!Request.Output.Test.empty())
    return writeFile(V.Reproducer, V.Test);
  if (writeWholeFile(V.Reproducer, V.Test))
    Reproducers[Bug.Number].first = V.Reproducer = "";
  return true;
}

PropertyResult BugReports::resultOf(const LibraryBug &Bug) {
  PropertyResult V;
  V.Engine = "libfuzzer";
  V.S = IsFalse;
  V.Property = Bug.Property;
  V.Confirmed = Bug.isError();
  V.Notes = {"found by libfuzzer, confirmed by running it",
             "calls: " + join(Bug.Trigger.Calls, "; ")};
  V.Test = Bug.Trigger.Source;
  V.Alarm.Stacks = Bug.Stacks;
  V.IsOld = Bug.isOld();
  V.Alarm.SimilarPlaces = Bug.SimilarPlaces;
  V.Alarm.Calls = Bug.Trigger.Calls;
  Counterexample::Event &Fault = V.Alarm.Events.emplace_back();
  Fault.K = Counterexample::Event::Kind::Violation;
  Fault.Where = Bug.Where;
  Fault.IsExplained = true;
  Fault.Automaton = Bug.Property;
  Fault.Operation =
      Bug.Message +
      (!Bug.Trigger.FailedAllocation.empty() ? " after a failed allocation"
                                             : "") +
      (Bug.isOld()       ? ", but also in " + Bug.AlsoIn
       : Bug.isCertain() ? ""
                         : ", but " + Bug.Trigger.Doubt);
  HasWriteError |= !writeReproducer(Bug, V);
  return V;
}

} // namespace transver
