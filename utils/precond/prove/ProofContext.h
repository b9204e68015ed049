//===- ProofContext.h - Facts known at a step of the trace ------*- C++ -*-===//

#ifndef TRANSVER_PRECOND_PROVE_PROOFCONTEXT_H
#define TRANSVER_PRECOND_PROVE_PROOFCONTEXT_H

#include "precond/term/Solver.h"
#include "precond/term/Trace.h"

namespace transver::precond {

/// A condition `If ==> Holds` on the function's inputs that callers must
/// satisfy.
struct Precondition {
  std::vector<Ref> If; ///< The premises.
  Ref Holds;
  /// The premises whose removal would make some branch unreachable.
  std::vector<Ref> Essential;
  const Site *At;
  std::string CheckId, Message; ///< The check that requires it.
  /// The full input condition under which it was inferred; implies If.
  Ref Context = truth(true);

  Ref condition() const { return implies(all(If), Holds); }
};

/// A fact or invariant that abduction may use to derive a precondition.
struct Lemma {
  const Path *Where;
  Ref Holds;
  /// The input condition under which an invariant holds on loop entry.
  Ref Requires = truth(true);
};

/// The solver state and the preconditions inferred so far. Steps are added in
/// execution order, so no check is proved from a later step.
struct ProofContext {
  explicit ProofContext(Deadline Until) : S(Until) {}

  /// Checks whether \p Conditions are satisfiable under the preconditions.
  Solver::Answer checkSat(llvm::ArrayRef<Ref> Conditions) {
    std::vector<Ref> All = Switches;
    llvm::append_range(All, Conditions);
    return S.checkSat(All);
  }
  bool excludes(llvm::ArrayRef<Ref> Conditions) {
    return checkSat(Conditions) == Solver::Unsat;
  }
  /// Returns true if \p Check fails whenever it is reached, regardless of the
  /// preconditions.
  bool alwaysFails(const Step &Check) {
    return S.excludes({Check.Where->Condition, Check.Condition});
  }
  void assume(const Path *Where, Ref Holds) {
    S.assume(implies(Where->Condition, Holds));
  }
  void learn(const Lemma &L) {
    assume(L.Where, implies(L.Requires, L.Holds));
    if (!isFalse(L.Holds))
      Lemmas.push_back(L);
  }

  Solver S;
  /// Activation literals for retractable assumptions. The first one enables the
  /// preconditions.
  std::vector<Ref> Switches = {flag()};
  std::vector<Precondition> Preconditions;
  /// New preconditions keep all their premises (SimplifyPreconditions.h).
  bool IsExact = false;
  std::vector<Lemma> Lemmas;
  /// Maps each loop-header symbol to its value on loop entry.
  llvm::DenseMap<Ref, Ref> Entries;
};

} // namespace transver::precond

#endif
