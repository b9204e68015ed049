//===- Watched.h - Sets of blocks in separately compiled units --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A separately compiled unit cannot maintain its own set of allocations, because uninstrumented libraries also allocate and free. If an automaton declares that its sets model the heap (`NATIVE "monitor heap"`), AddressSanitizer answers HAS, WITHIN and LOST for them, and the other operations do nothing.
//
// WITHIN tests only whether the bytes are accessible, so it misses an access that lands in another object.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_WATCHED_H
#define TRANSVER_WEAVE_GHOST_WATCHED_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Returns the function that implements \p Operation, such as HAS or WITHIN.
Code watchedFunction(llvm::StringRef Operation);

/// Returns the definitions of those functions.
Code watchedDefinitions(const UnitWeave &Unit);

/// Returns true if the site \p S needs no instrumentation: it only marks an allocation as retained, or tracks the blocks of the program's own pool allocator. May also remove unnecessary transitions from \p S.
bool isLeftToSanitizer(Site &S, const UnitWeave &Unit);

} // namespace transver

#endif
