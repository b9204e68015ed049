//===- SiteKinds.h - Classifying sites --------------------------*- C++ -*-===//
//
// The product has a site wherever an automaton reacts, but not every site needs
// instrumentation or can report a violation. These predicates classify sites
// before any code is generated.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_SITEKINDS_H
#define TRANSVER_WEAVE_DISCHARGE_SITEKINDS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Returns true if \p S is unreachable, or only has assertions that provably
/// hold.
bool holdsAlways(const Site &S, const UnitWeave &Unit);

/// Returns true if one of \p Automata forbids calls of the input's own error
/// function \p Name. Such calls can then be left unchanged.
bool forbidsCallsOf(llvm::ArrayRef<const Automaton *> Automata,
                    llvm::StringRef Name);

/// Returns true if \p S only reports a call of the error function \p Name, so
/// that the call itself already signals the violation.
bool isOwnErrorCall(const Site &S, llvm::StringRef Name);

/// Returns true if \p S needs no code because it only changes the automaton's
/// state, and that state is known statically. If \p Forgets is set, DO actions
/// are ignored.
bool needsNoCode(const Site &S, const Automaton &A, const Ghosts &G,
                 bool Forgets);

/// Returns true if \p S only updates the sets of allocations that \p A tracks.
bool onlyUpdatesBlockSets(const Site &S, const Automaton &A);

/// Returns true if \p S only checks its operation: it neither runs DO actions
/// nor ends the path.
bool onlyChecks(const Site &S);

/// Returns true if \p S is a call in a `configure` link test, which declares a
/// library function with a dummy type (`char strdup();`) and is never executed.
bool isConfigureProbe(const Site &S);

/// Returns true if a transition of \p S has the target GOAL.
bool isGoal(const Site &S);

/// Returns true if one of \p Sites reacts only to the outermost return of main.
bool needsMainDepth(llvm::ArrayRef<Site> Sites);

/// Returns true if a transition of \p A has a DOUBT action, which declares a
/// soundness caveat.
bool declaresCaveats(const Automaton &A);

/// Adds the caveats that the DOUBT actions of \p S declare to \p Report.
void reportDeclaredCaveats(const Site &S, const UnitWeave &Unit,
                           ReportBuilder &Report);

} // namespace transver

#endif
