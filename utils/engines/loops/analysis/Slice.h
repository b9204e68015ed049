//===- Slice.h - One iteration of a loop, as terms --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A slice holds just what the exits of one loop depend on. It is built backward,
// on demand, along the def-use edges of SSA form. Without its back edges a function
// is acyclic. So each variable of a loop gets a symbol for its value at the header,
// and everything else is a term over such symbols:
//
//   while (left > 0) {            Back = left > 0 && n != 0 && n <= left
//     n = *p;                     left: Next = left - n
//     if (!n || n > left) break;
//     print(p, n);                (neither print() nor its callees are looked at)
//     p += n, left -= n;
//   }
//
// The symbols of an enclosing loop stand for its current iteration, and those of an
// inner or earlier loop for its last. A load becomes the value of the preceding
// store, and memory that a loop modifies becomes one more variable. A call becomes
// the slice of its callee. A recursion is a loop over the function's parameters.
//
// The slice over-approximates. Whatever is unsupported, out of Scope or over the
// budget is a fresh symbol. So is the result of a signed overflow of a value that
// changes in the loop, and a value that may depend on the order of evaluation.
// Other undefined behavior is assumed not to occur.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_SLICE_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_SLICE_H

#include "engines/loops/analysis/KnownCalls.h"
#include "engines/loops/term/Term.h"
#include "llvm/ADT/MapVector.h"
#include <deque>
#include <set>

namespace transver::loops {

/// A point of the acyclic execution: a FlowGraph::Index for each call on the stack.
/// Lexicographic order is execution order.
using Position = std::vector<unsigned>;

/// A loop, or else the recursion of a function.
struct Cycle {
  const llvm::Function *F = nullptr;
  const llvm::Loop *L = nullptr;
  /// For a recursion, each chain of calls that leads back to F.
  std::vector<std::vector<const llvm::CallBase *>> Chains = {};
};

/// How far a slice reaches, and what it may assume.
struct Scope {
  /// Each level includes the earlier ones. Context is the rest of the function.
  enum Level { LoopOnly, Context, Callees } Reach = LoopOnly;
  bool TrustsTypes = false; ///< Overlap::NotByType counts as no overlap.
  /// Of the branches in the iteration, only the first exit and those related to it count.
  bool IsSparse = false;

  const llvm::CallBase *Caller =
      nullptr; ///< If set, the only call of the function.
};

/// One call of a function within a slice.
struct Activation {
  const llvm::Function &F;
  const FlowGraph &G;
  Activation *Caller = nullptr;
  const llvm::CallBase *Call = nullptr;
  Position Prefix = {};
  bool IsInside = false; ///< The call is part of the iteration.
  llvm::MapVector<const llvm::Value *, Ref> Values = {};
  /// For each block, the condition that it is reached from its dominator, that it
  /// is reached at all, and the value on which it branches.
  llvm::DenseMap<const llvm::BasicBlock *, Ref> Guards{}, Reached{},
      Selectors{};

  /// Returns the position of an instruction or block, or else that of the entry.
  Position at(const llvm::Value *V) const {
    Position Own = Prefix;
    Own.push_back(G.Index.lookup(V));
    return Own;
  }
};

/// A scalar in memory.
struct Cell {
  Ref Address;
  Location Where;
  Spelling Name;
  IntType Type;
  bool IsPointer = false;
  bool IsConst =
      false; ///< It is an array element that is read through a pointer to const.
};

struct AbstractLoop;

/// A variable of a loop. Entry and Next may be null if they are not in the slice.
struct SliceVariable {
  Ref Head, Entry, Next;
  Spelling Name;
  IntType Type;
  bool IsPointer;
  const llvm::Value *Source; ///< A phi node or parameter; null for a Cell.
  const Cell *InMemory;
  AbstractLoop *Of;
};

struct AbstractLoop {
  Activation *In;
  const llvm::Loop *L; ///< Null for a recursion.
  Position Begin;
  std::vector<SliceVariable *> Variables = {};
  /// The conditions of an arrival from outside, of any arrival at the header, and
  /// of an arrival at a back edge. They are null if no variable has a Next.
  Ref Entered = nullptr, Started = nullptr, Back = nullptr;
};

class Slice {
public:
  /// \p C must not contain FlowGraph::Unsupported. If its function does, only
  /// Scope::LoopOnly is sound.
  Slice(Program &P, Effects &Writes, const Cycle &C, Scope Within);
  Slice(const Slice &) = delete;

