//===- Memory.h - Symbolic memory as a log of events ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Memory is the list of all writes and deallocations, each guarded by its path,
// so it needs no merging at join points. A read scans the list backward until
// an event definitely covers the location, and otherwise falls back to the
// contents at function entry.
//
// Two input pointers may alias if their types allow it. Aliasing between
// structs of the same type is modeled exactly, by comparing addresses. Other
// pairs, such as `int *count` and an `int` member, are either assumed to be
// disjoint, which becomes a precondition, or a write to one havocs the other.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_MEMORY_MEMORY_H
#define TRANSVER_ENGINES_PRECOND_MEMORY_MEMORY_H

#include "engines/precond/ir/Project.h"
#include "engines/precond/memory/Object.h"
#include "llvm/ADT/StringSet.h"

namespace transver::precond {

/// The size in bytes and the kind of an integer or pointer in memory.
struct Scalar {
  Int Size;
  bool IsPointer = false;
  unsigned bits() const { return std::min<Int>(8 * Size, 64); }
};

struct Event {
  enum Kind {
    Store,
    Fill,  ///< Sets each byte to Value.
    Copy,  ///< Copies the current contents of From.
    Havoc, ///< Writes arbitrary values.
    /// Frees the object: definitely if the member Does is Initializes, and
    /// otherwise only possibly.
    Free,
    Note ///< Has no effect; records that Value was observed at the location.
  } K;
  const Path *Where;
  /// The affected object. If null, the event affects all objects that code
  /// outside the function can access.
  Object *Of;
  Ref Offset = number(0);
  /// The number of affected bytes; null means the whole object.
  Ref Size = nullptr;
  SymValue Value = {};
  Target From = {};
  Int Member =
      0; ///< The size of the struct member written, or 0 if it is not a member.

  /// The effect of a Havoc on whether the bytes are initialized.
  enum Effect {
    Initializes,
    MayInitialize,
    MayDeinitialize,
    Deinitializes
  } Does = MayInitialize;
  bool HasNoZero = false;
  /// Whether a library function writes plain data, such as text or input.
  bool IsRaw = false;
  /// If Stride is nonzero, only the first Width bytes of every Stride bytes
  /// from Offset are affected.
  Int Stride = 0, Width = 0;
  /// Whether the event is caused by a call that is not inlined. Such an event
  /// also affects the memory that is transitively reachable from Of, and the
  /// pointers that it writes are assumed to be null or valid.
  bool IsDeep = false;
  /// Whether the event is caused by a summarized recursive call (Recursion.h).
  /// Such an event affects the object Of and everything reachable from it.
  bool IsRecursiveCall = false;
  /// Whether the event summarizes earlier loop iterations. In those iterations,
  /// the access path of the object Of may have denoted other objects.
  bool IsEarlier = false;
  /// Whether the object Of had a different access path in each of the earlier
  /// loop iterations, as `a[i]` has if i increases.
  bool IsEachAnother = false;
  /// If a loop repeats the event and its summary loses the details, the path on
  /// which the outermost such loop is entered.
  const Path *RepeatedOn = nullptr;
};

/// Returns the size of \p S if the location at \p Offset in \p O is a struct
/// member and code outside the function can access \p O. Otherwise returns 0.
Int memberSize(const Object &O, Ref Offset, Scalar S);

/// Selects which input objects are assumed to be disjoint although their types
/// allow them to alias. AllButBytes assumes this for all pairs except those of
/// two byte buffers.
enum class Disjointness { None, AllButBytes, All };

class Memory {
public:
  Memory(Project &Units, const llvm::DataLayout &Layout, Disjointness Taken)
      : Units(Units), Layout(Layout), Taken(Taken) {}

  /// Creates an object whose size is known.
  Object *make(Object::Kind Category, Ref Capacity);
  /// Creates the object that a pointer from outside the function, such as a
  /// parameter, points to. \p Type is the pointee type.
  Object *foreign(CType Type, bool IsInput, unsigned Birth,
                  bool MayBeNull = true);
  Object *objectOf(const llvm::GlobalValue &G);
  /// Returns the value of \p C, or std::nullopt if it is unsupported.
  std::optional<SymValue> constant(const llvm::Constant &C);
  /// Returns an arbitrary integer, or a pointer with an unknown target.
  SymValue makeNondet(Scalar S) const;

