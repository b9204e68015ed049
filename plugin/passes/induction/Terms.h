//===- Terms.h - Candidate terms at a cut point -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Collects the terms from which invariants and ranking functions are built: the
// variables that a loop modifies, and the expressions that the program
// compares, provided they are tracked and in scope at the cut point. The
// selection is a heuristic. A useless term costs time but cannot make a proof
// unsound.
//
// Array properties use a nondeterministic index: `a[x] == 42` after a loop
// yields the term `a[k]` for an arbitrary `k`, so a fact proved about it holds
// for all elements.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_TERMS_H
#define TRANSVER_PASSES_INDUCTION_TERMS_H

#include "passes/induction/Havoc.h"
#include "shared/sketch/Sketch.h"

namespace transver {

/// Selects the candidate terms for all cut points of a program.
class Terms {
public:
  Terms(UnitCFAs &Unit, LoopModSet &Known, const SketchEmitter &Emitter,
        const Names &Fresh);

  /// Adds to the cut point \p P the candidate terms for the head of the loop,
  /// or the entry of the recursive function, \p R.
  void addAtHead(const Region &R, CutPoint &P) const;
  /// Adds the terms for the returns of the recursive function \p R to \p P.
  /// \p Entry is the cut point at its entry, and \p Result, if not empty, is
  /// the ghost for its return value.
  void addAtReturn(const Region &R, const std::string &Result, CutPoint &Entry,
                   CutPoint &P) const;

  /// The integer literals in the user's functions, in decimal.
  std::vector<std::string> Constants;
  /// True if the user's code has a condition on an array element that may
  /// matter to the proof: any comparison for a safety property, and otherwise
  /// the condition of a loop or of `?:`.
  bool ComparesElements = false;

private:
  class Finder;
  void read(const clang::Stmt *S, const clang::VarDecl *For, bool IsUsers);

  UnitCFAs &Unit;
  LoopModSet &Known;
  const SketchEmitter &Emitter;
  const Names &Fresh;
  /// Maps each variable to the variables that its assigned values are computed
  /// from. The null key holds the variables that are read for any other
  /// purpose, such as in a condition or a call.
  llvm::DenseMap<const clang::VarDecl *, std::vector<const clang::VarDecl *>>
      Sources;
  /// The strongly live variables: those that are read for a purpose other than
  /// an assignment, and, transitively, those from which such variables are
  /// computed.
  llvm::SetVector<const clang::VarDecl *> Relevant;
};

} // namespace transver

#endif
