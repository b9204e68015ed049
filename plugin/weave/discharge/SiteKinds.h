//===- SiteKinds.h - Classifying sites --------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

/// Returns true if the site \p S needs no check, because it is unreachable or
/// its only actions are assertions that provably hold.
/// \p Known, the result of the value analysis, may be null.
bool holdsAlways(const Site &S, const UnitWeave &Unit,
                 const KnownValues *Known);

/// Returns true if one of \p Automata forbids calls of the input's own error
/// function \p Name. Such calls can then be left unchanged.
bool forbidsCallsOf(llvm::ArrayRef<const Automaton *> Automata,
                    llvm::StringRef Name);

/// Returns true if \p S only reports a call of the error function \p Name, so
/// that the call itself already signals the violation.
bool isOwnErrorCall(const Site &S, llvm::StringRef Name);

/// Returns true if the site \p S needs no instrumentation because it only
/// changes the state of automaton \p A, and that state is known statically. If
/// \p Forgets is true, the DO actions of \p A, which update its variables, are
/// treated as unnecessary.
bool needsNoCode(const Site &S, const Automaton &A, const Ghosts &G,
                 bool Forgets);

/// Returns true if \p S only updates the sets of allocations that \p A tracks.
bool onlyUpdatesBlockSets(const Site &S, const Automaton &A);

/// Returns true if the site \p S only checks its operation: it neither updates
/// variables of the automaton (DO actions) nor ends the execution path.
bool onlyChecks(const Site &S);

/// Returns true if \p S is a call in a `configure` link test, which declares a
/// library function with a dummy type (`char strdup();`) and is never executed.
bool isConfigureProbe(const Site &S);

/// Reports the soundness caveats that the automaton declares, with
/// DOUBT actions, for the transitions at the site \p S in \p F.
void reportDeclaredCaveats(const Site &S, const clang::FunctionDecl &F,
                           UnitWeave &Unit);

} // namespace transver

#endif
