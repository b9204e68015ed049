//===- DestroyedLocks.h - Threads that outlive a lock -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// pthread_mutex_lock() fails on a destroyed mutex and gives no mutual exclusion, but
// the provers model it as succeeding. The lock-set analysis detects a destruction
// that is concurrent with a thread. This analysis detects one before a thread starts.
//
// It visits the statements in textual order, with a summary for each callee. A lock
// is identified by its variable or member; a lock behind a pointer may alias any
// other. Indirect calls and backward jumps are not tracked, so it may miss a case.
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