  /// Returns the value at \p Offset in \p O on the path \p Where, taking only
  /// the first \p Count events into account.
  SymValue read(Object *O, Ref Offset, Scalar S, const Path *Where,
                size_t Count = SIZE_MAX);
  Ref isAlive(Object *O, const Path *Where);
  /// Returns the condition that a heap allocation starts at \p T.
  Ref isBlock(const Target &T);
  /// Returns the condition that the linked list starting at \p First ends in a
  /// null pointer at function entry. \p Offset is the offset of the link member
  /// in each node.
  Ref listEnds(const Object *First, Ref Offset);
  /// A callback for placesOf(). Given an event, it returns the offset at which
  /// the event stores a value of interest, or null if it stores none. An event
  /// without a size stands for the initial contents of its object. placesOf()
  /// returns all locations that the callback finds, and the locations that they
  /// were copied to.
  using Finder = llvm::function_ref<Ref(const Event &)>;
  std::vector<std::pair<Object *, Ref>> placesOf(Finder Finds) const;
  bool isUntouched(const Object *O);
  /// Returns true if \p Root and everything reachable from it is unmodified,
  /// assuming that it is disjoint from objects with other access paths.
  bool isUnmodified(const Object *Root, const Path *Where) const;
  void record(const Event &E);
  /// Returns true if \p E may leave bytes uninitialized.
  bool mayDeinitialize(const Event &E) const;
  bool mayBeUninit(const Object &O) const {
    return !O.isShared() || HasSharedUninit;
  }
  /// Truncates Events to \p Count and AssumedDisjoint to \p Pairs entries.
  void rewind(size_t Count, size_t Pairs);

  std::vector<Event> Events;
  /// Selects the events that reads take into account. An event that only may
  /// overwrite a dangling pointer must not hide it from Conventions.h.
  enum class EventFilter {
    All,
    Direct, ///< Ignores writes through possible aliases.
    Certain ///< Also ignores calls and loops that may leave the value as it is.
  } Filter = EventFilter::All;
  /// The parameter names of the analyzed function. A global variable with one
  /// of these names is printed with a `::` prefix.
  llvm::StringSet<> Hidden;
  /// Pairs of a written or freed object and an object assumed not to alias it.
  llvm::SetVector<std::pair<const Object *, const Object *>> AssumedDisjoint;
  /// Pairs of an object that is passed to an unknown function and an object
  /// that is assumed not to be reachable from it.
  llvm::SetVector<std::pair<const Object *, const Object *>> AssumedUnreachable;
  /// A location whose initial value has been read, and that value.
  struct Cell {
    Object *Of;
    Ref Offset;
    Scalar Kind;
    SymValue Value;
  };
  std::vector<Cell> Cells;

private:
  enum class Relation { Distinct, Same, Twin, MayOverlap };
  Relation relate(const Event &E, const Object *O, Int Size,
                  Ref Offset = nullptr);
  /// A value that a read may return, and the condition under which it does.
  struct Hit {
    Ref If;
    SymValue Value;
    bool KeepsUninit = false;
  };
  void addHits(size_t I, Object *O, Ref Offset, Scalar S, Int Member,
               const Path *Where, std::vector<Hit> &Hits);
  SymValue left(size_t I, Object *O, Ref Offset, Scalar S);
  SymValue first(Object *O, Ref Offset, Scalar S);
  SymValue fixed(Object *O, Ref Offset, Scalar S);
  SymValue given(Object *O, Ref Offset, Scalar S);
  Ref claim(Meaning::Role Role, const Object *O, Ref Offset);

  Project &Units;
  const llvm::DataLayout &Layout;
  const Disjointness Taken;
  bool HasSharedUninit = false;
  std::deque<Object> Objects;
  llvm::DenseMap<const llvm::GlobalValue *, Object *> Globals;
  /// Caches the symbolic values created for reads, so that repeated reads
  /// agree. The key consists of the index of the writing event plus one (0 for
  /// the initial contents), the object, the offset, the size, and whether a
  /// pointer is read.
  std::map<std::tuple<size_t, const Object *, Ref, Int, bool>, SymValue> Known;
  std::map<std::tuple<Meaning::Role, const Object *, Ref>, Ref> Claims;
};

} // namespace transver::precond

#endif
