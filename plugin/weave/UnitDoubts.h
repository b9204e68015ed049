//===- UnitDoubts.h - What automata do not see of a unit --------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_UNITDOUBTS_H
#define TRANSVER_WEAVE_UNITDOUBTS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Tells the report, for each automaton, what in the unit escapes it wherever its sites
/// stand, so that silence is no proof. All functions have been woven.
void tellDoubtsOfUnit(UnitWeave &Unit, UnitCFAs &CFAs);

} // namespace transver

#endif
