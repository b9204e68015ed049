//===- LoadModels.h - Configuring and parsing library models ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_FRONTEND_LOADMODELS_H
#define TRANSVER_FRONTEND_LOADMODELS_H

#include "frontend/LoadAutomata.h"
#include "frontend/ModelOptions.h"
#include "passes/link/UnitText.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Returns the macros that configure the models for these options.
std::vector<std::string> getModelMacros(clang::ASTContext &Context,
                                        const ModelOptions &Given,
                                        const Options &Opts,
                                        const LoadedAutomata &Automata);

/// Parses the file \p Path of the models in \p Directory, or takes it from another
/// run (UnitCache.h). Returns null if it does not compile.
std::unique_ptr<UnitText> loadModel(clang::CompilerInstance &CI,
                                    const std::string &Directory,
                                    llvm::ArrayRef<std::string> Macros,
                                    llvm::StringRef Path);

} // namespace transver

#endif
