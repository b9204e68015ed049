//===- Liveness.h - Strong liveness within a loop ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes strong liveness within one loop, with nothing live at its exits. A
// variable is live at a location if, before the loop is left, its value can
// decide a branch, reach a call or memory, or make an operation undefined. A
// variable that feeds only itself or the code after the loop is not live.
// Whether the loop runs forever from a location therefore depends only on the
// live variables and on memory.
//
// This is a backward bit-vector analysis that over-approximates the live set. A
// load from memory makes all address-taken variables live; assembly makes all
// variables live.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_LIVENESS_H
#define TRANSVER_ANALYSIS_EFFECTS_LIVENESS_H

#include "analysis/effects/ModRef.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

/// Returns the variables that are live at any of the locations \p At. \p Region
/// is the set of locations of the loop, and \p C is the CFA of the function
/// with index \p I.
llvm::SetVector<const clang::VarDecl *> liveIn(const UnitEffects &Effects,
                                               unsigned I, const CFA &C,
                                               const llvm::BitVector &Region,
                                               llvm::ArrayRef<LocationId> At);

/// Returns true if a path of \p C leads from the declaration of the local scalar
/// \p V to one of the locations \p At without an assignment to it.
bool mayBeUnassigned(const CFA &C, const clang::VarDecl *V,
                     llvm::ArrayRef<LocationId> At);

} // namespace transver

#endif
