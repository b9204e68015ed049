//===- HiddenAccesses.h - Memory accessed by builtins -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_HIDDENACCESSES_H
#define TRANSVER_SUPPORT_HIDDENACCESSES_H

#include "clang/AST/ASTContext.h"
#include <vector>

namespace transver {

/// The name prefix of generated functions that dereference their argument and
/// return it, which makes a builtin's access visible to automata.
constexpr char AccessWrapperPrefix[] = "__model_accesses_to_";

/// Returns the pointers that atomic operations and other builtins dereference,
/// outermost first. Addresses of variables and pointers that are already
/// wrapped are omitted.
std::vector<const clang::Expr *> hiddenAccesses(clang::ASTContext &Context);

} // namespace transver

#endif
