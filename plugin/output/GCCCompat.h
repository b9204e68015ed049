//===- GCCCompat.h - What gcc has preprocessed ------------------*- C++ -*-===//
//
// Headers ask which compiler reads them. So a `.i` file of gcc has words that Clang does not
// know: the types `_Float32` and their like, and `__malloc__(free)`. As macros they become what
// the same headers say to Clang.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_GCCCOMPAT_H
#define TRANSVER_OUTPUT_GCCCOMPAT_H

#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Defines those that CI's input needs, if that is preprocessed. CI has not read a token yet.
void defineGCCCompatMacros(clang::CompilerInstance &CI);

} // namespace transver

#endif
