//===- Types.h - C types from debug information -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Symbolic execution works with byte offsets. Member names, signedness and
// pointee types are recovered from the debug information.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_IR_TYPES_H
#define TRANSVER_ENGINES_PRECOND_IR_TYPES_H

#include "engines/precond/term/Term.h"
#include "llvm/IR/DebugInfoMetadata.h"

namespace transver::precond {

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
/// Returns the members of a struct or union; none for another type.
std::vector<const llvm::DIDerivedType *> membersOf(CType T);
/// Returns the innermost element type of an array, or else \p T.
CType elementOf(CType T);
/// Returns the integer type with \p Bits bits and the signedness of \p T.
IntType rangeOf(CType T, unsigned Bits);
bool isFloating(CType T);
bool isBool(CType T);
/// Returns the type's name as written in a cast.
std::string nameOf(CType T);

/// Returns true if the types match, possibly across modules. Structs and unions
/// are compared by name, other types by size.
bool isSame(CType A, CType B);
/// Returns true if \p Whole may have a subobject of type \p Part. With \p Far,
/// also searches through pointer members.
bool contains(CType Whole, CType Part, bool Far = false);

/// Returns true if \p T is unknown or incomplete, or contains a data pointer.
bool mayHoldPointer(CType T);
/// Returns true if the struct \p T ends in an array of at most one element,
/// which may extend past the struct.
bool isFlexible(CType T);

/// A scalar, a byte of a union or the first byte of a bit-field.
struct Leaf {
  llvm::StringRef Name; ///< The innermost member name, if any.
  CType Type;           ///< Null for a byte.
  /// Contains a fresh symbol for each array, so that it covers all elements.
  Ref Offset;
  /// Whether the leaf is in an array or union, which is often used only in part.
  bool IsOptional = false;
};
/// Returns the leaves of an object of type \p T that starts at \p Offset.
std::vector<Leaf> leavesOf(CType T, Ref Offset);

/// A scalar subobject, as found by memberAt().
struct Member {
  bool IsFound = false, IsInUnion = false;
  /// The type of the subobject. Null if the type is unknown, or if the
  /// subobject is a pointer in a union whose members disagree on the pointee
  /// type.
  CType Type = nullptr;
  /// The access path from the whole object to the subobject. Each step is
  /// either a member name, or an empty name with an array index.
  std::vector<std::pair<llvm::StringRef, Ref>> Way;
  /// The byte range of the outermost array on the path that has a variable
  /// index; both are 0 if there is none. ArrayEnd is 0 for a flexible array.
  Int ArrayBegin = 0, ArrayEnd = 0;
};
/// Finds the scalar of \p Size bytes at \p Offset in an object of type \p T, or
/// in an array of \p T if \p IsArray is set. If several members of a union
/// match, prefers one whose type is listed in \p Likely.
Member memberAt(CType T, bool IsArray, Ref Offset, Int Size, bool IsPointer,
                llvm::ArrayRef<CType> Likely = {});

} // namespace transver::precond

#endif
