//===- OutputPath.h - Where the output is written ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_FRONTEND_OUTPUTPATH_H
#define TRANSVER_FRONTEND_OUTPUTPATH_H

#include "support/options/Options.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Sets Opts.Output for the source file \p Input, unless the user has set it or
/// wants only an object file. The default is a name like `prog.PROPERTY.c`, next
/// to the object file or in a directory that is created below Opts.OutputDir.
///
/// Refuses outputs that would replace a source or an input, such as one of \p
/// Models. Removes those of an earlier run, so that a failure leaves none.
/// Returns false after reporting an error.
bool chooseOutput(const clang::CompilerInstance &CI, llvm::StringRef Input,
                  llvm::ArrayRef<std::string> Models, Options &Opts);

} // namespace transver

#endif
