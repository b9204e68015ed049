//===- GCCCompat.h - Accepting files preprocessed by GCC --------*- C++ -*-===//
//
// System headers test which compiler includes them, so a `.i` file from GCC can
// contain constructs that Clang rejects: `_Float32` and related types, and
// `__malloc__(free)`. Macros map them to what the same headers give Clang.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_GCCCOMPAT_H
#define TRANSVER_OUTPUT_GCCCOMPAT_H

#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Defines the macros that CI's input needs, if it is preprocessed. Must be
/// called before the first token is read.
void defineGCCCompatMacros(clang::CompilerInstance &CI);

} // namespace transver

#endif
