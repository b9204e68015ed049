//===- Arguments.h - Writes to the program's arguments ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `argv[i]` points to a string if `i < argc`. Most programs start by relying on
// that, and the interval analysis (IntervalAnalysis.h) can assume it as long as
// the program does not change `argc`, store into `argv`, or overwrite a
// terminator. These conservative checks establish those conditions.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_ARGUMENTS_H
#define TRANSVER_ANALYSIS_VALUE_ARGUMENTS_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns true if \p Main, which has at least two parameters, never changes
/// argc, and uses argv only to read its elements or to call getopt().
bool onlyReadsArguments(const clang::FunctionDecl &Main);

/// Returns true if the program never stores a non-zero character into the
/// strings of argv, so that they stay terminated.
bool preservesArgumentStrings(clang::ASTContext &Unit);

} // namespace transver

#endif