  /// Adds \p V. Returns a condition for an `i1`, and otherwise a term that is
  /// congruent to it modulo 2^width.
  Ref valueOf(Activation &A, const llvm::Value &V);
  /// Returns the condition that execution reaches \p B.
  Ref reaches(Activation &A, const llvm::BasicBlock &B);
  /// Returns the activation of a call that has returned, or null if it is omitted.
  Activation *inlineCall(Activation &A, const llvm::CallBase &Call);
  /// Adds what the added terms depend on through loops and branches.
  void complete();
  /// Returns what holds in all executions. A fact takes effect only under those
  /// conditions of an AbstractLoop that come after it, so no proof is circular.
  std::vector<Ref> facts() const;

  /// Returns the number of distinct terms.
  size_t size() const;
  /// Returns the condition that a system call of the iteration is interrupted, or
  /// writes nothing.
  Ref stalls() const;

  bool isInvariant(Ref T, const AbstractLoop &In) {
    return birthOf(T) < In.Begin;
  }
  /// Returns true if \p T depends only on the state at the header of \p In.
  bool isOfHeader(Ref T, const AbstractLoop &In);
  /// Returns \p T as if nothing overflowed in \p In. Only for guessing candidates.
  Ref idealize(Ref T, const AbstractLoop &In);
  /// \p Which selects the writes of callees that count.
  bool mayWrite(Activation &A, const llvm::Instruction &I, const Cell &C,
                AliasClasses Effect::*Which = &Effect::Classes);
  bool isInside(const Activation &A, const llvm::BasicBlock &B) const;
  IntType typeOf(const llvm::Value &V) const;

  /// What a symbol stands for.
  struct Origin {
    Position Birth; ///< From here on its value is fixed.
    const llvm::Value *By =
        nullptr; ///< What computes it, or modifies its Cell.
    const Cell *Read = nullptr;
    SliceVariable *Variable = nullptr;
  };
  const Origin &originOf(Ref Symbol) const;

  struct Comparison {
    Ref Left, Right;
    const llvm::ICmpInst *Test;
    bool IsInside;
  };

  Program &P;
  const Scope Within;
  Effects &Writes;
  std::deque<AbstractLoop> Loops;
  AbstractLoop *Main;
  std::deque<Activation> Activations;
  std::vector<Comparison> Comparisons;
  /// The addresses that the iteration accesses, with their pointers.
  llvm::MapVector<Ref, const llvm::Value *> Accesses;
  /// The pointers whose numeric value matters, and not just their identity.
  std::vector<Ref> OrderedPointers;
  /// For each signed operation in the iteration, the condition that it overflows.
  std::vector<Ref> Overflows;
  llvm::SetVector<const Cell *>
      TrustedCells; ///< Where TrustsTypes has mattered.
  /// The Cell::IsConst data that, with TrustsTypes, no call is taken to modify.
  llvm::SetVector<const Cell *> ConstCells;
  const SliceVariable *Input =
      nullptr; ///< The input that is left, if it changes.
  /// The conditions under which a compression library makes progress in the iteration.
  std::vector<Ref> StreamSteps;
  /// Whether TrustsTypes or the level of Callees could matter.
  bool DependsOnTypes = false, DependsOnCallees = false;
  bool DependsOnCaller = false;
  /// A flag for the assumption that no array has more than 2^30 elements, or null if
  /// no fact needs it.
  Ref AreArraysSmall = nullptr;

private:
  using BlockValue = llvm::function_ref<Ref(const llvm::BasicBlock &)>;

  // Slice.cpp: control flow and loops.
  Activation &enter(Activation &A, const llvm::CallBase &Call);
  /// Returns true if another operand may write memory before or after \p Call.
  bool dependsOnOrder(const llvm::CallBase &Call);
  Ref hasPassed(const Position &At);
  void assume(Activation &A, const llvm::Instruction &At, Ref Fact);
  Ref selectorOf(Activation &A, const llvm::BasicBlock &B);
  Ref guardOf(Activation &A, const llvm::BasicBlock &B);
  Ref takesEdge(Activation &A, const llvm::BasicBlock &Start,
                const llvm::BasicBlock &From, const llvm::BasicBlock &To);
  void defineJoin(Activation &A, const llvm::BasicBlock &B);
  /// Selects among the values that \p B gets along its entries, or its back edges.
  Ref merge(Activation &A, const llvm::BasicBlock &B, bool IsBackward,
            BlockValue At);
  AbstractLoop &loopAt(Activation &A, const llvm::Loop *L);
  void addConditions(AbstractLoop &L);
  SliceVariable &addVariable(AbstractLoop &To, const llvm::Value *Source,
                             const Cell *InMemory);
  void addTransition(SliceVariable &V);
  bool isMainExit(const Activation &A, const llvm::BasicBlock &B) const;
  bool endsLoopOfSlice(const Activation &A, const llvm::BasicBlock &B) const;
  bool isRelevant(const Activation &A, const llvm::Value &V, unsigned Depth);
  const Position &birthOf(Ref T);
  Ref record(Ref Symbol, Origin From);

