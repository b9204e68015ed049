//===- Fill.h - Turns a sketch into an inductive proof ----------*- C++ -*-===//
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

#ifndef TRANSVER_SKETCH_FILL_H
#define TRANSVER_SKETCH_FILL_H

#include "sketch/Sketch.h"
#include <optional>

namespace transver {

/// A ranking function: Of decreases as long as it is at least Floor.
struct Measure {
  Formula Of;
  Number Floor = 0;
  /// Returns the value in S. All values below Floor count as equal.
  Number in(const Sample &S) const { return std::max(Of.in(S), Floor - 1); }
};

/// The candidate invariants and termination argument for one loop head or
/// recursive function (cut point).
struct Guess {
  std::vector<Formula> Facts; ///< The candidate invariants.
  /// A lexicographic ranking function. If empty, the claim is that there is no
  /// second iteration. If absent, termination is not checked.
  std::optional<std::vector<Measure>> Order;
  unsigned Span = 1; ///< the number of iterations over which Order decreases
  /// A closed recurrent set: an iteration that starts where all these formulas
  /// hold is followed by another one that does.
  std::optional<std::vector<Formula>> Closed;
  /// If true, the state is not havocked. Only the first iterations are then
  /// explored, which proves nothing.
  bool IsExact = false;
};

/// Returns the initial claims for P: the user's candidates and, if a ranking
/// function is needed but none was given, the difference of the operands of the
/// first comparison.
Guess firstGuess(const Sketch &K, const CutPoint &P);

/// The semantics of signed overflow.
enum class Overflow { EndsPath, Wraps, Havocs };

struct Filling {
  enum class Reader {
    Verifier, ///< any verifier, using SV-COMP's functions
    CBMC,     ///< each assertion is named by a TraceTag and a cut point
    Run       ///< execution: loops are unchanged and trace their states
  };
  Reader For = Reader::CBMC;
  std::vector<Guess> Guesses; ///< one per cut point
  Overflow Overflows = Overflow::Wraps;
  /// Two candidate invariants for each pointer field in Sketch::Links: that it
  /// points only to older allocations, and that it points only to younger ones.
  std::vector<bool> Links;
  bool MallocMayFail = false;
  /// Include the states of iterations in counterexample traces.
  bool TracesIterations = false;
  /// Include the states on which invariants are checked in those traces.
  bool TracesHeads = false;
};

/// Tags for traced states and for assertion names.
enum class TraceTag : char {
  Checked = 'c', ///< a state in which the invariants are asserted
  Assumed = 'a', ///< An arbitrary state that satisfies the invariants.
  /// A state, paired with that of an earlier iteration (in Sample::AtEntry).
  Pair = 'p',
  Inside = 'i',  ///< an iteration starts in the recurrent set
  /// After an iteration that started in the recurrent set, the execution leaves
  /// the loop or ends.
  Way = 'w',
  Link = 'l',
  Error = 'e'
};

/// Returns the constant definitions that must precede a filled sketch.
std::string settings(const Filling &With);
/// Returns the program of K with all holes filled.
std::string fill(const Sketch &K, const Filling &With);

} // namespace transver

#endif
