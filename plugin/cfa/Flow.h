//===- Flow.h - Control flow between statements -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compact summary of Clang's CFG. The CFA builder models control flow inside
// expressions itself, so it needs only two facts from the CFG: which step (full
// expression, declarator, branch or jump) ends a basic block, and that block's
// successors.
//
//     i = 0;                   `i = 0`   ends a block
//     while (i < n && a[i])    `while`   ends a block with two successors
//       i++;                   `i++`     ends a block and an iteration
//     return i;                `return`  ends a block
//
// `i < n` ends a block in the middle of a step. For such a block only the
// successor inside the expression is kept, since it leads to the step's end.
//
// The summary can be cached. Clang's CFG needs several times as much memory,
// and building it takes a third of the time of CFA construction.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_CFA_FLOW_H
#define TRANSVER_CFA_FLOW_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Decl.h"
#include "clang/AST/Stmt.h"
#include "llvm/ADT/DenseMap.h"
#include <vector>

namespace transver {

using BlockId = unsigned;
constexpr BlockId NoBlock = ~0u;

struct Flow {
  struct Block {
    /// The successors of the block. \c Next is the only successor, or the one
    /// for a true condition. \c Otherwise is the successor for a false
    /// condition, or for a `switch` in which no label matches. If the block
    /// ends in the middle of an expression, both name the successor inside that
    /// expression.
    BlockId Next = NoBlock, Otherwise = NoBlock;
    /// The loop whose back edge leaves this block, if any.
    const clang::Stmt *BackEdgeOf = nullptr;
  };

  /// Appends the CFG of S, which is F's body or a statement that the body's CFG
  /// omits. The first new block is its exit, the last its entry.
  void read(const clang::FunctionDecl &F, const clang::Stmt *S,
            clang::ASTContext &Context);

  unsigned Parts = 0; ///< The number of Clang CFGs that read() has appended.
  std::vector<Block> Blocks;
  /// Maps a statement or declaration to the block that it ends.
  llvm::DenseMap<const void *, BlockId> Ends;
  /// Maps a statement expression to the block in which it ends.
  llvm::DenseMap<const clang::Stmt *, BlockId> Inner;
  /// The block that dispatches all computed gotos, and their possible targets.
  BlockId IndirectGotoBlock = NoBlock;
  std::vector<const clang::Stmt *> AddressTakenLabels;
};

} // namespace transver

#endif
