//===- Object.h - Memory objects and symbolic values ------------*- C++ -*-===//
//
// The function is analyzed without a harness. An input pointer gets an object
// when it is first read, with symbols for its address, capacity and contents
// (lazy initialization: Khurshid, Păsăreanu and Visser, TACAS 2003). Objects
// are named by their access path, such as `s->buffer`, so a constraint on their
// symbols can be printed as a precondition.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_MEMORY_OBJECT_H
#define TRANSVER_PRECOND_MEMORY_OBJECT_H

#include "precond/ir/Types.h"
#include "precond/term/Trace.h"

namespace llvm {
class GlobalValue;
}

namespace transver::precond {

struct Object {
  enum Kind {
    Local,
    Block,        ///< A heap allocation made during the execution.
    LibraryOwned, ///< Must not be passed to free(), and cannot leak.
    Fixed,        ///< A function, or a variable that is never modified.
    Global,       ///< Any other variable with static storage duration.
    Foreign,      ///< The pointee of a pointer that comes from outside.
  } K = Foreign;
  /// The type of a variable, or the element type of any other object.
  CType Type = nullptr;
  /// Other types that the object is accessed as, with their offsets.
  std::vector<std::pair<CType, Int>> Views;
  /// The struct and union types that parts of the object are accessed as. They
  /// disambiguate union members.
  std::vector<CType> Used;
  /// The pointer's declared pointee type is incomplete, so Views take
  /// precedence over a definition from another translation unit.
  bool IsOpaque = false;

  /// The size and initial contents are inputs of the function.
  bool IsInput = false;
  /// Stands for the node that a loop visits in an arbitrary iteration.
  bool IsNode = false;
  const Object *First = nullptr; ///< The first such node, if known.
  /// The pointer to this object was loaded from Offset in Parent. An object
  /// without a parent is identified by Name.
  const Object *Parent = nullptr;
  Ref Offset = nullptr;
  std::string Name;
  const llvm::GlobalValue *Symbol = nullptr;
  /// For a pointer written by an unknown function: the object that holds it in
  /// member Name, and the callback that it overwrote.
  const Object *LeftIn = nullptr, *Replaces = nullptr;
  unsigned Birth = 0; ///< The logical creation time (see Term::Birth).

  /// The symbols that describe the object; Meaning::Role explains each. Offsets
  /// are relative to Address.
  Ref Address = nullptr, Index = nullptr, Capacity = nullptr, Before = nullptr,
      Length = nullptr;

  const Site *Made = nullptr; ///< The allocation site of a Block.
  const Path *MadeOn = nullptr;
  /// The scope of a local variable, if known.
  const llvm::DILocalScope *Scope = nullptr;
  const class Frame *VarArgFrame =
      /// For a va_list, the frame whose variadic arguments it holds.
      nullptr;
  bool IsVolatile = false; ///< Every read returns an arbitrary value.
  /// Writes are invalid. Set only for LibraryOwned objects.
  bool IsReadOnly = false;
  bool IsDead = false; ///< The local variable's lifetime has ended.
  /// The paths on which the object escapes to a function that is not inlined.
  std::vector<const Path *> EscapePaths;

  /// Returns true if code outside the function can access the object.
  bool isShared() const { return K == Global || K == Foreign; }
  /// For a called object, returns the caller-supplied callback that it is or
  /// replaces, or null.
  const Object *hook() const {
    return K == Foreign && IsInput ? this : Replaces;
  }
};

/// One possible target of a pointer, guarded by If.
struct Target {
  Ref If;
  /// Null if there is no known object; Offset is then the absolute address.
  Object *Of;
  Ref Offset;
  bool IsUnknown =
      /// There is no object, and the pointer may not be derived from null.
      false;
};

/// The symbolic value of an integer, pointer or aggregate.
struct SymValue {
  /// For an integer, a term congruent to it modulo 2^width; for an i1, a
  /// condition; otherwise null.
  Ref Number = nullptr;
  /// Number equals the signed value, so it needs no wrapping.
  bool IsExact = false;
  /// The targets of a pointer, or of an integer cast from one. Exactly one
  /// guard holds.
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
/// Returns \p D without the alternatives that \p Where excludes.
SymValue narrowed(SymValue D, const Path *Where);
Ref addressOf(const SymValue &Pointer);
/// Returns `A - B` in bytes.
Ref distance(const Target &A, const Target &B);
/// Evaluates \p Of for each target of \p Pointer and merges the results by the
/// targets' guards.
Ref forTargets(const SymValue &Pointer,
               llvm::function_ref<Ref(const Target &)> Of);

/// Returns the view of \p O that contains the byte before \p End. Returns null
/// if there is none, or if several end at different offsets.
const std::pair<CType, Int> *viewUpTo(const Object &O, Int End);

/// Finds the member at \p Offset in \p O by the object's type or one of its
/// views. If a view is used, it is stored in \p View.
Member memberAt(const Object &O, Ref Offset, Int Size, bool IsPointer,
                std::pair<CType, Int> *View = nullptr);

} // namespace transver::precond

#endif
