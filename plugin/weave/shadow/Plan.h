//===- Plan.h - The state to record at each place ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// State recording (Biere, Artho and Schuppan, 2002; T2R, section 4) detects
// non-termination by saving a state and checking whether it recurs. An
// automaton FOR EACH LOOP or FOR EACH FUNCTION has one instance per place, that
// is, per loop or recursive function. Its SHADOW is a copy of the objects that
// may change before the place is reached again and that determine how execution
// continues. Objects that can be named are copied; other memory is compared
// using a log of the first write to each cell since the copy was made.
//
// This file decides what each shadow contains. It tries these in order:
//
//   1. a counter, which alone tells all iterations apart (LoopCycles.h)
//   2. the slice of the loop's exits (LoopSlice.h)
//   3. all live variables that are modified, and the log
//
// weave/ghost/Shadows.h generates the code.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_SHADOW_PLAN_H
#define TRANSVER_WEAVE_SHADOW_PLAN_H

#include "weave/shadow/LoopSlice.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"
#include <optional>

namespace transver {

/// An object that is copied when the state is saved.
struct ShadowVariable : SlicedObject {
  /// True if the variable is a local that may be uninitialized when the state
  /// is saved. The generated code must not read it in that case.
  bool MaybeUninitialized = false;
  /// True if the variable is volatile but only this function can change it. A
  /// non-volatile copy then tracks its value, so that saving the state does not
  /// read the volatile object.
  bool IsMirrored = false;
};

/// A reason why finding no repeated state would not prove termination.
struct PlaceCaveat {
  std::string Reason;
  /// What the user can do about it. Null means to merge the units.
  const char *Remedy;
  /// It applies even if a verifier shows that all executions end, because the
  /// verifier does not model the construct either.
  bool IsUnconditional = false;
};

/// The remedy for what state recording cannot decide.
constexpr const char *TryOtherProvers =
    "try 'transver check', which has other engines";

PlaceCaveat caveatFor(HiddenEffect H);

/// A loop or function that is monitored by its own instance of an automaton
/// declared `FOR EACH LOOP` or `FOR EACH FUNCTION`.
struct Place {
  unsigned Function = 0; ///< Index into the unit's functions.
  bool IsLoop = true;
  LocationId Head = 0; ///< The loop head, if IsLoop.
  /// The loop statement, if the loop is entered only at its head.
  const clang::Stmt *Loop = nullptr;
  std::vector<ShadowVariable> Shadow;
  /// The state is a counter that cannot repeat unless it overflows.
  bool IsCounted = false;
  /// The state includes memory, which is compared using the write log.
  bool UsesLog = false;
  /// The state is discarded at barriers, and when a read consumes input.
  bool MayDiscard = false;
  /// It both reads and tests for the end of a file. A cycle in which a read fails
  /// but the test is negative does not repeat.
  bool TestsEndOfFile = false;
  /// The function behind errno, if errno is part of the state.
  const clang::FunctionDecl *Errno = nullptr;
  /// The operations that advance a va_list of the function.
  llvm::SmallVector<const clang::Expr *, 0> ArgumentReads;
  /// These are as in LoopSlice.
  std::vector<SlicedObject> Watched, Unlogged;
  std::vector<ObjectPath> FixedReads;
  /// Every cycle passes a barrier, so a check could never fail. Caveats has the
  /// reason, unless the barrier implies termination.
  bool NeverRepeats = false;
  /// A member or parameter in the state that seems to do nothing but count. A
  /// hang then repeats no state until it wraps around, which is sound, but beyond
  /// any verifier.
  const clang::ValueDecl *IdleCounter = nullptr;
  /// The reason why a repeated state cannot be detected at this loop or
  /// function. Empty if it can.
  std::string Refusal;
  const char *Remedy = TryOtherProvers; ///< For Refusal, as in PlaceCaveat.
  /// The reason why this loop or function cannot be instrumented at all, even
  /// by an automaton that saves no state. Empty if it can.
  std::string NoInstance;
  /// The function can be reentered before it returns.
  bool IsRecursive = false;
  /// The assumption under which a repeated state implies non-termination, such
  /// as "memory is unbounded". Empty if no assumption is needed.
  std::string AlarmCaveat;
  /// A function with hidden state that is allowed to repeat its results, or null.
  const clang::FunctionDecl *RepeatingCallee = nullptr;
  std::vector<PlaceCaveat> Caveats;
  /// True if a repeated state implies non-termination under the sole assumption
  /// that memory is unbounded.
  bool OnlyUnboundedMemory = false;
  /// True if the only entry in Caveats is that the write log has limited
  /// capacity.
  bool OnlyLog = false;
  /// True if the loop or function reads state that threads or signal handlers
  /// may write.
  bool ReadsShared = false;
  /// If Loop is null, the statements from which control enters the loop.
  std::vector<const clang::Stmt *> Entries;
  /// If Loop is null, the bodies of enclosing loops that begin by entering this
  /// loop.
  std::vector<const clang::Stmt *> BodyEntries;

