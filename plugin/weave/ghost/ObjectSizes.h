//===- ObjectSizes.h - The largest objects of a unit ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A search without a loop has a fixed reach. These sizes make it cover the objects
// whose sizes are constant, and no more, since a verifier pays for each word.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_OBJECTSIZES_H
#define TRANSVER_WEAVE_GHOST_OBJECTSIZES_H

#include "clang/AST/ASTContext.h"

namespace transver {

struct ObjectSizes {
  /// \p Otherwise stands for each size that is not constant.
  ObjectSizes(const clang::ASTContext &Context, uint64_t Otherwise);

  uint64_t Block = 0;    ///< Of the largest allocation, in bytes.
  uint64_t Variable = 0; ///< Of the largest local variable.
};

} // namespace transver

#endif
