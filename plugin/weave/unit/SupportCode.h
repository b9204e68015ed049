//===- SupportCode.h - Gathering generated definitions ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Definitions are inserted where all that they mention is declared (Helpers.h).
// A reader prefers them in one block, so those that mention nothing of the
// program move to the prologue. In case of doubt, a definition stays.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_SUPPORTCODE_H
#define TRANSVER_WEAVE_UNIT_SUPPORTCODE_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Moves the self-contained lines of Unit.Shared and of \p Epilogue to the end of \p Prologue.
void gatherSupportCode(UnitWeave &Unit, std::vector<std::string> &Prologue,
                       std::vector<std::string> &Epilogue);

} // namespace transver

#endif
