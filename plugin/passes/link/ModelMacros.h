//===- ModelMacros.h - Specialization of library models ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The library models are cheaper to verify if they omit behavior that the
// program cannot observe. Syntactic checks of the program determine the macros
// with which the models are compiled.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_MODELMACROS_H
#define TRANSVER_PASSES_LINK_MODELMACROS_H

#include "clang/AST/ASTContext.h"
#include <string>
#include <vector>

namespace transver {

/// Returns the macros that specialize utils/models for this program.
std::vector<std::string> macrosForModels(clang::ASTContext &Context,
                                         bool IsWhole = true);

/// Returns true if no stream can be used after it is closed, and false if that
/// cannot be shown (Streams.cpp).
bool provesNoUseAfterClose(clang::ASTContext &Context);

} // namespace transver

#endif
