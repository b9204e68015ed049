//===- Changes.h - The output as changes to the source files ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The source is a sequence of spans: runs of tokens, whole macro uses and pragmas. A
// span is kept if its tokens appear in the output unchanged and next to each
// other. Where the transformation has reordered such spans, a longest
// increasing subsequence is kept. Everything between two kept spans is a
// change.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_READABLE_CHANGES_H
#define TRANSVER_OUTPUT_READABLE_CHANGES_H

#include "output/readable/PrintedUnit.h"
#include "output/readable/SourceRecord.h"
#include "support/source/TokenBuffer.h"
#include "clang/Frontend/CompilerInstance.h"
#include <list>
#include <map>

namespace transver {

constexpr llvm::StringRef ByteOrderMark = "\xEF\xBB\xBF";

/// Replaces the bytes [Begin, End) of a file.
struct SourceChange {
  enum class Kind {
    Inline, ///< By the output tokens \c New, within a line.
    Lines,  ///< By whole lines of output tokens. Begin is the start of a line.
    LineNumber, ///< By nothing, but the line must keep its number and file
                ///< name.
    Comment,    ///< By nothing, but \c Text goes above the line.
    Text,       ///< By \c Text.
    Header      ///< By the file \c Header with its own changes.
  };
  Kind K;
  unsigned Begin, End;
  TokenRange New = {};
  std::string Text = {};
  clang::FileID Header = {};
};

struct SourceChanges {
  /// The changes of each file, in order.
  std::map<clang::FileID, std::list<SourceChange>> ByFile;
  /// Identifiers that a `#define` renames, because macros or headers use them.
  std::map<llvm::StringRef, llvm::StringRef> Renamings;
  /// For functions that a reducer has rebuilt: the source text that stands for
  /// the output tokens from the key up to \c End.
  struct MacroUse {
    llvm::StringRef Text;
    unsigned End;
  };
  llvm::DenseMap<unsigned, MacroUse> MacroUses;
  /// The comments above the statement that starts at the key.
  llvm::DenseMap<unsigned, std::vector<llvm::StringRef>> Comments;
  /// The offset in the main file after its introductory comment.
  unsigned Top = 0;
};

/// Computes the changes that turn the source of \p Input into \p Output, and
/// completes the indentation of the latter. \p Offsets is as in PrintOptions.
/// In a residual program, a function whose control flow has changed is laid out
/// anew.
SourceChanges findChanges(const TokenBuffer &Input, const SourceRecord &Record,
                          std::vector<size_t> Offsets, PrintedUnit &Output,
                          bool IsResidual);

/// Adds the changes of directives for an output file in \p Directory. Also
/// turns the flags `-D`, `-U` and `-include` into directives, so that the
/// output selects the instrumented code without them (Includes.cpp).
void changeDirectives(const clang::CompilerInstance &CI,
                      const SourceRecord &Record, llvm::StringRef Directory,
                      SourceChanges &Changes);

/// Returns the main file of \p PP with \p Changes applied (ApplyChanges.cpp).
/// Inserted statements without a comment of their own get \p Comment.
std::string applyChanges(clang::Preprocessor &PP, const SourceChanges &Changes,
                         const PrintedUnit &Output, llvm::StringRef Comment);

/// Returns the length of the white space and comments that end the first line
/// of \p Text, with the newline. Returns 0 if that line has anything else.
size_t lengthOfLineEnd(llvm::StringRef Text);

} // namespace transver

#endif
