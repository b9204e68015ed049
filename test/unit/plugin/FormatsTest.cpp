//===- FormatsTest.cpp - Tests for the parsers of format strings ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Formats.h"
#include "clang/Frontend/ASTUnit.h"
#include "clang/Tooling/Tooling.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

const clang::ASTContext &getLinux64Context() {
  static const std::unique_ptr<clang::ASTUnit> Unit =
      clang::tooling::buildASTFromCodeWithArgs(
          "", {"--target=x86_64-linux-gnu", "-std=gnu17"}, "empty.c");
  return Unit->getASTContext();
}

const struct {
  const char *Format;
  bool MayWrite;
} PrintfCases[] = {
    {"no conversion", false},
    {"%%n", false},
    {"%dn %-08.3lld %*.*s %zu %Lf %c %p", false},
    {"%'d", false},
    {"%m", false},
    {"%ls", false},
    {"%2$d %1$s", false},
    {"%llf", false},
    {"%n", true},
    {"%%%n", true},
    {"%d%hhn", true},
    {"%1$n", true},
    {"%-5ln", true},
    // Extensions of glibc that write.
    {"%Zn", true},
    {"%In", true},
    {"%w32n", true},
    {"%wf32n", true},
    // Unrecognized and incomplete conversions.
    {"%y", true},
    {"%{public}s", true},
    {"100%", true},
};

TEST(Formats, PrintfMayWrite) {
  for (const auto &Case : PrintfCases)
    EXPECT_EQ(printfMayWrite(Case.Format, getLinux64Context()), Case.MayWrite)
        << Case.Format;
}

TEST(Formats, FormatEndsAtNullCharacter) {
  EXPECT_FALSE(
      printfMayWrite(llvm::StringRef("a\0%n", 4), getLinux64Context()));
}

} // namespace
} // namespace transver
