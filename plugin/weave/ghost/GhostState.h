//===- GhostState.h - Maintaining ghost state -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Some building blocks depend on the history of an execution: whether the state
// has repeated, a block has leaked, or a variable is initialized. The
// instrumented program tracks this in ghosts, updated by additional sites
// (Site::Upkeep) and by lines next to declarations. Each kind of ghost state
// has a class in this directory. GhostState creates those that the automata
// need.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_GHOSTSTATE_H
#define TRANSVER_WEAVE_GHOST_GHOSTSTATE_H

#include "weave/ghost/Arrays.h"
#include "weave/ghost/AssignedFlags.h"
#include "weave/ghost/Blocks.h"
#include "weave/ghost/ElementSets.h"
#include "weave/ghost/Roots.h"
#include "weave/ghost/Shadows.h"
#include "weave/ghost/SharedHandlers.h"
#include "weave/ghost/Watched.h"
#include <optional>

namespace transver {

/// Defines the ghost variables that hold the variables and the current state of
/// the automaton with index \p I.
void defineGhosts(UnitWeave &Unit, UnitCFAs &CFAs, unsigned I);

/// Owns the generators of all ghost state in a unit.
class GhostState {
public:
  /// Creates the generators for the kinds of ghost state that the automata
  /// need, and stores pointers to them in \p Unit.
  GhostState(UnitWeave &Unit, UnitCFAs &CFAs);

  /// Returns true if function \p I must update ghost variables even if no
  /// automaton matches any of its operations.
  bool concerns(unsigned I) const {
    return (Shadow && Shadow->concerns(I)) ||
           (RootsOf && RootsOf->concerns(I)) ||
           (Pointed && Pointed->concerns(I));
  }
  /// Returns true if the site \p S needs no instrumentation because the
  /// sanitizer already does its work. May also remove individual
  /// unnecessary transitions from \p S.
  bool isNeedless(Site &S) const {
    return Unit.BlockSets && Sets.isWatched() && isLeftToSanitizer(S, Unit);
  }
  /// Instruments the function with index \p I, whose CFA is \p C, so that it
  /// keeps the ghost variables up to date. Adds token edits and entries of \p
  /// Sites for this.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Returns the definitions for the end of the output. Call this before
  /// prologue().
  Codes epilogue();
  /// Returns the definitions for the top of the output.
  Codes prologue();

private:
  UnitWeave &Unit;
  std::optional<Shadows> Shadow;
  Blocks Sets{Unit};
  ElementSets Elements{Unit};
  AssignedFlags Flags{Unit};
  std::optional<Roots> RootsOf;
  std::optional<SharedHandlers> Handlers;
  std::optional<Arrays> Pointed;
};

} // namespace transver

#endif
