//===- OperandConditions.h - Candidate preconditions from operations -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `names[2 - code]` is in bounds only if `2 - code < 10`, and `1 << n` is
// defined only if `n < 32`. If the operands depend only on parameters, such a
// safety condition is a candidate precondition, and a more informative one than
// a guessed bound.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_OPERANDCONDITIONS_H
#define TRANSVER_PASSES_ENTRY_OPERANDCONDITIONS_H

#include "passes/entry/Conditions.h"

namespace transver {

/// Returns the safety conditions of the operations in \p F, in which the
/// parameters are named \p Prefix followed by their one-based position. They
/// are only candidates, because a parameter may be modified before the
/// operation.
std::vector<Precondition> collectOperandConditions(const clang::FunctionDecl &F,
                                                   llvm::StringRef Prefix);

} // namespace transver

#endif
