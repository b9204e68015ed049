//===- Print.h - Printing automata as text and graphs -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_AUTOMATON_PRINT_PRINT_H
#define TRANSVER_AUTOMATON_PRINT_PRINT_H

#include "automaton/Automaton.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/Support/raw_ostream.h"

namespace transver {

/// Prints E as C, with parentheses only where needed. Substitute may print a
/// node itself (a capture, a name or a building block) and return true; its
/// output must be a primary or parenthesized expression.
void printExpr(llvm::raw_ostream &OS, const CExpr &E,
               llvm::function_ref<bool(const CExpr &)> Substitute);

/// Like printExpr(), but with the parentheses of the source, except those
/// around E itself. Use it while E may contain the program's typedefs and
/// macros: `(T)-(a * b)` is parsed as a subtraction, but may be a cast.
void printExprAsWritten(
    llvm::raw_ostream &OS, const CExpr &E,
    llvm::function_ref<bool(const CExpr &)> Substitute = nullptr);

/// Writes the automaton in the automata language; parsing the result gives an
/// equal automaton.
void printAutomaton(llvm::raw_ostream &OS, const Automaton &A);

/// Writes the automaton as a Graphviz digraph.
void printAutomatonAsDot(llvm::raw_ostream &OS, const Automaton &A);

} // namespace transver

#endif
