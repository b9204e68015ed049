//===- FormatScanner.h - printf and scanf conversions -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// This program does not link Clang, so it cannot use plugin/support/Formats.h.
// It supports a subset of the ISO C conversions. The unit tests check both
// parsers against one table of formats.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_EXEC_FORMATSCANNER_H
#define TRANSVER_ENGINES_PRECOND_EXEC_FORMATSCANNER_H

#include "llvm/ADT/StringRef.h"
#include <optional>
#include <vector>

namespace transver::precond {

/// A conversion specification of printf() or scanf().
struct Conversion {
  /// The parts of the specification that precede the conversion letter.
  /// Precision includes its leading dot, and Size is the length modifier.
  llvm::StringRef Flags, Width, Precision, Size;
  /// The conversion letter, or '?' if the format ends before it.
  char Letter;

  /// Parses a conversion specification at the front of \p Rest, which starts
  /// just after the `%`, and removes the parsed text from \p Rest.
  static Conversion take(llvm::StringRef &Rest) {
    const auto Take = [&](llvm::StringRef Letters) {
      const llvm::StringRef Taken =
          Rest.take_front(Rest.find_first_not_of(Letters));
      Rest = Rest.substr(Taken.size());
      return Taken;
    };
    Conversion C = {Take("-+ #0"), Take("*0123456789"), Take(".*0123456789"),
                    Take("hlLjzt"), Rest.empty() ? '?' : Rest[0]};
    Rest = Rest.substr(1);
    return C;
  }

  bool isOf(llvm::StringRef Letters) const { return Letters.contains(Letter); }

  /// Returns true if ISO C defines the length modifier for the letter.
  bool hasValidSize() const {
    if (isOf("diuoxX"))
      return Size == "hh" || Size == "ll" || (Size.size() <= 1 && Size != "L");
    return Size.empty() || (Size == "l" && isOf("csaAeEfFgG")) ||
           (Size == "L" && isOf("aAeEfFgG"));
  }

  /// Returns true if the engine supports this conversion of printf(). No
  /// supported conversion writes through its argument.
  bool isSupportedByPrintf() const {
    return hasValidSize() &&
           (isOf("diuoxXpgGeEaAfF") || (isOf("cs") && Size.empty()));
  }

  /// Returns the width of the integer type that the length modifier selects.
  unsigned bits(unsigned PointerBits) const {
    return Size == "hh"                  ? 8
           : Size == "h"                 ? 16
           : Size.empty()                ? 32
           : Size == "ll" || Size == "j" ? 64
                                         : PointerBits;
  }
};

/// Returns the number of bytes that scanf() writes through each argument after
/// \p Format, or std::nullopt if a conversion is unsupported.
inline std::optional<std::vector<uint64_t>>
getScanfArgumentSizes(llvm::StringRef Format, unsigned PointerBits) {
  std::vector<uint64_t> Sizes;
  while (Format.contains('%')) {
    Format = Format.split('%').second;
    const Conversion C = Conversion::take(Format);
    if (!C.hasValidSize())
      return std::nullopt;
    if (C.Letter == '%' ||
        (C.Width.take_front(1) == "*" && C.isOf("diuoxXeEfFgGcsp")))
      continue;
    if (C.isOf("diuoxX"))
      Sizes.push_back(C.bits(PointerBits) / 8);
    else if (C.isOf("feg") && C.Size != "L")
      Sizes.push_back(C.Size.empty() ? 4 : 8);
    else if (C.Letter == 'c' && C.Size.empty() && C.Width.empty())
      Sizes.push_back(1);
    else
      return std::nullopt;
  }
  return Sizes;
}

} // namespace transver::precond

#endif
