//===- Readable.h - The output as the user's own file -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// All transformations edit preprocessed tokens, and so need not know about
// macros and headers. The readable form is computed afterwards, by carrying the
// difference between their input and output back to the source files:
//
//   source           total += SIZE;  // bytes
//   preprocessed     if (...) reach_error();
//                    total += 16;
//   readable         if (...) reach_error(); /* the property */
//                    total += SIZE;  // bytes
//
// The preprocessor has too many features for this to be right by construction.
// The result is therefore preprocessed again, and is accepted only if it yields
// the same tokens and pragmas (translation validation; Pnueli et al., 1998).
//
// The model is Figure 4 of the TransVer paper.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_READABLE_READABLE_H
#define TRANSVER_OUTPUT_READABLE_READABLE_H

#include "output/readable/SourceRecord.h"
#include "support/source/TokenBuffer.h"
#include "clang/Frontend/CompilerInstance.h"
#include "llvm/Support/Error.h"

namespace transver {

struct ReadableOptions {
  /// The file from whose directory the includes must work.
  llvm::StringRef Path;
  /// The names of the woven properties, for comments; may be empty.
  std::string Properties;
  bool IsResidual; ///< The program comes from a reducer.
};

/// Returns the readable form of \p Preprocessed, which has line markers and was
/// printed from \p Input. \p Offsets is as in PrintOptions. Both are freed early, to save memory. Fails if the two
/// forms would differ in meaning.
llvm::Expected<std::string>
makeReadable(clang::CompilerInstance &CI, std::unique_ptr<TokenBuffer> Input,
             const SourceRecord &Record, const std::string &Preprocessed,
             std::vector<size_t> Offsets, const ReadableOptions &Options);

} // namespace transver

#endif
