//===- AccessChecks.cpp - Fast paths for access checks --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/optimize/AccessChecks.h"
#include "output/optimize/RuntimeCalls.h"
#include "shared/BoundsCache.h"
#include "llvm/Analysis/IteratedDominanceFrontier.h"
#include "llvm/Analysis/LoopInfo.h"
#include "llvm/Analysis/ValueTracking.h"
#include "llvm/IR/Dominators.h"
#include "llvm/IR/IRBuilder.h"
#include "llvm/IR/InlineAsm.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/IR/MDBuilder.h"
#include "llvm/Support/KnownBits.h"
#include "llvm/Transforms/Utils/BasicBlockUtils.h"
#include "llvm/Transforms/Utils/PromoteMemToReg.h"

using namespace llvm;

namespace transver {
namespace {

using runtime::isCallOf;

enum CheckArgument { PointerArgument, OffsetArgument, SizeArgument };

bool isAccessCheck(const Instruction &I) {
  return isCallOf(I, runtime::CheckMember) ||
         isCallOf(I, runtime::CheckElement);
}

/// Returns true if \p I may end an object, or synchronize with a thread or a
/// signal handler that does.
bool startsEpoch(const Instruction &I) {
  if (const auto *Call = dyn_cast<CallInst>(&I)) {
    if (const auto *Asm = dyn_cast<InlineAsm>(Call->getCalledOperand()))
      return !Asm->getAsmString().empty() ||
             !Call->onlyAccessesInaccessibleMemory();
    if (const auto *Builtin = dyn_cast<IntrinsicInst>(Call))
      if (Builtin->isAssumeLikeIntrinsic() || isa<MemIntrinsic>(Builtin))
        return false;
    return !Call->onlyReadsMemory() && !isAccessCheck(I) &&
           !isCallOf(I, runtime::Fails);
  }
  // The roots for leak detection are volatile, but private.
  if (const auto *V =
          dyn_cast_or_null<AllocaInst>(getLoadStorePointerOperand(&I));
      V && V->getMetadata(runtime::LeakRoot))
    return false;
  return isa<CallBase>(I) || I.isAtomic() || I.isVolatile();
}

class FastPaths {
public:
  FastPaths(Function &F, GlobalVariable &Cache)
      : F(F), Cache(Cache), Dominators(F), Loops(Dominators),
        B(F.getContext()) {}
  void run();

private:
  /// The instruction or block at which an epoch starts.
  using Epoch = const Value *;

  struct Check {
    CallInst *Call;
    /// The address that is looked up is Pointer + Displacement.
    Value *Pointer;
    int64_t Displacement;
    /// The distance of the access from that address, and its size.
    Value *Offset;
    uint64_t Size;
    /// The assignment of the lookup's result to a variable.
    StoreInst *Lookup = nullptr;
    /// True if the check is in a loop that does not repeat the lookup.
    bool IsRepeated = false;
  };

  void addCheck(CallInst &Call, Epoch Current);
  StoreInst *findOrCreateLookup(const Check &C, Epoch Current);
  Value *loadWord(Value *Array, Value *Index);
  Value *emitPosition(const Check &C);
  void emitTest(const Check &C);

