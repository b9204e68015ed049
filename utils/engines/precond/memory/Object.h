//===- Object.h - Memory objects and symbolic values ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The function is analyzed without a harness. An input pointer gets an object
// when it is first read, with symbols for its address, capacity and contents
// (lazy initialization: Khurshid, Păsăreanu and Visser, TACAS 2003). Objects
// are named by their access path, such as `s->buffer`, so a constraint on their
// symbols can be printed as a precondition.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_MEMORY_OBJECT_H
#define TRANSVER_ENGINES_PRECOND_MEMORY_OBJECT_H

#include "engines/precond/ir/Types.h"
#include "engines/precond/term/Trace.h"

namespace llvm {
class GlobalValue;
} // namespace llvm

namespace transver::precond {

struct Object {
  enum Kind {
    Local,
    Block, ///< A heap allocation made during the execution.
    /// An object that the library allocates, such as a FILE. It must not be
    /// passed to free(), and never counts as a leak.
    LibraryOwned,
    Fixed,  ///< A function, or a variable that is never modified.
    Global, ///< Any other variable with static storage duration.
    /// The target of a pointer that comes from outside the function, such as a
    /// parameter.
    Foreign,
  } K = Foreign;
  /// The type of a variable, or the element type of any other object.
  CType Type = nullptr;
  /// Other types that the object is accessed as, with their offsets.
  std::vector<std::pair<CType, Int>> Views;
  /// The struct and union types that parts of the object are accessed as. They
  /// disambiguate union members.
  std::vector<CType> Used;
  /// Whether the pointer to this object has an incomplete pointee type. If so,
  /// the types in Views take precedence over a definition of that type from
  /// another translation unit.
  bool IsOpaque = false;

  /// Whether the size and initial contents of the object are inputs of the
  /// analyzed function.
  bool IsInput = false;
  /// Whether the object stands for the node of a linked structure that a loop
  /// visits in an arbitrary iteration.
  bool IsNode = false;
  /// If IsNode is set, the node that the loop visits in its first iteration, if
  /// known.
  const Object *First = nullptr;
  /// If IsNode is set, all objects at which the loop may start.
  std::vector<const Object *> Starts;
  /// The pointer to this object was loaded from Offset in Parent. An object
  /// without a parent is identified by Name.
  const Object *Parent = nullptr;
  Ref Offset = nullptr;
  std::string Name;
  const llvm::GlobalValue *Symbol = nullptr;
  /// Set if an unknown function wrote the pointer to this object. LeftIn is the
  /// object that holds the pointer, in the member called Name. Replaces is the
  /// caller-supplied callback that the pointer overwrote, if any.
  const Object *LeftIn = nullptr, *Replaces = nullptr;
  Ref LeftAt = nullptr; ///< The offset of the pointer in LeftIn.
  unsigned Birth = 0;   ///< The logical creation time (see Term::Birth).

  /// The symbols that describe the object; Meaning::Role explains each. Offsets
  /// are relative to Address.
  Ref Address = nullptr, Index = nullptr, Capacity = nullptr, Before = nullptr,
      Length = nullptr;

  /// The allocation site of a Block or of a read-only text.
  const Site *Made = nullptr;
  const Path *MadeOn = nullptr;
  /// The scope of a local variable, if known.
  const llvm::DILocalScope *Scope = nullptr;
  /// For a va_list, the frame whose variadic arguments it holds.
  const class Frame *VarArgFrame = nullptr;
  bool IsVolatile = false; ///< Every read returns an arbitrary value.
  /// Writes are invalid. Set only for LibraryOwned objects.
  bool IsReadOnly = false;
  bool IsDead = false; ///< The local variable's lifetime has ended.
  /// The paths on which the object escapes to a function that is not inlined.
  std::vector<const Path *> EscapePaths;

  /// Returns true if code outside the function can access the object.
  bool isShared() const { return K == Global || K == Foreign; }
  /// For the target of a function pointer, returns the callback supplied by the
  /// caller: either this object itself, or the callback that this object
  /// replaced. Returns null if there is none.
  const Object *hook() const {
    return K == Foreign && IsInput ? this : Replaces;
  }
};

/// One possible target of a pointer. The pointer has this target when the
/// condition If holds.
struct Target {
  Ref If;
  /// The object pointed to. Null if no object is known; Offset is then the
  /// absolute address.
  Object *Of;
  Ref Offset;
  /// Whether the pointer has no known object and may be something other than a
  /// null pointer plus a small offset.
  bool IsUnknown = false;
};

/// The symbolic value of an integer, pointer or aggregate.
struct SymValue {
  /// The value of an integer, as a term that is congruent to it modulo 2^width.
  /// For an LLVM `i1`, holds a condition instead. Null for pointers and
  /// aggregates.
  Ref Number = nullptr;
  /// Whether Number is exactly the value of the integer read as signed, and not
  /// just congruent to it.
  bool IsExact = false;
  /// The possible targets of a pointer, or of an integer that was cast from a
  /// pointer. Exactly one of their conditions (Target::If) holds.
  std::vector<Target> Targets = {};
  std::vector<SymValue> Members = {}; ///< The elements of an aggregate.
  /// The condition under which the value is uninitialized.
  Ref Uninit = truth(false);

  Ref as(IntType Type) const {
    return IsExact && Type.IsSigned ? Number : wrap(Number, Type);
  }
  static SymValue pointer(Object *Of, Ref Offset = number(0)) {
    return {nullptr, false, {{truth(true), Of, Offset}}};
  }
  /// Returns a pointer with the given address and no known object.
  static SymValue at(Ref Address) {
    const bool IsSmall = magnitude(Address->Low) < 4096 && Address->High < 4096;
    return {nullptr, false, {{truth(true), nullptr, Address, !IsSmall}}};
  }
  /// Returns an uninitialized value.
  static SymValue uninit() { return {nullptr, false, {}, {}, truth(true)}; }
};

/// Returns `If ? Then : Else`. \p Bits is the width if they are integers.
SymValue choose(Ref If, const SymValue &Then, const SymValue &Else,
                unsigned Bits);
/// Returns the value \p D without the `?:` alternatives and pointer targets
/// that the path condition \p Where excludes.
SymValue narrowed(SymValue D, const Path *Where);
Ref addressOf(const SymValue &Pointer);
/// Returns `A - B` in bytes.
Ref distance(const Target &A, const Target &B);
/// Evaluates \p Of for each target of \p Pointer and merges the results by the
/// targets' guards.
Ref forTargets(const SymValue &Pointer,
               llvm::function_ref<Ref(const Target &)> Of);

/// Returns the entry of O.Views, a type that \p O is accessed as and its
/// offset, that covers the byte before the offset \p End. Returns null if there
/// is none, or if several entries cover that byte and end at different offsets.
const std::pair<CType, Int> *viewUpTo(const Object &O, Int End);

/// Finds the scalar member at \p Offset in \p O, using either the object's type
/// or one of the other types that it is accessed as (Object::Views). In the
/// latter case, stores that type and its offset in \p View, unless \p View is
/// null.
Member memberAt(const Object &O, Ref Offset, Int Size, bool IsPointer,
                std::pair<CType, Int> *View = nullptr);

} // namespace transver::precond

#endif
