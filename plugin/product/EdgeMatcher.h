//===- EdgeMatcher.h - Matching transitions against CFA edges ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Determines, for each state of an automaton, which transitions fire at an edge
// and on which side of it. A call has two edges: transitions that fire before
// it belong to the call edge, those that fire after it to the return edge.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_EDGEMATCHER_H
#define TRANSVER_PRODUCT_EDGEMATCHER_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "product/Product.h"
#include "product/TransitionFilter.h"
#include "clang/AST/ASTContext.h"
#include <vector>

namespace transver {

/// The points of an edge at which a transition can fire, in execution order.
enum class Event {
  /// A label at the edge's source. CPAchecker has a separate edge for it.
  Label,
  /// The head of a loop that has no condition at its top.
  IterationBegins,
  /// Just before the operation of the edge.
  Before,
  /// The return from main, or a call that terminates the program.
  ProgramEnds,
  After
};

/// The transitions that fire at one point (Event) of an edge, listed for each
/// automaton state.
struct EdgeReactions {
  EdgeId Edge;
  Event At;
  LocationId Loop;              ///< See Site::Loop.
  const clang::Stmt *Statement; ///< See Site::Statement.
  llvm::SmallVector<std::vector<Alternative>, 1> ByState;
};

/// A list of EdgeReactions. It is a SmallVector because that moves its elements
/// on growth, whereas std::vector would copy them.
using EventReactions = llvm::SmallVector<EdgeReactions, 0>;

/// Matches the automaton of \p O against all edges of \p C. Returns, in edge
/// order, the points at which a transition fires in some automaton state. For
/// an automaton declared `FOR EACH LOOP`, a point is listed once for each loop
/// whose instance of the automaton sees it, outermost first. \p Possible must
/// have been built for the same automaton, and \p Kinds must be kindsOf(C).
EventReactions reactionsOf(UnitCFAs &Unit, const Observation &O,
                           Candidates &Possible, const CFA &C,
                           llvm::ArrayRef<EdgeKind> Kinds);

} // namespace transver

#endif
