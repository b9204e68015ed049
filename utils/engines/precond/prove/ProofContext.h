//===- ProofContext.h - Facts known at a step of the trace ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_PROOFCONTEXT_H
#define TRANSVER_ENGINES_PRECOND_PROVE_PROOFCONTEXT_H

#include "engines/precond/term/Solver.h"
#include "engines/precond/term/Trace.h"

namespace transver::precond {

/// A condition `If ==> Holds` on the function's inputs that callers must
/// satisfy.
struct Precondition {
  std::vector<Ref> If; ///< The premises.
  Ref Holds;
  /// The premises in If that must not be dropped. Without one of them, the
  /// precondition would exclude all calls that take some branch of the
  /// function.
  std::vector<Ref> Essential;
  const Site *At;
  /// The name and failure message of the check that requires this precondition.
  std::string CheckId, Message;
  /// The complete condition on the inputs under which this precondition was
  /// inferred. It implies the premises in If, which may be only a part of it.
  Ref Context = truth(true);
  /// The premise that goes without saying in print: the objects and elements
  /// that Holds mentions exist. Without it, `k + p->n < 8` would bound k even
  /// if p is null.
  Ref Exists = truth(true);

  Ref condition() const { return implies(all({Exists, all(If)}), Holds); }
};

/// A fact or invariant that abduction may use to derive a precondition.
struct Lemma {
  const Path *Where;
  Ref Holds;
  /// For a loop invariant, the condition on the function's inputs under which
  /// the invariant holds on loop entry. True for other facts.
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
  /// Whether newly inferred preconditions keep all their premises, instead of
  /// only a few simple ones (see SimplifyPreconditions.h).
  bool IsExact = false;
  std::vector<Lemma> Lemmas;
  /// The subjects for each message of the Assumption steps that are needed.
  std::map<std::string, std::set<std::string>> Assumed;
  /// Maps each loop-header symbol to its value on loop entry.
  llvm::DenseMap<Ref, Ref> Entries;
};

} // namespace transver::precond

#endif
