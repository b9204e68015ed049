//===- Arithmetic.cpp - Semantics of integer instructions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Arithmetic.h"
#include "engines/precond/memory/Memory.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// The maximum number of nodes in an XOR term. A larger term is replaced with a
/// fresh symbol.
constexpr unsigned MaxMixed = 12;

/// Returns the signed or the unsigned integer type of \p Bits bits, whichever
/// represents more of the values \p A and \p B without wrap-around.
IntType likelyType(const SymValue &A, const SymValue &B, unsigned Bits) {
  const auto Wraps = [&](IntType Type) {
    return (A.as(Type)->Kind == Op::Wrap) + (B.as(Type)->Kind == Op::Wrap);
  };
  return {Bits, Wraps({Bits, true}) < Wraps({Bits, false})};
}

Ref comparePointers(CmpInst::Predicate How, const SymValue &A,
                    const SymValue &B) {
  const auto Compare = [&](const Target &X, const Target &Y) {
    const Ref Distance = distance(X, Y);
    if (How == CmpInst::ICMP_ULT || How == CmpInst::ICMP_SLT)
      return less(Distance, number(0));
    // Distinct objects have distinct addresses, unless one may reuse the freed
    // memory of the other.
    const auto IsOwn = [](const Object *O) { return O->K != Object::Foreign; };
    const auto MayReturn = [](const Object *New, const Object *Old) {
      return (New->K == Object::Block || New->K == Object::LibraryOwned) &&
             Old->K != Object::Local && !Old->Symbol;
    };
    if (X.Of && Y.Of && X.Of != Y.Of && X.Offset == number(0) &&
        Y.Offset == number(0) && !MayReturn(X.Of, Y.Of) &&
        !MayReturn(Y.Of, X.Of) &&
        ((IsOwn(X.Of) && IsOwn(Y.Of)) ||
         (X.Of->K == Object::Local && Y.Of->IsInput) ||
         (Y.Of->K == Object::Local && X.Of->IsInput)))
      return truth(false);
    return isZero(Distance);
  };
  return forTargets(A, [&](const Target &X) {
    return forTargets(B, [&](const Target &Y) { return Compare(X, Y); });
  });
}

Ref logic(unsigned Operator, Ref A, Ref B) {
  if (Operator == Instruction::And || Operator == Instruction::Or)
    return Operator == Instruction::And ? all({A, B}) : any({A, B});
  return Operator == Instruction::Xor ? choice(B, negate(A), A) : flag();
}

/// Returns a term congruent to `A * B` modulo 2^Bits.
Ref wrappingProduct(Ref A, Ref B, unsigned Bits) {
  if (A->isConstant() && B->isConstant())
    return number(int64_t(uint64_t(A->Constant) * uint64_t(B->Constant)));
  const auto Small = [&](Ref N) {
    return N->isConstant() || N->High - N->Low >= powerOfTwo(70)
               ? wrap(N, {Bits, true})
               : N;
  };
  return multiply(Small(A), Small(B));
}

Ref shift(unsigned Operator, const SymValue &A, const SymValue &B,
          unsigned Bits, function_ref<bool()> IsShiftChecked) {
  const IntType Type = {Bits, Operator == Instruction::AShr};
  const Ref By = B.as(likelyType(B, B, Bits));
  const bool IsInside = By->Low >= 0 && By->High < Bits;
  if (!IsInside && (By->isConstant() || !IsShiftChecked()))
    return symbol(Type.min(), Type.max());
  if (Operator == Instruction::Shl)
    return By->isConstant() && By->Constant + 1 < Bits
               ? wrappingProduct(A.Number, power(By), Bits)
               : multiply(A.as(Type), power(By));
  if (By->isConstant())
    return floorOf(A.as(Type), powerOfTwo(By->Constant));
  const Ref Whole = A.as(Type);
  if (Whole->Low >= 0)
    return operation(Op::Quotient, Whole, power(By));
  return choice(atMost(number(0), Whole),
                operation(Op::Quotient, Whole, power(By)),
                symbol(Whole->Low, -1));
}

} // namespace

