//===- RecursionPlaces.h - Where recursion is monitored ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Infinite recursion runs through a cycle of the call graph, so it suffices to
// record states at one function per cycle: a feedback vertex set.
// Cycles are broken at the back edges of a depth-first search.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_SHADOW_RECURSIONPLACES_H
#define TRANSVER_WEAVE_SHADOW_RECURSIONPLACES_H

#include "analysis/effects/ModRef.h"

namespace transver {

/// Returns the indices of the functions at which to check for infinite
/// recursion, chosen so that each call cycle contains at least one. \p MayBe
/// returns whether a function can be instrumented; a function that cannot is
/// chosen only if its cycle contains none that can. Only cycles
/// of direct calls count.
llvm::BitVector recursionPlaces(UnitCFAs &Unit, const UnitEffects &Effects,
                                llvm::function_ref<bool(unsigned)> MayBe);

} // namespace transver

#endif
