//===- UnknownOperands.cpp - The labels of an instruction's results -------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Machine.h"

using namespace llvm;

namespace transver::hangs {

/// Pointer arithmetic is assumed to stay within its object.
Label Machine::labelOfSum(Value A, Value B) {
  if (!A.L && !B.L)
    return Known;
  if (B.L == Buffer || (A.L == Unknown && !B.L))
    std::swap(A, B);
  // The optimizer may add the distance between two objects to a pointer.
  if (A.L == Buffer)
    return B.L == Unknown ||
                   (!B.L && isIntN(24 + Word, SignExtend64(B.Bits, 8 * Word)))
               ? Buffer
               : Unknown;
  const Block *Around = A.L ? nullptr : Mem.pointeeOf(A.Bits);
  if (!Around)
    return Unknown;
  S.summarize(*Around);
  return Buffer;
}

/// A narrow value that has been extended has a range. If the flags are the same for the least
/// and the greatest difference, those of the example values hold for all.
void Machine::compareRanges(const Instruction &I, uint64_t A, uint64_t B,
                            uint64_t LabelsOfA, uint64_t LabelsOfB) {
  // The heuristics take one unknown byte for a value that changes.
  if (I.First.Size > 8 || !I.FlagsChanged.Size || DropsUnknownStores)
    return;
  const unsigned Bits = 8 * I.First.Size;
  const uint64_t All = maskTrailingOnes<uint64_t>(Bits), Sign = uint64_t(1)
                                                                << (Bits - 1);
  // Finer ranges would decide the first million iterations of a copying loop.
  const auto FreeBits = [&](uint64_t V, uint64_t Labels) -> uint64_t {
    for (const uint64_t Narrow : {0xffu, 0xffffu, 0xffffffffu})
      if (Labels && ((V | Labels) & All) <= Narrow)
        return Narrow & All;
    return Labels ? All : 0;
  };
  const uint64_t FreeA = FreeBits(A, LabelsOfA), FreeB = FreeBits(B, LabelsOfB),
                 MinA = A & ~FreeA & All, MaxA = (A | FreeA) & All,
                 MinB = B & ~FreeB & All, MaxB = (B | FreeB) & All;
  if ((MinA < MaxB) != (MaxA < MinB))
    return;
  S.Registers.label({reg::Flags, 1}, Known);
  // A small range of differences changes its sign at most once.
  if ((FreeA | FreeB) >> (Bits - 8) || MinA == MaxB ||
      ((MinA - MaxB) ^ (MaxA - MinB)) & Sign)
    return;
  S.Registers.label(FlagsRegister, Known);
  if (const uint64_t Free = FreeA | FreeB;
      S.Frames.empty() && !(FreeA && FreeB))
    OutOfRange = {FreeA ? MinB : MinA, Log2_64(Free) + 1};
}

/// Returns a bit for each known byte of the result of \p I, which has lanes. The
/// optimizer keeps a narrow counter in a wide register, whose other bytes grow.
static uint64_t knownBytesOf(const Instruction &I, const RegisterFile &R) {
  uint64_t Mask = 0;
  bool IsKnown = true;
  for (unsigned At = 0; At < I.Outputs[0].Size; ++At) {
    IsKnown |= At % I.Lane == 0;
    for (const Slice Input : I.Inputs)
      IsKnown &= !R.Labels[Input.Offset + At];
    const bool IsCleared = I.Rule == Instruction::And && !I.Last.Size &&
                           !uint8_t(I.Immediate >> 8 * At);
    Mask |= uint64_t(IsKnown || IsCleared) << At;
  }
  return Mask;
}

void Machine::executeWithUnknowns(const Instruction &I) {
  RegisterFile &R = S.Registers;
  if (I.Rule == Instruction::Shuffle && R.isKnown(I.FlagsRead)) {
    const auto Exchange = [&] {
      std::swap_ranges(R.Values, R.Values + reg::Flags, R.Labels);
      std::swap_ranges(R.Values + reg::Vectors, R.Values + reg::End,
                       R.Labels + reg::Vectors);
    };
    runStub(I);
    Exchange();
    runStub(I);
    Exchange();
    Budget -= 10;
    return;
  }
  const Value A = operand(I, I.First), B = operand(I, I.Last);
  if (A.L == Buffer && ((I.Rule == Instruction::Test && I.First == I.Last) ||
                        (I.Rule == Instruction::Compare && !B.L && !B.Bits))) {
    R.set(FlagsRegister, {}); // It is greater than null.
    return;
  }
  // Pointers to different objects are unequal, but their order is unknown.
  if (const Value Other = A.L == Buffer ? B : A;
      I.Rule == Instruction::Compare && (A.L == Buffer || B.L == Buffer) &&
      !Other.L && !Mem.blockAt(Other.Bits)) {
    R.set(FlagsRegister, {});
    R.label({reg::Flags, 1}, Unknown);
    return;
  }
  // The optimizer evaluates both operands of `pointer || !size`.
  if (I.Rule == Instruction::Or || I.Rule == Instruction::And ||
      I.Rule == Instruction::Test)
    for (const Value V : {A, B})
      if (!V.L && (V.Bits != 0) == (I.Rule == Instruction::Or))
        ZeroFlagKnownAt = I.end();
  Label Result = Unknown;
  if (I.First.Size == Word && I.Inputs.size() == 1 && A.L == Buffer &&
      (I.Rule == Instruction::Add || I.Rule == Instruction::Subtract))
    Result = Buffer;
  else if (I.First.Size == Word && I.Rule == Instruction::Add)
    Result = labelOfSum(A, B);
  const uint64_t KnownBytes =
      Result == Unknown && I.Lane ? knownBytesOf(I, R) : 0;
  const uint64_t LabelsOfA =
                     readInteger(R.Labels + I.First.Offset, I.First.Size),
                 LabelsOfB = readInteger(R.Labels + I.Last.Offset, I.Last.Size);
  // A division by an unknown number is assumed not to trap.
  if (I.Rule != Instruction::Divide)
    runStub(I);
  for (const Slice Output : I.Outputs) {
    R.label(Output, Result);
    for (uint64_t Rest = KnownBytes; Rest; Rest &= Rest - 1)
      R.Labels[Output.Offset + __builtin_ctzll(Rest)] = Known;
    R.set(clearedBy(Output), {});
  }
  R.label(I.FlagsChanged, Unknown);
  if ((I.Rule == Instruction::Compare || I.Rule == Instruction::Subtract) &&
      A.L != Buffer && B.L != Buffer && I.Inputs.size() == 1u + !!I.Last.Size)
    compareRanges(I, A.Bits, B.Bits, LabelsOfA, LabelsOfB);
}

} // namespace transver::hangs
