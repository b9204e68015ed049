//===- RecursionPlaces.h - Where recursion is monitored ---------*- C++ -*-===//
//
// Infinite recursion runs through a cycle of the call graph, so it suffices to
// record states at one function per cycle: a feedback vertex set.
//
// In a separately compiled unit, nearly all functions lie on cycles, because
// any external callee may call back. Such a cycle enters the unit through a
// visible or address-taken function, so those functions are chosen if they can
// call out of the unit again. The remaining cycles lie within the unit and are
// broken at the back edges of a depth-first search.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHADOW_RECURSIONPLACES_H
#define TRANSVER_SHADOW_RECURSIONPLACES_H

#include "analysis/effects/ModRef.h"

namespace transver {

/// Returns the indices of the functions at which to check for infinite
/// recursion, chosen so that each call cycle contains at least one. \p MayBe
/// returns whether a function can be instrumented; a function that cannot is
/// chosen only if its cycle contains none that can. Unless \p AcrossUnits is
/// set, only cycles of direct calls count.
llvm::BitVector recursionPlaces(UnitCFAs &Unit, const UnitEffects &Effects,
                                bool AcrossUnits,
                                llvm::function_ref<bool(unsigned)> MayBe);

} // namespace transver

#endif
