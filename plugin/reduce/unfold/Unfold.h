//===- Unfold.h - Unfolding one function for one entry state ----*- C++ -*-===//
//
// Emits the body of a specialized function. Each control point is emitted once
// for each state that reaches it, using the source's statements and jumps
// between them. Loops and branches keep their structure where the states allow
// it.
//
// A *region* is a declaration together with the rest of its block. A region is
// copied, in braces, for each state that reaches its declaration, and the copy
// contains all of the region's control points in all states that reach them.
// Each copy thus has its own variables, and control leaves a copy only when
// their lifetime ends.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_UNFOLD_UNFOLD_H
#define TRANSVER_REDUCE_UNFOLD_UNFOLD_H

#include "reduce/unfold/Evaluation.h"
#include "reduce/unfold/ResidualCode.h"
#include "source/Ranges.h"
#include "clang/AST/Stmt.h"

namespace transver {

/// The names that a specialized function refers to.
struct UnfoldNames {
  Code Cut;              ///< The call that ends a path: `__transver_cut()`.
  Code State;            ///< The variable in which callees return their state.
  std::string LabelStem; ///< The prefix of label names.
  /// Returns the name of a function's copy for an entry state, or an empty
  /// string if it keeps the original name.
  std::function<std::string(unsigned, Residual::State)> FunctionName;
  /// Returns true if a function has several exit states for an entry state, and
  /// therefore sets the state variable.
  std::function<bool(unsigned, Residual::State)> ReturnsState;
  /// Returns a fresh name for a temporary.
  std::function<std::string()> Temporary;
};

struct Unfolded {
  Code Body; ///< The function body, without its braces.
  bool UsesCut = false, UsesState = false;
  const char *Problem = nullptr; ///< Why unfolding failed, or null.
  clang::SourceLocation ProblemAt;
};

/// Unfolds function I for the entry state Entry.
Unfolded unfold(UnitCFAs &Unit, ProgramSteps &Steps, Residual &Product,
                const TokenBuffer &Tokens, Ranges &RangeOf, unsigned I,
                Residual::State Entry, const UnfoldNames &Names);

} // namespace transver

#endif
