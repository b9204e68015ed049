//===- Streams.h - Ruling out uses of closed streams ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Using a closed stream is a use after free. Detecting it requires a check in
// every stdio model, which is expensive. Most programs keep each stream in one
// local variable that is dead after fclose(). A syntactic escape check and a
// search of the CFA recognize this pattern, so that the checks can be omitted.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_STREAMS_H
#define TRANSVER_PASSES_LINK_STREAMS_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns true if no stream can be used after it is closed, and false if that
/// cannot be shown.
bool provesNoUseAfterClose(clang::ASTContext &Context);

} // namespace transver

#endif