  // SliceValues.cpp: instructions.
  unsigned widthOf(const llvm::Value &V) const;
  Ref arbitrary(Activation &A, const llvm::Value &V);
  Ref evaluate(Activation &A, const llvm::Instruction &I);
  Ref evaluateConstant(Activation &A, const llvm::Constant &C);
  Ref evaluateBinary(Activation &A, const llvm::BinaryOperator &I);
  Ref evaluateComparison(Activation &A, const llvm::ICmpInst &I);
  Ref offsetOf(Activation &A, const llvm::User &Element);
  Ref addressOf(Activation &A, const llvm::Value &Variable);

  // SliceCalls.cpp: calls and the library.
  /// Adds to Failures if \p Call is a library call of the iteration.
  void noteFailure(Activation &A, const llvm::CallBase &Call, Ref Result);
  Ref evaluateCall(Activation &A, const llvm::CallBase &Call);
  Ref readCharacter(Activation &A, const llvm::CallBase &Call, Ref Address);
  void assumeSpan(Activation &A, const llvm::CallBase &Call,
                  const LibraryModel &Model, Ref Length);
  Ref advancesStream(Activation &A, const llvm::CallBase &Call);
  bool opensInput();
  Ref readInputAfter(Activation &A, const llvm::CallBase &Call);

  // SliceMemory.cpp: loads and stores.
  Location locate(const Activation &A, const llvm::Value &Pointer,
                  llvm::Type *Scalar);
  void assumeValid(Activation &A, const llvm::Instruction &Access,
                   const llvm::Value *Pointer);
  void assumeSmall(Activation &A, const llvm::Instruction &At, Ref Count);
  /// Returns true if a counter indexes \p Element in an array that the loop may replace. Only the
  /// size of the memory bounds such a counter, and a loop that exhausts it counts as a hang.
  bool mayGrow(Activation &A, const llvm::User &Element);
  void assumeSmallIndex(Activation &A, const llvm::Instruction &At,
                        const llvm::User &Element);
  /// Returns true if the conditions of the main loop's exits never change.
  bool hasFixedExits() const;
  void addCursors(AbstractLoop &L);
  /// Returns true if \p Address is a fixed offset from a local variable of the main loop.
  bool isCursor(Ref Address) const;
  Ref load(Activation &A, const llvm::LoadInst &I);
  Ref readBefore(Activation &A, const llvm::Instruction &I, const Cell &C);
  Ref readAtStart(Activation &A, const llvm::BasicBlock &B, const Cell &C);
  Ref readAtHeader(AbstractLoop &L, const Cell &C);
  Ref readAfterWrite(Activation &A, const llvm::Instruction &I, const Cell &C);
  /// Returns the value of \p C in an unknown state of memory.
  Ref readUnknown(const Position &At, const llvm::Value *By, const Cell &C);
  const Cell &internCell(Cell C);

  const llvm::DataLayout &Layout;
  const IntType PointerType;
  const Int MaxAddress;       ///< No object lies above it.
  bool TrustsAccesses = true; ///< They are assumed to be in bounds.
  int ValueBudget = 1500, MemoryBudget = 40000;
  std::vector<Ref> Facts;
  std::vector<Ref> Stalls, Interruptions, Failures; ///< See stalls().
  std::map<Position, Ref> Passed;
  std::map<Ref, Origin> Origins;
  llvm::DenseMap<Ref, const Position *> Births;
  llvm::DenseMap<Ref, Ref> WithoutOverflow;
  llvm::DenseSet<Ref> DefinedJoins;
  std::deque<SliceVariable> Variables;
  size_t Transitions = 0; ///< The number of Variables that have theirs.
  /// The branches whose conditions are not in the slice.
  std::vector<std::pair<Activation *, const llvm::BasicBlock *>> Deferred;
  struct RecursiveCall {
    Activation *In;
    const llvm::CallBase *Call;
    Ref IsChosen;
  };
  std::vector<RecursiveCall> RecursiveCalls;
  llvm::DenseSet<const Activation *> Returned;
  llvm::DenseMap<const llvm::Value *, Ref> Globals;
  llvm::DenseMap<std::pair<const llvm::Function *, Ref>, Ref> PureResults;
  Cell InputCell;
  std::map<std::tuple<Ref, uint64_t, unsigned, const llvm::Value *>, Cell>
      Cells;
  AliasClasses ReadClasses;
  llvm::DenseMap<
      std::tuple<const Activation *, const llvm::Value *, const Cell *>, Ref>
      Contents;
  std::map<Position, std::vector<Ref>> UnknownReads;
};

} // namespace transver::loops

#endif
