//===- Implications.h - Propositional Horn clauses with distances -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A dependence graph whose edges may have two sources, such as "the argument is
// needed if the call is kept and the parameter is needed". The least model is
// computed in linear time (Dowling and Gallier, 1984).
//
// Each derived fact also gets a distance: the least number of counted
// implications on the longest branch of a derivation.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_SLICE_IMPLICATIONS_H
#define TRANSVER_PASSES_SLICE_IMPLICATIONS_H

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SmallVector.h"
#include <deque>
#include <vector>

namespace transver::slice {

class Implications {
public:
  using Fact = unsigned;
  static constexpr Fact Never = 0, Always = 1;

  enum Kind : unsigned char {
    Plain,
    Counted, ///< Increases the distance by one.
    Limited, ///< Applies only up to the maximum distance.
    Near     ///< Applies only up to a second, usually smaller distance.
  };

  Fact create() {
    Rules.emplace_back();
    return Rules.size() - 1;
  }

  /// Adds the clause "\p If implies \p Then".
  void add(Fact If, Fact Then, Kind K = Plain) {
    assert(Then != Never && "the clauses must be satisfiable");
    if (If != Never)
      Rules[If].push_back({Always, Then, K});
  }

  /// Returns a new fact that is implied by the conjunction of \p A and \p B.
  Fact both(Fact A, Fact B) {
    const Fact Result = create();
    Rules[A].push_back({B, Result, Plain});
    Rules[B].push_back({A, Result, Plain});
    return Result;
  }

  /// Returns the set of facts that follow from Always.
  llvm::BitVector solve(unsigned MaxDistance, unsigned MaxNear = ~0u) const {
    llvm::BitVector Holds(Rules.size());
    std::vector<Fact> Current = {Always}, Next;
    for (unsigned Distance = 0; !Current.empty(); ++Distance) {
      while (!Current.empty()) {
        const Fact F = Current.back();
        Current.pop_back();
        if (Holds.test(F))
          continue;
        Holds.set(F);
        for (const Rule &R : Rules[F])
          if (Holds.test(R.Also) &&
              (R.K != Limited || Distance <= MaxDistance) &&
              (R.K != Near || Distance <= MaxNear))
            (R.K == Counted ? Next : Current).push_back(R.Then);
      }
      std::swap(Current, Next);
    }
    return Holds;
  }

private:
  struct Rule {
    Fact Also, Then;
    Kind K;
  };
  /// The clauses in which each fact is a premise.
  std::deque<llvm::SmallVector<Rule, 2>> Rules{2};
};

} // namespace transver::slice

#endif
