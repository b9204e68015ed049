//===- Termination.h - Does this loop end, if its iterations do? -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each loop is its own question. It needs no main(), no harness and no proof of
// memory safety. The prover tries ever larger slices of the loop (Slice.h), infers
// invariants for them, and searches for a lexicographic ranking function
// (Ranking.h). Most loops need only the smallest slice.
//
// A proof may assume things about the machine, and then names them: a string is
// terminated, the input is finite. If it needs something of the program, such as
// acyclic links, the result is only LoopResult::HoldsIf. docs/termination.md lists both kinds.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_TERMINATION_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_TERMINATION_H

#include "engines/loops/analysis/Annotations.h"
#include "engines/loops/analysis/Audit.h"
#include "engines/loops/term/Solver.h"

namespace transver::loops {

class LoopProver {
public:
  LoopProver(Program &P, Effects &Writes);

  /// Fills in \p Result, whose location must be set, for \p C. The work is bounded
  /// independently of the machine. If Result is LoopResult::Summarized, only checks that no bound wraps around.
  void prove(const Cycle &C, LoopResult &Result);

  Audit *Auditor = nullptr; ///< If set, it receives the ranking functions.

private:
  void search(const Cycle &C, LoopResult &Result);
  /// Returns the slice for \p Within, made sparse if it is large.
  std::unique_ptr<Slice> slice(const Cycle &C, Scope Within);
  /// Returns true if \p S yields a proof. Otherwise explains that if \p Explains.
  bool attempt(Slice &S, LoopResult &Result, bool Explains);
  /// Like attempt(), but then tries to do without Scope::TrustsTypes.
  bool attemptAndMinimize(const Cycle &C, Slice &S, LoopResult &Result,
                          bool Explains);
  bool canSliceFrom(const llvm::CallBase &Call, const Cycle &C);
  bool proveForEachCaller(const Cycle &C, Scope Within, LoopResult &Result);
  /// Like excludeWrapAround(), with the help of the callers.
  std::string findWrapAround(const Cycle &C);

  Program &P;
  Effects &Writes;
  Solver Z;
  bool WasOutOfWork =
      false; ///< In the last attempt, so a larger slice is futile.
  std::vector<Annotation> Clauses; ///< Those of the current loop.
};

} // namespace transver::loops

#endif