  void refuse(const PlaceCaveat &Why) {
    Refusal = Why.Reason;
    Remedy = Why.Remedy;
  }
  bool isChecked() const { return Refusal.empty() && !NeverRepeats; }
};

/// A kind of bookkeeping code that is inserted before or after an edge. It
/// updates the write log, or the flags of the saved variables.
enum class Note {
  None,
  Write, ///< Subject is about to be written.
  /// Like Write, but logs bytes; for a bit-field, those of its struct.
  WriteBytes,
  LibraryWrite, ///< The call Subject is about to perform ByLibrary.
  OtherUnit,    ///< The call Subject writes what its summary says.
  CopyString,   ///< The call Subject copies a string.
  Free,         ///< The call Subject frees its first argument.
  Allocated,    ///< The call Subject returned a new allocation.
  Leave,        ///< The logged locals go out of scope.
  Invalidate,   ///< A write cannot be logged.
  Discard, ///< A barrier follows: the saved state cannot be known to repeat.
  Read,    ///< The call Subject has read input, or found the end of the file.
  EndOfFileTest, ///< The call Subject has tested for the end of the file.
  Guard,    ///< Subject is about to read memory that Owner may have left out.
  Mark,     ///< Subject is in ArgumentReads or a ValidAfter list of Owner.
  Assigned, ///< Variable becomes initialized.
  Uninitialized, ///< Variable becomes uninitialized.
  Mirror,        ///< Variable was assigned the value of Subject.
};

struct NoteAt {
  EdgeId Edge;
  bool Before = true;
  Note NoteKind = Note::None;
  const clang::Expr *Subject = nullptr;
  const clang::VarDecl *Variable = nullptr;
  std::optional<LibraryAccess> ByLibrary = {};
  unsigned Owner = 0; ///< An index into ShadowPlan::Places.
};

/// Returns true if the bookkeeping code of kind \p N needs the value of the
/// expression NoteAt::Subject.
inline bool needsValue(Note N) {
  return N == Note::Allocated || N == Note::Mirror || N == Note::Read ||
         N == Note::EndOfFileTest;
}

struct PlanOptions : EffectOptions {
  /// Whether to instrument loops, and whether to instrument functions.
  bool Loops = false, Functions = false;
  /// Include functions that are not recursive.
  bool AllFunctions = false;
  /// Also compute the variables to save at each loop or function.
  bool Shadows = false;
  bool All = false; ///< Save all variables used, not only the live ones.
  /// Threads and signal handlers may change plain memory at any time, although
  /// that is a data race.
  bool AllowsRaces = false;
  /// The loops that are known to terminate and are therefore not instrumented.
  /// May be null.
  const llvm::DenseSet<const clang::Stmt *> *Ending = nullptr;
  /// Log the writes to an object that is too large to be compared without a loop.
  bool LimitsCopies = false;
  /// A scanf() that matches nothing counts as a negative test for the end of the file.
  bool SeesMismatches = false;
  bool SkipsCounted = false; ///< Also skip loops that have a simple counter.
  /// Restricts instrumentation to `function:NAME` or `line:N`, unless it is
  /// empty.
  std::string Only;
};

/// Determines the bookkeeping code (see Note) that must execute while an
/// instrumented loop or function is running.
class NotePlan {
public:
  /// The arguments must outlive this object.
  NotePlan(UnitCFAs &Unit, const UnitEffects &Effects)
      : Unit(Unit), Effects(Effects) {}

  bool UsesLog = false;
  /// The globals that are part of the state of a loop or function but are
  /// declared after it. The generated code cannot copy them by name there, so
  /// their writes are logged instead.
  llvm::DenseSet<const clang::VarDecl *> Hidden;
  /// For each function, the variables that need an initialization flag, and
  /// those that need a non-volatile mirror; see ShadowVariable.
  llvm::DenseMap<unsigned, llvm::SetVector<const clang::VarDecl *>> Flagged,
      Mirrored;
  /// Makes the \p Edges of function \p I, and their callees up to the barriers,
  /// keep the log and the flags up to date that \p P compares.
  void observe(const Place &P, unsigned I, llvm::ArrayRef<EdgeId> Edges);
  /// Likewise for all of function \p I.
  void observe(const Place &P, unsigned I);
  /// Adds \p N before the operation N.Subject of function \p I.
  void add(unsigned I, NoteAt N);

