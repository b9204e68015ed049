//===- SourceLoops.cpp - Mapping optimized loops to the source ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/pass/SourceLoops.h"
#include "llvm/ADT/DepthFirstIterator.h"
#include "llvm/ADT/SCCIterator.h"
#include "llvm/Analysis/CallGraph.h"
#include "llvm/IR/CFG.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/Instructions.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver::hangs {

bool isOrdinaryExit(const BasicBlock &Next) {
  if (!isa<UnreachableInst>(Next.getTerminator()))
    return !Next.isEHPad();
  const auto *Last =
      dyn_cast_or_null<CallInst>(Next.getTerminator()->getPrevNode());
  const auto *Status = Last && Last->arg_size() == 1
                           ? dyn_cast<ConstantInt>(Last->getArgOperand(0))
                           : nullptr;
  return Status && Status->isZero();
}

static unsigned inliningDepth(const DILocation *Location) {
  return Location ? 1 + inliningDepth(Location->getInlinedAt()) : 0;
}

/// Keeps the first line of the outermost function in \p Best.
static void consider(const DILocation *&Best, const DILocation *Other) {
  if (Other && Other->getLine() &&
      (!Best || std::pair(inliningDepth(Other), Other->getLine()) <
                    std::pair(inliningDepth(Best), Best->getLine())))
    Best = Other;
}

static const DILocation *startByMetadata(const Cycle &C,
                                         const CycleInfo &Cycles) {
  const DILocation *Start = nullptr;
  for (const BasicBlock *Block : C.blocks())
    if (const MDNode *Loop =
            Block->getTerminator()->getMetadata(LLVMContext::MD_loop);
        Loop && (Cycles.getCycle(Block) == &C ||
                 is_contained(successors(Block), C.getHeader())))
      for (const MDOperand &Operand : Loop->operands())
        consider(Start, dyn_cast_or_null<DILocation>(Operand));
  return Start;
}

static const DILocation *firstLineOf(const Cycle &C) {
  const DILocation *Start = nullptr;
  for (const BasicBlock *Block : C.blocks())
    for (const Instruction &I : *Block)
      if (I.isTerminator() || I.mayHaveSideEffects())
        consider(Start, I.getDebugLoc());
  return Start;
}

static const DILocation *startOf(const Cycle &C, const CycleInfo &Cycles) {
  const DILocation *Start = startByMetadata(C, Cycles);
  return Start ? Start : firstLineOf(C);
}

/// Returns the lines of the calls and stores of \p C, in the function of \p
/// Context. The optimizer does not move those into a loop.
static SmallVector<unsigned, 16> linesWithEffects(const Cycle &C,
                                                  const DILocation &Context) {
  SmallVector<unsigned, 16> Lines;
  for (const BasicBlock *Block : C.blocks())
    for (const Instruction &I : *Block)
      if (I.mayWriteToMemory() && !I.isLifetimeStartOrEnd() &&
          !I.hasMetadata("nosanitize"))
        for (const DILocation *At = I.getDebugLoc(); At;
             At = At->getInlinedAt())
          if (At->getInlinedAt() == Context.getInlinedAt())
            Lines.push_back(At->getLine());
  return Lines;
}

void SourceLoops::record(Function &F) {
  CycleInfo Cycles;
  Cycles.compute(F);
  for (const Cycle *Outermost : Cycles.toplevel_cycles())
    for (const Cycle *C : depth_first(Outermost)) {
      Extent Loop = {startOf(*C, Cycles), 0};
      for (const BasicBlock *Block : C->blocks())
        for (const Instruction &I : *Block)
          if (I.getDebugLoc())
            Loop.LastLine = std::max(Loop.LastLine, I.getDebugLoc().getLine());
      for (const BasicBlock *Block : C->blocks())
        for (const BasicBlock *Next : successors(Block))
          Loop.HasExit |=
              !C->contains(Cycles.getCycle(Next)) && isOrdinaryExit(*Next);
      if (Loop.Start)
        Loops[F.getSubprogram()].push_back(Loop);
    }
}

