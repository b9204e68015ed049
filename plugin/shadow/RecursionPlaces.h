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

/// Returns a set of functions with at least one on each call cycle. A function
/// for which MayBe is false is chosen only if its cycle has no other.
llvm::BitVector recursionPlaces(UnitCFAs &Unit, const UnitEffects &Effects,
                                llvm::function_ref<bool(unsigned)> MayBe);

} // namespace transver

#endif
