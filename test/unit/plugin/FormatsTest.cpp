//===- FormatsTest.cpp - Tests for the parsers of format strings ----------===//
// SPDX-License-Identifier: Apache-2.0
//
// The plugin's parser must give exactly the results in the tables. The parser
// of the precondition engine must give the same result or reject the format.
//
//===----------------------------------------------------------------------===//

#include "support/Formats.h"
#include "engines/precond/exec/FormatScanner.h"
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
  bool IsSupportedByPrecond;
} PrintfCases[] = {
    {"no conversion", false, true},
    {"%%n", false, true},
    {"%dn %-08.3lld %*.*s %zu %Lf %c %p", false, true},
    {"%'d", false, false},
    {"%m", false, false},
    {"%ls", false, false},
    {"%2$d %1$s", false, false},
    {"%llf", false, false},
    {"%n", true, false},
    {"%%%n", true, false},
    {"%d%hhn", true, false},
    {"%1$n", true, false},
    {"%-5ln", true, false},
    // Extensions of glibc that write.
    {"%Zn", true, false},
    {"%In", true, false},
    {"%w32n", true, false},
    {"%wf32n", true, false},
    // Unrecognized and incomplete conversions.
    {"%y", true, false},
    {"%{public}s", true, false},
    {"100%", true, false},
};

const struct {
  const char *Format;
  std::optional<Sizes> Written;
  bool IsSupportedByPrecond;
} ScanfCases[] = {
    {"no conversion", Sizes{}, true},
    {"%hhd %hu %x %ld %llo", Sizes{1, 2, 4, 8, 8}, true},
    {"%jd %zu %zd %td", Sizes{8, 8, 8, 8}, true},
    {"%f %lg", Sizes{4, 8}, true},
    {"%%d %*d %*s %c", Sizes{1}, true},
    {"%Lf", Sizes{16}, false},
    {"%Ld", Sizes{8}, false},
    {"%llf", Sizes{0}, false},
    {"%1c %2c %lc", Sizes{1, 0, 0}, false},
    {"%9s %p", Sizes{0, 0}, false},
    {"%[%d] %[^]%d] %hd", Sizes{0, 0, 2}, false},
    {"%*[%d]", Sizes{}, false},
    {"%*m[%d]", std::nullopt, false},
    {"%d%n", std::nullopt, false},
    {"%2$d %1$d", std::nullopt, false},
    {"%ms", std::nullopt, false},
    {"%as", std::nullopt, false},
    {"%Zd", std::nullopt, false},
    {"%[a", std::nullopt, false},
    {"%d%", std::nullopt, false},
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

TEST(Formats, PrecondRejectsPrintfFormatsThatMayWrite) {
  for (const auto &Case : PrintfCases) {
    bool IsSupported = true;
    for (llvm::StringRef Rest = Case.Format; Rest.contains('%');) {
      Rest = Rest.split('%').second;
      if (!Rest.consume_front("%"))
        IsSupported &= precond::Conversion::take(Rest).isSupportedByPrintf();
    }
    EXPECT_EQ(IsSupported, Case.IsSupportedByPrecond) << Case.Format;
    EXPECT_FALSE(IsSupported && Case.MayWrite) << Case.Format;
  }
}

TEST(Formats, PrecondAgreesOnScanfArgumentSizes) {
  for (const auto &Case : ScanfCases)
    EXPECT_EQ(precond::getScanfArgumentSizes(Case.Format, /*PointerBits=*/64),
              Case.IsSupportedByPrecond ? Case.Written : std::nullopt)
        << Case.Format;
}

} // namespace
} // namespace transver
