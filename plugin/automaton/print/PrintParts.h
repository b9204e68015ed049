//===- PrintParts.h - Printing parts of automata ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Helpers shared by the text printer and the Graphviz printer.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_PRINT_PRINTPARTS_H
#define TRANSVER_AUTOMATON_PRINT_PRINTPARTS_H

#include "automaton/print/Print.h"

namespace transver {

void printTrigger(llvm::raw_ostream &OS, const Trigger &T);
void printTypeTest(llvm::raw_ostream &OS, const TypeTest &T);
/// Prints the part of a transition before the arrow.
void printHead(llvm::raw_ostream &OS, const Transition &T);
void printAction(llvm::raw_ostream &OS, const Action &A);
/// Returns the edge label of T: one line for the trigger and one per action.
std::string transitionLabel(const Transition &T);
/// Returns the keyword that denotes \p Where in a state's AT clause, such as
/// `LOOP_HEAD`.
llvm::StringRef nameOf(At Where);
/// Returns a name, distinct from those of the states of \p A, to print as the
/// target of a GOTO to an undefined state (ResidualState).
std::string residualName(const Automaton &A);

} // namespace transver

#endif
