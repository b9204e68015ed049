//===- Invariants.h - The states at a loop's head, as C ---------*- C++ -*-===//
//
// Each run comes to the head of a loop in one of the states that were seen there. What
// they know of memory C cannot say; what they know of the integer variables it can:
//
//     (i == 0 && found == 0) || (i >= 1 && i <= n && found == 1)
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

  /// S is at the head of Loop, which may be null, in its innermost function.
  void add(const clang::Stmt *Loop, const State &S);
  /// All that is known, once all states are added.
  std::vector<reported::Loop> conclude();

  LoopHeads Heads;

private:
  using Sum = std::vector<std::pair<const clang::VarDecl *, int64_t>>;
  /// What one state knows: the bounds of each variable that has a value, and of sums.
  struct Case {
    llvm::MapVector<const clang::VarDecl *, Range> Bounds;
    std::vector<std::pair<Sum, Range>> Sums;
    bool implies(const Case &Other) const;
  };
  struct OfLoop {
    Case All; ///< without sums
    /// None of them implies another one; no more are added to too many.
    std::vector<Case> Cases;
  };

  Case caseOf(const clang::Stmt *Loop, const State &S) const;
  void tell(const clang::Stmt *Loop, const OfLoop &Own, bool IsSupport);

  Program &P;
  llvm::MapVector<const clang::Stmt *, OfLoop> All;
};

} // namespace transver::shape

#endif
