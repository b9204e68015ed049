//===- IntervalTest.cpp - Tests for interval arithmetic -------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Each operation is compared with the evaluation of all operand values. The
// operands are 8-bit values, signed or unsigned, that is, -128 to 255. The ends
// of the tested intervals are the values near which the operations change
// behavior: zero, the limits of the types, and the largest shift amount.
//
//===----------------------------------------------------------------------===//

#include "analysis/value/Widening.h"
#include "support/Fits.h"
#include "support/IntervalArithmetic.h"
#include "gtest/gtest.h"
#include <climits>

namespace transver {
namespace {

struct IntRange {
  int Low = INT_MAX, High = INT_MIN;
  bool empty() const { return Low > High; }
  void add(IntRange O) {
    Low = O.Low < Low ? O.Low : Low;
    High = O.High > High ? O.High : High;
  }
  bool operator==(IntRange O) const { return Low == O.Low && High == O.High; }
};

std::ostream &operator<<(std::ostream &OS, IntRange R) {
  return OS << '[' << R.Low << ", " << R.High << ']';
}

constexpr int Ends[] = {-128, -127, -7, -2, -1, 0, 1, 2, 7, 8, 127, 128, 255};
constexpr unsigned NumEnds = std::size(Ends);
constexpr int Undefined = INT_MIN;

// Conversions from and to the two interval types.
AbstractValue toWide(IntRange R) { return {R.Low, R.High}; }
Interval toAPInt(IntRange R) {
  return {llvm::APInt(Interval::IntervalBits, R.Low, /*isSigned=*/true),
          llvm::APInt(Interval::IntervalBits, R.High, /*isSigned=*/true)};
}
IntRange toRange(const AbstractValue &V) { return {int(V.Low), int(V.High)}; }
IntRange toRange(const Interval &V) {
  return {int(V.Low.getSExtValue()), int(V.High.getSExtValue())};
}
/// An unsupported operation gives the empty range.
template <typename I> IntRange toRange(const std::optional<I> &V) {
  return V ? toRange(*V) : IntRange();
}

/// The exact range of an operation's results for each pair of tested intervals.
class ExactResults {
public:
  /// Evaluates \p Concrete for all pairs of values. The ends divide the values
  /// into cells: each end is one, and so is each gap between two ends.
  explicit ExactResults(int (*Concrete)(int, int)) {
    for (int L = Ends[0]; L <= Ends[NumEnds - 1]; ++L) {
      IntRange *Row = Cells[cellOf(L)];
      for (int R = Ends[0]; R <= Ends[NumEnds - 1]; ++R)
        if (const int Value = Concrete(L, R); Value != Undefined)
          Row[cellOf(R)].add({Value, Value});
    }
  }

  IntRange get(IntRange L, IntRange R) const {
    IntRange Result;
    const unsigned First = cellOf(R.Low), Last = cellOf(R.High);
    for (unsigned I = cellOf(L.Low), End = cellOf(L.High); I <= End; ++I)
      for (unsigned J = First; J <= Last; ++J)
        Result.add(Cells[I][J]);
    return Result;
  }

private:
  static unsigned cellOf(int Value) {
    unsigned I = 0;
    while (Ends[I] < Value)
      ++I;
    return 2 * I - (Ends[I] != Value);
  }

