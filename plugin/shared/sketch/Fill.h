//===- Fill.h - Turns a sketch into an inductive proof ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A bounded verifier proves nothing about an unbounded loop. The holes of a
// sketch are therefore filled so that one iteration from an arbitrary state
// represents all iterations. With the invariant `i <= n` and the ranking
// function `n - i`, `while (i < n) i++;` becomes, in essence:
//
//     assert(i <= n); i = any(); assume(i <= n);
//     if (i < n) {
//       q = n - i; i++; assert(i <= n);
//       if (i < n) { assert(n - i < q && q >= 0); assume(0); }
//     }
//
// Everything assumed is also asserted, so a safe result proves the claims
// regardless of where they came from. An alarm may be spurious, because the
// havocked state may be unreachable. A recursive function likewise runs once
// from an arbitrary state, and each recursive call returns any result that its
// claimed postcondition allows.
//
// The same construction proves non-termination with a closed recurrent set: an
// iteration that starts in the set returns to the loop head in the set (Gupta
// et al., POPL 2008; Chen et al., TACAS 2014).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_SKETCH_FILL_H
#define TRANSVER_SHARED_SKETCH_FILL_H

#include "shared/sketch/Sketch.h"
#include <optional>

namespace transver {

/// One component of a ranking function. The formula Of is claimed to decrease
/// in each iteration as long as its value is at least Floor.
struct Measure {
  Formula Of;
  Number Floor = 0;
  /// Returns the value of the ranking function in the state \p S. All values
  /// below Floor are mapped to Floor - 1.
  Number in(const Sample &S) const { return std::max(Of.in(S), Floor - 1); }
};

/// The candidate invariants and termination argument for one loop head or
/// recursive function (cut point).
struct Guess {
  std::vector<Formula> Facts; ///< The candidate invariants.
  /// The components of a lexicographic ranking function. An empty vector claims
  /// that the loop has no second iteration. If the optional has no value,
  /// termination is not checked.
  std::optional<std::vector<Measure>> Ranking;
  /// The number of iterations after which the ranking function must have
  /// decreased.
  unsigned Span = 1;
  /// The formulas that define a closed recurrent set, which proves
  /// non-termination: an iteration that starts in a state where all of them
  /// hold is followed by another iteration that starts in such a state.
  std::optional<std::vector<Formula>> Closed;
  /// If true, the state at the loop head is not havocked. The verifier then
  /// explores only the first iterations, so it cannot prove the claims.
  bool IsExact = false;
};

/// Returns the initial invariants and ranking function for the cut point \p P,
/// which are the user's candidates. If a ranking function is needed but none
/// was given, uses the difference of the operands of the first comparison in
/// \p P.
Guess firstGuess(const Sketch &K, const CutPoint &P);

/// The semantics of signed overflow.
enum class Overflow { EndsPath, Wraps, Havocs };

struct Filling {
  enum class Reader {
    Verifier, ///< Any verifier that understands SV-COMP's functions.
    /// CBMC. Each assertion is named by a TraceTag and the index of its cut
    /// point.
    CBMC,
    /// Native execution. Loops run unchanged and print the values of their
    /// terms.
    Run
  };
  Reader For = Reader::CBMC;
  /// The claims for each cut point, in the order of Sketch::Places.
  std::vector<Guess> Guesses;
  Overflow Overflows = Overflow::Wraps;
  /// Two flags for each pointer field counted by Sketch::Links. The first
  /// enables the candidate invariant that the field points only to older
  /// allocations, and the second that it points only to younger ones.
  std::vector<bool> Links;
  bool MallocMayFail = false;
  /// Include the states of iterations in counterexample traces.
  bool TracesIterations = false;
  /// Also include the states in which invariants are asserted or assumed in
  /// counterexample traces. Requires TracesIterations.
  bool TracesHeads = false;
};

/// The letter that identifies the kind of a state in a trace, or the kind of an
/// assertion in the generated code.
enum class TraceTag : char {
  Checked = 'c', ///< A state in which the invariants are asserted.
  Assumed = 'a', ///< An arbitrary state that satisfies the invariants.
  /// A state together with the state of an earlier iteration, which is stored
  /// in Sample::AtEntry.
  Pair = 'p',
  Inside = 'i', ///< A state in which an iteration starts in the recurrent set.
  /// An assertion that fails if, after an iteration that started in the
  /// recurrent set, the execution leaves the loop or ends.
  Way = 'w',
  Link = 'l',
  Error = 'e'
};

/// Returns the constant definitions that must precede a filled sketch.
std::string settings(const Filling &With);
/// Returns the program of \p K with all holes filled.
std::string fill(const Sketch &K, const Filling &With);

} // namespace transver

#endif
