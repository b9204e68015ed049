//===- ClobberedOperands.h - Operands changed by later ones -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The value analyses evaluate an operation's operands in the state just before
// the operation, when all operands have had their side effects. That is wrong
// for an operand whose inputs a later operand changes:
//
//      f(n, read(&n))      strlen(s) + (s[0] = 0)      *p = (free(p), other)
//
// Here `n`, `strlen(s)` and `*p` are clobbered: the state no longer describes
// the values that they had. The analyses must neither derive facts from such
// operands nor prove anything about them. This syntactic pass over-approximates
// the set of clobbered operands.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_CLOBBEREDOPERANDS_H
#define TRANSVER_ANALYSIS_VALUE_CLOBBEREDOPERANDS_H

#include "analysis/value/MemoryFacts.h"

namespace transver {

/// Returns the variable references, memory accesses and calls in \p Body whose
/// value a later operand of the same operation may invalidate. An expression of
/// struct type is included only if its object may be freed. If \p Rules is
/// null, every function of the program is assumed to free memory.
llvm::DenseSet<const clang::Expr *>
findClobberedOperands(const clang::Stmt &Body, const MemoryRules *Rules);

} // namespace transver

#endif
