//===- UsedCaptures.h - Captures that a transition uses ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Finds the pattern captures (`$1`, `$2`, ...) that a transition refers to.
// Only these operands need to be saved in temporaries or passed to a helper.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_USEDCAPTURES_H
#define TRANSVER_WEAVE_UNIT_USEDCAPTURES_H

#include "automaton/Automaton.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// The pattern captures (`$1`, ...) that a transition evaluates. The overflow
/// test FITS evaluates the operands of the matched operation. Built-in
/// functions that only inspect a type evaluate no capture.
struct UsedCaptures {
  llvm::SmallVector<unsigned, 2> Numbers;
  /// The captures that occur in an ASSUME action.
  llvm::SmallVector<unsigned, 2> Assumed;
  /// Read lists the captures whose value is read. Located lists those whose
  /// memory location is queried by a built-in function such as ADDRESS.
  llvm::SmallVector<unsigned, 2> Read, Located;
  bool Fits = false;
};
/// Returns the captures used by the trigger tests and the actions of \p T.
UsedCaptures capturesOf(const Transition &T);

/// Returns true if all actions of \p T are TELL calls, which only emit a trace.
bool onlyEmitsTrace(const Transition &T);

} // namespace transver

#endif
