//===- FailureFlow.h - Whether main sees a failed allocation ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `return 1` in main excuses a leak only if a failed allocation may be its cause
// (AllocationFailures.h). It cannot be if no value that main tests or computes depends
// on an allocation.
//
// The analysis is flow-insensitive, and over-approximates the dependence: each pointer,
// global variable and result of a library function may carry it, except for results
// of pure functions and of reading input.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_FAILUREFLOW_H
#define TRANSVER_PASSES_LINK_FAILUREFLOW_H

#include "clang/AST/Decl.h"

namespace transver {

/// Returns true if a branch or a number in \p Main may depend on whether an allocation has failed.
bool mayObserveFailure(const clang::FunctionDecl &Main);

} // namespace transver

#endif
