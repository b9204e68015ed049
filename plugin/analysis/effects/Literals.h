//===- Literals.h - Writes to string literals and constants -----*- C++ -*-===//
//
// Modifying a string literal is undefined although its type allows it: the
// program crashes or changes a string that is shared. Verifiers treat a literal
// as an ordinary array and report nothing. This analysis uses points-to sets to
// find writes that may modify one. It finds nothing if the points-to analysis
// does not support the program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_LITERALS_H
#define TRANSVER_ANALYSIS_EFFECTS_LITERALS_H

#include "product/CallTargets.h"
#include "clang/AST/Expr.h"

namespace transver {

/// Returns an lvalue that is assigned, or a pointer through which the library
/// writes, that may refer to one of the program's string literals or to a
/// constant whose `const` is cast away. Returns null if there is none.
const clang::Expr *findWrittenLiteral(UnitCFAs &Unit);

} // namespace transver

#endif
