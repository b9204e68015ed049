//===- MemoryAccess.h - Reading and writing abstract memory -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Before an access, its target is materialized as a node of its own: a list
// segment is unfolded, or an array segment is split around the element
// (*focus*; Sagiv, Reps and Wilhelm, 2002). Every write is therefore a strong
// update, and the heap structure stays exact until the state is folded again.
//
// These functions give up if an access may be invalid.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_TRANSFER_MEMORYACCESS_H
#define TRANSVER_ENGINES_SHAPES_TRANSFER_MEMORYACCESS_H

#include "engines/shapes/domain/Path.h"
#include <optional>

namespace transver::shape {

//===-- Objects (MemoryAccess.cpp) ----------------------------------------===//

/// Creates an object that satisfies the pattern Like.
NodeId materialize(Path &Exec, const Pattern &Like, NodeId Parent = 0,
                   const clang::ValueDecl *Name = nullptr);
/// Creates an uninitialized or zeroed object of type T. Gives up and returns 0
/// if the type is unsupported.
NodeId makeBlank(Path &Exec, const clang::Type *T, bool IsZero,
                 const clang::ValueDecl *Name = nullptr);
NodeId makeArray(Path &Exec, const clang::Type *Element,
                 const LinearExpr &Length, bool IsZero);
/// Returns a copy of the object \p N. If summarized array elements in \p N own
/// heap blocks, the ownership moves to the copy, and the pointers in \p N
/// become unknown.
NodeId clone(Path &Exec, NodeId N, NodeId Parent = 0);
/// Moves the contents of From into To, which has the same type, and ends the
/// lifetime of From.
void assign(Path &Exec, NodeId To, NodeId From);
/// Ends the lifetime of N and its subobjects.
void kill(Path &Exec, NodeId N);
/// Returns the node \p N for modification. Abandons the analysis if the object
/// is read-only. If \p N lies in a union, makes the other members of the union
/// uninitialized.
Node &prepareWrite(Path &Exec, NodeId N);

/// Returns the value \p V, redirected past replaced nodes. If \p V points into
/// a list segment, first splits the target off the segment, so that the result
/// never points to a summary.
Value focus(Path &Exec, Value V);
/// Returns \p Pointer with its target represented as a separate node, like
/// focus(). Abandons the analysis unless the target is a live object. If
/// execution of the path has ended, the result points to node 0.
Value dereference(Path &Exec, Value Pointer);
/// Returns a pointer to the object of type T at Pointer: a node, or an element
/// of a NumericArray.
Value objectAt(Path &Exec, Value Pointer, const clang::Type *T);
/// Returns the array of type T at Pointer.
NodeId arrayAt(Path &Exec, Value Pointer, const clang::ArrayType *T);
/// Reads an object of type T. The value of a struct is a pointer to a temporary
/// copy.
Value load(Path &Exec, const Value &Pointer, const clang::Type *T);
/// Writes an object of type T. Returns the stored value, unless T is a struct.
Value store(Path &Exec, const Value &Pointer, const clang::Type *T, Value V);

/// Returns `(T *)Pointer + Count`.
Value advance(Path &Exec, Value Pointer, const clang::Type *T,
              const LinearExpr &Count);
/// Raises an alarm if \p Result, the result of pointer arithmetic, may be null
/// or have wrapped around. If the operand had an array type, the result must be
/// within that array or at its end.
void checkComputedPointer(Path &Exec, const Value &Result, bool IsFromArray);
/// Returns A - B in units of T, or of the target's element type if T is null.
/// Returns nothing if the difference is unknown.
std::optional<LinearExpr> distance(Path &Exec, Value A, Value B,
                                   const clang::Type *T);
/// Returns whether two pointers are equal on this path, splitting it if
/// necessary.
bool decideSame(Path &Exec, Value A, Value B);

//===-- Array segments (ArraySegments.cpp) --------------------------------===//

/// Splits the element of \p Array at \p Index off its segment and returns the
/// element's node. \p Index must be in bounds.
NodeId focusElement(Path &Exec, NodeId Array, const LinearExpr &Index);
/// Makes Index a segment boundary and returns the number of segments before it.
/// Index must be at most the array's length.
size_t splitAt(Path &Exec, NodeId Array, const LinearExpr &Index);
/// Copies the elements [From, To). The ends of the resulting segments are
/// relative to From.
std::vector<ArraySegment> copySegments(Path &Exec, NodeId Array,
                                       const LinearExpr &From,
                                       const LinearExpr &To);
/// Replaces the nonempty range [From, To) with segments whose ends are relative
/// to From.
void replaceSegments(Path &Exec, NodeId Array, const LinearExpr &From,
                     const LinearExpr &To, std::vector<ArraySegment> New);
/// Ends the lifetime of the elements in the segments [Begin, End), and reports
/// a leak if their patterns own blocks.
void killSegments(Path &Exec, NodeId Array, size_t Begin, size_t End);
/// Replaces each pointer in the pattern \p P that owns a heap block or a list
/// with an unknown value.
void disown(Pattern &P);

//===-- Arrays of numbers, and strings (Strings.cpp) ----------------------===//

Value readElement(Path &Exec, NodeId Array, const LinearExpr &Index);
void writeElement(Path &Exec, NodeId Array, const LinearExpr &Index,
                  const Value &V);
/// Describes the values written to a range of elements.
struct Written {
  Interval Values;
  bool IsNotZero = false;
  bool IsSure = true; ///< If false, some elements may stay unchanged.
};
void writeElements(Path &Exec, NodeId Array, const LinearExpr &From,
                   const LinearExpr &To, Written Data);
/// Writes non-null characters to [From, To) and a null terminator at To.
void writeString(Path &Exec, NodeId Array, const LinearExpr &From,
                 const LinearExpr &To);
/// Returns `strlen(Pointer)`, or `strnlen(Pointer, *Max)` if Max is given.
LinearExpr stringLength(Path &Exec, Value Pointer,
                        const std::optional<LinearExpr> &Max = std::nullopt);
/// Initializes a character array with Literal, padded with zeros.
void initFromLiteral(Path &Exec, NodeId Array,
                     const clang::StringLiteral &Literal);
/// Creates a string of arbitrary length up to Max that is never deallocated
/// (Storage::Immortal).
Value makeImmortalString(Path &Exec, Int Max, bool IsReadOnly);
/// Forgets the lengths of all strings that are never deallocated
/// (Storage::Immortal), except for string literals and the node \p Except.
/// Needed after a write to one such string, since the others may alias it.
void forgetImmortalStrings(Path &Exec, NodeId Except = 0);

//===-- Blocks and bytes (Blocks.cpp) -------------------------------------===//

/// Allocates an untyped block. Returns null on the paths on which the
/// allocation fails.
Value allocate(Path &Exec, const LinearExpr &Bytes, Storage Lifetime,
               bool IsZero);
/// If Pointer points to an untyped block, turns the block into objects of type
/// T. Returns the updated pointer.
Value assignType(Path &Exec, Value Pointer, const clang::Type *T);
/// Implements free() for a block with the given storage.
void release(Path &Exec, Value Pointer, Storage Lifetime);
/// Implements realloc().
Value resize(Path &Exec, Value Pointer, const LinearExpr &Bytes);
/// Gives up unless Bytes bytes at Pointer are accessible. With IsRead, also
/// reports an alarm unless they are initialized.
void requireBytes(Path &Exec, Value Pointer, const LinearExpr &Bytes,
                  bool IsRead);
/// Sets each byte to a value that Data describes.
void fillBytes(Path &Exec, Value Pointer, const LinearExpr &Bytes,
               Written Data);
/// Implements memmove().
void copyBytes(Path &Exec, Value To, Value From, const LinearExpr &Bytes);
/// Permutes Count elements of Size bytes arbitrarily, as qsort() does.
void permute(Path &Exec, Value Pointer, const LinearExpr &Count,
             const LinearExpr &Size);
/// Returns true if the objects or arrays that A and B point to may overlap.
bool mayOverlap(Path &Exec, const Value &A, const Value &B);

} // namespace transver::shape

#endif
