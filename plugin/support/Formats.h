//===- Formats.h - printf and scanf format strings --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The plugin's only parser of format strings, a wrapper of Clang's
// FormatString.h.
//
// Clang accepts the extensions of several C libraries but not all of glibc's:
// it rejects `%Zn`, and it reads `%wf32n` as `%wf` followed by text, although
// glibc writes through an argument for both. The wrapper therefore recognizes
// only ISO C, POSIX and a few common extensions, and clients must assume that
// a format with any other conversion may write.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_FORMATS_H
#define TRANSVER_SUPPORT_FORMATS_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/FormatString.h"
#include <optional>
#include <vector>

namespace transver {

/// Receives a conversion specification and its spelling, a substring of the
/// format. Returns false to stop parsing.
template <class Specifier>
using SpecifierCallback =
    llvm::function_ref<bool(const Specifier &, llvm::StringRef Spelling)>;

/// Calls \p Visit for each conversion of \p Format before its first null
/// character, including `%%`. Returns false if a conversion is not recognized
/// or \p Visit returns false.
bool parsePrintfFormat(
    llvm::StringRef Format, const clang::ASTContext &Context,
    SpecifierCallback<clang::analyze_printf::PrintfSpecifier> Visit);

/// Like parsePrintfFormat(), for a format of scanf().
bool parseScanfFormat(
    llvm::StringRef Format, const clang::ASTContext &Context,
    SpecifierCallback<clang::analyze_scanf::ScanfSpecifier> Visit);

/// Returns true if printf() may write through an argument, that is, if
/// \p Format has a `%n` or an unrecognized conversion.
bool printfMayWrite(llvm::StringRef Format, const clang::ASTContext &Context);

/// Returns true unless \p Call calls a variadic function whose last named
/// argument is a literal printf() format that does not write.
bool printfMayWrite(const clang::CallExpr &Call);

/// Returns true if \p Call, a direct call of a library function that produces
/// output, may write through an argument. This includes the arguments in the
/// `va_list` of vprintf().
bool outputMayWrite(const clang::CallExpr &Call);

/// Whether a printf-like call may write through `%n`: either a string literal
/// contains that conversion, or some format is not a literal and some variadic
/// call passes a pointer to a writable integer.
bool mayUsePercentN(const clang::ASTContext &Context);

/// How well the variadic arguments of a call match its format, from best to worst.
enum class FormatMatch {
  Matches,
  InvalidNumber, ///< A number may be read from where none was passed.
  InvalidPointer ///< A conversion may dereference something that is not its pointer.
};

/// Compares the arguments of \p Call, a direct call of a library function, with
/// its printf() format. Integers that are passed in the same way are
/// interchangeable. A format that is not understood gives the worst result, and
/// a function without a format gives the best.
FormatMatch checkFormatArguments(const clang::CallExpr &Call);

} // namespace transver

#endif
