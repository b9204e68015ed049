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

/// Prints the part of a transition before the arrow.
void printHead(llvm::raw_ostream &OS, const Transition &T);
void printAction(llvm::raw_ostream &OS, const Action &A);
/// Returns the edge label of T: one line for the trigger and one per action.
std::string transitionLabel(const Transition &T);
/// Returns the keyword that denotes \p Where in a state's AT clause, such as
/// `LOOP_HEAD`.
llvm::StringRef nameOf(At Where);

} // namespace transver

#endif
