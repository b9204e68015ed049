//===- LockSets.h - Who accesses memory, when, and how locked ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A context-sensitive dataflow analysis of a whole program with POSIX threads.
// For each access to memory that escapes its thread, it under-approximates the
// locks that are held and over-approximates the threads that are running.
//
// An abstract thread stands for all threads that one call of pthread_create
// starts in one calling context. The threads that main creates and joins are
// ordered by these calls; any other runs in parallel with everything. A lock is
// a mutex, spin lock or read-write lock at a known address in a global
// variable, or the atomic section. A lock protects nothing if some thread may
// release it without holding it.
//
// Code that runs without a visible call (handlers, callbacks, constructors),
// longjmp, cancellation and assembly are unsupported; see LockSets::Problem.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_RACES_LOCKSETS_H
#define TRANSVER_ANALYSIS_RACES_LOCKSETS_H

#include "analysis/races/Footprints.h"
#include "llvm/ADT/MapVector.h"
#include <set>

namespace transver::races {

/// The meaning of a function of the thread library.
enum class Sync {
  None,
  Create,
  Join,
  Exit,
  Lock,
  ReadLock,
  TryLock,
  Unlock,
  Wait,  ///< Releases its second argument and acquires it again.
  Reset, ///< Initializes a lock.
  BeginAtomic,
  EndAtomic,
  Other ///< Affects neither locks nor data.
};
Sync syncOf(const clang::CallExpr &Call);
/// Returns `c` if \p S is `c ? ERROR : pthread_create(...)`, as
/// passes/link/AllocationFailures.h writes it, and otherwise null.
const clang::Expr *failureOfCreation(const clang::Stmt &S);

/// Returns true if \p F runs as one atomic section.
bool isAtomicFunction(const clang::FunctionDecl &F);

/// The number of an abstract thread.
using ThreadId = unsigned;
constexpr ThreadId MainThread = 0;

/// Stands for the atomic section where a lock is expected.
constexpr Address AtomicSection = {nullptr, 0};

/// What is known at one point of one thread.
struct ThreadState {
  /// The locks that are certainly held; true if exclusively.
  std::map<Address, bool> Locks;
  unsigned AtomicDepth = 0; ///< A lower bound.
  bool MayBeDeeper = false; ///< AtomicDepth is not exact.
  /// In the main thread: the threads that may have been started, those that may
  /// not have been joined, and those with several such instances.
  std::set<ThreadId> Started, Running, Repeated;
  /// In the main thread: the variables that certainly identify a thread.
  std::map<Address, ThreadId> Handles;
  /// The running function's pointers to allocations that no other thread knows.
  std::set<const clang::VarDecl *> Unpublished;

  auto members() const {
    return std::tie(Locks, AtomicDepth, MayBeDeeper, Started, Running, Repeated,
                    Handles, Unpublished);
  }
  bool operator<(const ThreadState &O) const { return members() < O.members(); }
};

/// A point in the execution of a thread.
struct Moment {
  ThreadId Thread;
  const ThreadState *State;

  /// Returns true if no thread has been created yet.
  bool isAlone() const {
    return Thread == MainThread && State->Started.empty();
  }
};

struct Access : Moment {
  /// A load, assignment, increment, declaration, atomic builtin or call.
  const clang::Stmt *Operation;
  const clang::Expr *LValue; ///< Null except for the first three kinds.
  Footprint Memory;
  bool Writes;
  bool IsPrivate = false; ///< No other thread has the address yet.
  bool IsOpaque = false;  ///< Stands for the unknown effects of a call.
};

/// Returns true if \p A frees or reallocates its memory.
bool isFree(const Access &A);

class LockSets {
public:
  LockSets(clang::ASTContext &Context, bool UsesPointsTo);

  /// Returns true if \p A and \p B may be simultaneous, disregarding locks.
  bool areParallel(const Moment &A, const Moment &B) const;
  /// Returns true if another thread may pass \p Earlier after the thread of
  /// \p Later has been created and before it reaches \p Later, or if a thread
  /// other than main may have passed it before.
  bool mayInterfere(const Moment &Earlier, const Moment &Later) const;
  bool mayRace(const Access &A) const;
  /// Returns true if any other thread may be running at \p At.
  bool mayRunInParallel(const Moment &At) const {
    return At.Thread != MainThread || !At.State->Running.empty() ||
           (!At.isAlone() && !Nested.empty());
  }
  /// Returns true if no other thread can hold \p Lock, or AtomicSection, at \p At.
  bool owns(const Moment &At, const Address &Lock) const;

  /// The unsupported construct, if any. All results are invalid then.
  std::string Problem;
  UnitCFAs Unit;
  Footprints Memory{Unit};
  /// The accesses after the first thread is created, and the writes before.
  std::vector<Access> Accesses, EarlyWrites;
  /// A lock may be overwritten while there are threads; valid despite Problem.
  bool MayOverwriteLock = false;
  /// An access may race with the thread library; valid despite Problem.
  bool MayRaceOnLock = false;
  bool MayOutliveMain = false; ///< A thread may run when main returns.
  /// The functions that each thread may run.
  llvm::MapVector<const clang::FunctionDecl *, std::set<ThreadId>> Functions;
  /// The reachable calls of library functions.
  llvm::MapVector<const clang::CallExpr *, std::vector<Moment>> LibraryCalls;

private:
  class Solver;
  bool haveCommonLock(const ThreadState &A, const ThreadState &B) const;

  std::set<ThreadState> States; ///< Owns Moment::State.
  /// The threads that a thread other than main may create.
  std::set<ThreadId> Nested;
  /// The pairs of threads of which the second may start while the first runs.
  std::set<std::pair<ThreadId, ThreadId>> Overlapping;
  std::set<ThreadId> Restarted;  ///< The threads with several instances.
  std::set<Address> BrokenLocks; ///< The locks that protect nothing.
};

} // namespace transver::races

#endif
