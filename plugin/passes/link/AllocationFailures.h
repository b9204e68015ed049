//===- AllocationFailures.h - Injection of allocation failures --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An allocation is redirected to a wrapper that fails nondeterministically. That
// makes the failure an input of the program, which every engine can choose and a
// replay can repeat. The creation of a thread fails in the same way, but its call stays
// in place, because the analyses of threads need to see the start routine.
//
// A program may answer a failed allocation by ending. That is no fault, and neither
// is what it does not free on the way. Each way out therefore first calls a model,
// which discards the execution if an allocation has failed in it. Every fault before
// that call still counts. The ways out are:
//
//   - abort(), a trap (Aborts.cpp) and a failed assertion, unless that compares two
//     variable numbers, and so states an invariant instead of testing a result;
//   - exit() or a return from main(), if the status is not zero, or if the nearest
//     enclosing `if` tests whether a pointer is null.
//
// An exit from a main that cannot observe the failure is no way out (FailureFlow.h). An exit that exit handlers or
// cleanup functions follow is left alone, because their faults would be lost.
//
// Where allocations are otherwise assumed to succeed, one may still fail: code that
// executes `p = realloc(p, n)`, tests p, and continues if it is null is meant to
// survive the failure, but leaks the old allocation.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_ALLOCATIONFAILURES_H
#define TRANSVER_PASSES_LINK_ALLOCATIONFAILURES_H

#include "passes/link/Rewrites.h"

namespace transver {

/// Lets calls of the form `p = realloc(p, n)` fail if the program tests for
/// that failure and continues.
void injectReallocFailures(RewrittenUnit &Unit);

/// Lets every allocation function fail, also through a pointer, except for the
/// functions for which \p GetsBody returns true because they have a model.
void injectAllocationFailures(
    RewrittenUnit &Unit, llvm::function_ref<bool(llvm::StringRef)> GetsBody);

/// Lets each direct call that creates a thread fail, like an allocation.
void injectThreadFailures(RewrittenUnit &Unit);

/// The models that note a failed allocation, and that discard the execution after
/// one (utils/models/allocation.c).
inline const llvm::StringRef OutOfMemoryHelpers[] = {"__model_runs_out",
                                                     "__model_gives_up"};

/// Returns true if the program may have code that runs after exit().
bool hasExitHandlers(const clang::ASTContext &Context);

/// Makes each way out call the model.
void excuseGivingUp(RewrittenUnit &Unit);

} // namespace transver

#endif
