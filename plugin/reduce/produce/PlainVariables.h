//===- PlainVariables.h - Variables that cannot be aliased ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A value analysis without a memory model is sound only for arithmetic
// variables whose address is never taken. For example, CPAchecker's keeps `a[1]
// == 0` after `a[i] = 1`. To obtain a trustworthy condition, the driver
// restricts it to these *plain* variables.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_PLAINVARIABLES_H
#define TRANSVER_REDUCE_PRODUCE_PLAINVARIABLES_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns a JSON object with two keys. "plain" lists the names for which every
/// variable of that name is arithmetic, is not volatile and never has its
/// address taken. "unseenCalls" is true if the library may call back into the
/// program, or an indirect call may enter the library.
std::string listPlainVariables(clang::ASTContext &Context);

} // namespace transver

#endif
