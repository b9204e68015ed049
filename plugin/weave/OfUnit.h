//===- OfUnit.h - What the report says of a whole unit ----------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_OFUNIT_H
#define TRANSVER_WEAVE_OFUNIT_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Tells the report what holds of the program, whatever the automata are. Gives the loops
/// that plainly end.
llvm::DenseSet<const clang::Stmt *>
tellOfProgram(UnitWeave &Unit, UnitCFAs &CFAs, const KnownValues &Known);

/// Tells the report, for each automaton, what in the unit escapes it wherever its sites
/// stand, so that silence is no proof. All functions have been woven. Where no report is
/// wanted, nothing is looked for.
void tellDoubtsOfUnit(UnitWeave &Unit, UnitCFAs &CFAs);

} // namespace transver

#endif
