//===- LineMarkerTest.cpp - Tests for the line-marker parser --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/LineMarker.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

TEST(LineMarker, ParsesFlags) {
  const auto Marker = parseLineMarker(R"(# 12 "a.h" 1 3)");
  ASSERT_TRUE(Marker);
  EXPECT_EQ(Marker->Line, 12u);
  EXPECT_EQ(Marker->file(), "a.h");
  EXPECT_TRUE(Marker->EntersFile && Marker->IsSystemHeader);
  EXPECT_FALSE(Marker->ReturnsToFile || Marker->IsExternC);
}

TEST(LineMarker, DigitsInTheFileNameAreNotFlags) {
  const auto Marker = parseLineMarker(R"(# 1 "a\" 1 2 3 4")");
  ASSERT_TRUE(Marker);
  EXPECT_EQ(Marker->file(), "a\" 1 2 3 4");
  EXPECT_FALSE(Marker->EntersFile || Marker->ReturnsToFile ||
               Marker->IsSystemHeader || Marker->IsExternC);
}

TEST(LineMarker, DecodesEscapes) {
  EXPECT_EQ(parseLineMarker(R"(# 1 "a\\b\t\303\2441\\")")->file(),
            "a\\b\t\303\2441\\");
}

TEST(LineMarker, AcceptsTheStandardForm) {
  EXPECT_EQ(parseLineMarker("  # line 7 \"a.c\"\r")->str(), "# 7 \"a.c\"");
  EXPECT_EQ(parseLineMarker("#line 7")->file(), "");
}

TEST(LineMarker, PrintsWhatItParsed) {
  for (const char *Line :
       {"# 7", R"(# 0 "")", R"(# 3 "a\\b" 2)", R"(# 3 "a.h" 1 3 4)"})
    EXPECT_EQ(parseLineMarker(Line)->str(), Line);
}

TEST(LineMarker, RejectsOtherLines) {
  for (const char *Line : {"", "#", "#pragma once", "#line", "x # 1 \"a\"",
                           "# 1 a.c", "# 1 \"open", R"(# 1 "open\")"})
    EXPECT_FALSE(parseLineMarker(Line)) << Line;
}

} // namespace
} // namespace transver
