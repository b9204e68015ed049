//===- Types.h - C types from debug information -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The IR works with byte offsets. Member names, signedness and
// pointee types are recovered from the debug information.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_IR_TYPES_H
#define TRANSVER_ENGINES_LOOPS_IR_TYPES_H

#include "engines/loops/term/Term.h"
#include "llvm/IR/DebugInfoMetadata.h"
#include "llvm/IR/DerivedTypes.h"

namespace transver::loops {

/// A C type; null is `void` or an unknown type. The functions below look
/// through typedefs and qualifiers.
using CType = const llvm::DIType *;

CType plain(CType T);
/// Returns the size in bytes, or 0 for an incomplete type.
Int sizeOf(CType T);
/// Returns the pointee type, or null if \p T is not a pointer.
CType pointeeOf(CType T);
bool isConst(CType T);
bool isPointer(CType T);
bool isStructure(CType T);
/// Returns true for a struct or a union.
bool isRecord(CType T);
/// Returns the tag of the struct \p T, or else its innermost typedef.
llvm::StringRef recordName(CType T);
/// Returns the same name for an IR type such as `struct.name.12`.
llvm::StringRef recordName(const llvm::StructType &T);
/// Returns the members of a struct or union; none for another type.
std::vector<const llvm::DIDerivedType *> membersOf(CType T);
/// Returns the innermost element type of an array, or else \p T.
CType elementOf(CType T);
/// Returns the integer type with \p Bits bits and the signedness of \p T.
IntType rangeOf(CType T, unsigned Bits);

} // namespace transver::loops

#endif
