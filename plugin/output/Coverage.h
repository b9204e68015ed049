//===- Coverage.h - Clang's coverage, of the user's text --------*- C++ -*-===//
//
// `-fcoverage-mapping` ties counters to regions of the text that is compiled,
// whatever its line markers say. With emit=object that is the woven text, which
// nobody has. The counters are right all the same, since each token of the
// program runs as often as it did. So the regions are moved, before the module
// is optimised: each to where the program's own tokens in it were written.
//
//   woven    if (!(FITS(a + 1))) reach_error(); return a + 1;
//                  `-- copies --' `-- ours --'  `--- own ---'
//
// A region without such a token goes, and with it the woven branches and
// helpers. A macro is one piece, at the place where it is used.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_COVERAGE_H
#define TRANSVER_OUTPUT_COVERAGE_H

#include "source/TokenBuffer.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Keeps for remapCoverageRegions() where the tokens of Text come from, which stand at
/// Offsets there (PrintOptions::Offsets).
void recordTokenOrigins(clang::ASTContext &Context, const TokenBuffer &Tokens,
                 llvm::StringRef Text, llvm::ArrayRef<size_t> Offsets);

/// Has CI, which is about to compile that text, count by what was noted, if anything was.
void remapCoverageRegions(clang::CompilerInstance &CI);

} // namespace transver

#endif
