//===- LexicographicOrderTest.cpp - Tests for the ranking search ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/LexicographicOrder.h"
#include "gtest/gtest.h"
#include <algorithm>
#include <random>

namespace transver {
namespace {

/// For each iteration, the possible changes of each candidate.
using ChangeTable = std::vector<std::vector<unsigned>>;

std::optional<std::vector<size_t>> orderFor(const ChangeTable &Table) {
  return findLexicographicOrder(
      Table[0].size(), Table.size(),
      [&](size_t C, size_t I) { return Table[I][C]; });
}

/// Returns true if \p Order decreases however the remaining changes turn out.
bool alwaysDecreases(const std::vector<size_t> &Order,
                     const std::vector<unsigned> &Changes, size_t From = 0) {
  if (From == Order.size())
    return false;
  const unsigned Change = Changes[Order[From]];
  return !(Change & MeasureIncreases) &&
         (!(Change & MeasureStays) ||
          alwaysDecreases(Order, Changes, From + 1));
}

TEST(LexicographicOrder, PutsTheOuterCounterFirst) {
  EXPECT_EQ(orderFor({{MeasureDecreases, MeasureStays},
                      {MeasureIncreases, MeasureDecreases}}),
            (std::vector<size_t>{1, 0}));
}

TEST(LexicographicOrder, FindsAnOrderExactlyIfThereIsOne) {
  std::mt19937 Random(1);
  unsigned Found = 0;
  for (unsigned Round = 0; Round < 5000; ++Round) {
    ChangeTable Table(1 + Random() % 4, std::vector<unsigned>(4));
    for (auto &Changes : Table)
      for (unsigned &Change : Changes)
        Change = 1 + Random() % (Random() % 2 ? 3 : 7);
    const auto Ranks = [&](const std::vector<size_t> &Order) {
      return std::all_of(Table.begin(), Table.end(), [&](const auto &Changes) {
        return alwaysDecreases(Order, Changes);
      });
    };
    bool Exists = false;
    std::vector<size_t> Each = {0, 1, 2, 3};
    do
      Exists |= Ranks(Each);
    while (std::next_permutation(Each.begin(), Each.end()));
    const auto Order = orderFor(Table);
    ASSERT_EQ(Order.has_value(), Exists) << "round " << Round;
    ASSERT_TRUE(!Order || Ranks(*Order)) << "round " << Round;
    Found += Exists;
  }
  EXPECT_GT(Found, 1000u);
  EXPECT_LT(Found, 4500u);
}

} // namespace
} // namespace transver
