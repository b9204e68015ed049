//===- Unfold.h - Unfolding one function for one entry state ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

#include "reduce/Reduce.h"
#include "shared/code/Code.h"

namespace transver {

/// The names that a specialized function refers to.
struct UnfoldNames {
  /// The call that ends an already verified path: `__transver_cut()`.
  Code Cut;
  /// The variable in which a callee passes its final automaton state to its
  /// caller.
  Code State;
  std::string LabelStem; ///< The prefix of label names.
  /// Given a function index and the automaton state in which the function is
  /// entered, returns the name of the specialized copy, or an empty string if
  /// that version keeps the original name.
  std::function<std::string(unsigned, Residual::State)> FunctionName;
};

struct Unfolded {
  Code Body; ///< The function body, without its braces.
  bool UsesCut = false, UsesState = false;
  const char *Problem = nullptr; ///< Why unfolding failed, or null.
  clang::SourceLocation ProblemAt;
};

/// Generates the body of the function with index \p I, specialized for calls
/// that enter it in the automaton state \p Entry.
Unfolded unfold(Reduction &R, unsigned I, Residual::State Entry,
                const UnfoldNames &Names);

} // namespace transver

#endif
