//===- UntrackedPointers.h - Pointers outside heap blocks -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Tracking one heap block (weave/ghost/Blocks.h) checks only accesses through
// pointers into that block. This covers all accesses if every dereferenced
// pointer is null or an unmodified result of an allocator, as is typical of
// lists and trees. A conservative syntactic check of the code reachable from
// main looks for any other kind of pointer, and the first one found becomes a
// soundness caveat.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_UNTRACKEDPOINTERS_H
#define TRANSVER_WEAVE_DISCHARGE_UNTRACKEDPOINTERS_H

#include "support/Locations.h"
#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// Returns a caveat with a source location if the program may dereference a
/// pointer that is not the start of a heap block, and an empty string
/// otherwise.
/// \p IsOpen means that the program has other units.
LocatedReason findUntrackedPointer(clang::ASTContext &Context, bool IsOpen);

/// Returns a caveat if a verifier may miss the end of a variable's lifetime,
/// and an empty string otherwise. Verifiers see that end only if control passes
/// the declaration and does not leave the block by a computed goto.
LocatedReason findUnobservedLifetimeEnd(clang::ASTContext &Context);

} // namespace transver

#endif
