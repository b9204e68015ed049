//===- ImplicationsTest.cpp - Tests of passes/slice/Implications.h ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/slice/Implications.h"
#include "gtest/gtest.h"

using transver::slice::Implications;

TEST(Implications, ConjunctionNeedsBothPremises) {
  Implications Rules;
  const auto A = Rules.create(), B = Rules.create(), Both = Rules.both(A, B);
  Rules.add(Implications::Always, A);
  EXPECT_FALSE(Rules.solve(0).test(Both));
  Rules.add(A, B, Implications::Counted);
  EXPECT_TRUE(Rules.solve(0).test(Both));
}

TEST(Implications, LimitAppliesToTheShortestDerivation) {
  Implications Rules;
  const auto A = Rules.create(), B = Rules.create();
  Rules.add(Implications::Always, A, Implications::Counted);
  Rules.add(A, B, Implications::Limited);
  EXPECT_FALSE(Rules.solve(0).test(B));
  EXPECT_TRUE(Rules.solve(1).test(B));
  Rules.add(Implications::Always, A);
  EXPECT_TRUE(Rules.solve(0).test(B));
}
