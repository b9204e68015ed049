//===- EdgeMatcher.h - Matching transitions against CFA edges ---*- C++ -*-===//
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
#include "product/Candidates.h"
#include "product/Product.h"
#include "clang/AST/ASTContext.h"
#include <vector>

namespace transver {

/// The points of an edge at which a transition can fire, in execution order.
enum class Event {
  /// A label at the edge's source. CPAchecker has a separate edge for it.
  Label,
  IterationBegins, /// The head of a loop that has no condition at its top.
  Before,
  ProgramEnds, /// The return from main, or a call that terminates the program.
  After
};

/// The transitions that fire at one event of an edge, by state.
struct EdgeReactions {
  EdgeId Edge;
  Event At;
  LocationId Loop;              ///< See Site::Loop.
  const clang::Stmt *Statement; ///< See Site::Statement.
  llvm::SmallVector<std::vector<Alternative>, 1> ByState;
};

/// A SmallVector moves its elements on growth, where std::vector would copy.
using EventReactions = llvm::SmallVector<EdgeReactions, 0>;

/// Returns the events of C at which a transition of O fires in some state, in
/// edge order. For an automaton FOR EACH LOOP, an event is repeated for each
/// loop that observes it, outermost first. Possible must have been built for
/// O's automaton, and Kinds must be kindsOf(C).
EventReactions reactionsOf(UnitCFAs &Unit, const Observation &O,
                           Candidates &Possible, const CFA &C,
                           llvm::ArrayRef<EdgeKind> Kinds);

} // namespace transver

#endif
