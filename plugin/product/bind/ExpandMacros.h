//===- ExpandMacros.h - Preprocessing fragments of C ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PRODUCT_BIND_EXPANDMACROS_H
#define TRANSVER_PRODUCT_BIND_EXPANDMACROS_H

#include "product/bind/ProgramNames.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// A fragment of C after preprocessing.
struct MacroExpansion {
  std::vector<std::string> Tokens;
  std::string Error; ///< If not empty, why the fragment cannot be expanded.
};

/// Expands the macros of \p Names in the one-line \p Fragments, with a nested
/// compiler's preprocessor. Macros that depend on the place of their use, such
/// as `__LINE__`, become \p Wildcard.
std::vector<MacroExpansion> expandMacros(clang::CompilerInstance &CI,
                                         const ProgramNames &Names,
                                         llvm::ArrayRef<std::string> Fragments,
                                         llvm::StringRef Wildcard);

/// Returns the error message for a use of the ambiguous name \p Name.
std::string describeAmbiguity(llvm::StringRef Name);

} // namespace transver

#endif