  /// True if function \p I needs any bookkeeping code.
  bool hasNotes(unsigned I) const;
  /// Returns the bookkeeping code to insert into function \p I.
  std::vector<NoteAt> notes(unsigned I);
  /// Returns true if the write log may contain addresses within \p V, a local
  /// variable of the function with index \p I, when the lifetime of \p V ends.
  bool isLogged(unsigned I, const clang::VarDecl *V) const;

private:
  /// The parts of a function that need one kind of bookkeeping.
  struct Scope {
    llvm::BitVector Edges;
    bool HasEntry = false;
  };
  using Scopes = llvm::DenseMap<unsigned, Scope>;

  void extend(Scopes &All, unsigned I, llvm::ArrayRef<EdgeId> Edges);
  void extend(Scopes &All, unsigned I);
  void noteWrites(unsigned I, EdgeId E, std::vector<NoteAt> &Into);
  void noteLibraryWrites(unsigned I, EdgeId E, std::vector<NoteAt> &Into);
  void noteHiddenEffect(unsigned I, EdgeId E, std::vector<NoteAt> &Into);
  void noteReturn(unsigned I, EdgeId Call, Note NoteKind,
                  std::vector<NoteAt> &Into);
  Note noteOfWrite(const clang::Expr *LValue) const;

  UnitCFAs &Unit;
  const UnitEffects &Effects;
  /// By function, where writes are logged and where hidden effects are noted.
  Scopes Logged, Discarding;
  llvm::DenseMap<unsigned, std::vector<NoteAt>> Added;
};

class ShadowPlan {
public:
  ShadowPlan(UnitCFAs &Unit, const PlanOptions &Opts);
  ShadowPlan(const ShadowPlan &) = delete;

  UnitEffects Effects;
  NotePlan Notes;
  std::vector<Place> Places; ///< In source order.
  /// These return null if the loop or function is not instrumented.
  const Place *loopAt(unsigned Function, LocationId Head) const;
  const Place *functionAt(unsigned Function) const;
  /// Returns why the program may fail to terminate even if all loops and
  /// recursions do, and the function concerned. The reason may be empty.
  std::pair<std::string, clang::SourceLocation> findOtherNontermination() const;

private:
  /// Adds the loop with head \p Head in the function with index \p I to Places.
  /// \p Reached holds the reachable locations of that function.
  void planLoop(unsigned I, LocationId Head, const llvm::BitVector &Reached);
  void planState(Place &P, LoopCycles &Loop);
  void selectObjects(Place &P, const LoopCycles &Loop, const Effect &Whole,
                     const LoopSlice *Slice);
  void addObject(Place &P, const LoopCycles &Loop, const SlicedObject &Object);
  bool isTooLarge(const SlicedObject &S) const;
  /// Returns true, and logs the writes to \p Object, if a copy of it is impractical.
  /// \p IsVisible is false if it cannot be named at \p P.
  bool logsInstead(Place &P, const SlicedObject &Object, bool IsVisible);
  void findArgumentReads(Place &P, const LoopCycles &Loop);
  /// \p BreaksCycle is true if recursionPlaces() has chosen the function.
  void planFunction(unsigned I, bool BreaksCycle);
  void planRecursion(Place &P);
  bool mayRecurse(unsigned I, bool AvoidsBarriers);
  bool refuses(Place &P, const Effect &Whole);
  void addCaveats(Place &P, const Effect &Whole) const;
  void refuseVolatile(Place &P, const clang::VarDecl *V) const;
  void refusePolled(Place &P, const clang::VarDecl *V) const;
  /// True if a recursive function takes the address of one of its locals.
  bool passesOwnAddresses();
  void finishPlace(Place &P, const Effect &Whole);
  void addPlace(Place P);
  bool isWanted(unsigned I, const Location *Head);

  UnitCFAs &Unit;
  PlanOptions Opts;
  bool HasIndirectRecursion = false;
  std::optional<bool> PassesOwnAddresses; ///< Computed on demand.
  llvm::DenseMap<std::pair<unsigned, unsigned>, unsigned> LoopIndex;
  llvm::DenseMap<unsigned, unsigned> FunctionIndex;
  /// For each function, the call graph nodes that it calls before any barrier.
  llvm::DenseMap<unsigned, std::vector<unsigned>> EarlyCallees;
};

} // namespace transver

#endif
