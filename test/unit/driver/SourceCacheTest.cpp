//===- SourceCacheTest.cpp - Tests for source columns ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/SourceCache.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

TEST(SourceColumn, FollowsAMacroThatShrinks) {
  EXPECT_EQ(findSourceColumn("a/b + LIMIT + c/d", 12, "+ 5 + c", "/d"), 16u);
}

TEST(SourceColumn, FollowsAMacroThatGrows) {
  EXPECT_EQ(findSourceColumn("f(NULL, a/b, c/d)", 17, "*)0), a", "/b, c"), 10u);
}

TEST(SourceColumn, PrefersTheNearestOfEqualMatches) {
  EXPECT_EQ(findSourceColumn("a/a/a/a", 4, "a", "/a"), 4u);
}

TEST(SourceColumn, StaysWithinTheLineWithoutAMatch) {
  EXPECT_EQ(findSourceColumn("  RATIO;", 30, "a", "/b"), 3u);
}

TEST(SourceCache, MissingFileHasEmptyLines) {
  EXPECT_EQ(SourceCache().line("", 2), "");
}

} // namespace
} // namespace transver
