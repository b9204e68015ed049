//===- Interpreter.h - Executing functions on sets of states ----*- C++ -*-===//
//
// States flow along the edges of a function's automaton. Where many meet, those of one
// shape are joined; at the head of a loop they are folded, too, and only those go on that
// are new there. An inner loop is followed to its end anew for each round of the outer one
// (Bourdoncle, 1993), and so is a function for each call, unless it calls itself.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_INTERPRETER_H
#define TRANSVER_ANALYSIS_SHAPE_INTERPRETER_H

#include "analysis/shape/Invariants.h"
#include "analysis/shape/domain/Path.h"
#include "analysis/shape/Ranking.h"
#include "analysis/shape/abstraction/StateSet.h"
#include <deque>

namespace transver::shape {

/// Adds a frame for F, which has a body, with these arguments of these types.
void enter(Path &On, const clang::FunctionDecl &F,
           llvm::ArrayRef<Value> Arguments,
           llvm::ArrayRef<clang::QualType> Types);

class Interpreter {
public:
  /// Ranks: null if nobody asks whether runs end; Seen, if nobody asks why.
  Interpreter(Program &P, Ranking *Ranks, Invariants *Seen)
      : P(P), Ranks(Ranks), Seen(Seen) {}

  /// The states in which Of returns, from those in which its frame is the innermost.
  /// That has only its result then.
  std::vector<State> run(const Code &Of, std::vector<State> Entries);

private:
  /// What is known of a function that calls itself, while its outermost call lasts.
  struct Summaries {
    const Code &Of;
    StateSet Entries;
    std::deque<std::optional<StateSet>> Exits; ///< for each of them
    bool HasChanged = false;
  };

  std::vector<State> step(const Code &Of, const Edge &E,
                          std::vector<State> From);
  std::vector<State> call(const clang::CallExpr &Call, bool Returns,
                          const std::vector<State> &From);
  std::vector<State> recurse(const Code &Of, State Caller);
  void summarise(Summaries &Known);
  std::string tagOf(const State &S) const;
  std::vector<State> meet(std::vector<State> All);
  std::vector<State> atHead(const Code &Of, LocationId Head,
                            std::vector<State> All, StateSet &Known);
  /// Of the loops that E leaves, or comes back to the head of.
  void endRounds(const Code &Of, const Edge &E, std::vector<State> &After);

  Program &P;
  Ranking *const Ranks;
  Invariants *const Seen;
  std::vector<const Code *> Running;
  std::vector<Summaries *> Solving;
};

} // namespace transver::shape

#endif
