//===- Link.h - Linking translation units as C source -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// This is the second step of linking; UnitText.h is the first. A name with
// external linkage denotes the same entity in all units and is kept. When other
// names collide, the first entity keeps its name and the others get their
// unit's number as a suffix. Equivalent declarations, which typically come from
// the same header, are merged and emitted only in the first unit.
//
// Equivalence is computed by partition refinement: declarations with the same
// spelling start out equivalent, and are separated if they refer to types that
// have been separated.
//
// Units with different feature-test macros see different system headers. A
// member of a system struct is therefore spelled as in the first unit, and an
// unused system prototype is dropped if the units disagree on it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_LINK_H
#define TRANSVER_PASSES_LINK_LINK_H

#include "passes/link/UnitText.h"
#include <string>
#include <vector>

namespace transver {

/// Links \p Units into \p Text, preserving their line numbers. Returns false
/// and sets \p Error if a name must be changed but cannot be.
bool mergeUnits(const std::vector<UnitText> &Units, std::string &Text,
                std::string &Error);

} // namespace transver

#endif
