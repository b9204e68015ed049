//===- FormatsTest.cpp - Tests for the parsers of format strings ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Formats.h"
#include "clang/Frontend/ASTUnit.h"
#include "clang/Tooling/Tooling.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

using Sizes = std::vector<uint64_t>;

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

const struct {
  const char *Format;
  std::optional<Sizes> Written;
} ScanfCases[] = {
    {"no conversion", Sizes{}},
    {"%hhd %hu %x %ld %llo", Sizes{1, 2, 4, 8, 8}},
    {"%jd %zu %zd %td", Sizes{8, 8, 8, 8}},
    {"%f %lg", Sizes{4, 8}},
    {"%%d %*d %*s %c", Sizes{1}},
    {"%Lf", Sizes{16}},
    {"%Ld", Sizes{8}},
    {"%llf", Sizes{0}},
    {"%1c %2c %lc", Sizes{1, 0, 0}},
    {"%9s %p", Sizes{0, 0}},
    {"%[%d] %[^]%d] %hd", Sizes{0, 0, 2}},
    {"%*[%d]", Sizes{}},
    {"%*m[%d]", std::nullopt},
    {"%d%n", std::nullopt},
    {"%2$d %1$d", std::nullopt},
    {"%ms", std::nullopt},
    {"%as", std::nullopt},
    {"%Zd", std::nullopt},
    {"%[a", std::nullopt},
    {"%d%", std::nullopt},
};

TEST(Formats, PrintfMayWrite) {
  for (const auto &Case : PrintfCases)
    EXPECT_EQ(printfMayWrite(Case.Format, getLinux64Context()), Case.MayWrite)
        << Case.Format;
}

TEST(Formats, ScanfArgumentSizes) {
  for (const auto &Case : ScanfCases)
    EXPECT_EQ(getScanfArgumentSizes(Case.Format, getLinux64Context()),
              Case.Written)
        << Case.Format;
}

TEST(Formats, FormatEndsAtNullCharacter) {
  EXPECT_FALSE(
      printfMayWrite(llvm::StringRef("a\0%n", 4), getLinux64Context()));
}

} // namespace
} // namespace transver
