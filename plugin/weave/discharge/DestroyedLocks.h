//===- DestroyedLocks.h - Threads that outlive a lock -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Acquiring a destroyed mutex fails and excludes nobody, but the provers take it for
// a lock. The lock sets notice a destruction beside a running thread. This finds one
// before a thread starts.
//
// It follows the statements in their textual order, with a summary for each callee.
// A lock is identified by its variable or member. One that is named through a pointer
// may be any. Calls through pointers and backward jumps are not followed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_DESTROYEDLOCKS_H
#define TRANSVER_WEAVE_DISCHARGE_DESTROYEDLOCKS_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns a call that creates a thread while a lock is destroyed, or null.
const clang::CallExpr *findThreadAfterDestruction(clang::ASTContext &Context);

} // namespace transver

#endif
