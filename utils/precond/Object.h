//===- Object.h - What pointers lead to -------------------------*- C++ -*-===//
//
// Nobody builds the arguments of the function. A pointer that it was given gets an object
// when it is first read, with symbols for all that is not known: whether it is null, how
// much room there is, what it holds. So objects are named by the way to them, `s->buffer`,
// and what has to hold of their symbols is a sentence that a caller understands. (Lazy
// initialisation: Khurshid, Păsăreanu and Visser, TACAS 2003.)
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_OBJECT_H
#define TRANSVER_PRECOND_OBJECT_H

#include "Trace.h"
#include "Types.h"

namespace llvm {
class GlobalValue;
}

namespace transver::precond {

struct Object {
  enum Kind {
    Local,
    Block,   ///< of the heap, allocated here
    Lent,    ///< by the library: not for free(), and nobody misses it
    Fixed,   ///< a function, or a variable that never changes
    Global,  ///< any other variable of static storage
    Foreign, ///< what a pointer leads to that was not made here
  } What = Foreign;
  /// Of a variable its type; else that of its elements.
  CType Type = nullptr;
  /// Other types that it is used with, and where they begin.
  std::vector<std::pair<CType, Int>> Views;
  /// The records that parts of it are used as: they tell which member of a union is meant.
  std::vector<CType> Used;
  /// Type is only declared where the pointer is: a view says more than another unit's definition.
  bool IsOpaque = false;

  /// Its content and size are those that the function was called with.
  bool IsGiven = false;
  /// It is whichever node a loop has come to.
  bool IsNode = false;
  const Object *First = nullptr; ///< of these, if that is known
  /// The pointer to it was found at Offset in Parent; else it is called Name.
  const Object *Parent = nullptr;
  Ref Offset = nullptr;
  std::string Name;
  const llvm::GlobalValue *Symbol = nullptr;
  /// Of what a function that is not followed has left: the object in whose member Name it has, and
  /// the hook that was there before.
  const Object *LeftIn = nullptr, *Replaces = nullptr;
  unsigned Birth = 0; ///< as of terms

  /// See Meaning. Offsets count from Address.
  Ref Address = nullptr, Index = nullptr, Room = nullptr, Before = nullptr,
      Length = nullptr;

  const Site *Made = nullptr; ///< of a block
  const Path *MadeOn = nullptr;
  /// Of a local variable: where it can be used, if it is declared.
  const llvm::DILocalScope *Scope = nullptr;
  const class Frame *Further =
      nullptr;             ///< of a va_list: whose arguments it has
  bool IsVolatile = false; ///< it holds anything, each time anew
  bool IsReadOnly = false; ///< of what is lent
  bool IsGone = false;     ///< its function has returned
  /// Where it is handed to a function that is not followed.
  std::vector<const Path *> HandedOn;

  /// Whether others know it.
  bool isShared() const { return What == Global || What == Foreign; }
  /// Of what is called: the callers' function that it is or stands for; null if it is none.
  const Object *hook() const {
    return What == Foreign && IsGiven ? this : Replaces;
  }
};

/// One of the places where a pointer may lead.
struct Target {
  Ref If;
  /// Null: nowhere that is known, and Offset is the address.
  Object *Of;
  Ref Offset;
  bool IsUnknown =
      false; ///< without an object: it may be made of another than the null pointer
};

/// A value of the program.
struct Datum {
  /// Of an integer, any number that is congruent to it; of a truth value, a condition;
  /// null for all else.
  Ref Number = nullptr;
  /// Number is the value itself, as a signed one: it was checked to fit.
  bool IsExact = false;
  /// Of a pointer, or of an integer that was one; exactly one of them holds.
  std::vector<Target> Targets = {};
  std::vector<Datum> Members = {}; ///< of a structure
  Ref Unset = truth(false);        ///< when it has no value

  Ref as(Range Type) const {
    return IsExact && Type.IsSigned ? Number : wrap(Number, Type);
  }
  static Datum pointer(Object *Of, Ref Offset = number(0)) {
    return {nullptr, false, {{truth(true), Of, Offset}}};
  }
  /// A pointer of which only the Address is known.
  static Datum at(Ref Address) {
    const bool IsSmall = magnitude(Address->Low) < 4096 && Address->High < 4096;
    return {nullptr, false, {{truth(true), nullptr, Address, !IsSmall}}};
  }
  /// All that can be said is that it has no value.
  static Datum unset() { return {nullptr, false, {}, {}, truth(true)}; }
};

/// Then if If holds, else Else. Bits: of an integer.
Datum choose(Ref If, const Datum &Then, const Datum &Else, unsigned Bits);
/// D, less what Where rules out.
Datum narrowed(Datum D, const Path *Where);
Ref addressOf(const Datum &Pointer);
/// The bytes from B to A.
Ref distance(const Target &A, const Target &B);
/// Joins what Of says for each target of Pointer.
Ref forTargets(const Datum &Pointer,
               llvm::function_ref<Ref(const Target &)> Of);

/// The view of O that has the byte before End; null if none has, or several that end differently.
const std::pair<CType, Int> *viewUpTo(const Object &O, Int End);

/// What is at Offset in O, by its own type or by a view, which is set to that then.
Member memberAt(const Object &O, Ref Offset, Int Size, bool IsPointer,
                std::pair<CType, Int> *View = nullptr);

} // namespace transver::precond

#endif
