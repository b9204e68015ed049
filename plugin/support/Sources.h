//===- Sources.h - Classifies where a program reads from --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Input supplied by the user is finite and bounded by `--input-size`. But a
// program may also read files that it wrote itself, which have any size, or a
// device, command or pipe, which may never end.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCES_H
#define TRANSVER_SUPPORT_SOURCES_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"

namespace transver {

/// The kinds of data that a program may read: only the user's bounded input,
/// also files that it wrote itself, or also sources that may never end.
enum class Sources { Input, OwnFiles, Endless };

/// Classifies the reads of the user's code in Unit. Files that the program
/// never writes count as input.
Sources classifyInputSources(clang::ASTContext &Unit);

/// Returns true if the program may read its input or its command-line options
/// repeatedly, or if its input may be infinite.
bool mayRereadInput(clang::ASTContext &Unit);

/// Returns true if the total number of input operations may be unbounded even for finite input: the program
/// rereads input, opens files in a loop, or calls a function that waits without consuming anything.
bool mayRepeatInput(clang::ASTContext &Unit);

/// Returns true if \p Call, or a function that it reaches, may open a file.
bool mayOpenFile(const clang::CallExpr *Call);

} // namespace transver

#endif
