//===- Invariants.h - Export of loop invariants as C ------------*- C++ -*-===//
//
// The states computed for a loop head cover every execution that reaches it.
// Their heap part cannot be expressed in C, but their projections onto the
// integer variables can. The disjunction of these is an invariant:
//
//      (i == 0 && found == 0) || (i >= 1 && i <= n && found == 1)
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_INVARIANTS_H
#define TRANSVER_ANALYSIS_SHAPE_INVARIANTS_H

#include "analysis/shape/domain/ShapeContext.h"
#include "support/InvariantExport.h"

namespace transver::shape {

class Invariants {
public:
  explicit Invariants(Program &P) : Heads(P.Context), P(P) {}

  /// Records that S reaches the head of Loop in its innermost function. Loop
  /// may be null.
  void add(const clang::Stmt *Loop, const State &S);
  /// Returns the invariants. Call this after all states have been added.
  std::vector<reported::Loop> conclude();

  LoopHeads Heads;

private:
  using Sum = std::vector<std::pair<const clang::VarDecl *, int64_t>>;
  /// One disjunct: bounds on the initialized variables and on linear
  /// combinations of them.
  struct Case {
    llvm::MapVector<const clang::VarDecl *, Range> Bounds;
    std::vector<std::pair<Sum, Range>> Sums;
    bool implies(const Case &Other) const;
  };
  struct OfLoop {
    Case All; ///< The join of the variable bounds of all cases.
    /// No case implies another. Stops growing once it exceeds MaxCases.
    std::vector<Case> Cases;
  };

  Case caseOf(const clang::Stmt *Loop, const State &S) const;
  void tell(const clang::Stmt *Loop, const OfLoop &Own, bool IsSupport);

  Program &P;
  llvm::MapVector<const clang::Stmt *, OfLoop> All;
};

} // namespace transver::shape

#endif
