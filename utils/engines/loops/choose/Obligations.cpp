//===- Obligations.cpp - A loop-free function as terms --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/choose/Obligations.h"
#include "engines/loops/analysis/Arithmetic.h"
#include "llvm/ADT/PostOrderIterator.h"
#include "llvm/Analysis/PostDominators.h"
#include "llvm/IR/Dominators.h"
#include "llvm/IR/Module.h"
#include "llvm/IR/Operator.h"
#include "llvm/Transforms/Utils/PromoteMemToReg.h"

using namespace llvm;

namespace transver::loops {
namespace {

void promoteVariables(Function &F, DominatorTree &Dominators) {
  BasicBlock &Entry = F.getEntryBlock();
  for (GlobalVariable &Ghost : F.getParent()->globals()) {
    const auto IsOwn = [&](Use &U) {
      return cast<Instruction>(U.getUser())->getFunction() == &F;
    };
    if (any_of(Ghost.uses(), IsOwn))
      Ghost.replaceUsesWithIf(
          new AllocaInst(Ghost.getValueType(), 0, "", &Entry.front()), IsOwn);
  }
  // A variable that is passed by address is free once the parameter is.
  for (;;) {
    std::vector<AllocaInst *> Free;
    for (Instruction &I : Entry)
      if (auto *Variable = dyn_cast<AllocaInst>(&I);
          Variable && isAllocaPromotable(Variable))
        Free.push_back(Variable);
    if (Free.empty())
      return;
    PromoteMemToReg(Free, Dominators);
  }
}

class Encoder {
public:
  explicit Encoder(Function &F) : F(F), Dominators(F), PostDominators(F) {
    promoteVariables(F, Dominators);
  }

  Obligations run() {
    for (const BasicBlock *B : ReversePostOrderTraversal<Function *>(&F)) {
      const DomTreeNode *Above = Dominators[B]->getIDom();
      Guards[B] = !Above || PostDominators.dominates(B, Above->getBlock())
                      ? truth(true)
                      : any(to_vector<4>(map_range(predecessors(B),
                                                   [&](const BasicBlock *From) {
                                                     return arrives(*From, *B);
                                                   })));
      Paths[B] =
          Above ? all({Paths[Above->getBlock()], Guards[B]}) : truth(true);
      for (const Instruction &I : *B)
        if (const auto *Call = dyn_cast<CallInst>(&I);
            Call && Call->getType()->isVoidTy())
          addMarker(*Call, Paths[B]);
        else if (bitsOf(I.getType()))
          Values[&I] = evaluate(I);
    }
    return std::move(Result);
  }

private:
  static Ref arbitrary(const Value &V, bool IsSigned = false) {
    const IntType Type = {bitsOf(V.getType()), IsSigned};
    return Type.Bits == 1 ? flag() : symbol(Type.min(), Type.max());
  }

  Ref valueOf(const Value *V) {
    if (const auto *C = dyn_cast<ConstantInt>(V))
      return C->getBitWidth() == 1 ? truth(C->isOne())
                                   : number(C->getSExtValue());
    const Ref Known = Values.lookup(V);
    return Known ? Known : arbitrary(*V);
  }

  Ref takesEdge(const BasicBlock &From, const BasicBlock &To) {
    const Instruction &Jump = *From.getTerminator();
    const auto *Switch = dyn_cast<SwitchInst>(&Jump);
    if (!Switch) {
      if (Jump.getNumSuccessors() < 2 ||
          Jump.getSuccessor(0) == Jump.getSuccessor(1))
        return truth(true);
      const Ref Test = valueOf(Jump.getOperand(0));
      return Jump.getSuccessor(0) == &To ? Test : negate(Test);
    }
    std::vector<Ref> Own, Others;
    for (const auto &Case : Switch->cases())
      (Case.getCaseSuccessor() == &To ? Own : Others)
          .push_back(compare(CmpInst::ICMP_EQ, valueOf(Switch->getCondition()),
                             valueOf(Case.getCaseValue()),
                             Case.getCaseValue()->getBitWidth()));
    return Switch->getDefaultDest() == &To ? negate(any(Others)) : any(Own);
  }

  /// Returns the condition that an execution which passes the dominator of \p To gets there from \p From.
  Ref arrives(const BasicBlock &From, const BasicBlock &To) {
    if (!Guards.count(&From))
      return truth(false);
    std::vector<Ref> All = {takesEdge(From, To)};
    for (const DomTreeNode *At = Dominators[&From];
         At != Dominators[&To]->getIDom(); At = At->getIDom())
      All.push_back(Guards[At->getBlock()]);
    return all(All);
  }

