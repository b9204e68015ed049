//===- Renumbering.cpp - A failing allocation in the base commit ----------===//
// SPDX-License-Identifier: Apache-2.0
//
// A reproducer lets the N-th allocation fail, but a change that adds or removes one
// renumbers the others. So the base commit runs the reproducer for the numbers around N,
// the nearest first, for a few seconds. An execution counts if its failed allocation
// has the same innermost callers, on lines with the same text.
//
//===----------------------------------------------------------------------===//

#include "driver/fuzzing/Triage.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver {

static constexpr StringLiteral NextExecution = "next-execution",
                               Counter = "\n  failing_allocation = ";

/// Changes the reproducer \p Source to print the stack of the failing allocation.
static std::string withFailureShown(StringRef Source) {
  const auto [Before, After] = Source.split("return NULL; \\\n");
  return ("void __sanitizer_print_stack_trace(void);\n" + Before +
          "return fputs(\"failing:\\n\", stderr), "
          "__sanitizer_print_stack_trace(), NULL; \\\n" +
          After)
      .str();
}

/// Changes it to repeat itself with other numbers.
static std::string withOtherNumbers(StringRef Source) {
  const auto [Before, After] = Source.rsplit(Counter);
  return ("static int allocation_shift;\n" + Before + Counter +
          "allocation_shift + " + After +
          formatv(R"(
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
__attribute__((constructor)) static void try_other_numbers(void) {{
  const time_t end = time(0) + 5;
  for (int distance = 1; distance < {0} + 64 && time(0) < end; distance++)
    for (int sign = distance < {0} ? -1 : 1; sign < 2; sign += 2) {{
      allocation_shift = sign * distance;
      fputs("\n{1}\n", stderr);
      if (!fork())
        return (void)alarm(2);
      wait(0);
    }
  _exit(0);
}
)",
                  After.split(';').first, NextExecution)
              .str())
      .str();
}

/// Returns the stack that withFailureShown() has printed to \p Log.
static SanitizerReport failureIn(StringRef Log) {
  SanitizerReport Shown = {SanitizerReport::Address, "", ""};
  for (const StringRef Line :
       split(Log.split("failing:\n").second.split("\n\n").first, '\n'))
    if (uint64_t Address; !Line.split(" 0x").second.consumeInteger(16, Address))
      Shown.Stacks[0].second.push_back({Address, "", 0});
  return Shown;
}

std::vector<LibraryBug> Triage::failSameAllocation(FaultCandidate Candidate) {
  constexpr size_t MaxCallers = 3;
  SourceCache Texts;
  const auto CallersIn = [&](StringRef Log) {
    LibraryBug Place = {"", "", {}, {}};
    readStacks(failureIn(Log), Place);
    std::vector<std::pair<std::string, std::string>> Callers;
    for (const SourceLine &At :
         ArrayRef<SourceLine>(Place.Stacks[0].Frames).take_front(MaxCallers))
      Callers.emplace_back(At.Function,
                           withoutBlanks(Texts.line(At.File, At.Line)));
    return Callers;
  };
  Candidate.Source = withFailureShown(Candidate.Source);
  const auto Wanted = CallersIn(runReproducer(Candidate, {}).value_or(""));
  Candidate.Source = withOtherNumbers(Candidate.Source);
  const std::string Log = runReproducer(Candidate, {Earlier, ""}).value_or("");
  const auto IsSame = [&](const auto &Old, const auto &New) {
    return Old == New || Earlier->timesAdded(Old.second) < 0;
  };
  std::vector<LibraryBug> Found;
  std::set<std::vector<uint64_t>> Seen;
  for (const StringRef Part : split(Log, NextExecution)) {
    // Symbolizing is slow, and many executions are alike.
    std::vector<SanitizerReport> Reports = parseSanitizerLog(Part);
    if (Reports.empty())
      continue;
    Reports.push_back(failureIn(Part));
    std::vector<uint64_t> Addresses;
    for (const SanitizerReport &Report : Reports)
      for (const auto &At :
           ArrayRef<SanitizerReport::Frame>(Report.frames()).take_front(8))
        Addresses.push_back(At.Address);
    if (!Seen.insert(Addresses).second || isOver(Build.deadline()))
      continue;
    if (const auto Callers = CallersIn(Part);
        !Callers.empty() && std::equal(Callers.begin(), Callers.end(),
                                       Wanted.begin(), Wanted.end(), IsSame))
      append_range(Found, readFaults(Part, Candidate, /*IsOfBase=*/true)
                              .value_or(std::vector<LibraryBug>()));
  }
  return Found;
}

} // namespace transver
