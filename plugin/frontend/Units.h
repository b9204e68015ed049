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

/// Creates preprocessor callbacks that record in \p Tokens the first directive
/// that cannot be reproduced in the output, such as `#embed`.
std::unique_ptr<clang::PPCallbacks>
createUnprintableDetector(TokenBuffer &Tokens);

/// Prepares a parsed unit for the transformation, and records in \p Tokens the
/// attributes with which GCC would run code that Clang does not.
void finishParsing(clang::ASTContext &Context, TokenBuffer &Tokens);

/// Creates a consumer that stores the unit that CI is about to parse in Unit,
/// ready to be linked with others.
std::unique_ptr<clang::ASTConsumer>
createUnitTextBuilder(clang::CompilerInstance &CI, UnitText &Unit);

/// Links \p Inputs, or takes the result from an earlier run (UnitCache.h), and makes
/// \p CI parse it. Adds the units' `#undef` lines to \p Opts, because no token
/// buffer records them.
std::unique_ptr<clang::ASTConsumer>
compileLinkedUnits(clang::CompilerInstance &CI,
                   llvm::ArrayRef<clang::FrontendInputFile> Inputs,
                   LoadedAutomata &Automata, Options &Opts);

/// If \p Runs names an earlier version of the program (option base=), parses
/// that file with the settings that \p CI uses for \p Input and stores its
/// control-flow automata in \p Runs. Returns false after reporting an error.
bool readBase(clang::CompilerInstance &CI,
              const clang::FrontendInputFile &Input, Covered &Runs);

/// Links the program that CI has parsed with the models it needs, and
/// transforms the result. Returns false if no models were linked; the caller
/// must then transform the program itself.
bool weaveWithModels(clang::CompilerInstance &CI, clang::ASTContext &Context,
                     const TokenBuffer &Tokens, const ModelOptions &ModelOpts,
                     const Options &Opts,
                     const std::shared_ptr<LoadedAutomata> &Automata,
                     const std::string &Input);

} // namespace transver

#endif
