//===- ApplyChanges.h - Printing source files with their changes -*- C++
// SPDX-License-Identifier: Apache-2.0
//-*-===//
//
// Clang's Rewriter is not used, because the layout of a change depends on the
// text that has been printed before it. libFormat is not used, because a change
// is rarely a balanced piece of code and its neighbors must stay as they are.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_READABLE_APPLYCHANGES_H
#define TRANSVER_OUTPUT_READABLE_APPLYCHANGES_H

#include "output/readable/Changes.h"

namespace transver {

/// Returns the main file of \p PP with \p Changes applied. Inserted statements
/// without a comment of their own get \p Comment.
std::string applyChanges(clang::Preprocessor &PP, const SourceChanges &Changes,
                         const PrintedUnit &Output, llvm::StringRef Comment);

} // namespace transver

#endif
