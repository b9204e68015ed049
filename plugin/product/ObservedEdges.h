//===- ObservedEdges.h - The edges that CPAchecker's automata see -*- C++ -*-=//
//
// OBSERVER and CONTROL automata are written for CPAchecker's control-flow
// automaton, which is coarser than ours. Its edges are statements without
// further effects: a call is `f();`, `x = f();`, or `t = f();` with a temporary
// that stands for it in the expression around; `x += 2` and `x++` are
// `x = x + 2` and `x = x + 1`. Here they are found among our edges.
//
// To CPAchecker `{f($?)}` is no call whose result is used. Who writes only that
// pattern means all calls, though, and would get a proof for what nobody has
// looked at. So it leaves them out only in an automaton with `{$? = f($?)}`, too.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_OBSERVEDEDGES_H
#define TRANSVER_PRODUCT_OBSERVEDEDGES_H

#include "product/Match.h"
#include "clang/AST/ParentMap.h"
#include "llvm/ADT/StringMap.h"
#include <optional>

namespace transver {

/// Which patterns an automaton has of the calls of one function.
struct CallPatterns {
  bool Alone = false, Assigned = false;
};

/// The edges of one function, for one automaton.
class ObservedEdges {
public:
  ObservedEdges(const Automaton &A, const clang::FunctionDecl &F,
                clang::ASTContext &Context);

  /// Whether nobody takes the value of E.
  bool isDropped(const clang::Expr &E) const;

  /// Whether Op is a call that is observed before it is made: the function has
  /// no body and may not return, and there is no result to wait for.
  bool isBeforeCall(const Operation &Op) const;

  /// Whether CPAchecker has an edge for Op. That of a call is where patterns
  /// see it.
  bool has(const Operation &Op) const;

  /// The edge whose text and line CPAchecker has at E, if any. A statement that
  /// calls a defined function has them where it calls, not where it returns.
  std::optional<Edge> writtenAt(const Edge &E) const;

  /// matchPattern, but calls and assignments are those of CPAchecker's edges.
  bool match(const CPattern &P, const Operation &Op, Bindings &Bound,
             CallGuard *Guard) const;

private:
  /// Whether Op, whose call P matches, is the event at which P sees it.
  bool isCallOf(const CExpr &P, const Operation &Op) const;
  std::optional<Operation> assignmentOf(const clang::CallExpr &Call) const;
  bool matchAssignment(const CExpr &P, const Operation &Op, Bindings &Bound,
                       CallGuard *Guard) const;
  bool matchUpdate(const CExpr &P, const clang::Expr &E, Bindings &Bound) const;

  clang::ParentMap Parents;
  clang::ASTContext &Context;
  llvm::StringMap<CallPatterns> Patterns; ///< by function
};

/// Whether P is an assignment, plain or compound.
bool isAssignmentPattern(const CExpr &P);

/// Whether Op calls a function that has a body, by its name.
bool callsDefined(const Operation &Op);

/// Warns where A has only a pattern with the result of a function, and the unit
/// drops it.
void warnOfUnseenCalls(const Automaton &A, clang::ASTContext &Context);

} // namespace transver

#endif
