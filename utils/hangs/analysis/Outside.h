//===- Outside.h - What else can end a cycle --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Waiting is not hanging. A cycle that repeats by itself may still be ended by
// another thread, a signal handler, another process, or a lack of resources.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_ANALYSIS_OUTSIDE_H
#define TRANSVER_HANGS_ANALYSIS_OUTSIDE_H

#include "hangs/analysis/Explore.h"

namespace transver::hangs {

/// Sets M.Others. Call this before reading memory that other threads write.
void findInterference(Machine &M);

/// Returns true if the program has a handler of its own for SIGABRT.
bool handlesAbort(Process &P);

struct HandlerEffects {
  bool WritesMemory = false;
  /// The handler of a running timer does not always return.
  bool EndsAtTimeout = false;
  /// Some handler calls longjmp(), or exits on a signal that does not ask the
  /// process to terminate.
  bool MayLeave = false;
  /// Some handler exits on a signal that asks the process to terminate.
  bool EndsOnRequest = false;
  /// Some handler returns after a system call, such as close().
  bool AffectsFiles = false;
};

/// Emulates the program's signal handlers in the state \p At. What they write
/// is unknown afterwards. The result is incomplete for a handler that is large
/// or unsupported, but C lets a handler write only volatile and atomic objects,
/// and those are unknown anyway. Such a handler may also exit or jump.
HandlerEffects analyzeHandlers(Machine &M, const State &At);

/// Returns how \p C, which repeats forever by itself, may be meant to end, as a
/// clause that follows "unless". Returns an empty string if there is no sign of
/// that.
llvm::StringRef findIntendedEnd(Machine &M, const Cycle &C);

/// Returns an action of another process for which a loop that sleeps may be waiting,
/// likewise. A loop that never sleeps is a fault even if that action would end it.
llvm::StringRef findAwaitedAction(Machine &M);

/// Returns what an error about the emulated code must still assume, because the
/// present state of the system cannot show it.
std::vector<llvm::StringRef> listAssumptions(Machine &M);

} // namespace transver::hangs

#endif
