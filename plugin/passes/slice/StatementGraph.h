//===- StatementGraph.h - Control dependence between statements -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The augmented control-flow graph of Ball and Horwitz ("Slicing programs with
// arbitrary control-flow", 1993). Besides its real successors, each jump, endless
// loop and switch has an edge to the place where execution would continue if the
// statement were deleted. Clang's CFG lacks these edges.
//
// Let a set of statements be closed under control dependence in this graph. Then
// all paths from any other statement enter the set at the same place. The other
// statements can thus be deleted, and their conditions replaced by constants.
//
// Statement expressions are not entered, and computed gotos are not supported.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_SLICE_STATEMENTGRAPH_H
#define TRANSVER_PASSES_SLICE_STATEMENTGRAPH_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Stmt.h"
#include "llvm/ADT/DenseMap.h"
#include <vector>

namespace transver::slice {

/// Returns the condition of an `if`, a `switch` or a loop, or null.
const clang::Expr *conditionOf(const clang::Stmt *S);

inline bool isJump(const clang::Stmt *S) {
  return llvm::isa<clang::GotoStmt, clang::BreakStmt, clang::ContinueStmt,
                   clang::ReturnStmt>(S);
}
inline bool isLoop(const clang::Stmt *S) {
  return llvm::isa<clang::WhileStmt, clang::DoStmt, clang::ForStmt>(S);
}
inline bool isBranch(const clang::Stmt *S) {
  return isLoop(S) || llvm::isa<clang::IfStmt, clang::SwitchStmt>(S);
}

class StatementGraph {
public:
  using Index = unsigned;
  static constexpr Index Exit = 0;

  /// A simple statement, a label, the condition of a branch, or the first or
  /// third clause of a `for`.
  struct Step {
    const clang::Stmt *S = nullptr; ///< Null for Exit.
    /// The successors. If there is only one real successor, it comes first.
    llvm::SmallVector<Index, 2> Next;
    /// The branches and jumps on which the step is control dependent.
    llvm::SmallVector<Index, 1> Controllers;
    /// The step only passes control to its first successor.
    bool IsTrivial = false;
    /// The step is a loop or a backward goto. Every cycle has such a step.
    bool Repeats = false;
    /// The step repeats forever without any effect, as in `L: goto L;`.
    bool Spins = false;
  };

  explicit StatementGraph(const clang::FunctionDecl &Definition);

  llvm::ArrayRef<Step> steps() const { return Steps; }

  /// False if a jump may leave a statement expression. Its edge is missing.
  const bool IsComplete;

private:
  struct Enclosing {
    Index Break = Exit, Continue = Exit, Switch = Exit;
  };
  Index stepOf(const clang::Stmt *S);
  /// Adds \p S, which is followed by \p Next, and returns its first step.
  Index build(const clang::Stmt *S, Index Next, Enclosing In);
  Index buildLoop(const clang::Stmt *S, Index Next, Enclosing In);
  std::vector<Index> computePostDominators() const;
  void ignoreUnreachableJumps(Index Entry);
  bool spins(Index Start) const;

  std::vector<Step> Steps{1};
  llvm::DenseMap<const clang::Stmt *, Index> Indices;
};

} // namespace transver::slice

#endif
