//===- Admissibility.h - Preconditions of public functions ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Nothing checks the callers of a public function, so it may rely only on what
// its author has stated and on what C programmers provide by convention:
//
//   - a pointer argument is not null, or is the start of a heap allocation;
//   - a pointer agrees with its length or end, and the length is not negative;
//   - any other pointer points to a string or to a fixed number of elements;
//   - arguments do not overlap.
//
// A precondition is admissible if these imply it. Any other precondition may
// just describe the inputs that do not trigger a bug.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_ADMISSIBILITY_H
#define TRANSVER_ENGINES_PRECOND_PROVE_ADMISSIBILITY_H

#include "engines/precond/exec/SymbolicExecutor.h"
#include "engines/precond/prove/ProofContext.h"

namespace transver::precond {

/// Decides which preconditions of a public function are admissible.
class Admissibility {
public:
  /// Selects the conventions that bear on the preconditions \p Inferred of the
  /// function that \p M has executed.
  Admissibility(const SymbolicExecutor &M,
                llvm::ArrayRef<Precondition> Inferred, Deadline Until);

  /// Returns the selected conventions.
  const std::vector<Precondition> &conventions() const { return Conventions; }
  /// Returns true if the conventions and the stated preconditions imply \p N.
  bool admits(const Precondition &N);
  /// Returns true if callers can be expected to keep \p A and \p B disjoint.
  bool admitsDisjoint(const Object &A, const Object &B) const;

private:
  bool isPointerConvention(Ref Holds) const;
  bool isLength(Ref T) const;
  Ref findLength(const Object &O, llvm::ArrayRef<Precondition> Demands) const;
  void addSizeConventions(const Object &O,
                          llvm::ArrayRef<Precondition> Inferred);
  void addUnsized(const Object &O, llvm::ArrayRef<Precondition> Demands);
  /// Adds the convention that \p Holds if \p Exists, for the check that needs
  /// \p Cause.
  void addConvention(Ref Holds, Ref Exists, const Precondition &Cause);

  const SymbolicExecutor &M;
  const Deadline Until;
  std::vector<const Object *> Pointers; ///< The targets of pointer arguments.
  llvm::StringMap<Ref> Integers;        ///< The integer arguments by name.
  Ref Stated = truth(true);
  std::vector<Precondition> Conventions;
  std::optional<Solver> S;
};

} // namespace transver::precond

#endif
