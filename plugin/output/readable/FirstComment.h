//===- FirstComment.h - How to verify the output ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The reader of the output has the file, a stock CBMC and a shell. The first
// comment gives a command that runs as printed, and says what its answers mean.
//
// After an invalid access, CBMC continues with arbitrary values, which could pass
// for any violation. The command therefore ends such executions: CBMC 6 applies
// `--assert-to-assume` to its own checks, and not to assertions
// (test/standalone/invalid-access.test).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_READABLE_FIRSTCOMMENT_H
#define TRANSVER_OUTPUT_READABLE_FIRSTCOMMENT_H

#include "support/options/Options.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Where the verifier starts.
struct EntryPoint {
  std::string Function; ///< Empty for `main`.
  /// What it covers, as sentences. Empty if it runs the program.
  std::string Coverage;
};

/// Returns the output's path as a word for the shell.
std::string spellOutput(const Options &Opts);

/// Returns \p Text in a form that neither ends a comment nor starts one. The
/// shell reads the same words if \p Text is quoted for it.
std::string escapeForComment(std::string Text);

/// Returns the first comment for the output of \p Input, which \p CI has parsed.
/// \p IsCompetitionTask selects the convention that allocations succeed.
std::string writeFirstComment(const clang::CompilerInstance &CI,
                              const Options &Opts, llvm::StringRef Input,
                              const EntryPoint &Start, bool IsCompetitionTask);

} // namespace transver

#endif
