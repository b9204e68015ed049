//===- Literals.h - Writes to string literals and constants -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Modifying a string literal is undefined although its type allows it: the
// program crashes or changes a string that is shared. Verifiers treat a literal
// as an ordinary array and report nothing. This analysis uses points-to sets to
// find writes that may modify one. If the points-to analysis does not support
// the program, every write through a pointer may.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_LITERALS_H
#define TRANSVER_ANALYSIS_EFFECTS_LITERALS_H

#include "product/CallTargets.h"
#include "clang/AST/Expr.h"

namespace transver {

/// Finds a write that may modify a string literal of the program, or a constant
/// whose `const` is cast away. Returns the assigned lvalue or the pointer
/// argument through which a library function writes, or null if there is no
/// such write.
const clang::Expr *findWrittenLiteral(UnitCFAs &Unit);

} // namespace transver

#endif
