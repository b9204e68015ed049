//===- ModelBounds.h - Behavior at the limits of models ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A library model that reaches one of its limits (shared/ModelLimits.h) calls
// an undefined marker function. TransVer's own engines recognize these markers.
// Other verifiers would treat them as ordinary external calls, so they are
// defined here, and the report records which guarantee is lost:
//
//   bounds=pass    execution continues     violations may be missed
//   bounds=error   it is a violation       false alarms are possible
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_MODELBOUNDS_H
#define TRANSVER_WEAVE_MODELBOUNDS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Appends to \p Epilogue a definition of each function that a library model
/// calls on exceeding a bound. The option `bounds` selects whether these
/// functions do nothing or report a violation. Adds a caveat to the report if
/// one of the calls may be reachable.
void defineBounds(UnitWeave &Unit, std::vector<std::string> &Epilogue);

} // namespace transver

#endif
