//===- Search.h - From counterexamples to a proof ---------------*- C++ -*-===//
//
// CBMC is given one guess for each place, and shows a path for each assertion that
// fails. If the path begins a round in a state that no run was seen to have, a fact
// is added that excludes it (Facts.h). Else what fails is wrong: a fact is dropped,
// an order has one more round to fall in (Orders.h), or the error may be reached.
// Where that leads nowhere, richer guesses are allowed.
//
// However the guesses came about: the proof is one text that asserts all of them,
// and in which CBMC finds nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_SEARCH_H
#define TRANSVER_DRIVER_INFERENCE_SEARCH_H

#include "driver/inference/InvariantLearner.h"
#include "driver/inference/Teacher.h"
#include <deque>

namespace transver {

class Search {
public:
  explicit Search(Teacher &Asked);

  /// Goes on until it is over, or only Spare seconds are left; whether there is a proof.
  bool run(double Spare = 0);
  bool isOver() const { return IsOver; }
  /// The proof with its argument, or why there is none.
  Answer answer() const;

private:
  /// What an order may rest on; each allows more than the one before.
  enum class Stage { Plain, Alone, WithFacts, TwoRounds, WithConditions, Open };
  struct Place {
    const CutPoint &P;
    Guess &G;
    Facts Known;
    std::vector<Sample> Excluded = {}; ///< what its facts are there for
    std::vector<Sample> Run = {},
                        Shown = {}; ///< rounds: of runs, and of this stage
    Stage At = Stage::Plain;
    bool HasFallen = false; ///< when CBMC was last asked for it
    bool IsSure = false;    ///< in a text in which nothing fails
  };

  void lookAtRuns();
  bool allowConditions();
  bool exclude(Place &Here, const Sample &State);
  bool follow(const Path &P);
  void findOrder(Place &Here);
  void learn(llvm::ArrayRef<Path> Paths);
  bool holdsIfWrapping();

  Teacher &Asked;
  Filling With;
  std::deque<Place> Places;
  bool HasRun = false, HasWrapped = false, HasConditions = false,
       IsOver = false, IsProved = false;
  bool HasAnswered = true; ///< CBMC, the last time
  bool HasLearnt = false;  ///< from that
  unsigned Refinements = 0; ///< Queries that returned counterexamples.
  unsigned Patience; ///< how often it is asked yet, unless more is allowed
};

} // namespace transver

#endif
