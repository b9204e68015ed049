//===- Upkeep.h - What is kept up to date for the sites ---------*- C++ -*-===//
//
// A reaction may ask what no operand says: whether the state has recurred, whether a block is
// lost, whether a variable has a value. The woven program keeps that in ghosts, by sites of its own
// (Site::Upkeep) and by lines beside declarations. Each kind has a class in this folder; here
// those are made that the automata need.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_UPKEEP_H
#define TRANSVER_WEAVE_GHOST_UPKEEP_H

#include "weave/ghost/Arrays.h"
#include "weave/ghost/AssignedFlags.h"
#include "weave/ghost/Blocks.h"
#include "weave/ghost/ElementSets.h"
#include "weave/ghost/Roots.h"
#include "weave/ghost/Shadows.h"
#include "weave/ghost/Watched.h"

namespace transver {

class UnitUpkeep {
public:
  /// Tells Unit of the parts that sites ask.
  UnitUpkeep(UnitWeave &Unit, UnitCFAs &CFAs);

  /// Whether function I has something to keep, whatever the automata do in it.
  bool concerns(unsigned I) const {
    return Watch || (Shadow && Shadow->concerns(I)) ||
           (RootsOf && RootsOf->concerns(I)) ||
           (Pointed && Pointed->concerns(I));
  }
  /// Whether S, which may lose alternatives, says only what is known otherwise.
  bool isNeedless(Site &S) const { return Watch && Watch->isNeedless(S); }
  /// Adds what function I keeps: edits, and sites.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Definitions for the end of the output; to be asked for first.
  Codes epilogue();
  /// Those for its top: before the run-time part, and behind it.
  Codes prologue();
  Codes behindRuntime() const;

private:
  UnitWeave &Unit;
  std::optional<Shadows> Shadow;
  Blocks Sets{Unit};
  ElementSets Elements{Unit};
  AssignedFlags Flags{Unit};
  std::optional<Roots> RootsOf;
  std::optional<Watched> Watch;
  std::optional<Arrays> Pointed;
  bool Watches = false; ///< something was told to Watch
};

} // namespace transver

#endif
