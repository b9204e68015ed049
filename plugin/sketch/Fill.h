//===- Fill.h - One round of each loop, from any state ----------*- C++ -*-===//
//
// A bounded verifier proves nothing of a loop that no bound exhausts. So the holes
// of a sketch are filled such that one round speaks for all. With the claim that
// `i <= n` holds and `n - i` falls, `while (i < n) i++;` becomes, in short,
//
//     assert(i <= n); i = any(); assume(i <= n);
//     if (i < n) {
//       q = n - i; i++; assert(i <= n);
//       if (i < n) { assert(n - i < q && q >= 0); assume(0); }
//     }
//
// Nothing is assumed that is not asserted, so silence proves the claims for every
// round of every run, whoever made them. An alarm is only a candidate: no run may
// come to that state. A function that calls itself runs once from any state, and
// each call of it returns whatever its claim about results allows.
//
// The same round shows that a loop never ends: if it begins in a *closed set*, it
// comes back to the head, and is in the set again (Gupta et al., POPL 2008; Chen
// et al., TACAS 2014).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SKETCH_FILL_H
#define TRANSVER_SKETCH_FILL_H

#include "sketch/Sketch.h"
#include <optional>

namespace transver {

/// A number that falls as long as it is at least Floor.
struct Measure {
  Formula Of;
  Number Floor = 0;
  /// All that is below the floor is one.
  Number in(const Sample &S) const { return std::max(Of.in(S), Floor - 1); }
};

/// What is claimed of one place.
struct Guess {
  std::vector<Formula> Facts; ///< hold whenever control comes there
  /// The first of these that does not stay as it is falls; none: no round follows
  /// another. Nothing: that is not asked.
  std::optional<std::vector<Measure>> Order;
  unsigned Span = 1; ///< from a round to the one so much later
  /// A round that begins where all of these hold leads to another such round.
  std::optional<std::vector<Formula>> Closed;
  bool IsExact = false; ///< its first rounds only, which proves nothing
};

/// What is claimed of P before anything is known: what is given; and if something has
/// to fall and nothing is, the distance of what its condition compares.
Guess firstGuess(const Sketch &K, const CutPoint &P);

/// What a signed operation does whose result does not fit.
enum class Overflow { EndsPath, Wraps, Havocs };

struct Filling {
  enum class Reader {
    Verifier, ///< any, in the words of SV-COMP
    CBMC,     ///< each assertion has a name: a letter and the place
    Run       ///< loops are as they are, and tell their states
  };
  Reader For = Reader::CBMC;
  std::vector<Guess> Guesses; ///< by place
  Overflow Overflows = Overflow::Wraps;
  /// Two for each of Sketch::Links: it leads to older blocks, to younger ones.
  std::vector<bool> Links;
  bool MallocMayFail = false;
  bool TracesIterations = false;      ///< CBMC's traces have the states of rounds
  bool TracesHeads = false; ///< and those that facts are about
};

/// The letters of what is told, and of assertions.
enum class TraceTag : char {
  Checked = 'c', ///< a state of which the facts are asserted
  Assumed = 'a', ///< any state of which they hold
  Pair = 'p',    ///< a round's state, and an earlier one's as AtEntry
  Inside = 'i',  ///< a round begins in the closed set
  Way = 'w',     ///< ... and the run leaves the loop, or ends
  Link = 'l',
  Error = 'e'
};

/// The definitions of what the text of K asks of its filling; they come first.
std::string settings(const Filling &With);
/// The text of K without holes.
std::string fill(const Sketch &K, const Filling &With);

} // namespace transver

#endif
