//===- Sanitizers.h - Which sanitizers a build gets -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A sanitizer's check detects faults, which have names such as
// `misaligned-pointer-use`. An automaton claims the faults that violate its
// property with a line `NATIVE "clang ..."`. Programs and libraries both get
// their checks, and name their violations, through these lines.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_EXECUTION_SANITIZERS_H
#define TRANSVER_DRIVER_EXECUTION_SANITIZERS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// The flags for each thing that a build is instrumented for.
struct Sanitize {
  using Flags = llvm::StringRef; ///< Separated by spaces.
  static constexpr Flags Addresses = "-fsanitize=address";
  static constexpr Flags AddressesAndContinue =
      "-fsanitize=address -fsanitize-recover=address";
  /// For an unmodified program; see memorySanitizerFlags().
  static constexpr Flags Initialization = "-fsanitize=memory";
  /// Reports signed overflow, and continues.
  static constexpr Flags Overflow =
      "-fsanitize=signed-integer-overflow "
      "-fsanitize-recover=signed-integer-overflow";
  /// What a user would choose, for reproducers.
  static constexpr Flags Usual = "-fsanitize=address,undefined";
  /// Array indices and shift amounts, without a runtime.
  static constexpr Flags TrapIndices =
      "-fsanitize=array-bounds,shift-exponent "
      "-fsanitize-trap=array-bounds,shift-exponent";
  /// What runtime/fuzz/library needs for any property.
  static constexpr Flags Library =
      "-fno-sanitize=all -fsanitize=address,array-bounds,"
      "integer-divide-by-zero,shift,unreachable "
      "-fsanitize-address-use-after-return=never -fsanitize-recover=address "
      "-fno-sanitize-recover=array-bounds,integer-divide-by-zero";
  /// For libFuzzer.
  static constexpr Flags Coverage = "-fsanitize=fuzzer-no-link";
  /// Coverage, precise enough to count lines.
  static constexpr Flags AllBlocks =
      "-fsanitize=fuzzer-no-link -fsanitize-coverage=no-prune "
      "-fno-sanitize-coverage=indirect-calls";
  /// Makes Coverage cheaper.
  static constexpr Flags NoComparisons = "-fno-sanitize-coverage=trace-cmp";
  /// A callback in each block, for runtime/explore/threads.c.
  static constexpr Flags Preemption =
      "-fsanitize-coverage=bb,no-prune,trace-pc-guard";
  /// For the linker.
  static constexpr Flags LibFuzzer = "-fsanitize=fuzzer";
  /// Modifies the preceding flags.
  static constexpr Flags StopAtFirst = "-fno-sanitize-recover=all";
};

/// Returns \p Flags, followed by the words of \p Purposes.
std::vector<std::string>
sanitizerFlags(llvm::ArrayRef<Sanitize::Flags> Purposes,
               std::vector<std::string> Flags = {});

/// Returns the check of UndefinedBehaviorSanitizer that reports \p Fault.
llvm::StringRef checkOfFault(llvm::StringRef Fault);

/// Returns the flag that enables \p Checks, a result of undefinedChecks().
std::string checkFlag(llvm::StringRef Checks, bool WithAddresses = false);
/// Returns the flag that exempts the code listed in \p File.
std::string ignoreListFlag(llvm::StringRef File, bool FromCoverage);

/// Returns the flags that detect uninitialized values with MemorySanitizer (see
/// also runtime/common/printf-msan.h).
std::vector<std::string> memorySanitizerFlags();

/// Returns the flags that instrument a program for runtime/common/msan32.c.
std::vector<std::string> minimalMemorySanitizerFlags();

/// Returns the checks of UndefinedBehaviorSanitizer whose faults are \p Wanted,
/// separated by commas. Omits what the user's \p Flags define.
std::string
undefinedChecks(llvm::ArrayRef<std::string> Flags,
                llvm::function_ref<bool(llvm::StringRef Fault)> Wanted);
/// The same for fuzzing a library, which also checks the arguments that must not be
/// null.
std::string
libraryChecks(llvm::ArrayRef<std::string> Flags,
              llvm::function_ref<bool(llvm::StringRef Fault)> Wanted);

/// Returns the default property that \p Fault violates, or an empty string.
/// For an instrumented program, see automatonForFault().
llvm::StringRef propertyOfFault(llvm::StringRef Fault);

} // namespace transver

#endif
