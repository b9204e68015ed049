//===- Target.h - The target that compiler flags select ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_TARGET_H
#define TRANSVER_DRIVER_SUPPORT_TARGET_H

#include "shared/Targets.h"
#include "llvm/Object/Binary.h" // For Triple, whose header has moved.

namespace transver {

/// Returns the target that \p Flags name, or else the host. Ignores `-m32`.
llvm::Triple targetOfFlags(llvm::ArrayRef<std::string> Flags);

/// Returns true if \p Flags select another processor than the host's, or bare
/// metal.
bool isCrossCompiled(llvm::ArrayRef<std::string> Flags);

/// Returns those of \p Flags that change the meaning of preprocessed code.
std::vector<std::string> semanticFlags(llvm::ArrayRef<std::string> Flags);

/// Returns those of \p Flags that select the target and its C library.
std::vector<std::string> toolchainFlags(llvm::ArrayRef<std::string> Flags);

/// Appends to \p To those of \p Flags that it lacks and that determine how headers
/// are read, each as one word.
void addPreprocessorFlags(llvm::ArrayRef<std::string> Flags,
                          std::vector<std::string> &To);

/// Returns the libraries and linker options in \p Flags, with absolute paths.
std::vector<std::string> linkerFlags(llvm::ArrayRef<std::string> Flags);

/// Returns true if the value of the compiler option \p Flag is the next word.
bool takesSeparateValue(llvm::StringRef Flag);

/// Returns the flags that match one of the space-separated glob \p Patterns,
/// with their values. If not \p Matching, returns the others.
std::vector<std::string> selectFlags(llvm::ArrayRef<std::string> Flags,
                                     llvm::StringRef Patterns,
                                     bool Matching = true);

} // namespace transver

#endif
