//===- RegexTest.cpp - Tests for the regular expressions of automata ------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Regex.h"
#include "llvm/Support/Regex.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

bool matches(llvm::StringRef JavaRegex, llvm::StringRef Text) {
  return llvm::Regex(posixRegex(JavaRegex)).match(Text);
}

TEST(Regex, AlternativesMatchTheWholeString) {
  EXPECT_TRUE(matches("lock|unlock", "unlock"));
  EXPECT_FALSE(matches("lock|unlock", "locked"));
  EXPECT_FALSE(matches("lock|unlock", "try_unlock"));
}

TEST(Regex, TranslatesJavaCharacterClasses) {
  EXPECT_TRUE(matches(R"(\w+\s\d)", "a_b 7"));
  EXPECT_FALSE(matches(R"(\d)", "d"));
}

TEST(Regex, ReportsUnbalancedParentheses) {
  EXPECT_EQ(checkRegex("(a)"), "");
  EXPECT_NE(checkRegex("(a"), "");
}

} // namespace
} // namespace transver
