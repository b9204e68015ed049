//===- InvariantLearner.h - Learning invariants from states -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A cut point has thousands of candidate invariants: the program's comparisons,
// bounds, linear equations, and implications between them. That is too many for
// a verifier, so candidates are chosen on demand. Given the state in which a
// counterexample starts, the learner returns a formula that holds in all known
// states but not in that one (Sorcar; Neider et al., SAS 2019). If there is
// none, the state and its successors are treated as reachable.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_INVARIANTLEARNER_H
#define TRANSVER_DRIVER_INFERENCE_INVARIANTLEARNER_H

#include "shared/sketch/Sketch.h"
#include <map>
#include <optional>
#include <set>

namespace transver {

class InvariantLearner {
public:
  /// Creates a learner for the cut point \p P of the sketch \p K. If \p
  /// ForRecurrentSet, it learns a recurrent set instead of an invariant. The
  /// formulas may then mention variables that the loop does not modify, but
  /// must be expressible in C and must not refer to values at loop entry.
  InvariantLearner(const Sketch &K, const CutPoint &P,
                   bool ForRecurrentSet = false);

  /// Adds a state from a native execution, which has no pointer information.
  void addOfRun(const Sample &State);
  /// Adds a state from a counterexample to the states that are considered
  /// reachable, because no candidate invariant excludes it.
  void add(const Sample &State) { Shown.push_back(State); }
  /// Allows candidate invariants of the form "condition implies formula".
  /// Forgets the states taken from counterexamples, because such an implication
  /// might exclude them.
  void allowConditions() {
    HasConditions = true;
    Shown.clear();
    Tried.clear();
  }

  /// Returns a few formulas that hold in the known states but not in \p State,
  /// or none if no candidate separates them.
  std::vector<Formula> excluding(const Sample &State);

private:
  /// A candidate invariant `Left >= Right + c`. The learner chooses the largest
  /// plausible constant c.
  struct Bound {
    Formula Left, Right;
  };
  /// A group of candidates from which at most one is chosen at a time.
  struct Family {
    std::vector<Formula> Atoms;
    std::vector<Bound> Bounds;
  };
  class Under;

  void addCompared();
  void addOfOne(unsigned I);
  void addOfTwo(unsigned I, unsigned J);
  bool has(const Formula &F, bool Term::*Trait) const;
  bool isWanted(const Formula &F) const;
  std::vector<Formula> conditionsOf(const Sample &State) const;
  std::vector<Formula> ranges() const;
  std::optional<Formula> oneOfFew(const Sample &State) const;

  const CutPoint &P;
  const bool ForRecurrentSet;
  bool HasConditions = false;
  /// The indices in P.Terms of the terms that are treated as variables.
  std::vector<unsigned> Variables;
  Family Compared, Monotone, OfOne, OfTwo;
  std::set<Number> Limits, Constants;
  std::map<const Bound *, std::set<Number>> Tried;
  std::vector<Sample> Run, Shown;
};

} // namespace transver

#endif
