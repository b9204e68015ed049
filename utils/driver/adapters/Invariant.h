//===- Invariant.h - Loop invariants found by an engine ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_ADAPTERS_INVARIANT_H
#define TRANSVER_DRIVER_ADAPTERS_INVARIANT_H

#include "shared/Reported.h"

namespace transver {

/// A condition that holds whenever control reaches the head of a loop.
struct Invariant {
  std::string File;
  /// The position of the loop's keyword; 0 if unknown.
  unsigned Line = 0, Column = 0;
  std::string Function; ///< The enclosing function; empty if unknown.
  /// The invariant as a C expression. `\at(x, AnyPrev)` denotes the value of x
  /// at any earlier visit of the loop head.
  std::string Value;
  bool isTransition() const { return llvm::StringRef(Value).contains("\\at"); }
};

/// Returns the state invariants that the plugin reported for \p Loops. If \p
/// OfEnd, returns the termination arguments instead: the transition invariants
/// and the invariants that support them.
std::vector<Invariant> invariantsIn(llvm::ArrayRef<reported::Loop> Loops,
                                    bool OfEnd);

} // namespace transver

#endif
