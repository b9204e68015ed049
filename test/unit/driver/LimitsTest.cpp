//===- LimitsTest.cpp - Tests for parsing time and size limits ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Limits.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

TEST(Limits, ParsesDurations) {
  double Seconds = 0;
  ASSERT_TRUE(parseSeconds("5m", Seconds));
  EXPECT_EQ(Seconds, 300);
  EXPECT_FALSE(parseSeconds("-1s", Seconds));
  EXPECT_FALSE(parseSeconds("soon", Seconds));
}

TEST(Limits, ParsesSizes) {
  uint64_t Bytes = 0;
  ASSERT_TRUE(parseBytes("2G", Bytes));
  EXPECT_EQ(Bytes, uint64_t(2) << 30);
  EXPECT_FALSE(parseBytes("much", Bytes));
}

} // namespace
} // namespace transver
