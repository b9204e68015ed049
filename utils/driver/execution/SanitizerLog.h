//===- SanitizerLog.h - The reports of sanitizers ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Reads the reports of Clang's sanitizers, assert() and woven automata, which may
// be mixed with the program's own output.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_EXECUTION_SANITIZERLOG_H
#define TRANSVER_DRIVER_EXECUTION_SANITIZERLOG_H

#include "llvm/ADT/StringRef.h"
#include <optional>
#include <string>
#include <vector>

namespace transver {

struct SanitizerReport {
  enum ToolKind { Address, Memory, Leak, Undefined, Assertion, Monitor };
  ToolKind Tool;
  /// The fault's name, such as `heap-use-after-free`. A monitor gives that of a
  /// property. UndefinedBehaviorSanitizer needs `report_error_type=1` for it.
  std::string Fault;
  std::string Message;
  /// The source location, if the report begins with one.
  std::string File = {};
  unsigned Line = 0, Column = 0;
  std::optional<uint64_t> CrashAddress = {};
  bool IsNull = false; ///< A null pointer is used.
  bool IsNullCall = false;
  bool IsWarning = false; ///< The hang detector has only seen no progress.

  struct Frame {
    uint64_t Address = 0;
    /// These are known only if the sanitizer does not symbolize.
    std::string Module;
    uint64_t Offset = 0;
  };
  /// Each has a title, and its innermost frame first. The first is the stack of
  /// the fault, or of the allocation that has leaked.
  std::vector<std::pair<std::string, std::vector<Frame>>> Stacks = {{}};
  const std::vector<Frame> &frames() const { return Stacks[0].second; }
};

/// Returns the reports in \p Log in the order in which they occurred. Those of
/// TransVer's own monitors are included only \p WithMonitors.
std::vector<SanitizerReport> parseSanitizerLog(llvm::StringRef Log,
                                               bool WithMonitors = false);

/// Returns true if \p Log has even a fragment of a report of \p Tool, which is
/// Address, Memory or Undefined. Proofs must use this.
bool mayHaveReported(llvm::StringRef Log, SanitizerReport::ToolKind Tool);

/// Returns the fault that ended the execution, or an empty string.
std::string lastFaultIn(llvm::StringRef Log);

} // namespace transver

#endif
