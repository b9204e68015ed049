//===- Arithmetic.cpp - Semantics of integer instructions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Arithmetic.h"

using namespace llvm;

namespace transver::loops {
namespace {

/// The maximum number of nodes in an XOR term. A larger term is replaced with a
/// fresh symbol.
constexpr unsigned MaxMixed = 12;

/// Returns the signed or the unsigned integer type of \p Bits bits, whichever
/// represents more of the values \p A and \p B without wrap-around.
IntType likelyType(Ref A, Ref B, unsigned Bits) {
  const auto Wraps = [&](IntType Type) {
    return (wrap(A, Type)->Kind == Op::Wrap) +
           (wrap(B, Type)->Kind == Op::Wrap);
  };
  return {Bits, Wraps({Bits, true}) < Wraps({Bits, false})};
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

Ref shift(unsigned Operator, Ref A, Ref B, unsigned Bits, bool IsShiftChecked) {
  const IntType Type = {Bits, Operator == Instruction::AShr};
  const Ref By = wrap(B, likelyType(B, B, Bits));
  const bool IsInside = By->Low >= 0 && By->High < Bits;
  if (!IsInside && (By->isConstant() || !IsShiftChecked))
    return symbol(Type.min(), Type.max());
  if (Operator == Instruction::Shl)
    return By->isConstant() && By->Constant + 1 < Bits
               ? wrappingProduct(A, power(By), Bits)
               : multiply(wrap(A, Type), power(By));
  if (By->isConstant())
    return floorOf(wrap(A, Type), powerOfTwo(By->Constant));
  const Ref Whole = wrap(A, Type);
  if (Whole->Low >= 0)
    return operation(Op::Quotient, Whole, power(By));
  return choice(atMost(number(0), Whole),
                operation(Op::Quotient, Whole, power(By)),
                symbol(Whole->Low, -1));
}

} // namespace

Ref compare(CmpInst::Predicate How, Ref A, Ref B, unsigned Bits) {
  if (How == CmpInst::ICMP_NE || ICmpInst::isGE(How))
    return negate(compare(CmpInst::getInversePredicate(How), A, B, Bits));
  if (ICmpInst::isGT(How) || ICmpInst::isLE(How))
    return compare(CmpInst::getSwappedPredicate(How), B, A, Bits);
  if (Bits == 1)
    return How == CmpInst::ICMP_EQ ? choice(A, B, negate(B)) : flag();
  if (How == CmpInst::ICMP_EQ) {
    const IntType Type = likelyType(A, B, Bits);
    return equal(wrap(A, Type), wrap(B, Type));
  }
  const IntType Type = {Bits, How == CmpInst::ICMP_SLT};
  // Recognize `(unsigned)i < 16` as `i >= 0 && i < 16`.
  const IntType Signed = {Bits, true};
  if (!Type.IsSigned && wrap(B, Type)->High <= Signed.max() + 1 &&
      wrap(A, Type)->Kind == Op::Wrap && wrap(A, Signed)->Kind != Op::Wrap)
    return all({atMost(number(0), wrap(A, Signed)),
                less(wrap(A, Signed), wrap(B, Type))});
  if (!Type.IsSigned && wrap(A, Type)->High <= Signed.max() &&
      wrap(B, Type)->Kind == Op::Wrap && wrap(B, Signed)->Kind != Op::Wrap)
    return any({less(wrap(B, Signed), number(0)),
                less(wrap(A, Type), wrap(B, Signed))});
  return less(wrap(A, Type), wrap(B, Type));
}

Ref arithmetic(const BinaryOperator &I, Ref A, Ref B, bool IsShiftChecked) {
  const unsigned Operator = I.getOpcode(), Bits = bitsOf(I.getType());
  const IntType Unsigned = {Bits, false};
  if (Bits == 1)
    return logic(Operator, A, B);
  switch (Operator) {
  case Instruction::Add:
    return add(A, B);
  case Instruction::Sub:
    return subtract(A, B);
  case Instruction::Mul:
    return wrappingProduct(A, B, Bits);
  case Instruction::SDiv:
  case Instruction::SRem:
  case Instruction::UDiv:
  case Instruction::URem: {
    const IntType Type = {Bits, Operator == Instruction::SDiv ||
                                    Operator == Instruction::SRem};
    const bool IsQuotient =
        Operator == Instruction::SDiv || Operator == Instruction::UDiv;
    return operation(IsQuotient ? Op::Quotient : Op::Remainder, wrap(A, Type),
                     wrap(B, Type));
  }
  case Instruction::And:
    if (A->isConstant() || B->isConstant()) {
      const bool IsFirst = A->isConstant();
      const Ref Mask = wrap(IsFirst ? A : B, Unsigned), Of = IsFirst ? B : A;
      return operation(Op::BitAnd, Of->isConstant() ? wrap(Of, Unsigned) : Of,
                       Mask);
    }
    return operation(Op::BitAnd, wrap(A, Unsigned), wrap(B, Unsigned));
  case Instruction::Xor: {
    if (B == number(-1))
      return subtract(B, A);
    // Large XOR terms come from hash functions; they are expensive to solve and
    // rarely useful.
    const Ref Mixed =
        operation(Op::BitXor, wrap(A, Unsigned), wrap(B, Unsigned));
    return Mixed->Size > MaxMixed ? symbol(Mixed->Low, Mixed->High) : Mixed;
  }
  case Instruction::Or:
    return operation(Op::BitOr, wrap(A, Unsigned), wrap(B, Unsigned));
  default:
    return shift(Operator, A, B, Bits, IsShiftChecked);
  }
}

Ref convert(const CastInst &I, Ref A) {
  const unsigned From = bitsOf(I.getSrcTy());
  if (isa<TruncInst>(I))
    return bitsOf(I.getDestTy()) == 1
               ? negate(isZero(operation(Op::BitAnd, A, number(1))))
               : A;
  const bool IsSigned = isa<SExtInst>(I);
  return From == 1 ? choice(A, number(IsSigned ? -1 : 1), number(0))
                   : wrap(A, {From, IsSigned});
}

} // namespace transver::loops
