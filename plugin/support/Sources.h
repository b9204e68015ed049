//===- Sources.h - Classifies where a program reads from --------*- C++ -*-===//
//
// Input supplied by the user is finite and bounded by `--input-size`. But a
// program may also read files that it wrote itself, which have any size, or a
// device, command or pipe, which may never end.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCES_H
#define TRANSVER_SUPPORT_SOURCES_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// What a program may read. Each value includes the previous ones.
enum class Sources { Input, OwnFiles, Endless };

/// Classifies the reads of the user's code in Unit. Files that the program
/// never writes count as input.
Sources classifyInputSources(clang::ASTContext &Unit);

} // namespace transver

#endif
