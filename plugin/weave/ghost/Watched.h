//===- Watched.h - Memory checks for separate compilation -------*- C++ -*-===//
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

/// Removes the `register` specifier from V so that its address can be taken.
/// Returns false if that is impossible.
bool unregister(const clang::VarDecl &V, UnitWeave &Unit);

class Watched {
public:
  Watched(UnitWeave &Unit, UnitCFAs &CFAs);
  ~Watched();

  /// Returns the run-time function that implements the set operation OpName.
  static Code function(llvm::StringRef OpName);

  /// True if S only duplicates what the allocator tracks: that an allocation is
  /// retained, or what a pool allocator does within its own memory. May remove
  /// alternatives from S.
  bool isNeedless(Site &S) const;

  /// Adds the edits and sites that register the variables of function I.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// True if any local variable or frame was registered.
  bool registersLocals() const { return Count != 0; }

  /// The definitions for the start and the end of the output; the latter may be
  /// empty.
  Code prologue() const;
  Code epilogue() const;

private:
  struct Body;
  void registerAtEntry(const clang::FunctionDecl &F, const Body &B,
                       bool MayEnd);
  void registerDeclarations(const Body &B, bool MayEnd, bool HasStatics);
  void addSites(const Body &B, const CFA &C, std::vector<Site> &Sites);
  Code address(const clang::VarDecl &V) const;
  /// Returns a declaration that registers Object, or V, until the scope ends.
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
  unsigned Count = 0; ///< The number of names generated.
};

} // namespace transver

#endif
