//===- Candidate.h - From a failing execution to a reproducer ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A worker (utils/runtime/fuzz/library) writes a trace of each new fault:
//
//   fault KIND SITE CHOICE
//   step NAME                     begins a step; then for each draw one of
//     integer N | real X | null | alias | object HANDLE
//     buffer SIZE                 optionally followed by
//     data START LENGTH COPIES HEX
//   call                          the step makes its call
//   failed SITE N                 the N-th allocation of that call fails
//   free HANDLE | result HANDLE
//   causes DATA NUMBER CURE       see runtime/fuzz/library/causes.h
//   stream                        a FILE has leaked
//   caller ADDRESS                the fault is a call through an invalid pointer
//   changed                       the execution has reached a changed function
//   end
//
// Substituting these values into the steps gives a straight-line C program that
// needs no runtime. Traces come from the sandbox and are not trusted.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_CANDIDATE_H
#define TRANSVER_DRIVER_FUZZING_CANDIDATE_H

#include "harness/api/Harness.h"
#include "runtime/fuzz/core/faults.h"
#include <optional>

namespace transver {

struct FaultCandidate {
  FaultKind Kind = MemoryFault;
  std::string Trace;
  std::string Site;        ///< Equal for faults at the same code address.
  bool IsLeftOver = false; ///< An earlier run had no time for it.
  /// For a call through an invalid pointer, its address in the fuzzer; otherwise 0.
  uint64_t CallAddress = 0;
  std::string Source;                   ///< The reproducer.
  std::vector<std::string> Calls;       ///< Its public calls, abbreviated.
  std::vector<api::CallSite> CallSites; ///< Likewise, with the drawn integers.
  /// The step of the fuzz target or program that it runs, and the input of that.
  std::string Entry, Input;
  std::vector<std::string> LinkFlags; ///< What the reproducer needs.
  /// Identifies the code whose allocation fails; empty if none does.
  std::string FailedAllocation;
  /// The latest earlier step that derived an object from another, or changed a
  /// default. If that object is corrupt, most functions fail on it.
  std::string Derivation;
  bool ReachesChange = false; ///< It executes a changed function.
  bool IsInChange =
      false; ///< Such a function seems to be among its innermost frames.
  bool HasData = false;      ///< It passes a nonempty input.
  llvm::StringSet<> Readers; ///< The steps that get one.
  std::string LastReader;
  /// The same calls succeed with other data, or with other numbers.
  bool DependsOnData = false, DependsOnNumber = false;
  /// The last call gets a string that is a member of another argument.
  bool PassesMember = false;
  /// If it is one call on a new object, a step after which that call succeeds.
  std::string Cure;
  /// It passes made-up bytes for a `void *` without a length, other than as an
  /// element, as a context, beside data or to a constructor. The library may expect a
  /// certain struct there.
  bool HasGuessedBuffer = false;
  /// The size of its longest input that seems to be data for a parser.
  size_t ParsedBytes = 0;
  /// Identifies the first parameter that gets a huge or negative number, if
  /// any.
  std::string ExtremeArgument;
  /// If not empty, why the fault may be the harness's and not the library's.
  std::string Doubt;
  bool IsDoubtSpecific = true; ///< Faults with this doubt have one cause.

  /// Returns true if the depth of a recursion may be that of the nesting in the input.
  bool hasLongInput() const {
    return Source.size() > 8192 ||
           llvm::StringRef(Source).contains("repeated_block");
  }
};

/// Returns nothing if \p Trace is incomplete or does not fit \p H.
std::optional<FaultCandidate> readCandidate(llvm::StringRef Trace,
                                            const api::Harness &H);

} // namespace transver

#endif
