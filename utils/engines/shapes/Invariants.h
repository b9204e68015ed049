//===- Invariants.h - Export of loop invariants as C ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The states computed for a loop head cover every execution that reaches it.
// Their heap part cannot be expressed in C, but their projections onto the
// integer variables can. The disjunction of these is an invariant:
//
//      (i == 0 && found == 0) || (i >= 1 && i <= n && found == 1)
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_INVARIANTS_H
#define TRANSVER_ENGINES_SHAPES_INVARIANTS_H

#include "engines/shapes/domain/ShapeContext.h"
#include "support/InvariantExport.h"

namespace transver::shape {

class Invariants {
public:
  explicit Invariants(ShapeContext &Ctx) : Heads(Ctx.AST), Ctx(Ctx) {}

  /// Records that the state \p S reaches the head of \p Loop, which belongs to
  /// the innermost function of \p S. Does nothing if \p Loop is null or a `do`
  /// loop.
  void add(const clang::Stmt *Loop, const State &S);
  /// Returns the invariants. Call this after all states have been added.
  std::vector<reported::Loop> conclude();

  LoopHeads Heads;

private:
  using Sum = std::vector<std::pair<const clang::VarDecl *, int64_t>>;
  /// One disjunct of a loop invariant. It consists of bounds on the initialized
  /// variables and on linear combinations of them.
  struct Case {
    llvm::MapVector<const clang::VarDecl *, Interval> Bounds;
    std::vector<std::pair<Sum, Interval>> Sums;
    bool implies(const Case &Other) const;
  };
  struct LoopCases {
    /// For each variable, an interval that covers its values in all disjuncts.
    Case All;
    /// The disjuncts of the invariant, none of which implies another. No more
    /// are added once their number exceeds MaxCases.
    std::vector<Case> Cases;
  };

  Case caseOf(const clang::Stmt *Loop, const State &S) const;
  void exportInvariant(const clang::Stmt *Loop, const LoopCases &Own,
                       bool IsSupport);

  ShapeContext &Ctx;
  llvm::MapVector<const clang::Stmt *, LoopCases> All;
};

} // namespace transver::shape

#endif
