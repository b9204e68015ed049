//===- SliceValues.cpp - The values of a slice ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Arithmetic.h"
#include "engines/loops/analysis/KnownCalls.h"
#include "engines/loops/analysis/Slice.h"
#include "llvm/IR/GetElementPtrTypeIterator.h"
#include "llvm/IR/IntrinsicInst.h"

using namespace llvm;

namespace transver::loops {

/// Returns the width of a pointer or of a supported integer, and otherwise 0.
unsigned Slice::widthOf(const Value &V) const {
  if (V.getType()->isPointerTy())
    return V.getType()->getPointerAddressSpace() ? 0 : PointerType.Bits;
  return bitsOf(V.getType()) <= 64 ? bitsOf(V.getType()) : 0;
}

IntType Slice::typeOf(const Value &V) const {
  return V.getType()->isPointerTy() || !widthOf(V)
             ? PointerType
             : rangeOf(P.spell(V, 5).Type, widthOf(V));
}

Ref Slice::arbitrary(Activation &A, const Value &V) {
  const IntType Type = typeOf(V);
  return record(Type.Bits == 1 ? flag() : symbol(Type.min(), Type.max()),
                {A.at(&V), &V});
}

/// Returns true if \p Passed is always the \p Parameter of an outer activation.
static bool isForwarded(const Argument &Parameter, const Activation *In,
                        const Value *Passed) {
  while (Passed && In->Caller && isa<Argument>(skipCopies(Passed))) {
    Passed = argumentFor(*cast<Argument>(skipCopies(Passed)), *In->Call);
    In = In->Caller;
  }
  return Passed && skipCopies(Passed) == &Parameter;
}

Ref Slice::valueOf(Activation &A, const Value &V) {
  if (const auto *C = dyn_cast<Constant>(&V))
    return evaluateConstant(A, *C);
  if (Ref Known = A.Values.lookup(&V))
    return Known;
  Ref Result = nullptr;
  const auto *Parameter = dyn_cast<Argument>(&V);
  if (!widthOf(V)) {
    Result = arbitrary(A, V);
  } else if (!Parameter) {
    if (isa<CastInst, PHINode>(V) ? ValueBudget > -200 : ValueBudget > 0) {
      ValueBudget -= !isa<CastInst>(V);
      Result = evaluate(A, cast<Instruction>(V));
    }
  } else if (A.Caller) {
    if (const Value *Passed = argumentFor(*Parameter, *A.Call))
      Result = valueOf(*A.Caller, *Passed);
  } else if (Main->L) {
    DependsOnCaller |= !V.getType()->isPointerTy();
  } else if (all_of(RecursiveCalls, [&](const RecursiveCall &R) {
               return isForwarded(*Parameter, R.In,
                                  argumentFor(*Parameter, *R.Call));
             })) {
    Origins[Result = arbitrary(A, V)].Birth.clear();
  } else if (widthOf(V) > 1) {
    Result = addVariable(*Main, &V, nullptr).Head;
  }
  Result = Result ? Result : arbitrary(A, V);
  if (const auto *Call = dyn_cast<CallBase>(&V))
    noteFailure(A, *Call, Result);
  return A.Values[&V] = Result;
}

Ref Slice::addressOf(Activation &A, const Value &Variable) {
  const auto *Global = dyn_cast<GlobalValue>(&Variable);
  return record(
      symbol(!Global || !Global->hasExternalWeakLinkage(), MaxAddress),
      {Global ? Position() : A.at(&Variable), &Variable});
}

Ref Slice::evaluateConstant(Activation &A, const Constant &C) {
  if (const auto *Number = dyn_cast<ConstantInt>(&C); Number && widthOf(C))
    return widthOf(C) == 1 ? truth(Number->isOne())
                           : number(Number->getSExtValue());
  if (isa<ConstantPointerNull>(C))
    return number(0);
  if (isa<GlobalObject>(C)) {
    const GlobalValue &Defined = P.Units.resolve(cast<GlobalObject>(C));
    Ref &Address = Globals[&Defined];
    return Address ? Address : Address = addressOf(A, Defined);
  }
  if (isa<GEPOperator>(C))
    return add(valueOf(A, *C.getOperand(0)), offsetOf(A, C));
  if (isa<ConstantExpr>(C) && cast<ConstantExpr>(C).isCast() && widthOf(C) &&
      widthOf(C) == widthOf(*C.getOperand(0)))
    return valueOf(A, *C.getOperand(0));
  // An undefined value may differ at each use, so it has no Origin.
  return widthOf(C) == 1 ? flag() : symbol(typeOf(C).min(), typeOf(C).max());
}

Ref Slice::offsetOf(Activation &A, const User &Element) {
  Ref Offset = number(0);
  for (auto Step = gep_type_begin(Element); Step != gep_type_end(Element);
       ++Step) {
    const Value &Operand = *Step.getOperand();
    const Ref Index = wrap(valueOf(A, Operand), {typeOf(Operand).Bits, true});
    Offset = add(
        Offset,
        Step.isStruct()
            ? number(uint64_t(Layout.getStructLayout(Step.getStructType())
                                  ->getElementOffset(Index->Constant)))
            : times(Index,
                    uint64_t(Layout.getTypeAllocSize(Step.getIndexedType()))));
  }
  return Offset;
}

static bool isVariableShift(const Instruction &I) {
  return I.getOpcode() == Instruction::Shl && !isa<Constant>(I.getOperand(0)) &&
         !isa<Constant>(I.getOperand(1));
}

/// Returns true if bits are merged into \p V at variable positions, as in the bit
/// buffer of a decoder. Such values are expensive to solve, and bound no loop.
static bool isBitBuffer(const Value &V) {
  SetVector<const Value *> Sources;
  Sources.insert(&V);
  for (size_t N = 0; N < std::min<size_t>(Sources.size(), 32); ++N) {
    const auto *I = dyn_cast<Instruction>(Sources[N]);
    if (I && isVariableShift(*I))
      return true;
    if (I && (I->isShift() || isa<CastInst>(I)))
      Sources.insert(I->getOperand(0));
    else if (I && (isa<PHINode, AddOperator>(I) ||
                   I->getOpcode() == Instruction::Or))
      Sources.insert(I->value_op_begin(), I->value_op_end());
  }
  return false;
}

/// Returns true if \p I is `p - q`, in elements. Clang's name tells it from a difference of integers.
static bool isPointerDifference(const Instruction &I) {
  const auto IsCalled = [](const Value *V, StringRef Name) {
    return V->getName().take_front(Name.size()) == Name;
  };
  return IsCalled(&I, "sub.ptr.div") ||
         (IsCalled(&I, "sub.ptr.sub") && I.hasOneUse() &&
          !IsCalled(I.user_back(), "sub.ptr.div"));
}

Ref Slice::evaluateBinary(Activation &A, const BinaryOperator &I) {
  const unsigned Bits = widthOf(I);
  // Bit buffers and hashes are expensive to solve, and are no ranking functions.
  if (isVariableShift(I))
    return nullptr;
  const bool ExtractsBits = Bits > 1 && (I.getOpcode() == Instruction::LShr ||
                                         I.getOpcode() == Instruction::And);
  if (ExtractsBits && Within.IsSparse && isBitBuffer(*I.getOperand(0))) {
    const Ref Left = arbitrary(A, I),
              Right = isa<Constant>(I.getOperand(1))
                          ? valueOf(A, *I.getOperand(1))
                          : arbitrary(A, I),
              Any = arithmetic(I, Left, Right, /*IsShiftChecked=*/false);
    return record(symbol(Any->Low, Any->High), {A.at(&I), &I});
  }
  Ref Left = valueOf(A, *I.getOperand(0)), Right = valueOf(A, *I.getOperand(1));
  const IntType Signed = {Bits, true};
  const bool IsSigned = Bits > 1 && !I.isShift() &&
                        isa<OverflowingBinaryOperator>(I) &&
                        I.hasNoSignedWrap();
  if (IsSigned)
    Left = wrap(Left, Signed), Right = wrap(Right, Signed);
  Ref Result = arithmetic(I, Left, Right, /*IsShiftChecked=*/true),
      IsDefined = truth(true);
  if (IsSigned) {
    IsDefined = fits(Result, Signed);
  } else if (I.isShift() && Bits > 1) {
    IsDefined = less(wrap(Right, {Bits, false}), number(Bits));
  }
  if (Result->High - Result->Low > powerOfTwo(Bits + 8) && !IsSigned &&
      !Left->isConstant() && Result->Kind != Op::Product)
    return nullptr;
  // The distance between two pointers that the loop does not move.
  if (Within.Reach > Scope::LoopOnly && !isInside(A, *I.getParent()) &&
      isPointerDifference(I))
    assumeSmall(A, I, wrap(Result, Signed));
  if (isTrue(IsDefined))
    return Result;
  if (isInside(A, *I.getParent()) && !isInvariant(Result, *Main)) {
    const Ref Checked =
        record(symbol(Signed.min(), Signed.max()), {A.at(&I), &I});
    Checked->Axiom = implies(
        IsDefined, equal(Checked, IsSigned ? Result : wrap(Result, Signed)));
    WithoutOverflow[Checked] = Result;
    Overflows.push_back(all({reaches(A, *I.getParent()), negate(IsDefined)}));
    return Checked;
  }
  assume(A, I, IsDefined);
  return Result;
}

Ref Slice::evaluateComparison(Activation &A, const ICmpInst &I) {
  const unsigned Bits = widthOf(*I.getOperand(0));
  if (!Bits)
    return nullptr;
  const Ref Left = valueOf(A, *I.getOperand(0)),
            Right = valueOf(A, *I.getOperand(1));
  if (Bits > 1) {
    const IntType Type =
        I.isEquality() ? typeOf(*I.getOperand(0)) : IntType{Bits, I.isSigned()};
    Comparisons.push_back(
        {wrap(Left, Type), wrap(Right, Type), &I, isInside(A, *I.getParent())});
  }
  constexpr Int Interrupted = 4; // EINTR, on all common systems.
  if (const auto *Load = dyn_cast_or_null<LoadInst>(originOf(Left).By);
      Load && isErrno(*Load->getPointerOperand(), P) &&
      Right == number(Interrupted) && !isInvariant(Left, *Main)) {
    const Ref IsReached = reaches(A, *I.getParent());
    Interruptions.push_back(all({IsReached, equal(Left, Right)}));
  }
  if (I.isRelational() && I.getOperand(0)->getType()->isPointerTy()) {
    OrderedPointers.insert(OrderedPointers.end(), {Left, Right});
    // Ordered pointers point into one object. That is not assumed of a cursor, since
    // it would bound the cursor in a loop that never stops it.
    for (Ref Each : {Left, Right})
      if (isInvariant(Each, *Main) || originOf(Each).Read)
        assume(A, I, atMost(wrap(Each, PointerType), number(MaxAddress)));
  }
  return compare(I.getPredicate(), Left, Right, Bits);
}

/// Returns null if the result of \p I is arbitrary.
Ref Slice::evaluate(Activation &A, const Instruction &I) {
  const BasicBlock &B = *I.getParent();
  if (Within.Reach == Scope::LoopOnly && !isInside(A, B) &&
      isa<PHINode, LoadInst>(I))
    return nullptr;
  const auto Operand = [&](unsigned N) { return valueOf(A, *I.getOperand(N)); };
  if (const auto *Phi = dyn_cast<PHINode>(&I)) {
    if (A.G.Loops.isLoopHeader(&B))
      return widthOf(I) > 1 ? addVariable(loopAt(A, A.G.Loops.getLoopFor(&B)),
                                          Phi, nullptr)
                                  .Head
                            : nullptr;
    return merge(A, B, /*IsBackward=*/false, [&](const BasicBlock &From) {
      return valueOf(A, *Phi->getIncomingValueForBlock(&From));
    });
  }
  if (const auto *Cast = dyn_cast<CastInst>(&I)) {
    const unsigned From = widthOf(*I.getOperand(0));
    if (From && isa<TruncInst, ZExtInst, SExtInst>(I))
      return convert(*Cast, Operand(0));
    if (From != widthOf(I) && (From <= 1 || widthOf(I) == 1))
      return nullptr;
    if (isa<PtrToIntInst>(I))
      OrderedPointers.push_back(Operand(0));
    return From >= widthOf(I) ? Operand(0) : wrap(Operand(0), {From, false});
  }
  if (isa<SelectInst>(I)) {
    const Ref If = Operand(0), Then = Operand(1);
    return choice(If, Then, Operand(2));
  }
  if (isa<GetElementPtrInst>(I)) {
    const Ref Base = Operand(0);
    return add(Base, offsetOf(A, I));
  }
  if (const auto *Part = dyn_cast<ExtractValueInst>(&I)) {
    const auto *Checked =
        dyn_cast<WithOverflowInst>(Part->getAggregateOperand());
    if (!Checked || widthOf(*Checked->getLHS()) <= 1)
      return nullptr;
    const IntType Type = {widthOf(*Checked->getLHS()), Checked->isSigned()};
    const Ref Left = wrap(valueOf(A, *Checked->getLHS()), Type),
              Right = wrap(valueOf(A, *Checked->getRHS()), Type);
    const Ref Exact =
        Checked->getBinaryOp() == Instruction::Mul
            ? multiply(Left, Right)
            : add(Left,
                  times(Right,
                        Checked->getBinaryOp() == Instruction::Add ? 1 : -1));
    return Part->getIndices()[0] ? negate(fits(Exact, Type)) : Exact;
  }
  if (isa<AllocaInst>(I))
    return addressOf(A, I);
  if (const auto *Binary = dyn_cast<BinaryOperator>(&I))
    return evaluateBinary(A, *Binary);
  if (const auto *Test = dyn_cast<ICmpInst>(&I))
    return evaluateComparison(A, *Test);
  if (const auto *Call = dyn_cast<CallBase>(&I))
    return evaluateCall(A, *Call);
  return isa<LoadInst>(I) && widthOf(I) > 1 ? load(A, cast<LoadInst>(I))
                                            : nullptr;
}

} // namespace transver::loops
