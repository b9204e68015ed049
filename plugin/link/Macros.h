//===- Macros.h - What the world's bodies know of a program -----*- C++ -*-===//

#ifndef TRANSVER_LINK_MACROS_H
#define TRANSVER_LINK_MACROS_H

#include "clang/AST/ASTContext.h"
#include <string>
#include <vector>

namespace transver {

/// Whether the program names a function or variable of that name.
bool isNamedIn(const clang::ASTContext &Context, llvm::StringRef Name);

/// The macros that tell the bodies in utils/models what they have to think of for this
/// program, and what not.
std::vector<std::string> macrosForModels(clang::ASTContext &Context);

} // namespace transver

#endif
