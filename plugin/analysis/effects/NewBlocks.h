//===- NewBlocks.h - Pointers to blocks that no caller knows ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// In `p = malloc(n); p->next = list;`, the store cannot touch what existed before
// the call. This syntactic test recognizes such a `p`, also behind a wrapper of the
// allocator. It gives up on parameters, members and variables whose address is taken.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_NEWBLOCKS_H
#define TRANSVER_ANALYSIS_EFFECTS_NEWBLOCKS_H

#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

class NewBlocks {
public:
  /// Returns true if \p Pointer only ever holds null or a block that its own
  /// activation has allocated.
  bool holdsOne(const clang::Expr *Pointer);

private:
  bool allocates(const clang::FunctionDecl &F);

  llvm::DenseMap<const clang::Decl *, bool> Known;
};

} // namespace transver

#endif