void SourceLoops::record(Module &M) {
  CallGraph Graph(M);
  for (auto Group = scc_begin(&Graph); !Group.isAtEnd(); ++Group) {
    const SmallPtrSet<CallGraphNode *, 4> Members(Group->begin(), Group->end());
    for (const CallGraphNode *Node : *Group) {
      Function *F = Node->getFunction();
      if (!F || F->isDeclaration() || F->hasOptNone())
        continue;
      record(*F);
      for (const auto &[Call, Callee] : *Node)
        if (Members.count(Callee) && Call)
          if (const DILocation *At = cast<Instruction>(**Call).getDebugLoc())
            RecursiveCalls[F->getSubprogram()].push_back(At);
    }
  }
}

/// Returns a recursive call of the function of \p Start that may have become the
/// back edge of \p C, or null.
const DILocation *SourceLoops::eliminatedCall(const Cycle &C,
                                              const DILocation &Start) const {
  const auto Calls = RecursiveCalls.find(Start.getScope()->getSubprogram());
  if (Calls == RecursiveCalls.end())
    return nullptr;
  for (const DILocation *Call : reverse(Calls->second))
    if (none_of(instructions(*C.getHeader()->getParent()),
                [&](const Instruction &I) {
                  const DILocation *At = I.getDebugLoc();
                  return isa<CallBase>(I) && At &&
                         At->getLine() == Call->getLine() &&
                         At->getColumn() == Call->getColumn();
                }))
      return Call;
  return nullptr;
}

LoopOrigin SourceLoops::originOf(const Cycle &C,
                                 const CycleInfo &Cycles) const {
  const DILocation *Start = startOf(C, Cycles);
  if (!Start)
    return {};
  // A tail call may share its cycle with the loop of an inlined function.
  if (const DILocation *First = firstLineOf(C);
      First && !C.getParentCycle() &&
      inliningDepth(First) < inliningDepth(Start) && eliminatedCall(C, *First))
    Start = First;
  const auto Found = Loops.find(Start->getScope()->getSubprogram());
  const ArrayRef<Extent> Recorded = Found == Loops.end()
                                        ? ArrayRef<Extent>()
                                        : ArrayRef<Extent>(Found->second);
  SmallVector<unsigned, 8> Separate; // The lines of the remaining inner loops.
  for (const Cycle *Inner : drop_begin(depth_first(&C)))
    if (const DILocation *Its = startByMetadata(*Inner, Cycles))
      Separate.push_back(Its->getLine());
  const bool IsExact = startByMetadata(C, Cycles) == Start;
  const Extent *Own = nullptr;
  for (const Extent &Loop : Recorded)
    if (IsExact ? Loop.Start->getLine() == Start->getLine() &&
                      Loop.Start->getColumn() == Start->getColumn()
                : Loop.contains(Start->getLine()) &&
                      !is_contained(Separate, Loop.Start->getLine()))
      Own = &Loop;
  // Of two merged loops, only the inner one may have kept its metadata.
  bool Exceeds = !Own;
  for (const unsigned Line : linesWithEffects(C, *Start)) {
    for (const Extent &Outer : reverse(Recorded))
      if (Own && !Own->contains(Line) && Outer.contains(Line) &&
          Outer.contains(Own->LastLine))
        Own = &Outer;
    Exceeds |= Line && Own && !Own->contains(Line);
  }
  const DILocation *Call =
      Exceeds || !IsExact ? eliminatedCall(C, *Start) : nullptr;
  if (Call && Own && Own->contains(Call->getLine()) && !Exceeds)
    Call = nullptr;
  if (!Own && !Call)
    return {Start};
  const DILocation *At = Call ? Call : Own->Start;
  LoopOrigin Origin = {DILocation::get(Start->getContext(), At->getLine(),
                                       At->getColumn(), Start->getScope(),
                                       Start->getInlinedAt()),
                       "", Call || Own->HasExit, Call != nullptr};
  for (const Extent &Loop : Recorded)
    if (const unsigned Line = Loop.Start->getLine();
        (Call || (Own->contains(Line - 1) && Own->contains(Loop.LastLine))) &&
        !is_contained(Separate, Line))
      Origin.Merged += formatv("\n{0}:{1}-{2}", Line, Loop.Start->getColumn(),
                               Loop.LastLine);
  return Origin;
}

} // namespace transver::hangs
