//===- LoopsOfEdges.h - The loop instances that observe an edge -*- C++ -*-===//

#ifndef TRANSVER_PRODUCT_LOOPSOFEDGES_H
#define TRANSVER_PRODUCT_LOOPSOFEDGES_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "product/LoopOutcome.h"
#include "product/Product.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

/// For an automaton FOR EACH LOOP, maps an edge to the loops whose instances
/// observe it: the loop whose head it leaves or whose condition it evaluates
/// and, if the automaton also matches inside loop bodies, all enclosing loops.
class LoopsOfEdges {
public:
  LoopsOfEdges(clang::ASTContext &Context, const Automaton &A, const CFA &C);

  /// Sets Into to the heads of the loops that observe E, outermost first.
  void of(const Edge &E, llvm::SmallVectorImpl<LocationId> &Into) const;

private:
  const CFA &C;
  llvm::DenseMap<const clang::Stmt *, LocationId> HeadOf;
  std::vector<std::pair<LocationId, llvm::BitVector>> Regions;
};

/// The loops that one instance of an automaton observes: its own, or all of C.
class LoopInstance {
public:
  /// HasLoops is true if C was built with CFADetail::Loops.
  LoopInstance(const CFA &C, bool HasLoops);

  /// The head of the instance's loop; NoLoop if it observes all loops.
  LocationId Head = NoLoop;

  bool isOwnHead(LocationId L) const { return Head == NoLoop || Head == L; }
  /// True if E leaves an observed loop head or decides that loop's condition.
  bool isAtHead(const Edge &E) const {
    return (C.Locations[E.From].IsLoopHead && isOwnHead(E.From)) ||
           outcome(E) != LoopOutcome::Undecided;
  }
  LoopOutcome outcome(const Edge &E) const;

private:
  const CFA &C;
  llvm::DenseSet<const clang::Stmt *> Loops; ///< The loop statements of C.
};

} // namespace transver

#endif
