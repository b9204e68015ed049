//===- Program.h - A project in SSA form, with source names -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Slicing follows def-use edges, so variables are promoted to registers. Each read
// of a variable leaves a no-op cast behind, from which its name and C type are
// recovered. Computed gotos become switches, and irreducible cycles become natural
// loops.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_PROGRAM_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_PROGRAM_H

#include "driver/result/LoopProtocol.h"
#include "engines/loops/ir/Project.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Analysis/LoopInfo.h"
#include "llvm/IR/Dominators.h"
#include <optional>

namespace transver::loops {

/// The control flow of a function in SSA form.
struct FlowGraph {
  explicit FlowGraph(const llvm::Function &F);

  llvm::DominatorTree Dominators;
  llvm::LoopInfo Loops;
  /// The reachable blocks in reverse post-order, and the calls in them.
  std::vector<const llvm::BasicBlock *> Order;
  std::vector<const llvm::CallBase *> Calls;
  /// Numbers the reachable blocks and their instructions in reverse post-order.
  /// The number before a block's own is unused.
  llvm::DenseMap<const llvm::Value *, unsigned> Index;
  const llvm::ReturnInst *Return = nullptr; ///< Null unless there is just one.
  /// An instruction that makes a cycle other than a natural loop, such as a call
  /// of setjmp(), or null. It may be reached in any state.
  const llvm::Instruction *Unsupported = nullptr;
  bool HasOnlySetjmp =
      false; ///< That is a call, and the only such instruction.

  /// Returns the reachable predecessors of \p B, without those on back edges.
  llvm::SmallVector<const llvm::BasicBlock *>
  entriesOf(const llvm::BasicBlock &B) const;
  /// Returns the immediate dominator of \p B, or null for the entry block.
  const llvm::BasicBlock *dominatorOf(const llvm::BasicBlock &B) const;
};

/// A C expression. Casts are omitted, and macros are expanded.
struct Spelling {
  std::string Text = "...";
  CType Type = nullptr;
  /// Returns Text, in parentheses if it has a binary operator.
  std::string operand() const;
};

class Program {
public:
  /// Rewrites the modules of \p Units, which must outlive this object.
  explicit Program(Project &Units);

  const FlowGraph &graphOf(const llvm::Function &F);
  const llvm::Function *targetOf(const llvm::Value &Call) const {
    return Units.targetOf(Call);
  }
  /// Returns true if \p V is a read of a variable, or a variable's merged value.
  bool isVariable(const llvm::Value &V) const { return Variables.count(&V); }

  /// Returns the calls and increments of memory that are operands of the same
  /// expression as \p I, and that C may evaluate before or after it.
  llvm::SmallVector<const llvm::Instruction *>
  unsequencedWith(const llvm::Instruction &I) const;

  /// Returns the expression that computes \p V, down to \p Depth operators.
  Spelling spell(const llvm::Value &V, unsigned Depth = 8) const;
  /// Returns the lvalue that \p Pointer points to.
  Spelling spellPointee(const llvm::Value &Pointer, unsigned Depth = 8) const;

  Project &Units;
  std::vector<const llvm::Function *> Functions; ///< All definitions.

private:
  void promoteVariables(llvm::Function &F);

  llvm::DenseMap<const llvm::Value *, Spelling> Variables;
  std::map<const llvm::Function *, FlowGraph> Graphs;
};

/// Returns the argument that \p Call passes for \p Parameter. Returns null if it is
/// missing, has another type, or is copied to a new address.
const llvm::Value *argumentFor(const llvm::Argument &Parameter,
                               const llvm::CallBase &Call);

/// Returns the reason for a loop that FlowGraph::Unsupported leaves unknown.
std::string describeJump(const llvm::Instruction &Jump);

/// Skips the no-op casts around \p V.
const llvm::Value *skipCopies(const llvm::Value *V);

/// Returns \p Text at the location of \p I, or of code nearby.
LoopNote noteAt(const llvm::Instruction &I, std::string Text);

} // namespace transver::loops

#endif