  Function &F;
  GlobalVariable &Cache;
  const DataLayout &Layout = F.getParent()->getDataLayout();
  DominatorTree Dominators;
  LoopInfo Loops;
  IRBuilder<> B;
  Type *Word = B.getInt64Ty();
  DenseMap<const BasicBlock *, Epoch> LastEpoch;
  DenseMap<std::tuple<Value *, int64_t, Epoch>, SmallVector<StoreInst *, 1>>
      Lookups;
  std::vector<Check> Checks;
  std::vector<AllocaInst *> Positions;
};

/// The load is volatile, because link-time optimization would assume that
/// malloc() and free() leave the cache unchanged.
Value *FastPaths::loadWord(Value *Array, Value *Index) {
  Array = B.CreateBitOrPointerCast(Array, PointerType::getUnqual(Word));
  return B.CreateLoad(Word, B.CreateGEP(Word, Array, Index),
                      /*isVolatile=*/true);
}

Value *FastPaths::emitPosition(const Check &C) {
  // A hoisted lookup may see a value that the program never uses.
  Value *Address = B.CreateFreeze(B.CreateBitOrPointerCast(C.Pointer, Word));
  if (C.Displacement)
    Address = B.CreateAdd(Address, B.getInt64(C.Displacement));
  Value *Granule = B.CreateLShr(Address, BoundsGranuleBits);
  Value *Index = B.CreateAnd(Granule, loadWord(&Cache, B.getInt64(BoundsMask)));
  Value *Entries = loadWord(&Cache, B.getInt64(BoundsEntries));
  Value *Relative = B.CreateSub(Address, Entries);
  return B.CreateAdd(Relative, loadWord(Entries, Index));
}

StoreInst *FastPaths::findOrCreateLookup(const Check &C, Epoch Current) {
  auto &Known = Lookups[{C.Pointer, C.Displacement, Current}];
  for (StoreInst *Lookup : reverse(Known))
    if (Dominators.dominates(Lookup, C.Call))
      return Lookup;
  Instruction *Place = C.Call;
  for (const Loop *L = Loops.getLoopFor(Place->getParent());
       L && L->isLoopInvariant(C.Pointer); L = L->getParentLoop()) {
    BasicBlock *Before = Dominators[L->getHeader()]->getIDom()->getBlock();
    if (LastEpoch.lookup(Before) != Current ||
        startsEpoch(*Before->getTerminator()))
      break;
    Place = Before->getTerminator();
  }
  B.SetInsertPoint(&F.getEntryBlock().front());
  Positions.push_back(B.CreateAlloca(Word));
  B.SetInsertPoint(Place);
  return Known.emplace_back(B.CreateStore(emitPosition(C), Positions.back()));
}

void FastPaths::addCheck(CallInst &Call, Epoch Current) {
  const auto *Size = dyn_cast<ConstantInt>(Call.getArgOperand(SizeArgument));
  if (!Size || Size->isZero() || Size->uge(BoundsLimit))
    return;
  Check C{&Call, Call.getArgOperand(PointerArgument), 0,
          Call.getArgOperand(OffsetArgument), Size->getZExtValue()};
  const auto *Offset = dyn_cast<ConstantInt>(C.Offset);
  if (auto *Cast = dyn_cast<PtrToIntOperator>(C.Pointer)) {
    C.Pointer = Cast->getPointerOperand();
    // A member of a nested struct shares the lookup of the outer one.
    constexpr int64_t PageSize = 4096;
    int64_t Nested = 0;
    Value *Outer = GetPointerBaseWithConstantOffset(C.Pointer, Nested, Layout);
    if (Offset && isCallOf(Call, runtime::CheckMember) && Nested >= 0 &&
        Nested < PageSize) {
      C.Pointer = Outer;
      C.Offset = B.getInt64(Offset->getZExtValue() + Nested);
      Call.setArgOperand(OffsetArgument, C.Offset);
    }
  }
  // A pointer does not determine the object of an access that lies before it.
  if (Offset && Offset->isNegative()) {
    C.Displacement = cast<ConstantInt>(C.Offset)->getSExtValue();
    C.Offset = B.getInt64(0);
  }
  C.Lookup = findOrCreateLookup(C, Current);
  const Loop *Around = Loops.getLoopFor(Call.getParent());
  C.IsRepeated = Around && !Around->contains(C.Lookup);
  Checks.push_back(C);
}

void FastPaths::emitTest(const Check &C) {
  B.SetInsertPoint(C.Call);
  Value *Position = B.CreateLoad(Word, C.Lookup->getPointerOperand());
  uint64_t Last = BoundsLimit - C.Size;
  if (const auto *Offset = dyn_cast<ConstantInt>(C.Offset);
      Offset && Offset->getZExtValue() <= Last) {
    Last -= Offset->getZExtValue();
  } else {
    // The limit is a power of two, so one comparison tests the position of the
    // last byte, and that no term is large enough for the sum to wrap around.
    Value *First = B.CreateAdd(Position, C.Offset);
    Position = B.CreateOr(Position, B.CreateAdd(First, B.getInt64(C.Size - 1)));
    if (!computeKnownBits(C.Offset, Layout).isNonNegative())
      Position = B.CreateOr(Position, C.Offset);
    Last = BoundsLimit - 1;
  }
  Instruction *Slow = SplitBlockAndInsertIfThen(
      B.CreateICmpUGT(Position, B.getInt64(Last)), C.Call,
      /*Unreachable=*/false,
      MDBuilder(F.getContext()).createBranchWeights(1, 100000));
  B.SetInsertPoint(Slow);
  C.Call->setArgOperand(PointerArgument,
                        B.CreateBitOrPointerCast(C.Pointer, Word));
  C.Call->removeFromParent();
  B.Insert(C.Call);
  // The call fills the cache. Without a new lookup, each iteration would miss.
  if (C.IsRepeated)
    B.CreateStore(emitPosition(C), C.Lookup->getPointerOperand());
}

void FastPaths::run() {
  // Epochs are the versions of one variable in SSA form.
  SmallPtrSet<BasicBlock *, 32> Defining;
  for (BasicBlock &Block : F)
    if (any_of(Block, startsEpoch))
      Defining.insert(&Block);
  ForwardIDFCalculator Frontier(Dominators);
  Frontier.setDefiningBlocks(Defining);
  SmallVector<BasicBlock *, 32> Joins;
  Frontier.calculate(Joins);
  Joins.push_back(&F.getEntryBlock());
  for (const BasicBlock *Block : Joins)
    LastEpoch[Block] = Block;

  for (DomTreeNode *Node : depth_first(Dominators.getRootNode())) {
    Epoch Current = LastEpoch.lookup(Node->getBlock());
    if (!Current)
      Current = LastEpoch.lookup(Node->getIDom()->getBlock());
    for (Instruction &I : *Node->getBlock())
      if (isAccessCheck(I))
        addCheck(cast<CallInst>(I), Current);
      else if (startsEpoch(I))
        Current = &I;
    LastEpoch[Node->getBlock()] = Current;
  }
  // Splitting a block from its end moves each instruction only once.
  for (const Check &C : reverse(Checks))
    emitTest(C);
  Dominators.recalculate(F);
  PromoteMemToReg(Positions, Dominators);
}

} // namespace

void addFastPaths(Module &M) {
  if (GlobalVariable *Cache = M.getNamedGlobal(runtime::BoundsCache))
    for (Function &F : M)
      if (!F.isDeclaration() && !F.hasOptNone())
        FastPaths(F, *Cache).run();
}

} // namespace transver
