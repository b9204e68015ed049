//===- Evaluation.h - One full expression in one state ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes how the product's state evolves while a full expression or simple
// statement is evaluated from a given state: the states at its end, the cuts
// within it, and the specialized function that each call enters. Apart from
// these, a specialized function has the source text of the original.
//
// The end state is usually known statically. If a callee may return in several
// states, the state variable holds it. If different states merge within the
// expression, its conditions record their outcome in that variable (*marks*).
// Anything else, such as a call that would have to enter several specialized
// functions, is reported as a problem, and the product is not emitted.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_UNFOLD_EVALUATION_H
#define TRANSVER_REDUCE_UNFOLD_EVALUATION_H

#include "reduce/residual/Residual.h"
#include "llvm/ADT/DenseMap.h"
#include <map>

namespace transver {

struct Evaluation {
  using State = Residual::State;
  /// The key in End::States for a final automaton state that is known
  /// statically and thus does not depend on the state variable.
  static constexpr State Static = ~0u - 1;

  /// The automaton states in which the evaluation may finish. Ends[0] is for
  /// normal completion or the outcome true; Ends[1] is for the outcome false.
  struct End {
    /// Maps each possible value of the state variable after the evaluation to
    /// the automaton state that it represents. The state is Cut if paths with
    /// this outcome are already verified.
    std::map<State, State> States;
    bool isDynamic() const {
      return States.size() > 1 ||
             (!States.empty() && States.begin()->first != Static);
    }
    bool isReached() const { return !States.empty(); }
    bool isCut() const {
      return States.size() == 1 && States.begin()->second == Residual::Cut;
    }
  };
  End Ends[2];

  /// For each direct call, the index of the callee and the automaton state in
  /// which the callee is entered.
  llvm::DenseMap<const clang::CallExpr *, std::pair<unsigned, State>> Enters;
  /// The operations before which the path ends because its remainder is already
  /// verified.
  llvm::SmallVector<const Edge *, 1> Cuts;
  /// The outcomes of branches inside the expression after which the path ends
  /// because its remainder is already verified.
  llvm::SmallVector<const Edge *, 1> CutOutcomes;
  /// For each branch condition inside the expression that must record its
  /// outcome, the value to store in the state variable for each outcome.
  std::map<const clang::Expr *, std::map<bool, State>> Marks;
  /// For a return statement: true if the path ends, as already verified, just
  /// before the function returns.
  bool CutsReturn = false;
  /// Why the evaluation cannot be expressed in C, or null.
  const char *Problem = nullptr;

  /// Sets Problem unless there already is one.
  void reportProblem(const char *Reason) {
    if (!Problem)
      Problem = Reason;
  }
};

/// Computes and caches how the expressions and simple statements of one
/// function change the state of the condition automaton.
class Evaluator {
public:
  Evaluator(UnitCFAs &Unit, ProgramSteps &Steps, Residual &Product, unsigned I)
      : Unit(Unit), Steps(Steps), Product(Product), I(I) {}

  Evaluator(const Evaluator &) = delete;
  Evaluator &operator=(const Evaluator &) = delete;
  ~Evaluator() {
    for (const auto &[K, Part] : Parts)
      Steps.forget(*Part.Automaton);
  }

  /// Computes how the automaton state changes in a part of the function (see
  /// CFA::buildPart), starting in \p From. If \p HasMarks is set, nested
  /// conditions may record their outcome in the state variable.
  const Evaluation &get(const clang::Expr *E, const clang::Stmt *Whole,
                        bool IsCondition, Residual::State From,
                        bool HasMarks = false);

private:
  Evaluation evaluate(const CFA::Part &Part, bool IsCondition,
                      Residual::State From, bool HasMarks);
  /// Returns the automaton states in which \p Call may return if it is made in
  /// the state \p To, and records in \p Result which copy of the callee it
  /// enters. \p IsVariableSet is true if the state variable holds a value that
  /// is still needed.
  std::set<Residual::State> returnStates(const clang::CallExpr *Call,
                                         Residual::State To, bool IsVariableSet,
                                         Evaluation &Result);
  /// Records in \p Result that the branch outcome \p E, which moves the
  /// automaton from the state \p From to \p To, must store \p To in the state
  /// variable. Returns false if that is unnecessary, because the path ends at
  /// \p E or the opposite outcome leads to the same state.
  bool addMark(const CFA &C, const Edge &E, Residual::State From,
               Residual::State To, Evaluation &Result);
  UnitCFAs &Unit;
  ProgramSteps &Steps;
  Residual &Product;
  unsigned I;
  using Key = std::pair<const clang::Stmt *, const clang::Stmt *>;
  std::map<Key, CFA::Part> Parts;
  std::map<std::tuple<Key, Residual::State, bool>, Evaluation> Known;
};

} // namespace transver

#endif
