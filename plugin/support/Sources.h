//===- Sources.h - Whether all that is read is input ------------*- C++ -*-===//
//
// Input is what the user gives, and has an end within `--input-size`. But a program
// may read what it has written itself, which has any size; or a device, a command or a
// pipe of its own, which need not end at all.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCES_H
#define TRANSVER_SUPPORT_SOURCES_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// The most that a program may read; each has those before it.
enum class Sources { Input, OwnFiles, Endless };

/// What the program's own code in Unit may read. Names that only the user gives are
/// those of inputs.
Sources classifyInputSources(clang::ASTContext &Unit);

} // namespace transver

#endif
