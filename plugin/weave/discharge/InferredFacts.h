//===- InferredFacts.h - Facts for the audit --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A check that an analysis discharges is trusted by every engine. The building
// blocks of weave/write/blocks/Inferred.cpp therefore expose the analyses'
// results to automata, so that executions can test them (automata/audit.ia).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_INFERREDFACTS_H
#define TRANSVER_WEAVE_DISCHARGE_INFERREDFACTS_H

#include "analysis/value/SimpleTermination.h"
#include "product/Product.h"

namespace transver {

/// What is inferred about the value of one expression.
struct ValueFacts {
  std::optional<Interval> Range; ///< Unset unless narrower than the type's.
  bool IsNonNull = false;
  /// The following hold for a pointer unless it is null.
  bool IsString = false;
  uint64_t Capacity = 0; ///< A lower bound of the accessible bytes.

  bool empty() const { return !Range && !IsNonNull && !IsString && !Capacity; }
};

struct InferredFacts {
  /// Runs the analyses on \p Unit.
  explicit InferredFacts(UnitCFAs &Unit);

  /// Returns the facts about the operand \p E.
  ValueFacts about(const clang::Expr *E) const;
  bool isReachable(const Site &S) const {
    return !Known.Unreachable.count(S.E->Op.Node);
  }
  /// Returns true if \p A tests only a kind of fact that was not inferred.
  bool hasNothingFor(const Automaton &A) const;
  /// Returns true if an assertion of \p Condition would be discharged.
  bool proves(const CExpr &Condition, const Bindings &Bound) const;
  /// Returns true if \p Condition is a use of such a building block at \p S for
  /// which there is nothing to test.
  bool isVacuous(const CExpr &Condition, const Bindings &Bound,
                 const Site &S) const;

  clang::ASTContext &Context;
  const KnownValues Known;
  const TerminatingLoops Loops;
  bool ArePointersAligned = false;
  /// The operations that may race, if ThreadSanitizer can test the others.
  std::optional<llvm::DenseSet<const clang::Stmt *>> Racy;
  std::optional<uint64_t> StackBytes; ///< See estimateStack().
};

/// Returns true if \p A asserts inferred facts.
bool usesInferredFacts(const Automaton &A);

} // namespace transver

#endif
