//===- ShowDiagnostics.h - Printing automaton diagnostics -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_AUTOMATON_PRINT_SHOWDIAGNOSTICS_H
#define TRANSVER_AUTOMATON_PRINT_SHOWDIAGNOSTICS_H

#include "automaton/Parser.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/Support/raw_ostream.h"

namespace transver {

/// Prints the diagnostics in Clang's format: `file:line:col: error: message`,
/// the source line, a caret with the range underlined, and any fix-it.
void showDiagnostics(llvm::raw_ostream &OS, const SourceText &Text,
                     llvm::ArrayRef<AutomatonDiagnostic> Diagnostics,
                     bool Color);

} // namespace transver

#endif
