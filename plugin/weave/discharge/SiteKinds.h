//===- SiteKinds.h - What a site is there for -------------------*- C++ -*-===//
//
// The product has a site wherever an automaton reacts. Not each needs code, and not each
// that has some can be a violation. These questions tell them apart, before anything is
// written.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_SITEKINDS_H
#define TRANSVER_WEAVE_DISCHARGE_SITEKINDS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// A site whose assertions hold for all values is no site; nor is one that no run comes
/// to.
bool holdsAlways(const Site &S, const UnitWeave &Unit);

/// True if an automaton asks whether the input's own error function is called:
/// then that is the property, and its calls stay as they are.
bool isProperty(llvm::ArrayRef<const Automaton *> Automata,
                llvm::StringRef Name);

/// A call of the error function that is an error needs no second one.
bool isErrorItself(const Site &S, llvm::StringRef Name);

/// Whether S is only a step of a state that nobody keeps, as every site before
/// it knows that state: nothing is to be written there. Forgets: what its
/// operations do is not asked for.
bool isSilent(const Site &S, const Automaton &A, const Ghosts &G, bool Forgets);

/// Whether S does nothing but to note which blocks there are, in the sets of A.
bool onlyNotes(const Site &S, const Automaton &A);

/// Whether S does nothing but to judge its operation.
bool onlyJudges(const Site &S);

/// Whether S is at a call by which `configure` asks the linker for a function of
/// the library: `char strdup();`. None of them is like that, and it is not run.
bool isProbe(const Site &S);

/// Whether S is a GOAL of its automaton.
bool isGoal(const Site &S);

/// Whether one of Sites reacts to the outermost return of main only.
bool asksForOutermost(llvm::ArrayRef<Site> Sites);

/// Whether some transition of A says what it leaves open.
bool hasDoubts(const Automaton &A);

/// Adds to Report what S says that it leaves open.
void tellDoubts(const Site &S, const UnitWeave &Unit, ReportBuilder &Report);

} // namespace transver

#endif
