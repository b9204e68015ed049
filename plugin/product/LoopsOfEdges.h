//===- LoopsOfEdges.h - The instances that meet an edge ---------*- C++ -*-===//

#ifndef TRANSVER_PRODUCT_LOOPSOFEDGES_H
#define TRANSVER_PRODUCT_LOOPSOFEDGES_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "product/LoopOutcome.h"
#include "product/Product.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

/// The loops of C whose instances of A meet an edge: the loop whose head it
/// leaves or whose condition it decides and, if A looks further than that, all
/// that it is in.
class LoopsOfEdges {
public:
  LoopsOfEdges(clang::ASTContext &Context, const Automaton &A, const CFA &C);

  /// The heads of those of E, outer loops first.
  void of(const Edge &E, llvm::SmallVectorImpl<LocationId> &Into) const;

private:
  const CFA &C;
  llvm::DenseMap<const clang::Stmt *, LocationId> HeadOf;
  std::vector<std::pair<LocationId, llvm::BitVector>> Regions;
};

/// The loops of C as one instance of an automaton sees them: its own, or all.
class LoopInstance {
public:
  /// HasLoops: C was built with them.
  LoopInstance(const CFA &C, bool HasLoops);

  /// Of its loop; NoLoop if it is one instance for all.
  LocationId Head = NoLoop;

  bool isOwnHead(LocationId L) const { return Head == NoLoop || Head == L; }
  /// E leaves a loop head, or decides whether a loop goes on.
  bool isAtHead(const Edge &E) const {
    return (C.Locations[E.From].IsLoopHead && isOwnHead(E.From)) ||
           outcome(E) != LoopOutcome::Open;
  }
  LoopOutcome outcome(const Edge &E) const;

private:
  const CFA &C;
  llvm::DenseSet<const clang::Stmt *> Loops; ///< the statements that are loops
};

} // namespace transver

#endif
