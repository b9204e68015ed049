//===- Path.h - One way through one operation -------------------*- C++ -*-===//
//
// An operation may have several outcomes: a chain is empty or not, an index is in this
// run or in that. The code that executes it is written as if there were one. Where it
// cannot tell, it asks the path to choose; and it is executed again, on a new copy of the
// state, until each combination of answers has been given.
//
// A path that is over, since no run takes it or because the analysis has given up, takes
// no notice of what is done on it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_DOMAIN_PATH_H
#define TRANSVER_ANALYSIS_SHAPE_DOMAIN_PATH_H

#include "analysis/shape/domain/ShapeContext.h"

namespace transver::shape {

class Path {
public:
  /// Executes Operation on From in all ways, and adds the outcomes to Into.
  static void explore(Program &P, const State &From,
                      llvm::function_ref<void(Path &)> Operation,
                      std::vector<State> &Into);

  Program &P;
  State S;

  const Polyhedron &known() const { return S.known(); }
  Linear any(Range Is) { return S.learn().any(Is); }
  /// Any number from Lo to Hi; the path ends if there is none.
  Linear between(const Linear &Lo, const Linear &Hi);
  /// A number that is at most both, or at least both.
  Linear lesser(const Linear &A, const Linear &B);
  Linear greater(const Linear &A, const Linear &B);
  /// A / N, rounded down; N > 0.
  Linear quotient(const Linear &A, Int N);

  /// A number below Count.
  unsigned choose(unsigned Count);
  void assumeAtMost(const Linear &A, const Linear &B);
  /// Whether it is so on this path, which is chosen if it is not known.
  bool decideAtMost(const Linear &A, const Linear &B);
  bool decideZero(const Linear &L);

  bool isOver() const { return IsOver || P.isOver(); }
  /// No run goes on here.
  void end() { IsOver = true; }
  void doubt(const llvm::Twine &Word, const llvm::Twine &What);
  void giveUp(const llvm::Twine &Why);
  /// Gives up unless Holds; whether the path goes on.
  bool require(bool Holds, const llvm::Twine &Else) {
    if (!Holds)
      giveUp(Else);
    return !isOver();
  }

private:
  struct Choice {
    unsigned Taken, Count;
  };
  using Choices = llvm::SmallVector<Choice, 8>;
  Path(Program &P, const State &S, Choices &Made) : P(P), S(S), Made(Made) {}

  Choices &Made;
  unsigned Next = 0;
  bool IsOver = false;
};

} // namespace transver::shape

#endif
