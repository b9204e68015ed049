//===- LibFuzzer.h - Running libFuzzer --------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Programs and libraries have different input formats, but both are libFuzzer
// executables that handle timeouts, leaks and dead processes themselves. They
// share the modules in runtime/fuzz/core.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_EXECUTION_LIBFUZZER_H
#define TRANSVER_DRIVER_EXECUTION_LIBFUZZER_H

#include "driver/support/Process.h"
#include "runtime/fuzz/core/faults.h"
#include <optional>

namespace transver {

struct LibFuzzerRun {
  std::string Executable;
  /// Directories of inputs. New inputs are written to the first.
  std::vector<std::string> Corpora;
  size_t MaxInputBytes;
  /// With 0, it only runs the corpora.
  unsigned Runs = WorkLimits::Unlimited;
  unsigned Seed = 1;
  std::vector<std::string> Tuning = {}; ///< More flags of libFuzzer.

  /// Returns its command line, which must run in the sandbox.
  std::vector<std::string> command() const;
};

/// Returns the linker flags for the log of comparisons
/// (runtime/fuzz/core/comparisons.h).
std::vector<std::string> comparisonLogFlags();

/// Returns the kind of fault that a runtime calls \p Name.
std::optional<FaultKind> faultNamed(llvm::StringRef Name);

/// The options of a sanitizer in a fuzzer. A report is cheap, since a replay
/// repeats it.
constexpr char FuzzingSanitizerOptions[] =
    "symbolize=0:detect_leaks=0:allocator_may_return_null=1:malloc_context_"
    "size=0";

} // namespace transver

#endif