Ref compare(CmpInst::Predicate How, const SymValue &A, const SymValue &B,
            unsigned Bits) {
  if (How == CmpInst::ICMP_NE || ICmpInst::isGE(How))
    return negate(compare(CmpInst::getInversePredicate(How), A, B, Bits));
  if (ICmpInst::isGT(How) || ICmpInst::isLE(How))
    return compare(CmpInst::getSwappedPredicate(How), B, A, Bits);
  if (!Bits)
    return comparePointers(How, A, B);
  if (Bits == 1)
    return How == CmpInst::ICMP_EQ
               ? choice(A.Number, B.Number, negate(B.Number))
               : flag();
  if (How == CmpInst::ICMP_EQ) {
    const IntType Type = likelyType(A, B, Bits);
    return equal(A.as(Type), B.as(Type));
  }
  const IntType Type = {Bits, How == CmpInst::ICMP_SLT};
  // Recognize `(unsigned)i < 16` as `i >= 0 && i < 16`.
  const IntType Signed = {Bits, true};
  if (!Type.IsSigned && B.as(Type)->High <= Signed.max() + 1 &&
      A.as(Type)->Kind == Op::Wrap && A.as(Signed)->Kind != Op::Wrap)
    return all(
        {atMost(number(0), A.as(Signed)), less(A.as(Signed), B.as(Type))});
  if (!Type.IsSigned && A.as(Type)->High <= Signed.max() &&
      B.as(Type)->Kind == Op::Wrap && B.as(Signed)->Kind != Op::Wrap)
    return any({less(B.as(Signed), number(0)), less(A.as(Type), B.as(Signed))});
  return less(A.as(Type), B.as(Type));
}

SymValue arithmetic(const BinaryOperator &I, const SymValue &A,
                    const SymValue &B, function_ref<bool()> IsShiftChecked) {
  const unsigned Operator = I.getOpcode(), Bits = bitsOf(I.getType());
  const IntType Unsigned = {Bits, false};
  if (Bits == 1)
    return {logic(Operator, A.Number, B.Number)};
  switch (Operator) {
  case Instruction::Add:
    return {add(A.Number, B.Number)};
  case Instruction::Sub:
    if (A.Targets.empty() || B.Targets.empty())
      return {subtract(A.Number, B.Number)};
    return {forTargets(A, [&](const Target &X) {
      return forTargets(B, [&](const Target &Y) { return distance(X, Y); });
    })};
  case Instruction::Mul:
    return {wrappingProduct(A.Number, B.Number, Bits)};
  case Instruction::SDiv:
  case Instruction::SRem:
  case Instruction::UDiv:
  case Instruction::URem: {
    const IntType Type = {Bits, isSignedDivision(I)};
    const bool IsQuotient =
        Operator == Instruction::SDiv || Operator == Instruction::UDiv;
    return {operation(IsQuotient ? Op::Quotient : Op::Remainder, A.as(Type),
                      B.as(Type))};
  }
  case Instruction::And:
    if (A.Number->isConstant() || B.Number->isConstant()) {
      const bool IsFirst = A.Number->isConstant();
      const Ref Mask = (IsFirst ? A : B).as(Unsigned),
                Of = (IsFirst ? B : A).Number;
      return {operation(Op::BitAnd, Of->isConstant() ? wrap(Of, Unsigned) : Of,
                        Mask)};
    }
    return {operation(Op::BitAnd, A.as(Unsigned), B.as(Unsigned))};
  case Instruction::Xor: {
    if (B.Number == number(-1))
      return {subtract(B.Number, A.Number)};
    // Large XOR terms come from hash functions; they are expensive to solve and
    // rarely useful.
    const Ref Mixed = operation(Op::BitXor, A.as(Unsigned), B.as(Unsigned));
    return {Mixed->Size > MaxMixed ? symbol(Mixed->Low, Mixed->High) : Mixed};
  }
  case Instruction::Or:
    return {operation(Op::BitOr, A.as(Unsigned), B.as(Unsigned))};
  default:
    return {shift(Operator, A, B, Bits, IsShiftChecked)};
  }
}

std::optional<SymValue> convert(const CastInst &I, SymValue D,
                                unsigned PointerBits) {
  const unsigned From = bitsOf(I.getSrcTy()), To = bitsOf(I.getDestTy());
  switch (I.getOpcode()) {
  case Instruction::Trunc:
    if (To == 1)
      return SymValue{
          negate(isZero(operation(Op::BitAnd, D.Number, number(1))))};
    return SymValue{D.Number};
  case Instruction::ZExt:
  case Instruction::SExt: {
    const bool IsSigned = I.getOpcode() == Instruction::SExt;
    if (From == 1)
      return SymValue{choice(D.Number, number(IsSigned ? -1 : 1), number(0))};
    return SymValue{D.as({From, IsSigned}), true};
  }
  case Instruction::PtrToInt:
    D.Number = addressOf(D);
    if (To < PointerBits)
      D.Targets.clear();
    return D;
  case Instruction::IntToPtr:
    if (D.Targets.empty())
      return SymValue::at(D.as({std::min(From, PointerBits), false}));
    D.Number = nullptr;
    return D;
  default:
    return I.getDestTy()->isPointerTy() ? std::optional(D) : std::nullopt;
  }
}

} // namespace transver::precond
