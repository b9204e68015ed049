//===- SourceLoops.cpp - Mapping optimized loops to the source ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/pass/SourceLoops.h"
#include "llvm/ADT/DepthFirstIterator.h"
#include "llvm/IR/CFG.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver::hangs {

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

static const DILocation *startOf(const Cycle &C, const CycleInfo &Cycles) {
  const DILocation *Start = startByMetadata(C, Cycles);
  if (!Start)
    for (const BasicBlock *Block : C.blocks())
      for (const Instruction &I : *Block)
        if (I.isTerminator() || I.mayHaveSideEffects())
          consider(Start, I.getDebugLoc());
  return Start;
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
      if (Loop.Start)
        Loops[F.getSubprogram()].push_back(Loop);
    }
}

LoopOrigin SourceLoops::originOf(const Cycle &C,
                                 const CycleInfo &Cycles) const {
  const DILocation *Start = startOf(C, Cycles);
  const auto Recorded =
      Start ? Loops.find(Start->getScope()->getSubprogram()) : Loops.end();
  if (Recorded == Loops.end())
    return {Start};
  SmallVector<unsigned, 8> Separate; // The lines of the remaining inner loops.
  for (const Cycle *Inner : drop_begin(depth_first(&C)))
    if (const DILocation *Its = startByMetadata(*Inner, Cycles))
      Separate.push_back(Its->getLine());
  const bool IsExact = startByMetadata(C, Cycles);
  const Extent *Own = nullptr;
  for (const Extent &Loop : Recorded->second)
    if (IsExact ? Loop.Start->getLine() == Start->getLine() &&
                      Loop.Start->getColumn() == Start->getColumn()
                : Loop.contains(Start->getLine()) &&
                      !is_contained(Separate, Loop.Start->getLine()))
      Own = &Loop;
  if (!Own)
    return {Start};
  // Of two merged loops, only the inner one may have kept its metadata.
  for (const unsigned Line : linesWithEffects(C, *Start))
    for (const Extent &Outer : reverse(Recorded->second))
      if (!Own->contains(Line) && Outer.contains(Line) &&
          Outer.contains(Own->LastLine))
        Own = &Outer;
  LoopOrigin Origin = {DILocation::get(
      Start->getContext(), Own->Start->getLine(), Own->Start->getColumn(),
      Start->getScope(), Start->getInlinedAt())};
  for (const Extent &Loop : Recorded->second)
    if (const unsigned Line = Loop.Start->getLine();
        Own->contains(Line - 1) && Own->contains(Loop.LastLine) &&
        !is_contained(Separate, Line))
      Origin.Merged += formatv("\n{0}:{1}-{2}", Line, Loop.Start->getColumn(),
                               Loop.LastLine);
  return Origin;
}

} // namespace transver::hangs
