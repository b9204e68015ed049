//===- AccessChecks.h - Fast paths for access checks ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A check of a memory access passes through the optimizer as one call. Here it
// is put behind a test of the bounds cache (shared/BoundsCache.h), so the call
// still decides each access that the cache does not know to be valid.
//
// An *epoch* is a part of a function in which no object ends. Within an epoch,
// the checks of one pointer share a lookup, which is hoisted out of loops.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_OPTIMIZE_ACCESSCHECKS_H
#define TRANSVER_OUTPUT_OPTIMIZE_ACCESSCHECKS_H

#include "llvm/IR/Module.h"

namespace transver {

/// Adds fast paths to the access checks of \p M, which has 64-bit pointers.
void addFastPaths(llvm::Module &M);

} // namespace transver

#endif
