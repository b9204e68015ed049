//===- EndOfInput.cpp - Does a loop notice that its input has ended? ------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/EndOfInput.h"
#include "engines/loops/analysis/KnownCalls.h"
#include "llvm/Analysis/ConstantFolding.h"
#include "llvm/IR/CFG.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::loops {

/// The paths from one failed read.
struct EndOfInput::Walk {
  const CallBase &Read;
  const Loop *Within = nullptr; ///< If null, they lead to the function's end.
  Reaction Found = Leaves;
  Constant *Returned = nullptr;
  DenseMap<const BasicBlock *, unsigned> Visits{};
};

static Constant *constantIn(const DenseMap<const Value *, Constant *> &Known,
                            const Value *V) {
  return isa<ConstantInt, ConstantPointerNull>(V)
             ? const_cast<Constant *>(cast<Constant>(V))
             : Known.lookup(V);
}

/// Keeps the more likely sign of failure in \p Best: a negative number, or else the first.
static void preferFailure(Constant *&Best, Constant *Other) {
  if (const auto *Number = dyn_cast_or_null<ConstantInt>(Other);
      !Best || (Number && Number->isNegative()))
    Best = Other;
}

/// Returns true if the function or member \p Name is called like feof() or ferror().
static bool tellsFailure(StringRef Name) {
  static const Regex Tells("(eof|eos|error|at_?end)[^>.]*$", Regex::IgnoreCase);
  return Tells.match(Name);
}

Constant *EndOfInput::resultOf(const Function &Reader) {
  if (const auto [At, IsNew] = Results.try_emplace(&Reader); !IsNew)
    return At->second;
  const FlowGraph &G = P.graphOf(Reader);
  Constant *Result = nullptr;
  bool Delegates = false;
  for (const CallBase *Call : G.Calls)
    if (Input.callsReader(*Call)) {
      Walk W = {*Call};
      follow(W, *Call, Constants(), true);
      preferFailure(Result, W.Returned);
      Delegates = true;
    }
  // As in `return at < end ? *at++ : -1`.
  if (const auto *Merged = dyn_cast_or_null<PHINode>(
          !Delegates && G.Return ? G.Return->getReturnValue() : nullptr))
    for (const Value *Each : Merged->operand_values())
      preferFailure(Result, constantIn(Constants(), Each));
  return Results[&Reader] = Result;
}

Constant *EndOfInput::resultOf(const CallBase &Call) {
  Type *T = Call.getType();
  if (!T->isIntOrPtrTy())
    return nullptr;
  const std::string Name = nameOfCallee(Call, P);
  if (T->isIntegerTy() && Call.arg_size() == 1 && tellsFailure(Name))
    return ConstantInt::get(T, 1);
  if (!Input.callsReader(Call))
    return nullptr;
  if (const Function *Callee = P.targetOf(Call);
      Callee && !Callee->isDeclaration())
    return Callee->getReturnType() == T ? resultOf(*Callee) : nullptr;
  static const Regex ReturnsEOF("get_?(c|byte|line|delim)|scanf",
                                Regex::IgnoreCase);
  if (T->isIntegerTy() && ReturnsEOF.match(Name))
    return Constant::getAllOnesValue(T);
  // Only a function that is given a size returns a count. For another, 0 may mean success.
  return T->isPointerTy() || (Call.arg_size() > 1 &&
                              modelOf(Call, P).Result != LibraryModel::Status &&
                              any_of(Call.args(),
                                     [](const Value *Each) {
                                       return Each->getType()->isIntegerTy();
                                     }))
             ? Constant::getNullValue(T)
             : nullptr;
}

