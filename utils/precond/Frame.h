//===- Frame.h - One call of a function -------------------------*- C++ -*-===//
//
// Blocks are executed in an order in which each comes behind all that lead to it, once; the
// edges that wait at a block are joined there. A loop counts as one block (Loops.cpp).
// Callees are executed where they are called, so what they need is asked of this very call.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_FRAME_H
#define TRANSVER_PRECOND_FRAME_H

#include "SymbolicExecutor.h"

namespace transver::precond {

/// Control on its way to a block.
struct Edge {
  const llvm::BasicBlock *From, *To; ///< To is null for a return
  const Path *Where;
  std::vector<Datum> Variables;
  /// For the φs of To; the result of a return.
  std::vector<Datum> Brought = {};
  bool IsTaken = false;
};

class Frame {
public:
  Frame(Machine &M, const llvm::Function &F, llvm::ArrayRef<Datum> Arguments,
        Frame *Caller);
  /// Executes the function, and returns its result.
  Datum run();

  /// Joins the edges that wait at To, from the First on, and goes on from there; false if
  /// there is none. (Control.cpp)
  bool arrive(const llvm::BasicBlock *To, size_t First = 0);
  /// Executes the blocks of L, which is null for the whole function; control is at the first.
  void runBlocks(const llvm::Loop *L);
  void goTo(const llvm::Instruction &I);
  const Site *calledAt() const { return CalledAt; }

  /// (Operations.cpp)
  Datum valueOf(const llvm::Value *V);
  Datum anything(llvm::Type *T);
  void forget(const llvm::Value &V) { Values[&V] = anything(V.getType()); }
  /// (Calls.cpp)
  Datum call(const llvm::CallBase &Call);

  Machine &M;
  const llvm::Function &F;
  const Body &Code;
  Frame *const Caller;
  const Path *const CalledOn;
  const std::vector<Datum> Arguments; ///< also those that have no parameter
  std::vector<Datum> Variables;
  std::vector<Edge> Edges;
  std::vector<Object *> Locals;

private:
  void runBlock(const llvm::BasicBlock &B);
  void declare(const llvm::Value *Variable);
  void leave(const llvm::Instruction &Last);
  void addEdge(const llvm::BasicBlock *From, const llvm::BasicBlock *To,
               Ref If);
  const Path *joinedPath(const llvm::BasicBlock *To, llvm::ArrayRef<Edge *> In);

  Datum makeLocal(const llvm::AllocaInst &A);
  Datum evaluate(const llvm::Instruction &I);
  Datum load(const Datum &Pointer, llvm::Type *T);
  void store(const Datum &Pointer, llvm::Type *T, const Datum &Value);
  Datum element(const llvm::GetElementPtrInst &I);

  const Site *const CalledAt;
  llvm::DenseMap<const llvm::Value *, Datum> Values;
  /// Of each block: the path at its end, and how many edges there were before it.
  llvm::DenseMap<const llvm::BasicBlock *, std::pair<const Path *, size_t>>
      Ended;
  Datum Result;
};

/// Takes back all that is executed from now on.
class Attempt {
public:
  explicit Attempt(Frame &In)
      : In(In), Where(In.M.Where), Variables(In.Variables),
        FirstStep(In.M.Done.Steps.size()), FirstEdge(In.Edges.size()),
        FirstBlock(In.M.Blocks.size()), FirstEvent(In.M.Store.Events.size()),
        FirstPair(In.M.Store.TakenApart.size()) {}

  void takeBack() {
    Machine &M = In.M;
    M.Where = Where;
    In.Variables = Variables;
    M.Store.rewind(FirstEvent, FirstPair);
    M.Done.Steps.erase(M.Done.Steps.begin() + FirstStep, M.Done.Steps.end());
    In.Edges.erase(In.Edges.begin() + FirstEdge, In.Edges.end());
    M.Blocks.resize(FirstBlock);
  }

  Frame &In;
  const Path *const Where;
  const std::vector<Datum> Variables;
  const size_t FirstStep, FirstEdge, FirstBlock, FirstEvent, FirstPair;
};

/// Executes the rounds of L one after the other, if they are few; whether it did.
bool unroll(Frame &In, const llvm::Loop &L);
/// Executes the first rounds of L, and more as long as nothing has to be decided for them; no
/// run goes on behind these.
void runFirstRounds(Frame &In, const llvm::Loop &L);
/// Executes one round of L from any state that its rounds lead to; control is at its head.
void runLoop(Frame &In, const llvm::Loop &L);

/// Carries out a function that contracts are made of, or that the compiler knows; nothing if
/// Name is none of them. (Primitives.cpp)
std::optional<Datum> primitive(Frame &In, const llvm::CallBase &Call,
                               llvm::StringRef Name,
                               llvm::ArrayRef<Datum> Arguments);

/// Of an integer; else 0.
inline unsigned bitsOf(const llvm::Type *T) {
  return T->isIntegerTy() ? T->getIntegerBitWidth() : 0;
}

} // namespace transver::precond

#endif
