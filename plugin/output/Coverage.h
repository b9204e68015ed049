//===- Coverage.h - Source coverage of instrumented programs ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `-fcoverage-mapping` attaches counters to regions of the compiled text and
// ignores line markers. With emit=object that text is the instrumented program,
// which does not exist on disk. The counts are still correct, since each
// original token executes as often as before. So before the module is
// optimized, each region is moved to where its original tokens were written.
//
//   woven    if (!(FITS(a + 1))) reach_error(); return a + 1;
//                  `-- copies --' `-- added -'  `- original -'
//
// Regions without original tokens are dropped, which removes the woven branches
// and helpers. A macro expansion counts as one unit at its use.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_COVERAGE_H
#define TRANSVER_OUTPUT_COVERAGE_H

#include "support/source/TokenBuffer.h"
#include "clang/Frontend/CompilerInstance.h"

namespace llvm {
class PassBuilder;
} // namespace llvm

namespace transver {

/// Records the original locations of the tokens, which are at Offsets in Text
/// (PrintOptions::Offsets), for remapCoverageRegions().
void recordTokenOrigins(clang::ASTContext &Context, const TokenBuffer &Tokens,
                        llvm::StringRef Text, llvm::ArrayRef<size_t> Offsets);

/// Applies the path options of CI to the recorded locations, if there are any.
void remapCoverageRegions(clang::CompilerInstance &CI);

/// Adds a pass that moves coverage regions to the recorded locations. Does
/// nothing if none were recorded.
void addCoveragePass(llvm::PassBuilder &Passes);

} // namespace transver

#endif