Constant *EndOfInput::evaluate(const Instruction &I, const Constants &Known) {
  if (const auto *Call = dyn_cast<CallBase>(&I))
    return modelOf(*Call, P).Result == LibraryModel::Identity
               ? constantIn(Known, Call->getArgOperand(0))
               : resultOf(*Call);
  if (isa<LoadInst>(I) && I.getType()->isIntegerTy())
    return tellsFailure(P.spell(I, 3).Text) ? ConstantInt::get(I.getType(), 1)
                                            : nullptr;
  if (!isa<CastInst, BinaryOperator, ICmpInst, SelectInst>(I))
    return nullptr;
  SmallVector<Constant *, 3> Operands;
  for (const Value *Each : I.operand_values())
    Operands.push_back(constantIn(Known, Each));
  const DataLayout &Layout = I.getModule()->getDataLayout();
  const auto *Test = dyn_cast<ICmpInst>(&I);
  if (!is_contained(Operands, nullptr))
    return Test ? ConstantFoldCompareInstOperands(
                      Test->getPredicate(), Operands[0], Operands[1], Layout)
                : ConstantFoldInstOperands(const_cast<Instruction *>(&I),
                                           Operands, Layout);
  // A failed read returns less than was asked for, as in `fread(p, 1, n, f) != n`.
  for (const unsigned Side : {0, 1})
    if (Test && Operands[Side] && I.getOperand(0)->getType()->isIntegerTy() &&
        !isa<Constant>(I.getOperand(Side)) &&
        (Operands[Side]->isNullValue() || Operands[Side]->isAllOnesValue())) {
      Operands[1 - Side] = ConstantInt::get(Operands[Side]->getType(), 1);
      return ConstantFoldCompareInstOperands(Test->getPredicate(), Operands[0],
                                             Operands[1], Layout);
    }
  return nullptr;
}

void EndOfInput::follow(Walk &W, const Instruction &From, Constants Known,
                        bool IsSure) {
  constexpr unsigned MaxVisits = 3, MaxBlocks = 200;
  const BasicBlock &B = *From.getParent();
  for (const Instruction *I = &From; I; I = I->getNextNode()) {
    if (isa<PHINode>(I))
      continue;
    if (I == &W.Read && !W.Visits.empty() && W.Within) {
      W.Found = std::max(W.Found, IsSure ? Repeats : MayRepeat);
      return;
    }
    if (isa<ReturnInst>(I) && I->getNumOperands())
      preferFailure(W.Returned, constantIn(Known, I->getOperand(0)));
    if (Constant *Result = evaluate(*I, Known))
      Known[I] = Result;
    else
      Known.erase(I);
  }
  const Instruction &Branch = *B.getTerminator();
  SmallSetVector<const BasicBlock *, 4> Targets(succ_begin(&B), succ_end(&B));
  if (const auto *Selector = dyn_cast_or_null<ConstantInt>(
          Targets.size() > 1 ? constantIn(Known, Branch.getOperand(0))
                             : nullptr)) {
    const auto *Switch = dyn_cast<SwitchInst>(&Branch);
    Targets.clear();
    Targets.insert(Switch ? Switch->findCaseValue(Selector)->getCaseSuccessor()
                          : Branch.getSuccessor(Selector->isZero()));
  }
  if (W.Within && Targets.remove_if([&](const BasicBlock *To) {
        return !W.Within->contains(To);
      }))
    IsSure = false;
  for (const BasicBlock *To : Targets) {
    if (++W.Visits[To] > MaxVisits)
      continue;
    if (W.Visits.size() > MaxBlocks) {
      W.Found = std::max(W.Found, MayRepeat);
      return;
    }
    Constants Next = Known;
    // A counter does not keep the value that it has in the first iteration.
    const Loop *Inner = P.graphOf(*B.getParent()).Loops.getLoopFor(To);
    const bool Enters = Inner && !Inner->contains(&B);
    for (const PHINode &Phi : To->phis())
      Next[&Phi] = Enters && W.Within
                       ? nullptr
                       : constantIn(Known, Phi.getIncomingValueForBlock(&B));
    follow(W, To->front(), std::move(Next), IsSure);
  }
}

EndOfInput::Reaction EndOfInput::reactionTo(const CallBase &Read,
                                            const Loop &L) {
  Walk W = {Read, &L};
  follow(W, Read, Constants(), true);
  return W.Found;
}

} // namespace transver::loops
