//===- Recursion.h - Explaining an exhausted stack --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The emulation continues past the overflow, on a larger stack. A recursion is
// then treated like a loop whose head is a call: after each cycle, the new
// frames are moved onto those of the previous one. So are its new
// allocations, if they matter. Pointers into what this overwrites become
// unknown. A return from the call is an exit.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_ANALYSIS_RECURSION_H
#define TRANSVER_HANGS_ANALYSIS_RECURSION_H

#include "hangs/machine/Machine.h"

namespace transver::hangs {

struct RecursiveCall {
  uint64_t ReturnAddress = 0;
  uint64_t Callee = 0; ///< An address in it, or 0 if that is not known.
  /// Those in integer registers, if the callee is known.
  llvm::SmallVector<int64_t, 6> Arguments = {};
};

struct RecursionResult {
  /// The calls of one cycle, outermost first. It is empty if the stack shows no
  /// recursion.
  std::vector<RecursiveCall> Cycle;
  std::optional<RecursiveCall> Next; ///< The first call of the next cycle.
  bool IsInfinite = false;
};

/// Examines the thread, which has just exhausted its stack.
RecursionResult examineRecursion(Machine &M, int64_t Budget);

} // namespace transver::hangs

#endif
