//===- Types.h - What C calls a place ---------------------------*- C++ -*-===//
//
// The code that is executed knows offsets only. Names, signs, and what a pointer leads to
// are in the compiler's information for debuggers.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_TYPES_H
#define TRANSVER_PRECOND_TYPES_H

#include "Term.h"
#include "llvm/IR/DebugInfoMetadata.h"

namespace transver::precond {

/// Null is `void`, or a type that nobody knows. All functions here see through typedefs
/// and qualifiers.
using CType = const llvm::DIType *;

CType plain(CType T);
/// 0 if it has none.
Int sizeOf(CType T);
/// Null unless T is a pointer.
CType pointeeOf(CType T);
bool isConst(CType T);
bool isPointer(CType T);
bool isStructure(CType T);
/// A structure or a union.
bool isRecord(CType T);
/// The elements of an array, of any rank; else T.
CType elementOf(CType T);
/// The values of a number of type T that has Bits bits in memory.
Range rangeOf(CType T, unsigned Bits);
bool isFloating(CType T);
bool isBool(CType T);
/// As in a cast.
std::string nameOf(CType T);

/// Whether they are the same type, though of different units; signs do not count.
bool isSame(CType A, CType B);
/// Whether an object of type Whole may have one of type Part in it; with Far, also behind
/// its pointers.
bool contains(CType Whole, CType Part, bool Far = false);

/// A number or a pointer in an object.
struct Member {
  bool IsFound = false, IsInUnion = false;
  /// Null, too, for a pointer in a union whose members disagree on what it leads to.
  CType Type = nullptr;
  /// The way there: names of members, and indices where the name is empty.
  std::vector<std::pair<llvm::StringRef, Ref>> Way;
  /// The outermost array on that way that the offset varies in; else both are 0. End is 0,
  /// too, if the array has none.
  Int ArrayBegin = 0, ArrayEnd = 0;
};
/// What is Size bytes long at Offset in an object of type T, or in one of those behind it
/// if IsArray. Of the members of a union it takes one of a Likely type, if it can.
Member memberAt(CType T, bool IsArray, Ref Offset, Int Size, bool IsPointer,
                llvm::ArrayRef<CType> Likely = {});

} // namespace transver::precond

#endif
