//===- Solver.h - Satisfiability of terms -----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An incremental interface to Z3, restricted to linear integer arithmetic.
// Nonlinear products and most bitwise operations become fresh symbols
// constrained by axiomOf(). This over-approximates: Unsat is reliable, but a
// model may be spurious.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_TERM_SOLVER_H
#define TRANSVER_ENGINES_LOOPS_TERM_SOLVER_H

#include "engines/loops/term/Term.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SetVector.h"
#include <z3.h>

namespace transver::loops {

/// A Z3 context and solver. They are deliberately leaked, because destruction
/// is slow and the process is short-lived.
class Solver {
public:
  /// \p MaxWork is Z3's resource limit per query. Unlike a timeout, it is
  /// machine-independent.
  explicit Solver(unsigned MaxWork);
  Solver(const Solver &) = delete;
  Solver &operator=(const Solver &) = delete;

  void assume(Ref Condition);
  /// Opens a scope; pop() discards the assumptions made in it.
  void push();
  void pop();

  enum Answer { Unsat, Sat, Undecided };
  /// Checks whether \p Conditions are satisfiable under the assumptions.
  Answer checkSat(llvm::ArrayRef<Ref> Conditions);
  bool excludes(llvm::ArrayRef<Ref> Conditions) {
    return checkSat(Conditions) == Unsat;
  }
  /// Returns those of \p Conditions that the last query, which was Unsat, has needed.
  llvm::DenseSet<Ref> core(llvm::ArrayRef<Ref> Conditions);
  /// These two evaluate a term in a model: that of the last query if it was Sat,
  /// and otherwise the one that was evaluated last.
  Int valueOf(Ref Number);
  bool holds(Ref Condition);

  /// Leaves all queries undecided once the coming ones have used \p Work resources.
  void limitTotalWork(uint64_t Work) { WorkLimit = workDone() + Work; }
  bool isOutOfWork() const { return WorkLimit && workDone() > WorkLimit; }

private:
  Z3_ast translate(Ref T);
  Z3_ast translateAnew(Ref T);
  Z3_ast constant(Int N);
  Z3_ast residue(Ref A, Int Period);
  Z3_ast masked(Ref A, Int Mask);
  Z3_ast byPower(Ref Power, llvm::function_ref<Z3_ast(Int)> Of);
  /// Asserts the bounds and axioms of the subterms of \p T that are new.
  void introduce(Ref T);
  Z3_ast evaluate(Ref T);

  uint64_t workDone() const;

  uint64_t WorkLimit = 0;
  Z3_context Z;
  Z3_solver Own;
  Z3_model Model = nullptr;
  bool HasNewModel = false, IsRefutedAtOnce = false;
  llvm::DenseMap<Ref, Z3_ast> Translated;
  llvm::SetVector<Ref> Known;
  std::vector<size_t> Levels; ///< The size of Known at each push().
};

} // namespace transver::loops

#endif
