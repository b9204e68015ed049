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

/// What a build is instrumented for.
enum class Sanitize {
  Addresses,
  AddressesAndContinue,
  Initialization, ///< Of an unmodified program; see memorySanitizerFlags().
  Overflow,       ///< Reports signed overflow, and continues.
  Usual,          ///< What a user would choose, for reproducers.
  TrapIndices,    ///< Array indices and shift amounts, without a runtime.
  Library,        ///< What runtime/fuzz/library needs for any property.
  Coverage,       ///< For libFuzzer.
  AllBlocks,      ///< Coverage, precise enough to count lines.
  NoComparisons,  ///< Makes Coverage cheaper.
  Preemption,     ///< A callback in each block, for runtime/explore/threads.c.
  LibFuzzer,      ///< For the linker.
  StopAtFirst,    ///< Modifies the preceding flags.
};

/// Returns \p Flags, followed by those for \p Purposes.
std::vector<std::string> sanitizerFlags(llvm::ArrayRef<Sanitize> Purposes,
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
