//===- LoopSlice.h - The objects that decide a loop -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The state of a loop is the backward slice of its exits (Weiser, 1981):
//
//   while (r->at < r->end) {
//     r->records++;          // cannot influence the loop: left out
//     r->at += r->at[1];     // saved like a variable
//   }
//
// An object is saved by name if the loop changes no pointer on its path, and if
// the program's own accesses show that it can be read at the check. Other writes
// need the write log.
//
// Leaving out `r->records` would be wrong if `r->at[1]` were one of its bytes. So
// the output *guards* that read: it compares the addresses, and after an overlap
// it compares `r->records` too. No alarm and no proof rests on a guess.
//
// The slice over-approximates. Types matter in one place: writing a number or a
// member of another type is taken not to change a pointer on a path (C17 6.5p7).
// An array has its declared length (6.5.6p8), unless it ends a struct and holds
// characters or a single element.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_SHADOW_LOOPSLICE_H
#define TRANSVER_WEAVE_SHADOW_LOOPSLICE_H

#include "weave/shadow/LoopDependences.h"

namespace transver {

/// An object that the loop writes and that can be named at its check.
struct SlicedObject {
  ObjectPath Object;
  /// It is compared only after a guard has found an overlap.
  bool OnlyIfAliased = false;
  /// If not empty, the object can be read only after the current activation of
  /// the loop has executed one of these operations. They include all its writes.
  llvm::SmallVector<const clang::Expr *, 1> ValidAfter = {};

  bool operator==(const ObjectPath &Other) const { return Object == Other; }
};

/// A read that may overlap an object that was left out.
struct GuardedRead {
  unsigned Function;
  /// A `*`, `->` or `[]`, or a call with the access ByLibrary.
  const clang::Expr *Where;
  std::optional<LibraryAccess> ByLibrary;
};

struct LoopSlice {
  std::vector<SlicedObject> Saved;
  /// The objects that the guards compare reads with.
  std::vector<SlicedObject> Watched;
  /// The reads to guard: those of fixed objects when the state is saved, and the
  /// others where they happen.
  std::vector<ObjectPath> FixedReads;
  std::vector<GuardedRead> Reads;
  bool NeedsLog = false;
  /// The objects whose entries in the write log do not count, unless a guard has
  /// found an overlap.
  std::vector<SlicedObject> Unlogged;
  /// The variables whose values may decide.
  llvm::SmallPtrSet<const clang::VarDecl *, 8> Deciding;
  /// True if an object that other code can reach may decide.
  bool ReadsShared = false;
};

/// Returns the slice of \p Loop, whose effect is \p Whole, or nothing if that is
/// unsupported. \p HasLog means that the write log is compared in any case.
std::optional<LoopSlice> sliceLoop(const LoopCycles &Loop,
                                   const UnitEffects &Effects,
                                   const Effect &Whole, bool HasLog);

/// True if \p D is declared at file scope, with a complete type, before \p F.
bool isVisibleIn(const clang::FunctionDecl &F, const clang::ValueDecl &D);

/// True if the global \p V can be named in \p F, if necessary after inserting an
/// `extern` declaration before \p F.
bool canBeVisibleIn(const clang::FunctionDecl &F, const clang::VarDecl &V);

} // namespace transver

#endif
