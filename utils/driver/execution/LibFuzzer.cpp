//===- LibFuzzer.cpp - Running libFuzzer ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/LibFuzzer.h"
#include "llvm/ADT/StringExtras.h"
#include <climits>

using namespace llvm;

namespace transver {

std::vector<std::string> LibFuzzerRun::command() const {
  std::vector<std::string> Command = {Executable, "-detect_leaks=0",
                                      "-verbosity=0", "-seed=" + utostr(Seed),
                                      "-max_len=" + utostr(MaxInputBytes)};
  if (Runs != WorkLimits::Unlimited)
    Command.push_back("-runs=" + utostr(std::min<unsigned>(Runs, INT_MAX)));
  append_range(Command, Tuning);
  append_range(Command, Corpora);
  return Command;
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
