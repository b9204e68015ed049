//===- LoadModels.h - Configuring and parsing library models ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_FRONTEND_LOADMODELS_H
#define TRANSVER_FRONTEND_LOADMODELS_H

#include "frontend/Job.h"
#include "passes/link/UnitText.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Returns the macros that configure the models for \p J.
std::vector<std::string> getModelMacros(const Job &J);

/// Parses the file \p Path of the models in \p Directory, or takes it from another
/// run (UnitCache.h). Returns null if it does not compile.
std::unique_ptr<UnitText> loadModel(clang::CompilerInstance &CI,
                                    const std::string &Directory,
                                    llvm::ArrayRef<std::string> Macros,
                                    llvm::StringRef Path);

} // namespace transver

#endif
