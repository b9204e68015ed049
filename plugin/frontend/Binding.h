//===- Binding.h - Binding the loaded automata to a program -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_FRONTEND_BINDING_H
#define TRANSVER_FRONTEND_BINDING_H

#include "frontend/LoadAutomata.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Extends \p Consumer, which turns the unit of \p CI into preprocessed text,
/// to first record the unit's names for \p Automata.
std::unique_ptr<clang::ASTConsumer>
recordingNames(clang::CompilerInstance &CI, LoadedAutomata &Automata,
               std::unique_ptr<clang::ASTConsumer> Consumer);

/// Substitutes the program's macros, enumerators and types into the user's
/// automata (product/bind/BindNames.h), unless that has been done. They are the
/// recorded ones, or else those of the unit that \p CI has parsed. Returns
/// false after reporting an error.
bool bindAutomata(clang::CompilerInstance &CI, LoadedAutomata &Automata,
                  const Options &Opts);

} // namespace transver

#endif
