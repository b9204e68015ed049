//===- Literals.h - String literals that are written ------------*- C++ -*-===//
//
// A string literal may not be written, though its type lets it: the program
// stops there, or changes what others read. Verifiers take it for an array like
// any other, so they find no fault; that there may be one is found here.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_LITERALS_H
#define TRANSVER_ANALYSIS_EFFECTS_LITERALS_H

#include "product/CallTargets.h"
#include "clang/AST/Expr.h"

namespace transver {

/// An lvalue that is written, or a pointer by which the library writes, that may lead to
/// a string literal of the program's own, or to a constant whose `const` it casts away;
/// null if there is none.
const clang::Expr *findWrittenLiteral(UnitCFAs &Unit);

} // namespace transver

#endif
