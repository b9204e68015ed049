//===- Alignment.h - Alignment follows from typed memory --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The shape analysis accesses an object only with a compatible type. Every
// access is therefore aligned if each object has the usual alignment of its
// type. Attributes and pragmas can change that, so they prevent the proof.
//
// The argument shares nothing with analysis/effects/PointerAlignment.h, and so
// each can confirm the other.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_TRANSFER_ALIGNMENT_H
#define TRANSVER_ENGINES_SHAPES_TRANSFER_ALIGNMENT_H

#include "engines/shapes/domain/Path.h"

namespace transver::shape {

/// Reports an alarm if reachable code uses a type or variable whose alignment
/// is unusual, or larger than that of an allocation.
void checkDeclaredAlignments(ShapeContext &Ctx);

/// Reports an alarm unless \p Pointer is aligned for \p Pointee. Clang relies on
/// that when such a pointer is converted to an argument of memcpy().
void checkAligned(Path &Exec, const Value &Pointer, clang::QualType Pointee);

} // namespace transver::shape

#endif
