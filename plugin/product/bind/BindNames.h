//===- BindNames.h - The program's names in automata ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each piece of C in an automaton that mentions a macro, enumerator or typedef
// name is printed, preprocessed and parsed again. Outside of patterns,
// enumerators become their values and typedef names their canonical types, so
// that woven code is valid wherever it is inserted.
//
// Captures, automaton variables and building blocks are hidden from the
// preprocessor. A name with several different definitions is an error.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_BIND_BINDNAMES_H
#define TRANSVER_PRODUCT_BIND_BINDNAMES_H

#include "automaton/Parser.h"
#include "product/bind/ProgramNames.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Substitutes the definitions in \p Names, and those of the headers that \p
/// Text includes, into \p Parsed, and replaces its diagnostics by the new ones.
/// \p IsPart means that the program has units that \p Names does not cover.
void bindNames(clang::CompilerInstance &CI, ProgramNames Names, bool IsPart,
               const SourceText &Text, ParsedAutomata &Parsed);

} // namespace transver

#endif
