//===- Watched.h - Memory checks for separate compilation -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A separately compiled unit cannot maintain its own set of allocations,
// because uninstrumented libraries also allocate and free. If an automaton
// declares that its sets model the heap (`NATIVE "monitor heap"`), the run-time
// allocator in utils/runtime/allocator answers for them: HAS, WITHIN and LOST
// become calls to it, and ADD only records the allocation site.
//
// The unit registers the objects that the allocator cannot see:
//
//   for WITHIN  address-taken variables, from their declaration to the end of
//               their scope (by a guard variable with a `cleanup` attribute), the
//               results of alloca, and static variables;
//   for LOST    the return from main. Variables that may hold a pointer are also
//               kept in memory wherever the program may exit, so that optimizing
//               a variable away does not cause a leak report.
//
// No program is rejected. If an object cannot be registered, because it is
// unnamed or a jump skips its declaration, its function's frame is marked as
// open, and fewer accesses to it are checked.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_WATCHED_H
#define TRANSVER_WEAVE_GHOST_WATCHED_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Removes the `register` specifier from \p V so that its address can be taken.
/// Returns false if that is impossible.
bool unregister(const clang::VarDecl &V, UnitWeave &Unit);

class Watched {
public:
  Watched(UnitWeave &Unit, UnitCFAs &CFAs);
  ~Watched();

  /// Returns the name of the run-time allocator's function that implements \p
  /// OpName, an operation on a set of memory blocks such as HAS or WITHIN.
  static Code function(llvm::StringRef OpName);

  /// Returns true if the site \p S needs no instrumentation because the
  /// run-time allocator makes it unnecessary. That holds if \p S only marks an
  /// allocation as retained, or tracks the blocks that a user-specified pool
  /// allocator hands out from its own memory. May also remove unnecessary
  /// transitions from \p S.
  bool isNeedless(Site &S) const;

  /// Instruments the function with index \p I, whose CFA is \p C, so that it
  /// registers its variables with the run-time allocator. Adds token edits and
  /// entries of \p Sites for this.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Returns true if the instrumentation registers any local variable or stack
  /// frame with the run-time allocator.
  bool registersLocals() const { return Count != 0; }

  /// Return the definitions for the start and for the end of the output. The
  /// result of epilogue() may be empty.
  Code prologue() const;
  Code epilogue() const;

private:
  struct Body;
  void registerAtEntry(const clang::FunctionDecl &F, const Body &B,
                       bool MayEnd);
  void registerDeclarations(const Body &B, bool MayEnd, bool HasStatics);
  void addSites(const Body &B, const CFA &C, std::vector<Site> &Sites);
  Code address(const clang::VarDecl &V) const;
  /// Returns the declaration of a guard variable that keeps an object
  /// registered with the run-time allocator until the end of the scope. The
  /// object is given by \p Object, the code for its address and size, or as the
  /// variable \p V.
  Code guard(llvm::StringRef Kind, const Code &Object);
  Code guard(const clang::VarDecl &V);
  Code evaluated(const Code &Expression);
  Code keepInMemory(const clang::VarDecl &V) const;
  Code noteStatic(const clang::VarDecl &V) const;

  UnitWeave &Unit;
  bool UsesWithin = false, UsesLeakCheck = false;
  std::vector<Body> Bodies; ///< The stack objects of each function.
  /// For each function, whether it may be on the stack when the program exits.
  llvm::BitVector MayEnd;
  /// The number of helper variables generated so far, used to make their names
  /// unique.
  unsigned Count = 0;
};

} // namespace transver

#endif
