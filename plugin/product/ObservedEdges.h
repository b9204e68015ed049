//===- ObservedEdges.h - CPAchecker's view of a program ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// OBSERVER and CONTROL automata are written for CPAchecker's CFA, which is
// coarser than ours. Each of its edges is a statement with at most one side
// effect. A call is `f();`, `x = f();`, or `t = f();` with a temporary that
// replaces it in the enclosing expression; `x += 2` and `x++` become `x = x +
// 2` and `x = x + 1`. This file identifies those edges among ours.
//
// In CPAchecker, `{f($?)}` does not match a call whose result is used. An
// automaton with only that pattern is normally meant for all calls, and
// skipping some would give unjustified proofs. We therefore skip such calls
// only if the automaton also has the pattern `{$? = f($?)}`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_OBSERVEDEDGES_H
#define TRANSVER_PRODUCT_OBSERVEDEDGES_H

#include "product/Match.h"
#include "clang/AST/ParentMap.h"
#include "llvm/ADT/StringMap.h"
#include <optional>

namespace transver {

/// Records which call patterns an automaton has for a function f: `{f($?)}`
/// (Alone) and `{$? = f($?)}` (Assigned).
struct CallPatterns {
  bool Alone = false, Assigned = false;
};

/// Matches an automaton in CPAchecker's format against one function, as if the
/// function had CPAchecker's statement-level edges.
class ObservedEdges {
public:
  ObservedEdges(const Automaton &A, const clang::FunctionDecl &F,
                clang::ASTContext &Context);

  /// True if the value of E is unused.
  bool isDropped(const clang::Expr &E) const;

  /// Returns true if transitions that match the call \p Op fire before the call
  /// instead of after it. That is the case if the result is unused and the
  /// callee has no body, since such a callee might never return.
  bool isBeforeCall(const Operation &Op) const;

  /// Returns true if CPAchecker's CFA has an edge that corresponds to \p Op. A
  /// call has a call edge and a return edge in our CFA; the result is true only
  /// for the one at which patterns match.
  bool has(const Operation &Op) const;

  /// Returns the edge whose source text and line number triggers are compared
  /// with when they are matched at \p E, or std::nullopt if they cannot match
  /// there. A statement that calls a defined function is matched at the call
  /// edge, not after the return.
  std::optional<Edge> writtenAt(const Edge &E) const;

  /// Like matchPattern, but with CPAchecker's normal form of calls and
  /// assignments.
  bool match(const CPattern &P, const Operation &Op, Bindings &Bound,
             CallGuard *Guard) const;

private:
  /// Given that the pattern P matches a call, returns true if P fires at Op,
  /// which is one of the call's two edges.
  bool isCallOf(const CExpr &P, const Operation &Op) const;
  std::optional<Operation> assignmentOf(const clang::CallExpr &Call) const;
  bool matchAssignment(const CExpr &P, const Operation &Op, Bindings &Bound,
                       CallGuard *Guard) const;
  bool matchUpdate(const CExpr &P, const clang::Expr &E, Bindings &Bound) const;

  clang::ParentMap Parents;
  clang::ASTContext &Context;
  llvm::StringMap<CallPatterns> Patterns; ///< By function name.
};

/// True if P is a simple or compound assignment.
bool isAssignmentPattern(const CExpr &P);

/// True if Op is a direct call of a function with a body.
bool callsDefined(const Operation &Op);

/// Warns if the unit discards the result of a function for which A has only a
/// pattern of the form `{$? = f($?)}`.
void warnOfUnseenCalls(const Automaton &A, clang::ASTContext &Context);

} // namespace transver

#endif
