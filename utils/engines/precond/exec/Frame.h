//===- Frame.h - Symbolic execution of one call -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each basic block is executed once, in reverse post-order, after merging the
// states of its incoming edges. A loop is treated as a single block
// (Loops.cpp). Callees are inlined, so their checks are evaluated in the
// calling context.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_EXEC_FRAME_H
#define TRANSVER_ENGINES_PRECOND_EXEC_FRAME_H

#include "engines/precond/exec/Arithmetic.h"
#include "engines/precond/exec/SymbolicExecutor.h"

namespace transver::precond {

/// A control-flow edge with the symbolic state that flows along it.
struct Edge {
  /// The source and destination blocks. To is null if the edge returns from the
  /// function.
  const llvm::BasicBlock *From, *To;
  const Path *Where;
  std::vector<SymValue> Variables;
  /// The incoming values for the PHI nodes of To, or the return value.
  std::vector<SymValue> Brought = {};
  bool IsTaken = false;
};

class Frame {
public:
  Frame(SymbolicExecutor &M, const llvm::Function &F,
        llvm::ArrayRef<SymValue> Arguments, Frame *Caller);
  /// Executes the function, and returns its result.
  SymValue run();

  /// Merges the states of the pending edges that lead to the block \p To, and
  /// makes the result the current state. Only the entries of Edges from index
  /// \p First on are considered. Returns false if the block is not reached.
  bool arrive(const llvm::BasicBlock *To, size_t First = 0);
  /// Executes the blocks of \p L, or of the whole function if L is null. The
  /// current state must be the one at the first block.
  void runBlocks(const llvm::Loop *L);
  void goTo(const llvm::Instruction &I);
  const Site *calledAt() const { return CalledAt; }

  /// Returns the symbolic value of an operand.
  SymValue valueOf(const llvm::Value *V);
  SymValue makeNondet(llvm::Type *T);
  void forget(const llvm::Value &V) { Values[&V] = makeNondet(V.getType()); }
  /// Executes a call and returns its result.
  SymValue call(const llvm::CallBase &Call);

  SymbolicExecutor &M;
  const llvm::Function &F;
  const Body &Code;
  Frame *const Caller;
  const Path *const CalledOn;
  /// The arguments of this call, including variadic ones.
  const std::vector<SymValue> Arguments;
  std::vector<SymValue> Variables;
  std::vector<Edge> Edges;
  std::vector<Object *> Locals;

private:
  void runBlock(const llvm::BasicBlock &B);
  void declare(const llvm::Value *Variable);
  void leave(const llvm::Instruction &Last);
  void addEdge(const llvm::BasicBlock *From, const llvm::BasicBlock *To,
               Ref If);
  const Path *joinedPath(const llvm::BasicBlock *To, llvm::ArrayRef<Edge *> In);

  SymValue makeLocal(const llvm::AllocaInst &A);
  SymValue evaluate(const llvm::Instruction &I);
  SymValue load(const SymValue &Pointer, llvm::Type *T);
  void store(const SymValue &Pointer, llvm::Type *T, const SymValue &Value);
  SymValue element(const llvm::GetElementPtrInst &I);

  const Site *const CalledAt;
  llvm::DenseMap<const llvm::Value *, SymValue> Values;
  /// For each executed block, the path condition at its terminator and the
  /// index in Edges of its first outgoing edge.
  llvm::DenseMap<const llvm::BasicBlock *, std::pair<const Path *, size_t>>
      Ended;
  SymValue Result;
};

/// A snapshot of the execution state, for speculative execution.
class Checkpoint {
public:
  explicit Checkpoint(Frame &In)
      : In(In), Where(In.M.Where), Variables(In.Variables),
        FirstStep(In.M.Done.Steps.size()), FirstEdge(In.Edges.size()),
        FirstBlock(In.M.Blocks.size()), FirstEvent(In.M.Store.Events.size()),
        FirstPair(In.M.Store.AssumedDisjoint.size()) {}

  void rollBack() {
    SymbolicExecutor &M = In.M;
    M.Where = Where;
    In.Variables = Variables;
    M.Store.rewind(FirstEvent, FirstPair);
    M.Done.Steps.erase(M.Done.Steps.begin() + FirstStep, M.Done.Steps.end());
    In.Edges.erase(In.Edges.begin() + FirstEdge, In.Edges.end());
    M.Blocks.resize(FirstBlock);
  }

  Frame &In;
  const Path *const Where;
  const std::vector<SymValue> Variables;
  const size_t FirstStep, FirstEdge, FirstBlock, FirstEvent, FirstPair;
};

/// Unrolls \p L completely if it has few iterations. Otherwise restores the
/// state and returns false.
bool unroll(Frame &In, const llvm::Loop &L);
/// Executes the first few iterations of \p L, and discards the executions that
/// iterate further. Iterations that leave the path condition unchanged do not
/// count toward the limit.
void runFirstIterations(Frame &In, const llvm::Loop &L);
/// Executes \p L from its header, by unrolling it or by executing one iteration
/// from a havocked state.
void runLoop(Frame &In, const llvm::Loop &L);

/// Executes an LLVM intrinsic or a primitive of the library contracts. Returns
/// std::nullopt if \p Name is neither.
std::optional<SymValue> primitive(Frame &In, const llvm::CallBase &Call,
                                  llvm::StringRef Name,
                                  llvm::ArrayRef<SymValue> Arguments);

} // namespace transver::precond

#endif
