//===- PointerAlignment.h - Sources of misaligned pointers ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Proves by induction over an execution that every pointer is aligned for its
// pointee type. Addresses of variables, allocations and pointer arithmetic keep
// this invariant. It remains to inspect the operations that make a pointer in
// another way: casts, addresses of packed members, and memory that is written
// with one type and read as a pointer.
//
// A `void *` has no alignment of its own. All `void *` values of a program are
// given the weakest alignment of anything that is converted to one. The analysis
// is flow-insensitive, over-approximates, and needs the whole program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_POINTERALIGNMENT_H
#define TRANSVER_ANALYSIS_EFFECTS_POINTERALIGNMENT_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns an expression in the user's code that may yield a misaligned
/// pointer, or null if there is none.
const clang::Expr *findMisalignedPointer(clang::ASTContext &Unit);

/// Returns the alignment in bytes that \p Pointer requires of its values.
uint64_t getPointeeAlignment(clang::QualType Pointer,
                             const clang::ASTContext &Context);

} // namespace transver

#endif
