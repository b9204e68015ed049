//===- UnitReport.h - Unit-wide entries of the report -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_UNITREPORT_H
#define TRANSVER_WEAVE_UNITREPORT_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Adds to the report the facts that do not depend on the automata, such as the
/// data model, loop invariants and trip counts. Returns the loops that the
/// value analysis proves to terminate.
llvm::DenseSet<const clang::Stmt *>
reportProgramFacts(UnitWeave &Unit, UnitCFAs &CFAs, const KnownValues &Known);

/// Adds a soundness caveat for each automaton that cannot observe some
/// construct of the unit. Call this after all functions are woven.
void reportUnitCaveats(UnitWeave &Unit, UnitCFAs &CFAs);

/// Returns true if \p A reacts to the end of the program.
bool matchesExit(const Automaton &A);

/// Like matchesExit(), but a state `AT EXIT` counts too.
bool reactsAtEnd(const Automaton &A);

/// Returns true if the static race analysis decides the property of \p A.
bool onlyChecksRaces(const Automaton *A);

/// Reports the caveats about string literals and locks. They take analyses of
/// the whole unit, and do not affect the output program.
void reportSharedCaveats(UnitWeave &Unit, UnitCFAs &CFAs);

} // namespace transver

#endif
