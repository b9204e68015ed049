//===- LibFuzzer.cpp - Running libFuzzer ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/LibFuzzer.h"
#include "llvm/ADT/StringExtras.h"
#include <climits>

using namespace llvm;

namespace transver {

void superviseLibFuzzer(
    const LibFuzzerRun &Run,
    function_ref<AfterFuzzer(ArrayRef<std::string>)> Launch) {
  for (unsigned Seed = Run.Seed;; Seed += Run.SeedStep) {
    std::vector<std::string> Command = {
        Run.Executable, "-detect_leaks=0", "-verbosity=0",
        "-seed=" + utostr(Seed), "-max_len=" + utostr(Run.MaxInputBytes)};
    if (Run.Runs != WorkLimits::Unlimited)
      Command.push_back("-runs=" +
                        utostr(std::min<unsigned>(Run.Runs, INT_MAX)));
    append_range(Command, Run.Tuning);
    append_range(Command, Run.Corpora);
    if (Launch(Command) == AfterFuzzer::Stop)
      return;
  }
}

std::vector<std::string> comparisonLogFlags() {
  return {
#define CASES(NAME) "-Wl,--wrap=" #NAME,
#define INTEGERS(NAME, BITS, KIND) CASES(NAME)
#define TEXTS(NAME, LIMIT, IS_STRING) CASES(NAME)
#include "runtime/fuzz/core/comparisons.def"
  };
}

std::optional<FaultKind> faultNamed(StringRef Name) {
  if (!is_contained(FaultNames, Name))
    return std::nullopt;
  return FaultKind(llvm::find(FaultNames, Name) - FaultNames);
}

} // namespace transver
