//===- LoopDiagnostics.h - Warnings about loops during a build --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Reports the results of analysis/value/SimpleTermination.h like a compiler warning.
// The unit is not transformed, and its compilation goes on as usual.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_FRONTEND_LOOPDIAGNOSTICS_H
#define TRANSVER_FRONTEND_LOOPDIAGNOSTICS_H

#include "support/options/Options.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Returns a consumer that diagnoses the loops that Opts.LoopDiagnostics selects.
std::unique_ptr<clang::ASTConsumer>
createLoopDiagnoser(clang::CompilerInstance &CI, const Options &Opts);

} // namespace transver

#endif
