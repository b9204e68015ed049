//===- Prologue.h - Lines for the top of the output -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_SOURCE_PROLOGUE_H
#define TRANSVER_SUPPORT_SOURCE_PROLOGUE_H

#include "support/source/TokenBuffer.h"
#include <string>
#include <vector>

namespace transver {

/// Returns `#undef` lines for the identifiers in the output that a compiler
/// would expand again: macros from the command line, and predefined macros that
/// the input undefined (`linux`, `unix`).
std::vector<std::string> undefinitions(const TokenBuffer &Tokens);

/// Returns a declaration of the builtin F under the name Name. Arithmetic types
/// are canonical, because some versions of Clang have internal names for
/// `size_t`.
std::string declarationOf(const clang::FunctionDecl &F, llvm::StringRef Name,
                          clang::ASTContext &Context);

/// Returns declarations for the implicitly declared library functions whose
/// types Clang knows. Without them, other tools assume that `malloc` returns
/// int and truncate the pointer.
std::vector<std::string> implicitDeclarations(clang::ASTContext &Context);

} // namespace transver

#endif