  IntRange Cells[2 * NumEnds - 1][2 * NumEnds - 1];
};

std::vector<IntRange> testedIntervals() {
  std::vector<IntRange> All;
  for (int Low : Ends)
    for (int High : Ends)
      if (Low <= High)
        All.push_back({Low, High});
  return All;
}

enum class Precision { Exact, Sound };

/// Checks that \p Abstract covers all results of \p Concrete, gives a result
/// exactly if \p IsSupported holds, and gives the same result for both bound
/// types.
template <typename Operation>
void check(
    Operation Abstract, int (*Concrete)(int, int), Precision Expected,
    bool (*IsSupported)(IntRange, IntRange) = [](IntRange, IntRange) {
      return true;
    }) {
  const ExactResults Results(Concrete);
  const std::vector<IntRange> Intervals = testedIntervals();
  for (const IntRange L : Intervals)
    for (const IntRange R : Intervals) {
      const IntRange Actual = toRange(Abstract(toWide(L), toWide(R)));
      ASSERT_EQ(Actual, toRange(Abstract(toAPInt(L), toAPInt(R))))
          << L << ' ' << R;
      ASSERT_EQ(!Actual.empty(), IsSupported(L, R)) << L << ' ' << R;
      if (Actual.empty())
        continue;
      IntRange Wanted = Results.get(L, R);
      if (Expected == Precision::Sound)
        Wanted.add(Actual);
      ASSERT_EQ(Actual, Wanted) << L << ' ' << R;
    }
}

#define OPERATION(CALL)                                                        \
  [](const auto &L, const auto &R) { return interval::CALL; }
#define CONCRETE(VALUE) [](int L, int R) { return VALUE; }

bool areNonNegative(IntRange L, IntRange R) { return L.Low >= 0 && R.Low >= 0; }
bool isByteShift(IntRange L, IntRange R) {
  return areNonNegative(L, R) && R.High < 8;
}

TEST(Interval, Add) {
  check(OPERATION(add(L, R)), CONCRETE(L + R), Precision::Exact);
}

TEST(Interval, Sub) {
  check(OPERATION(sub(L, R)), CONCRETE(L - R), Precision::Exact);
}

TEST(Interval, Mul) {
  check(OPERATION(mul(L, R)), CONCRETE(L * R), Precision::Exact);
}

TEST(Interval, Div) {
  check(OPERATION(div(L, R)), CONCRETE(R ? L / R : Undefined), Precision::Exact,
        [](IntRange, IntRange R) { return R.Low > 0 || R.High < 0; });
}

TEST(Interval, Rem) {
  check(OPERATION(rem(L, R)), CONCRETE(R ? L % R : Undefined), Precision::Sound,
        [](IntRange, IntRange R) { return R.Low != 0 || R.High != 0; });
}

TEST(Interval, Shl) {
  check(OPERATION(shl(L, R, 8)),
        CONCRETE(L >= 0 && R >= 0 && R < 8 ? L << R : Undefined),
        Precision::Exact, isByteShift);
}

TEST(Interval, Shr) {
  check(OPERATION(shr(L, R, 8)), CONCRETE(R >= 0 && R < 8 ? L >> R : Undefined),
        Precision::Exact,
        [](IntRange, IntRange R) { return isByteShift(R, R); });
}

TEST(Interval, And) {
  check(OPERATION(bitAnd(L, R)), CONCRETE(L & R), Precision::Sound,
        [](IntRange L, IntRange R) { return L.Low >= 0 || R.Low >= 0; });
}

TEST(Interval, Or) {
  check(OPERATION(bitOr(L, R)), CONCRETE(L | R), Precision::Sound,
        areNonNegative);
}

TEST(Interval, Xor) {
  check(OPERATION(bitXor(L, R)), CONCRETE(L ^ R), Precision::Sound,
        areNonNegative);
}

TEST(Interval, InexactOperationsAreStillUseful) {
  const AbstractValue Digit = {0, 9}, Byte = {0, 255}, Signed = {-128, 127};
  EXPECT_EQ(toRange(interval::rem(Signed, Digit)), (IntRange{-8, 8}));
  EXPECT_EQ(toRange(interval::rem(Digit, Byte)), (IntRange{0, 9}));
  EXPECT_EQ(toRange(interval::bitAnd(Signed, Digit)), (IntRange{0, 9}));
  EXPECT_EQ(toRange(interval::bitOr(Digit, {4, 4})), (IntRange{4, 15}));
  EXPECT_EQ(toRange(interval::bitXor(Digit, Digit)), (IntRange{0, 15}));
}

TEST(Interval, JoinIsTheLeastUpperBound) {
  const std::vector<IntRange> Intervals = testedIntervals();
  for (const IntRange A : Intervals)
    for (const IntRange B : Intervals) {
      IntRange Hull = A;
      Hull.add(B);
      ASSERT_EQ(toRange(toWide(A).join(toWide(B))), Hull);
      ASSERT_EQ(toRange(interval::join(toAPInt(A), toAPInt(B))), Hull);
      ASSERT_EQ(toWide(A).leq(toWide(B)), Hull == B);
      ASSERT_EQ(interval::leq(toAPInt(A), toAPInt(B)), Hull == B);
    }
}

TEST(Interval, RestrictionIntersectsAndIsNeverEmpty) {
  const std::vector<IntRange> Intervals = testedIntervals();
  for (const IntRange A : Intervals)
    for (const IntRange B : Intervals) {
      AbstractValue Value = toWide(A);
      Value.restrictTo(B.Low, B.High);
      ASSERT_TRUE(interval::isValid(Value) && Value.leq(toWide(B)));
      const IntRange Common = {std::max(A.Low, B.Low),
                               std::min(A.High, B.High)};
      ASSERT_TRUE(Common.empty() || toRange(Value) == Common) << A << ' ' << B;
    }
}

TEST(Interval, JoinWithNullKeepsFactsAboutThePointee) {
  const AbstractValue Null = {0, 0},
                      Literal = {1, AnyValue.High, /*Capacity=*/8,
                                 /*IsString=*/true},
                      Buffer = {1, AnyValue.High, /*Capacity=*/4};
  EXPECT_TRUE((Null.join(Literal) == AbstractValue{0, AnyValue.High, 8, true}));
  EXPECT_TRUE(Literal.join(Buffer) == Buffer);
}

TEST(Interval, WideningMovesUnstableBoundsToThresholds) {
  const WideningThresholds Thresholds(std::vector<Wide>{50});
  const auto Widen = [&](AbstractValue Previous, AbstractValue Next) {
    Thresholds.widen(Previous, Next, /*Type=*/{-100, 100});
    return toRange(Next);
  };
  EXPECT_EQ(Widen({5, 6}, {5, 7}), (IntRange{5, 49}));
  EXPECT_EQ(Widen({5, 6}, {-2, 6}), (IntRange{-49, 6}));
  EXPECT_EQ(Widen({5, 6}, {-50, 50}), (IntRange{-50, 50}));
  EXPECT_EQ(Widen({5, 6}, {-52, 52}), (IntRange{-100, 100}));
}

} // namespace
} // namespace transver
