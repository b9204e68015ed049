//===- Knowledge.h - What holds at a step of the trace ----------*- C++ -*-===//

#ifndef TRANSVER_PRECOND_KNOWLEDGE_H
#define TRANSVER_PRECOND_KNOWLEDGE_H

#include "Solver.h"
#include "Trace.h"

namespace transver::precond {

/// A condition on what the function is called with, which its callers have to keep.
struct Need {
  std::vector<Ref> If; ///< it is only asked of calls for which these hold
  Ref Holds;
  /// Of If, those without which some branch could not be taken any more.
  std::vector<Ref> Essential;
  const Site *At;
  std::string Word, Else; ///< the check that fails without it
  /// All that is known of the calls for which it was found; If is a part of it.
  Ref Occasion = truth(true);

  Ref condition() const { return implies(all(If), Holds); }
};

/// Something that holds at a step, and that a need may be derived by.
struct Lemma {
  const Path *Where;
  Ref Holds;
  Ref Requires = truth(true); ///< of the call; an invariant needs its beginning
};

/// It grows step by step: no check is proved by what comes behind it.
struct Knowledge {
  explicit Knowledge(Deadline Until) : S(Until) {}

  /// Whether Conditions can hold if callers keep the needs.
  Solver::Answer ask(llvm::ArrayRef<Ref> Conditions) {
    std::vector<Ref> All = Switches;
    llvm::append_range(All, Conditions);
    return S.ask(All);
  }
  bool excludes(llvm::ArrayRef<Ref> Conditions) {
    return ask(Conditions) == Solver::Impossible;
  }
  /// Whether Check fails whenever control comes there, whatever callers keep to.
  bool isDoomed(const Step &Check) {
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
  /// Flags that turn on what is not assumed for good: the first one the needs.
  std::vector<Ref> Switches = {flag()};
  std::vector<Need> Needs;
  /// New needs keep all their premises (Tidy.h).
  bool IsExact = false;
  std::vector<Lemma> Lemmas;
  /// For the symbols at the heads of loops, their first values.
  llvm::DenseMap<Ref, Ref> Entries;
};

} // namespace transver::precond

#endif
