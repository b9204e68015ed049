//===- Caveats.h - What keeps a success from being a proof ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An automaton observes the operations that the weaver can see. A *caveat* names a construct through which a violation could pass unobserved, such as an access inside a library function. With a caveat, an engine that finds no violation has proved nothing. This file decides which construct concerns which automaton; the analyses in discharge/ find the constructs.
//
// A caveat excludes the proofs of these engines:
//
//   addCaveat           those that verify the instrumented program
//   addSharedCaveat     also an engine's built-in checks
//   addUniversalCaveat  also those that analyze the source, so all
//
// A caveat that the user can act on is also a *gap*, and is printed as a warning (unit/Gaps.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_CAVEATS_H
#define TRANSVER_WEAVE_CAVEATS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Adds a soundness caveat for each automaton that cannot observe some
/// construct of the unit. Call this after all functions are woven.
void reportUnitCaveats(UnitWeave &Unit, UnitCFAs &CFAs);

/// Reports the caveats about string literals and locks. They take analyses of
/// the whole unit, and do not affect the output program.
void reportSharedCaveats(UnitWeave &Unit, UnitCFAs &CFAs);

} // namespace transver

#endif
