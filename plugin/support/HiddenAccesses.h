//===- HiddenAccesses.h - Memory that builtins access -----------*- C++ -*-===//

#ifndef TRANSVER_SUPPORT_HIDDENACCESSES_H
#define TRANSVER_SUPPORT_HIDDENACCESSES_H

#include "clang/AST/ASTContext.h"
#include <vector>

namespace transver {

/// How the names of functions begin that access what they are given, and return it.
constexpr char AccessWrapperPrefix[] = "__world_accesses_to_";

/// The pointers that atomic operations and other builtins of the program follow, outer ones
/// first; but not addresses of variables, nor what those functions return.
std::vector<const clang::Expr *> hiddenAccesses(clang::ASTContext &Context);

} // namespace transver

#endif
