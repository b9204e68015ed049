//===- SanitizerLog.h - Parsing the output of a reproducer ------*- C++ -*-===//
//
// Reads the unsymbolized reports of AddressSanitizer, LeakSanitizer,
// UndefinedBehaviorSanitizer, assert() and woven automata.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_SANITIZERLOG_H
#define TRANSVER_DRIVER_FUZZING_SANITIZERLOG_H

#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

inline constexpr llvm::StringLiteral NullCallMessage =
    "call of a null function pointer";

struct LoggedFault {
  std::string Property; ///< The name of the property that it violates.
  std::string Message;
  /// Code addresses, innermost first, each list with a title. The first is the
  /// stack of the fault, or of the allocation that has leaked.
  std::vector<std::pair<std::string, std::vector<uint64_t>>> Stacks = {{}};
  unsigned Line = 0;      ///< The line of the head of an infinite loop.
  bool IsWarning = false; ///< The hang detector has only seen no progress.
};

/// Returns the faults in \p Log in the order in which they occurred.
std::vector<LoggedFault> parseSanitizerLog(llvm::StringRef Log);

} // namespace transver

#endif
