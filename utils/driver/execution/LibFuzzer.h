//===- LibFuzzer.h - Running libFuzzer --------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Programs and libraries have different input formats and runtimes, but both
// are libFuzzer executables whose runtime handles timeouts and leaks itself.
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
  /// The executions of one process. With 0, it only runs the corpora.
  unsigned Runs = WorkLimits::Unlimited;
  /// The seed of the first process, and its increment for each further one.
  unsigned Seed = 1, SeedStep = 1;
  std::vector<std::string> Tuning = {}; ///< More flags of libFuzzer.
};

enum class AfterFuzzer { Stop, Restart };

/// Starts processes of \p Run, one after the other, until \p Launch returns
/// Stop. \p Launch must run its command in the sandbox.
void superviseLibFuzzer(
    const LibFuzzerRun &Run,
    llvm::function_ref<AfterFuzzer(llvm::ArrayRef<std::string> Command)>
        Launch);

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
