//===- ComplementTest.cpp - Tests for negating conditions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/code/Complement.h"
#include "gtest/gtest.h"

using namespace transver;

static std::string opposite(const char *Text, bool IsOrdered = false) {
  return c::complement(Text, IsOrdered).str();
}

TEST(Complement, AppliesDeMorgan) {
  EXPECT_EQ(opposite("!s || (a != b || f(x || y))"),
            "s && a == b && !f(x || y)");
  EXPECT_EQ(opposite("!s || (t && (p->a != b || !c))"),
            "s && (!t || (p->a == b && c))");
  EXPECT_EQ(opposite("!s || (0)"), "s");
  EXPECT_EQ(opposite("a || !(b || c)"), "!a && (b || c)");
}

TEST(Complement, KeepsTheMeaningOfNaN) {
  EXPECT_EQ(opposite("a < b"), "!(a < b)");
  EXPECT_EQ(opposite("a < b >> 1", true), "a >= b >> 1");
}

TEST(Complement, RespectsPrecedence) {
  for (const std::string Text :
       {"a & b == c", "a ? b : c || d", "a = b != c", "a, !b", "!a + b",
        "a-->b", "sizeof(int *)&b == c"})
    EXPECT_EQ(opposite(Text.c_str(), true), "!(" + Text + ")");
  EXPECT_EQ(opposite("*(char *)&a != *(char *)&b"),
            "*(char *)&a == *(char *)&b");
  EXPECT_EQ(opposite("!(a = b)"), "(a = b)");
}

TEST(Complement, SkipsLiterals) {
  EXPECT_EQ(opposite("'(' != *\"\\\" || @0\""), "'(' == *\"\\\" || @0\"");
}
