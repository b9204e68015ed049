//===- Search.h - Counterexample-guided proof search ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// CBMC checks one guess for each cut point and returns a path for each failed
// assertion. If the path starts an iteration in a state that can be separated
// from those seen in executions, the invariant is strengthened to exclude it
// (InvariantLearner.h). Otherwise the path is taken to be feasible: a conjunct
// is dropped, the ranking function must cover one more iteration
// (RankingCandidates.h), or the error may be reachable. When the search is
// stuck, it allows richer guesses.
//
// Soundness does not depend on these heuristics. The proof is a single program
// that asserts all guesses and that CBMC verifies.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_SEARCH_H
#define TRANSVER_DRIVER_INFERENCE_SEARCH_H

#include "driver/inference/InvariantLearner.h"
#include "driver/inference/SketchOracle.h"
#include <deque>

namespace transver {

class Search {
public:
  explicit Search(SketchOracle &Oracle);

  /// Searches until it finishes or only \p Spare seconds remain. Returns true
  /// if it has found a proof.
  bool run(double Spare = 0);
  bool isOver() const { return IsOver; }
  /// Returns the proof with its explanation, or the reason why there is none.
  Answer answer() const;

private:
  /// The stages of the search for a loop's ranking function. Each stage allows
  /// more expensive techniques than the previous one; Open means that all have
  /// failed.
  enum class Stage {
    Plain,
    Alone,
    WithFacts,
    TwoIterations,
    WithConditions,
    Open
  };
  struct Place {
    const CutPoint &P;
    Guess &G;
    InvariantLearner Known;
    /// States that the invariant must exclude.
    std::vector<Sample> Excluded = {};
    /// Run holds the loop iterations seen in native executions, and Shown those
    /// from the counterexamples of the current stage.
    std::vector<Sample> Run = {}, Shown = {};
    Stage At = Stage::Plain;
    bool HasDecreased = false; ///< The ranking function passed its last check.
    /// This loop's guess was verified in a query without failed assertions.
    bool IsSure = false;
  };

  void sampleExecutions();
  bool allowConditions();
  bool exclude(Place &Here, const Sample &State);
  bool learnFromPath(const Path &P);
  void findRanking(Place &Here);
  void learn(llvm::ArrayRef<Path> Paths);
  void allowOverflows();

  SketchOracle &Oracle;
  Filling With;
  std::deque<Place> Places;
  bool HasRun = false, EndsWithoutOverflow = false, HasConditions = false,
       IsOver = false, IsProved = false;
  bool AssumesWrapping = false; ///< Although signed overflow is undefined.
  bool HasAnswered = true;      ///< CBMC answered the last query.
  /// The last counterexamples changed a guessed invariant or ranking function.
  bool HasLearnt = false;
  /// The number of queries that returned counterexamples.
  unsigned Refinements = 0;
  /// The number of queries left before more expressive guesses are allowed.
  unsigned AttemptsLeft;
};

} // namespace transver

#endif
