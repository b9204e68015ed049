//===- LoopsOfEdges.h - The loop instances that observe an edge -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PRODUCT_LOOPSOFEDGES_H
#define TRANSVER_PRODUCT_LOOPSOFEDGES_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "product/LoopOutcome.h"
#include "product/Product.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

/// An automaton declared `FOR EACH LOOP` has one instance per loop. This class
/// finds the loops whose instances must be matched against an edge: the loop
/// whose head the edge leaves or whose condition it evaluates and, if the
/// automaton also has triggers for code inside loop bodies, all enclosing
/// loops.
class LoopsOfEdges {
public:
  LoopsOfEdges(clang::ASTContext &Context, const Automaton &A, const CFA &C);

  /// Sets \p Into to the heads of the loops whose automaton instances must be
  /// matched against \p E, outermost first.
  void of(const Edge &E, llvm::SmallVectorImpl<LocationId> &Into) const;

private:
  const CFA &C;
  llvm::DenseMap<const clang::Stmt *, LocationId> HeadOf;
  std::vector<std::pair<LocationId, llvm::BitVector>> Regions;
};

/// Decides which loops of a function the loop triggers of an automaton refer
/// to. For an instance of an automaton declared `FOR EACH LOOP`, that is the
/// one loop that the instance belongs to. For other automata, it is every loop.
class LoopInstance {
public:
  /// \p HasLoops is true if the CFA \p C was built with loop information
  /// (CFADetail::Loops).
  LoopInstance(const CFA &C, bool HasLoops);

  /// The head of the loop that the automaton instance belongs to, or NoLoop if
  /// its triggers refer to every loop.
  LocationId Head = NoLoop;

  bool isOwnHead(LocationId L) const { return Head == NoLoop || Head == L; }
  /// Returns true if \p E leaves the head, or decides the condition, of a loop
  /// that the automaton's triggers refer to.
  bool isAtHead(const Edge &E) const {
    return (C.Locations[E.From].IsLoopHead && isOwnHead(E.From)) ||
           outcome(E) != LoopOutcome::Undecided;
  }
  LoopOutcome outcome(const Edge &E) const;

private:
  const CFA &C;
  /// The loop statements of the function.
  llvm::DenseSet<const clang::Stmt *> Loops;
};

} // namespace transver

#endif
