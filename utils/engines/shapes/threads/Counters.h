//===- Counters.h - Bounds on shared counters -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// If threads only add constants to an `int`, and evidently do so a bounded
// number of times, it stays near the value that it had before the first thread
// started. This holds for every schedule, even if updates are lost.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_THREADS_COUNTERS_H
#define TRANSVER_ENGINES_SHAPES_THREADS_COUNTERS_H

#include "analysis/races/LockSets.h"

namespace transver::threads {

class Counters {
public:
  explicit Counters(races::LockSets &Sets);

  /// Returns a bound on the difference between any two values that the object
  /// of \p Read has while there are threads, or nothing.
  std::optional<unsigned> spreadOf(const races::Access &Read);

  /// Returns the least and the greatest value of \p LValue, which is in \p Where,
  /// if it is global and all its values derive from constants.
  std::optional<std::pair<int, int>> rangeOf(const clang::Expr *LValue,
                                             const races::Footprint &Where);

private:
  /// A statement runs at most Times times in each call of Function.
  struct Frequency {
    const clang::FunctionDecl *Function;
    unsigned Times;
  };
  void walk(const clang::Stmt *S, Frequency Own);
  /// Returns how often \p S runs in all threads together, or Plan::Many.
  unsigned executionsOf(const clang::Stmt *S);

  races::LockSets &Sets;
  llvm::DenseMap<const clang::Stmt *, Frequency> Frequencies;
  /// The calls that enter or start each definition.
  std::multimap<const clang::FunctionDecl *, const clang::Stmt *> Entries;
  llvm::DenseMap<const clang::FunctionDecl *, unsigned> Activations;
  bool HasIndirectCalls = false;
};

} // namespace transver::threads

#endif
