//===- ClobberedOperands.h - Operands that later ones change ----*- C++ -*-===//
//
// What is known of variables and memory is known for a place of the program: where
// an operation happens, its operands have been evaluated. Mostly they are then what
// they were, but not always:
//
//     f(n, read(&n))      strlen(s) + (s[0] = 0)      *p = (free(p), other)
//
// Here `n`, the length of `s` and the object `*p` were evaluated first, and are
// something else by now. Nothing may be concluded from them, nor for them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_CLOBBEREDOPERANDS_H
#define TRANSVER_ANALYSIS_VALUE_CLOBBEREDOPERANDS_H

#include "analysis/value/Memory.h"

namespace transver {

/// In Body, by what an operation finds changed: names of variables, elements, members and
/// what pointers lead to, calls whose result depends on memory; of structures, those that
/// may be released. Rules may be null: then these are of no interest.
llvm::DenseSet<const clang::Expr *>
findClobberedOperands(const clang::Stmt &Body, const MemoryRules *Rules);

} // namespace transver

#endif
