//===- Watched.h - Memory of a program that is built in parts ---*- C++ -*-===//
//
// A unit of a build cannot keep a set of blocks: libraries that nobody weaves
// allocate and free, too. But where an automaton says that its sets are meant
// to be the heap (`NATIVE "monitor heap"`), the allocator of the running
// program can answer for them: utils/runtime/watch. HAS, WITHIN and LOST become
// calls of it, and ADD only says where a block was allocated.
//
// What the allocator cannot see, the unit tells it:
//
//   for WITHIN  the variables whose address is taken, from their declaration to
//               the end of their scope (a guard with `cleanup` stands behind
//               them), what alloca() gives, and the static ones;
//   for LOST    when main returns. And variables that may hold a pointer stay
//               in memory wherever the program may end, so that a block is not
//               lost because the optimiser had no more use for its variable.
//
// Nothing is refused here. A function with an object that cannot be told of (a
// jump skips its declaration, it has no name) says that its frame is *open*,
// and less is judged there.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_WATCHED_H
#define TRANSVER_WEAVE_GHOST_WATCHED_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Makes V a variable that has an address; false if it must have none.
bool unregister(const clang::VarDecl &V, UnitWeave &Unit);

class Watched {
public:
  Watched(UnitWeave &Unit, UnitCFAs &CFAs);
  ~Watched();

  /// The function behind a building block of a set.
  static Code function(llvm::StringRef Word);

  /// Whether S says only what the allocator knows better: that somebody
  /// keeps a block, or what a pool does within its own. May take alternatives from S.
  bool isNeedless(Site &S) const;

  /// Tells of the variables of function I: edits, and sites.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Whether something was told of a variable of a function.
  bool hasTold() const { return Count != 0; }

  /// Definitions for the top of the output, and for its end, which may be none.
  Code prologue() const;
  Code epilogue() const;

private:
  struct Body;
  void tellOfEntry(const clang::FunctionDecl &F, const Body &B, bool MayEnd);
  void tellOfDeclarations(const Body &B, bool MayEnd, bool HasStatics);
  void addSites(const Body &B, const CFA &C, std::vector<Site> &Sites);
  Code address(const clang::VarDecl &V) const;
  /// The declaration of what tells of Object until its scope ends; of the variable V.
  Code guard(llvm::StringRef Kind, const Code &Object);
  Code guard(const clang::VarDecl &V);
  Code evaluated(const Code &Expression);
  Code stays(const clang::VarDecl &V) const;
  Code noteStatic(const clang::VarDecl &V) const;

  UnitWeave &Unit;
  bool AsksWithin = false, AsksLost = false;
  std::vector<Body> Bodies; ///< by function
  llvm::BitVector MayEnd;   ///< by function: the program may end in it
  unsigned Count = 0;       ///< of the names that were made
};

} // namespace transver

#endif
