//===- Obligations.h - A loop-free function as terms ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_LOOPS_CHOOSE_OBLIGATIONS_H
#define TRANSVER_ENGINES_LOOPS_CHOOSE_OBLIGATIONS_H

#include "engines/loops/analysis/Ranking.h"
#include "llvm/IR/Function.h"

namespace transver::loops {

/// What a function of a ClauseRequest assumes and checks, in the order of execution.
struct Obligations {
  /// A point of the function.
  struct Point {
    Ref Path;     ///< The branches that lead there.
    Ref Assumed;  ///< A flag that implies the assumptions before it.
    size_t Begin; ///< The number of those assumptions.
  };
  struct Assumption {
    unsigned Clause;
    Ref Fact; ///< It includes the path, and the flag of the clause.
  };
  /// Claims with no assumption between them.
  struct Checks {
    Point At;
    std::vector<std::pair<unsigned, Ref>> Claims;
  };
  struct Iteration {
    unsigned Cycle;
    Point At;
    size_t Head; ///< The number of assumptions before the iteration.
    std::vector<Measure> Measures;
    size_t NumGiven;
  };

  std::vector<Assumption> Assumptions;
  std::vector<Ref> Definitions; ///< Of the flags Point::Assumed.
  std::vector<Checks> Groups;
  std::vector<Iteration> Iterations;
};

/// Returns the flag that stands for the choice of \p Clause.
Ref flagOf(unsigned Clause);

/// Encodes \p F, whose calls of defined functions must have been inlined. Turns its variables into values.
Obligations encode(llvm::Function &F);

} // namespace transver::loops

#endif
