//===- Includes.h - The directives of the readable output -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The output is one file, often in another directory than the input. A header
// with changes is therefore copied into it, together with the headers that lead
// to it, and other includes get a path that works from the new place.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_READABLE_INCLUDES_H
#define TRANSVER_OUTPUT_READABLE_INCLUDES_H

#include "output/readable/Changes.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver {

/// Adds the changes of directives for an output file in \p Directory. Also
/// turns the flags `-D`, `-U` and `-include` into directives, so that the
/// output selects the instrumented code without them.
void changeDirectives(const clang::CompilerInstance &CI,
                      const SourceRecord &Record, llvm::StringRef Directory,
                      SourceChanges &Changes);

} // namespace transver

#endif
