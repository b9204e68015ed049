//===- InvariantLearner.h - What holds in all states that were seen -*- C++ -*-===//
//
// Thousands of conditions may hold at a place: what the program compares, bounds,
// linear equations, each perhaps only if another one does. A verifier cannot be
// given all of them. So one is thought of only when it is needed: a path to a
// failure has begun in some state, and here is a condition that holds in all
// states that are known, and not in that one (Sorcar; Neider et al., SAS 2019).
// If there is none, the state is as good as known, and so are those that follow it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_INVARIANTLEARNER_H
#define TRANSVER_DRIVER_INFERENCE_INVARIANTLEARNER_H

#include "sketch/Sketch.h"
#include <map>
#include <optional>
#include <set>

namespace transver {

class Facts {
public:
  /// OfSet: for a closed set, which may say more of what does not change, but only
  /// what a run can tell, and nothing of the loop's entry.
  Facts(const Sketch &K, const CutPoint &P, bool OfSet = false);

  /// A state of a run, which knows nothing of pointers.
  void addOfRun(const Sample &State);
  /// One that no fact has kept a path from.
  void add(const Sample &State) { Shown.push_back(State); }
  /// From now on facts may have conditions; they might have kept paths from some.
  void allowConditions() {
    HasConditions = true;
    Shown.clear();
    Tried.clear();
  }

  /// A few facts that State violates; none if it cannot be told from those known.
  std::vector<Formula> excluding(const Sample &State);

private:
  /// `Left >= Right + c`, for the largest c that is worth a try.
  struct Bound {
    Formula Left, Right;
  };
  /// What is tried together: at most one fact of a family is taken at a time.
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
  const bool OfSet;
  bool HasConditions = false;
  std::vector<unsigned> Variables; ///< terms
  Family Compared, Monotone, OfOne, OfTwo;
  std::set<Number> Limits, Constants;
  std::map<const Bound *, std::set<Number>> Tried;
  std::vector<Sample> Run, Shown;
};

} // namespace transver

#endif
