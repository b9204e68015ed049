//===- Flow.h - Where control goes, as Clang's CFG says ---------*- C++ -*-===//
//
// Clang's CFG divides a function into blocks. Control enters a block at its top
// and leaves it at its end, for one of the blocks behind it. An automaton needs
// more than that inside an expression, and less around it: only which step of
// the text ends a block, and what is behind that.
//
//     i = 0;                       i = 0          ends a block
//     while (i < n && a[i])        the `while`    ends one, with two ways
//       i++;                       i++            ends one, and a round
//     return i;                    the `return`   ends one
//
// `i < n` is a block in the middle of a step: there, only the way that stays
// inside the expression is of interest, since it leads to the step's end.
//
// Blocks can be kept for the next time: Clang's CFG itself takes several times
// their memory, and a third of the time in which an automaton is built.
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
    /// The ways behind it: where a condition holds, or the only one; and where
    /// it does not, or no label of a `switch` is meant. In the middle of an
    /// expression both stay inside.
    BlockId Next = NoBlock, Otherwise = NoBlock;
    /// The loop whose next round is behind it.
    const clang::Stmt *BackEdgeOf = nullptr;
  };

  /// Reads the CFG of S, which is F's body, or a statement that it lacks. Its
  /// exit has the first new number, its entry the last.
  void read(const clang::FunctionDecl &F, const clang::Stmt *S,
            clang::ASTContext &Context);

  unsigned Parts = 0; ///< that were read
  std::vector<Block> Blocks;
  /// By the statement or the declaration that they end with.
  llvm::DenseMap<const void *, BlockId> Ends;
  /// In which block statement expressions end.
  llvm::DenseMap<const clang::Stmt *, BlockId> Inner;
  /// Where all computed gotos meet, and the labels that they can lead to.
  BlockId IndirectGotoBlock = NoBlock;
  std::vector<const clang::Stmt *> AddressTakenLabels;
};

} // namespace transver

#endif
