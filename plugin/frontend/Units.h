//===- Units.h - Linking other units and library models ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Adds code to the translation unit being compiled: further units named by the
// user, and models of the library functions that the program uses
// (passes/link/Models.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_FRONTEND_UNITS_H
#define TRANSVER_FRONTEND_UNITS_H

#include "frontend/LoadAutomata.h"
#include "frontend/ModelOptions.h"
#include "passes/link/UnitText.h"
#include "clang/AST/ASTConsumer.h"
#include "clang/Frontend/CompilerInstance.h"
#include "clang/Frontend/FrontendOptions.h"

namespace transver {

/// The stack size, in bytes, of the threads that traverse the AST recursively.
/// It is large because real programs contain sums of 30,000 terms.
constexpr unsigned StackBytes = 256u << 20;

/// Starts to record the tokens of \p PP, and the first directive that cannot be
/// reproduced in the output, such as `#embed`.
std::unique_ptr<TokenBuffer> recordTokens(clang::Preprocessor &PP);

/// Prepares a parsed unit for the transformation, and records in \p Tokens the
/// attributes with which GCC would run code that Clang does not.
void finishParsing(clang::ASTContext &Context, TokenBuffer &Tokens);

/// Creates a consumer that stores the unit that CI is about to parse in Unit,
/// ready to be linked with others.
std::unique_ptr<clang::ASTConsumer>
createUnitTextBuilder(clang::CompilerInstance &CI, UnitText &Unit);

/// Extends \p Consumer, which turns the unit of \p CI into preprocessed text,
/// to first record the unit's names for \p Automata.
std::unique_ptr<clang::ASTConsumer>
recordingNames(clang::CompilerInstance &CI, LoadedAutomata &Automata,
               std::unique_ptr<clang::ASTConsumer> Consumer);

/// If \p Runs names an earlier version of the program (option base=), parses
/// that file with the settings that \p CI uses for \p Input and stores its
/// control-flow automata in \p Runs. Returns false after reporting an error.
bool readBase(clang::CompilerInstance &CI,
              const clang::FrontendInputFile &Input, Covered &Runs);

} // namespace transver

#endif
