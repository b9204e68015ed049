//===- SketchOracle.h - Sampling states and checking guesses ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Proofs are learned from examples (Garg et al., CAV 2014), which have two
// sources. Executing the sketch on small random inputs quickly yields thousands
// of states, which refute most wrong guesses. CBMC checks one guess and returns
// counterexamples if it is wrong. Only CBMC's verdict proves anything.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_INFERENCE_SKETCHORACLE_H
#define TRANSVER_DRIVER_INFERENCE_SKETCHORACLE_H

#include "driver/adapters/Engine.h"
#include "shared/sketch/Fill.h"

namespace transver {

/// The program state that an execution or counterexample has at one cut point.
struct Seen {
  TraceTag Tag;
  unsigned Place;
  Sample State;
};

/// A counterexample that ends in a failed assertion, or a native execution. For
/// an execution, Fails is set only if it reaches the error.
struct Path {
  std::optional<TraceTag> Fails;
  /// Identifies what the failed assertion checks: the index of a cut point or,
  /// for an assertion about a pointer field of a linked data structure, an
  /// index into Filling::Links.
  unsigned Of = 0;
  bool IsUnfinished = false; ///< The execution was cut off or overflowed.
  std::vector<Seen> States;
};

/// Returns a CBMC command line without the input file. It disables the built-in
/// checks and unwinds loops \p UnwindBound times.
std::vector<std::string> boundedCommand(llvm::StringRef CBMC, const Task &T,
                                        unsigned UnwindBound);

class SketchOracle {
public:
  SketchOracle(llvm::StringRef CBMC, Session &S) : S(S), CBMC(CBMC) {}

  /// Reads the sketch. On error, sets Failure and returns false.
  bool read(llvm::StringRef File);
  /// Returns a Filling that leaves all holes of the sketch empty: it has no
  /// invariants and no ranking functions.
  Filling blank() const;
  /// Fills the holes of the sketch with the formulas in \p With, runs CBMC, and
  /// returns a counterexample for each assertion that fails. If CBMC does not
  /// answer within \p Seconds (or by the deadline, if \p Seconds is 0), sets
  /// Failure and returns nothing.
  std::optional<std::vector<Path>> check(const Filling &With,
                                         double Seconds = 0);
  /// Executes the sketch on random inputs. Returns no paths if it cannot be
  /// run.
  std::vector<Path> run(Overflow Overflows);

  Session &S;
  Sketch K;
  Answer Failure;

private:
  std::string runtime(llvm::StringRef Name) const;
  void add(Path &To, llvm::StringRef Name, llvm::ArrayRef<Number> Values) const;

  llvm::StringRef CBMC;
};

} // namespace transver

#endif
