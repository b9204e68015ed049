//===- Conventions.h - What functions rely on without saying ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The proof of a function assumes that each non-null pointer that it receives
// points to a live, initialized object. That is justified only if the other
// functions establish it, so a function that returns or leaves behind any other
// pointer is not proved. Neither is one that needs the assumption where it is
// known to fail, such as for a cursor that has reached its end.
//
// These are not violations: no execution of the function alone goes wrong. They
// are also not turned into preconditions, which would blame the caller. Where
// correct code does the same, as in handing out an end pointer or a buffer that
// is yet to be filled, the proof prints an assumption instead.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_EXEC_CONVENTIONS_H
#define TRANSVER_ENGINES_PRECOND_EXEC_CONVENTIONS_H

#include "engines/precond/exec/SymbolicExecutor.h"

namespace transver::precond {

/// Leaves the function open for \p Reason if \p When may hold.
void forbid(SymbolicExecutor &M, Ref When, const llvm::Twine &Reason);

/// Returns true if \p E may free its object itself, not just memory below it.
bool freesItsObject(const SymbolicExecutor &M, const Event &E);
/// Returns the condition that the function has freed \p O by that name.
Ref isFreed(const SymbolicExecutor &M, const Object &O);
/// Like isFreed(), but also covers the other names that the function is known
/// to have for \p O: the node of a loop, or a pointer that compared equal.
Ref mayBeFreed(const SymbolicExecutor &M, const Object &O);

/// Returns the locations to which the function has written or copied a pointer,
/// and those from which it has loaded a pointer that it may have freed.
llvm::SetVector<std::pair<Object *, Ref>> getPointerSlots(SymbolicExecutor &M);

/// While this object lives, reads only inspect the memory: they add no
/// preconditions.
class Inspection {
public:
  Inspection(Memory &Store, Memory::EventFilter Filter)
      : Store(Store), SavedFilter(std::exchange(Store.Filter, Filter)),
        Pairs(Store.AssumedDisjoint.size()) {}
  ~Inspection() {
    Store.Filter = SavedFilter;
    Store.rewind(Store.Events.size(), Pairs);
  }

private:
  Memory &Store;
  const Memory::EventFilter SavedFilter;
  const size_t Pairs;
};

/// Checks everything that the entry function hands to its caller, in \p Result
/// or in memory.
void checkStateOnReturn(SymbolicExecutor &M, const SymValue &Result);

/// Checks that an access of \p Size bytes at \p T may rely on the convention.
void checkConventionalAccess(SymbolicExecutor &M, const Target &T, Ref Size);

/// Records that one of the compared pointers may be the limit of the other.
void noteComparison(SymbolicExecutor &M, const SymValue &A, const SymValue &B,
                    bool IsRelational);
/// Completes the assumptions about accessed cursors, once all limits are known.
void resolveCursors(SymbolicExecutor &M);

/// Requires that the distinct objects \p To and \p From of a copy do not
/// overlap. For two parameters, the author must have declared this with
/// `restrict` if \p NeedsRestrict is set.
void requireDisjoint(SymbolicExecutor &M, const Target &To, const Target &From,
                     bool NeedsRestrict = true);

} // namespace transver::precond

#endif
