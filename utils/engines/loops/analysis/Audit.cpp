//===- Audit.cpp - Testing ranking functions at run time ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Audit.h"
#include "llvm/IR/CFG.h"

using namespace llvm;

namespace transver::loops {

constexpr size_t MaxComponents = 8;

static Value *constant(IRBuilder<> &B, Int N) {
  return B.getInt(APInt(128, decimal(N), 10));
}

/// Reads \p V as a value of \p Type, and extends it to 128 bits.
static Value *widen(IRBuilder<> &B, Value *V, IntType Type) {
  IntegerType *Own = B.getIntNTy(Type.Bits);
  return B.CreateIntCast(V->getType()->isPointerTy() ? B.CreatePtrToInt(V, Own)
                                                     : B.CreateTrunc(V, Own),
                         B.getInt128Ty(), Type.IsSigned);
}

Audit::Emitter Audit::compile(Slice &S, Ref T) {
  if (T->isConstant())
    return [=](IRBuilder<> &B) { return constant(B, T->Constant); };
  const Activation &A = *S.Main->In;
  const Instruction *Start = &*S.Main->L->getHeader()->getFirstInsertionPt();
  const Slice::Origin &From = S.originOf(T);
  const auto Use = [](const Value *V, IntType Type) -> Emitter {
    return
        [=](IRBuilder<> &B) { return widen(B, const_cast<Value *>(V), Type); };
  };
  if (const auto *Global = dyn_cast_or_null<GlobalValue>(From.By);
      Global && A.F.getParent()->getNamedValue(Global->getName()))
    return Use(A.F.getParent()->getNamedValue(Global->getName()),
               S.typeOf(*Global));
  for (const auto &[V, Term] : A.Values)
    for (const bool IsSigned : {false, true})
      if (const IntType Type = {S.typeOf(*V).Bits, IsSigned};
          V->getType()->isIntOrPtrTy() && !isCondition(Term) &&
          wrap(Term, Type) == T && A.G.Dominators.dominates(V, Start))
        return Use(V, Type);
  const Cell *C = From.Variable && From.Variable->Of == S.Main
                      ? From.Variable->InMemory
                      : nullptr;
  // Otherwise look for a load in the loop that is claimed to yield T.
  Ref Address = C ? C->Address : nullptr;
  IntType Type = C ? C->Type : T->Type;
  for (const auto &[V, Term] : A.Values)
    if (const auto *Load = dyn_cast<LoadInst>(V); !Address && Load &&
                                                  Term == T && T->isSymbol() &&
                                                  S.Main->L->contains(Load))
      std::tie(Address, Type) =
          std::pair(A.Values.lookup(Load->getPointerOperand()),
                    IntType{S.typeOf(*V).Bits, T->Low < 0});
  if (const Emitter Where =
          Address && !Address->isConstant() && !mentions(Address, T)
              ? compile(S, Address)
              : nullptr)
    return [=](IRBuilder<> &B) {
      // The program may test the pointer before it reads through it.
      const FunctionCallee Peek =
          B.GetInsertBlock()->getModule()->getOrInsertFunction(
              "__transver_peek", B.getInt64Ty(), B.getInt64Ty(),
              B.getInt32Ty());
      return widen(B,
                   B.CreateCall(Peek, {B.CreateTrunc(Where(B), B.getInt64Ty()),
                                       B.getInt32(Type.Bits / 8)}),
                   Type);
    };
  if (const Emitter Inner = T->Kind == Op::Wrap ? compile(S, (*T)[0]) : nullptr)
    return [=](IRBuilder<> &B) { return widen(B, Inner(B), T->Type); };
  if (T->Kind != Op::Sum)
    return nullptr;
  const Int Factor = T->Parts[0].second;
  const Emitter First = compile(S, T->Parts[0].first),
                Rest =
                    compile(S, subtract(T, times(T->Parts[0].first, Factor)));
  if (!First || !Rest)
    return nullptr;
  return [=](IRBuilder<> &B) {
    return B.CreateAdd(B.CreateMul(First(B), constant(B, Factor)), Rest(B));
  };
}

void Audit::record(Slice &S, ArrayRef<RankingCandidate> Ranking,
                   const LoopNote &Where) {
  Loops.erase(S.Main->L);
  if (!S.Main->L || S.Within.Caller || Ranking.size() > MaxComponents)
    return;
  std::vector<Emitter> Components;
  for (const RankingCandidate &C : Ranking) {
    // A constant summand does not matter for a decrease.
    Ref T = C.Value;
    for (const auto &[Part, Factor] : partsOf(T))
      if (S.isInvariant(Part, *S.Main) && !compile(S, Part))
        T = subtract(T, times(Part, Factor));
    if (C.IsGhost || !Components.emplace_back(compile(S, T)))
      return;
  }
  Loops[S.Main->L] = {Where, std::move(Components)};
}

void Audit::instrument() {
  for (const auto &[L, Recorded] : Loops) {
    const auto &[Where, Components] = Recorded;
    BasicBlock *Header = L->getHeader();
    IRBuilder<> B(&Header->getParent()->getEntryBlock().front());
    AllocaInst *State = B.CreateAlloca(B.getInt128Ty(),
                                       B.getInt32(2 * MaxComponents)),
               *Values =
                   B.CreateAlloca(B.getInt128Ty(), B.getInt32(MaxComponents));
    State->setAlignment(Align(16));
    Values->setAlignment(Align(16));
    B.SetInsertPoint(&Header->front());
    PHINode *IsFirst = B.CreatePHI(B.getInt32Ty(), 2);
    for (BasicBlock *From : predecessors(Header))
      IsFirst->addIncoming(B.getInt32(!L->contains(From)), From);
    B.SetInsertPoint(&*Header->getFirstInsertionPt());
    for (unsigned I = 0; I < Components.size(); ++I)
      B.CreateStore(Components[I](B),
                    B.CreateConstGEP1_32(B.getInt128Ty(), Values, I));
    Value *Name = B.CreatePointerCast(
        B.CreateGlobalString(Where.File + ":" + utostr(Where.Line)),
        State->getType());
    B.CreateCall(Header->getModule()->getOrInsertFunction(
                     "__transver_rank", B.getVoidTy(), State->getType(),
                     B.getInt32Ty(), State->getType(), B.getInt32Ty(),
                     State->getType()),
                 {State, IsFirst, Name, B.getInt32(Components.size()), Values});
  }
}

} // namespace transver::loops
