//===- Memory.h - Reading and writing, on a path ----------------*- C++ -*-===//
//
// What a pointer leads to is first made a node of its own: a chain is opened, a run is
// split around the element (*focus*; Sagiv, Reps and Wilhelm, 2002). So each write
// changes exactly one thing, and nothing is lost before states are folded again.
//
// Each function gives up where the memory may not be there.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_TRANSFER_MEMORY_H
#define TRANSVER_ANALYSIS_SHAPE_TRANSFER_MEMORY_H

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

//===-- Objects (Memory.cpp) ----------------------------------------------===//

/// A new object as Like describes it.
NodeId make(Path &On, const Pattern &Like, NodeId Parent = 0,
            const clang::ValueDecl *Name = nullptr);
/// One of type T without a value, or of zeros; node 0 if the path is over.
NodeId makeBlank(Path &On, const clang::Type *T, bool IsZero,
                 const clang::ValueDecl *Name = nullptr);
NodeId makeArray(Path &On, const clang::Type *Element, const Linear &Length,
                 bool IsZero);
/// A second object like N. Blocks that N's patterns own go to the copy.
NodeId clone(Path &On, NodeId N, NodeId Parent = 0);
/// Gives To the contents of From, which has its type and is used up.
void assign(Path &On, NodeId To, NodeId From);
/// Ends the life of N and its parts.
void kill(Path &On, NodeId N);
/// N, to be written to.
Node &change(Path &On, NodeId N);

/// V without aliases, and not into a chain.
Value focus(Path &On, Value V);
/// The same, of a pointer that has to lead somewhere; to node 0 if the path is over.
Value target(Path &On, Value Pointer);
/// The object of type T at Pointer: a node, or an element of a Flat.
Value object(Path &On, Value Pointer, const clang::Type *T);
/// The array of type T at Pointer.
NodeId arrayAt(Path &On, Value Pointer, const clang::ArrayType *T);
/// Of a record the value is a pointer to a copy.
Value load(Path &On, const Value &Pointer, const clang::Type *T);
/// Returns what is there then, unless T is a record.
Value store(Path &On, const Value &Pointer, const clang::Type *T, Value V);

/// Pointer, Count objects of type T further.
Value advance(Path &On, Value Pointer, const clang::Type *T,
              const Linear &Count);
/// How many objects of type T, or with null of their own, A is behind B; nothing if that
/// is not known.
std::optional<Linear> distance(Path &On, Value A, Value B,
                               const clang::Type *T);
bool decideSame(Path &On, Value A, Value B);

//===-- Rows (Rows.cpp) ---------------------------------------------------===//

/// The element at Index, which is inside.
NodeId element(Path &On, NodeId Row, const Linear &Index);
/// Makes Index, which is inside or at the end, a border; the number of runs before it.
size_t cut(Path &On, NodeId Row, const Linear &Index);
/// Copies of the runs from From up to To, with ends that count from From.
std::vector<Run> copyRuns(Path &On, NodeId Row, const Linear &From,
                          const Linear &To);
/// Puts such runs in the place of those from From up to To, which is not empty.
void replaceRuns(Path &On, NodeId Row, const Linear &From, const Linear &To,
                 std::vector<Run> New);
/// Ends the life of the elements of the runs from Begin up to End.
void killRuns(Path &On, NodeId Row, size_t Begin, size_t End);
/// Forgets the pointers of P that are the only ones to their blocks.
void disown(Pattern &P);

//===-- Arrays of numbers, and texts (Texts.cpp) --------------------------===//

Value readElement(Path &On, NodeId Flat, const Linear &Index);
void writeElement(Path &On, NodeId Flat, const Linear &Index, const Value &V);
/// What is written to many elements.
struct Written {
  Range Values;
  bool IsNotZero = false;
  bool IsSure = true; ///< else some may stay as they are
};
void writeElements(Path &On, NodeId Flat, const Linear &From, const Linear &To,
                   Written What);
/// Characters that are not 0 from From up to To, and a 0 there.
void writeText(Path &On, NodeId Flat, const Linear &From, const Linear &To);
/// The length of the text at Pointer; with Most no more than so much is looked at.
Linear lengthOfText(Path &On, Value Pointer,
                    const std::optional<Linear> &Most = std::nullopt);
/// Gives an array of characters the contents of Literal, and zeros behind it.
void spell(Path &On, NodeId Flat, const clang::StringLiteral &Literal);
/// A text that lives for ever, of any length up to Most.
Value makeText(Path &On, Int Most, bool IsReadOnly);
/// Forgets where those that may be written to end first, but for Except.
void forgetTexts(Path &On, NodeId Except = 0);

//===-- Blocks and bytes (Blocks.cpp) -------------------------------------===//

/// Null if no object is as large.
Value allocate(Path &On, const Linear &Bytes, Storage Lives, bool IsZero);
/// Gives a block that has no type yet that of objects of type T.
Value typed(Path &On, Value Pointer, const clang::Type *T);
void release(Path &On, Value Pointer, Storage Lives);
Value resize(Path &On, Value Pointer, const Linear &Bytes);
/// IsRead: and they have values.
void requireBytes(Path &On, Value Pointer, const Linear &Bytes, bool IsRead);
/// Each byte gets a value of What.
void fillBytes(Path &On, Value Pointer, const Linear &Bytes, Written What);
void copyBytes(Path &On, Value To, Value From, const Linear &Bytes);
/// Count elements of Size bytes change places.
void permute(Path &On, Value Pointer, const Linear &Count, const Linear &Size);
/// Whether the objects or arrays that two pointers lead to may share a byte.
bool mayOverlap(Path &On, const Value &A, const Value &B);

} // namespace transver::shape

#endif
