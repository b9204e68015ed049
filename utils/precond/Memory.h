//===- Memory.h - What has been written -------------------------*- C++ -*-===//
//
// Memory is the list of all that has happened to it, each event with its path; so nothing
// has to be joined where branches meet. Who reads goes back through the list until an event
// is sure to be the one, and else comes to what was there when the function was called.
//
// Two pointers that were given may lead to the same memory if their types allow it. Between
// records of one type that is decided exactly, by their addresses. Others (`int *count`,
// and a member that is an `int`) are either taken to be apart, which is a need then, or a
// write to one leaves any value in the other.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_MEMORY_H
#define TRANSVER_PRECOND_MEMORY_H

#include "Object.h"
#include "Project.h"
#include "llvm/ADT/StringSet.h"

namespace transver::precond {

/// A number or a pointer, as it lies in memory.
struct Scalar {
  Int Size;
  bool IsPointer = false;
  unsigned bits() const { return std::min<Int>(8 * Size, 64); }
};

struct Event {
  enum Kind {
    Store,
    Fill,  ///< each byte is Value
    Copy,  ///< of what is at From then
    Havoc, ///< anything may be there
    Free,  ///< for sure if it Sets, else perhaps
    Note   ///< nothing happens: Value has been seen there
  } What;
  const Path *Where;
  Object *Of; ///< null: all that others can know
  Ref Offset = number(0);
  Ref Size = nullptr; ///< null: all of it
  Datum Value = {};
  Target From = {};
  Int Member =
      0; ///< the size of the one member that is written; 0 if it is none

  // Of Havoc:
  enum Effect { Sets, MaySet, MayUnset, Unsets } Does = MaySet;
  bool HasNoZero = false;
  /// Unless it is 0: only the first Width bytes of each Stride, from Offset on.
  Int Stride = 0, Width = 0;
  /// By a function that is not followed: it reaches what pointers there lead to, and leaves
  /// pointers that are null or lead to something.
  bool IsDeep = false;
  /// By a descent (Descent.h): it happens to Of and to all that is found from there.
  bool IsDescent = false;
  /// It stands for what earlier rounds of a loop did, to whatever Of was in those.
  bool IsEarlier = false;
  bool IsEachAnother =
      false; ///< and Of is reached by another way in each round
};

/// The size of S, if it is one member of a structure there; else 0.
Int memberSize(const Object &O, Ref Offset, Scalar S);

/// Which of the objects that may overlap are taken to be apart.
enum class Apart { None, AllButBytes, All };

class Memory {
public:
  Memory(Project &Units, const llvm::DataLayout &Layout, Apart Taken)
      : Units(Units), Layout(Layout), Taken(Taken) {}

  /// An object that is made here.
  Object *make(Object::Kind What, Ref Room);
  /// What a pointer to Type leads to that comes from elsewhere; it may be null.
  Object *foreign(CType Type, bool IsGiven, unsigned Birth,
                  bool MayBeNull = true);
  Object *objectOf(const llvm::GlobalValue &G);
  /// Nothing, if it is none that can be told.
  std::optional<Datum> constant(const llvm::Constant &C);
  /// Any number, or a pointer to nowhere that is known.
  Datum anything(Scalar S) const;

  /// What is there, on the path Where, after the first Count events.
  Datum read(Object *O, Ref Offset, Scalar S, const Path *Where,
             size_t Count = SIZE_MAX);
  Ref isAlive(Object *O, const Path *Where);
  /// That a block of the heap begins there.
  Ref isBlock(const Target &T);
  /// That the links at Offset led from First to an end when the function was called.
  Ref listEnds(const Object *First, Ref Offset);
  /// The places where something may lie: where Finds finds it in an event (an event without
  /// a size asks for what was there at first), and where it has been copied to.
  using Finder = llvm::function_ref<Ref(const Event &)>;
  std::vector<std::pair<Object *, Ref>> placesOf(Finder Finds) const;
  bool isUntouched(const Object *O);
  /// Whether Root, and all that is found from there, is as it was at first, if that is apart from
  /// what is reached by other ways.
  bool isPristine(const Object *Root, const Path *Where) const;
  void record(const Event &E);
  /// Whether E may leave bytes without a value; whether O may have some.
  bool mayUnset(const Event &E) const;
  bool mayBeUnset(const Object &O) const {
    return !O.isShared() || HasSharedUnset;
  }
  /// Takes back all but the first Count events, and Pairs of TakenApart.
  void rewind(size_t Count, size_t Pairs);

  std::vector<Event> Events;
  llvm::StringSet<> Hidden; ///< the names of parameters
  /// The objects that were taken to be apart: one that was written or freed, and another.
  llvm::SetVector<std::pair<const Object *, const Object *>> TakenApart;
  /// What objects held at first, as far as somebody has asked.
  struct Cell {
    Object *Of;
    Ref Offset;
    Scalar Kind;
    Datum Value;
  };
  std::vector<Cell> Cells;

private:
  enum class Relation { Distinct, Same, Twin, MayOverlap };
  Relation relate(const Event &E, const Object *O, Int Size);
  /// When E decides what is read, and what that is.
  struct Hit {
    Ref If;
    Datum Value;
    bool KeepsUnset = false;
  };
  void addHits(size_t I, Object *O, Ref Offset, Scalar S, Int Member,
               const Path *Where, std::vector<Hit> &Hits);
  Datum left(size_t I, Object *O, Ref Offset, Scalar S);
  Datum first(Object *O, Ref Offset, Scalar S);
  Datum fixed(Object *O, Ref Offset, Scalar S);
  Datum given(Object *O, Ref Offset, Scalar S);
  Ref claim(Meaning::Role Role, const Object *O, Ref Offset);

  Project &Units;
  const llvm::DataLayout &Layout;
  const Apart Taken;
  bool HasSharedUnset = false;
  std::deque<Object> Objects;
  llvm::DenseMap<const llvm::GlobalValue *, Object *> Globals;
  /// By the event that has left it (none: at first), object, offset and kind.
  std::map<std::tuple<size_t, const Object *, Ref, Int, bool>, Datum> Known;
  std::map<std::tuple<Meaning::Role, const Object *, Ref>, Ref> Claims;
};

} // namespace transver::precond

#endif
