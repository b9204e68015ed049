//===- Split.h - Splitting a program into parts -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Distributes the executions of a program over N parts by their first
// *choices*. An execution starts with the range of all parts. Each outcome of a
// choice keeps a subrange, until one part remains. The condition for a part
// covers the executions whose range no longer contains it.
//
// All parts' conditions list the same steps in the same order, and no subrange
// is empty. Every execution therefore belongs to some part, no matter which
// branches count as choices; that only affects the balance. A branch is a
// choice if it may depend on the input and at least two of its outcomes lead to
// further branches.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_SPLIT_H
#define TRANSVER_REDUCE_PRODUCE_SPLIT_H

#include "support/source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// Splits the program's executions into \p Parts parts, and returns the source
/// of a condition automaton that removes all executions outside the part with
/// the one-based number \p Part. Warns if the program cannot be split.
std::string conditionOfPart(unsigned Part, unsigned Parts,
                            clang::ASTContext &Context,
                            const TokenBuffer &Tokens);

} // namespace transver

#endif
