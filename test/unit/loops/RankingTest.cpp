//===- RankingTest.cpp - Tests of the search for ranking functions --------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Ranking.h"
#include <gtest/gtest.h>

namespace transver::loops {
namespace {

using Order = std::vector<size_t>;

struct RankingTest : testing::Test {
  std::optional<Order> find(llvm::ArrayRef<Measure> Candidates) {
    std::vector<Ref> Conditions = {less(number(0), X)};
    return findRanking(S, Conditions, Candidates);
  }
  static inline Solver S{/*MaxWork=*/2000000};
  const Ref X = symbol(0, 255), Y = symbol(0, 255), Branch = flag();
};

TEST_F(RankingTest, FindsTheOrderWhicheverBranchTheFirstModelTakes) {
  for (const Ref Resets : {Branch, negate(Branch)})
    EXPECT_EQ(find({{Y, choice(Resets, number(255), add(Y, -1))},
                    {X, choice(Resets, add(X, -1), X)}}),
              Order({1, 0}));
}

TEST_F(RankingTest, RejectsMeasuresThatResetEachOther) {
  EXPECT_FALSE(find({{X, choice(Branch, add(X, -1), number(255))},
                     {Y, choice(Branch, number(255), add(Y, -1))}}));
}

TEST_F(RankingTest, RejectsAMeasureWithoutALowerBound) {
  const Ref Offset = symbol(-Unbounded, Unbounded);
  EXPECT_FALSE(find({{Offset, add(Offset, -1)}}));
}

} // namespace
} // namespace transver::loops
