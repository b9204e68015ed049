//===- MachineIntTest.cpp - Tests for arithmetic with wrap-around ---------===//
// SPDX-License-Identifier: Apache-2.0
//
// Compares each operation, on all intervals of all types of up to four bits,
// with llvm::APInt on all of their values.
//
//===----------------------------------------------------------------------===//

#include "support/MachineInt.h"
#include "llvm/ADT/APSInt.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

using namespace clang;

struct SmallType {
  unsigned Width;
  bool IsSigned;

  MachineInt get() const { return {Width, IsSigned}; }
  /// Returns true if \p Actual allows for the mathematical result \p Exact.
  bool covers(const IntResult &Actual, int Exact) const {
    const int64_t Stored =
        llvm::APSInt(llvm::APInt(32, unsigned(Exact)).trunc(Width), !IsSigned)
            .getExtValue();
    return Actual.Values.Low <= Stored && Stored <= Actual.Values.High &&
           (Stored <= Exact || Actual.MayUnderflow) &&
           (Stored >= Exact || Actual.MayOverflow);
  }
};
constexpr SmallType SmallTypes[] = {{1, false}, {1, true},  {2, false},
                                    {2, true},  {3, false}, {3, true},
                                    {4, false}, {4, true}};

std::vector<WideInterval> subintervalsOf(WideInterval All) {
  std::vector<WideInterval> Parts;
  for (Wide Low = All.Low; Low <= All.High; ++Low)
    for (Wide High = Low; High <= All.High; ++High)
      Parts.push_back({Low, High});
  return Parts;
}

std::optional<int> computeExactly(BinaryOperatorKind Op, int L, int R,
                                  int Width) {
  if (((Op == BO_Div || Op == BO_Rem) && !R) ||
      ((Op == BO_Shl || Op == BO_Shr) && (R < 0 || R >= Width)))
    return std::nullopt;
  switch (Op) {
  case BO_Add:
    return L + R;
  case BO_Sub:
    return L - R;
  case BO_Mul:
    return L * R;
  case BO_Div:
    return L / R;
  case BO_Rem:
    return L % R;
  case BO_Shl:
    return L * (1 << R);
  case BO_Shr:
    return L >> R;
  case BO_And:
    return L & R;
  case BO_Or:
    return L | R;
  default:
    return L ^ R;
  }
}

TEST(MachineInt, OperationsCoverAllResults) {
  for (const auto Op : {BO_Add, BO_Sub, BO_Mul, BO_Div, BO_Rem, BO_Shl, BO_Shr,
                        BO_And, BO_Or, BO_Xor})
    for (const SmallType T : SmallTypes) {
      const auto Operands = subintervalsOf(T.get().range());
      for (const WideInterval L : Operands)
        for (const WideInterval R : Operands) {
          const IntResult Actual = T.get().apply(Op, L, R);
          for (int X = L.Low; X <= L.High; ++X)
            for (int Y = R.Low; Y <= R.High; ++Y)
              if (const auto Exact = computeExactly(Op, X, Y, T.Width);
                  Exact && !T.covers(Actual, *Exact))
                FAIL() << X << ", " << Y << ": operator " << Op << " in "
                       << T.Width << " bits";
        }
    }
}

TEST(MachineInt, ConversionsCoverAllResultsAndAreExactIfTheyFit) {
  for (const SmallType T : SmallTypes)
    for (const WideInterval From : subintervalsOf({-20, 20})) {
      const IntResult Actual = T.get().convert(From);
      ASSERT_EQ(Actual.isExact(), interval::leq(From, T.get().range()));
      for (int X = From.Low; X <= From.High; ++X)
        ASSERT_TRUE(T.covers(Actual, X)) << X;
    }
}

TEST(MachineInt, TellsAtWhichEndItWraps) {
  const IntResult Result = MachineInt(64, false).apply(BO_Sub, {0, 15}, {1, 1});
  EXPECT_TRUE(Result.MayUnderflow);
  EXPECT_FALSE(Result.MayOverflow);
}

TEST(MachineInt, LargestOperandsDoNotOverflowTheAnalysis) {
  const MachineInt T(64, false);
  const WideInterval Max = {T.range().High, T.range().High};
  EXPECT_TRUE(T.apply(BO_Mul, Max, Max).MayOverflow);
  EXPECT_TRUE(T.apply(BO_Shl, Max, {63, 63}).MayOverflow);
  EXPECT_TRUE(T.apply(BO_Div, Max, {1, 1}).Values.Low == Max.Low);
}

TEST(MachineInt, NothingIsKnownOfWiderTypes) {
  EXPECT_FALSE(MachineInt(128, false).convert({-1, -1}).isExact());
}

} // namespace
} // namespace transver