  static Ref evaluateBinary(const BinaryOperator &I, Ref Left, Ref Right) {
    const unsigned Bits = bitsOf(I.getType()), Operator = I.getOpcode();
    // The program guards its signed operations.
    if (!I.isShift() && isa<OverflowingBinaryOperator>(I) &&
        I.hasNoSignedWrap())
      Left = wrap(Left, {Bits, true}), Right = wrap(Right, {Bits, true});
    const Ref Result = arithmetic(I, Left, Right, /*IsShiftChecked=*/true);
    if (Bits == 1 || Result->isConstant())
      return Result;
    // Bit buffers and hashes are expensive to solve, and are no ranking functions.
    const bool Wraps = Result->High - Result->Low > powerOfTwo(Bits + 3);
    if (Operator == Instruction::Shl && (!Right->isConstant() || Wraps))
      return arbitrary(I);
    if ((Operator == Instruction::Or || Operator == Instruction::Xor) &&
        !Right->isConstant())
      return symbol(Result->Low, Result->High);
    return Operator == Instruction::Mul && Wraps && partsOf(Result).size() > 3
               ? arbitrary(I)
               : Result;
  }

  Ref evaluate(const Instruction &I) {
    const auto Operand = [&](unsigned N) { return valueOf(I.getOperand(N)); };
    if (const auto *Phi = dyn_cast<PHINode>(&I)) {
      Ref Merged = nullptr;
      for (unsigned N = 0; N < Phi->getNumIncomingValues(); ++N)
        if (const Ref Taken =
                arrives(*Phi->getIncomingBlock(N), *I.getParent());
            !isFalse(Taken) && !isa<UndefValue>(Phi->getIncomingValue(N)))
          Merged = Merged ? choice(Taken, Operand(N), Merged) : Operand(N);
      return Merged ? Merged : arbitrary(I);
    }
    if (isa<SelectInst>(I))
      return choice(Operand(0), Operand(1), Operand(2));
    if (const auto *Test = dyn_cast<ICmpInst>(&I))
      return compare(Test->getPredicate(), Operand(0), Operand(1),
                     bitsOf(I.getOperand(0)->getType()));
    if (isa<TruncInst>(I) && bitsOf(I.getType()) == 1)
      return negate(isZero(Operand(0)));
    if (isa<TruncInst, ZExtInst, SExtInst>(I))
      return convert(cast<CastInst>(I), Operand(0));
    if (const auto *Binary = dyn_cast<BinaryOperator>(&I))
      return evaluateBinary(*Binary, Operand(0), Operand(1));
    const auto *Input = dyn_cast<CallInst>(&I);
    return arbitrary(
        I,
        Input && !Input->getCalledFunction()->getName().contains("nondet_u"));
  }

  void assume(unsigned Clause, Ref Fact) {
    Result.Assumptions.push_back(
        {Clause, Clause ? implies(flagOf(Clause), Fact) : Fact});
    IsGroupOpen = false;
  }

  Obligations::Point here(Ref Path) {
    if (Defined < Result.Assumptions.size()) {
      std::vector<Ref> All = {Assumed};
      for (; Defined < Result.Assumptions.size(); ++Defined)
        All.push_back(Result.Assumptions[Defined].Fact);
      Result.Definitions.push_back(implies(Assumed = flag(), all(All)));
    }
    return {Path, Assumed, Defined};
  }

  void addMarker(const CallInst &Call, Ref &Path) {
    const StringRef Name = Call.getCalledFunction()->getName();
    if (Call.getCalledFunction()->isIntrinsic())
      return;
    const unsigned Id =
        cast<ConstantInt>(Call.getArgOperand(0))->getZExtValue();
    const auto Argument = [&](unsigned N) {
      return valueOf(Call.getArgOperand(N));
    };
    if (Name == "assumed") {
      assume(Id, implies(Path, Argument(1)));
    } else if (Name == "checked") {
      if (!std::exchange(IsGroupOpen, true) ||
          Result.Groups.back().At.Path != Path)
        Result.Groups.push_back({here(Path), {}});
      Result.Groups.back().Claims.emplace_back(Id, Argument(1));
    } else if (Name == "entered") {
      // An iteration can then be examined without the path that leads to it.
      const Ref Reached = flag();
      assume(0, choice(Reached, Path, negate(Path)));
      Path = Reached;
      Heads[Id] = Result.Assumptions.size();
    } else if (Name == "measured") {
      Measures.push_back(
          {wrap(Argument(1), {64, false}), wrap(Argument(2), {64, false})});
      NumGiven += Id;
    } else {
      Result.Iterations.push_back({Id, here(Path), Heads.lookup(Id),
                                   std::exchange(Measures, {}),
                                   std::exchange(NumGiven, 0)});
    }
  }

  Function &F;
  DominatorTree Dominators;
  PostDominatorTree PostDominators;
  Obligations Result;
  DenseMap<const Value *, Ref> Values;
  /// For each block, the condition that it is reached from its dominator, and from the entry.
  DenseMap<const BasicBlock *, Ref> Guards, Paths;
  Ref Assumed = truth(true);
  size_t Defined = 0, NumGiven = 0;
  bool IsGroupOpen = false;
  DenseMap<unsigned, size_t> Heads;
  std::vector<Measure> Measures;
};

} // namespace

Ref flagOf(unsigned Clause) {
  static DenseMap<unsigned, Ref> Flags;
  Ref &Own = Flags[Clause];
  return Own ? Own : Own = flag();
}

Obligations encode(Function &F) { return Encoder(F).run(); }

} // namespace transver::loops
