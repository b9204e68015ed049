//===- GCCCompat.h - Accepting files preprocessed by GCC --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// System headers test which compiler includes them, so a `.i` file from GCC can
// contain constructs that Clang rejects: `_Float32` and related types, and
// `__malloc__(free)`. Macros map them to what the same headers give Clang.
// GCC also lets a program declare the builtins of <stdarg.h>, as CIL does.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_GCCCOMPAT_H
#define TRANSVER_OUTPUT_GCCCOMPAT_H

#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Makes CI's input acceptable to Clang, if it is preprocessed. Must be called
/// before the first token is read.
void acceptGCCDialect(clang::CompilerInstance &CI);

} // namespace transver

#endif
