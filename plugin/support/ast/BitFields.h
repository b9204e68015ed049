//===- BitFields.h - Bit-fields on which compilers disagree -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// GCC gives the value of a bit-field an integer type of exactly its width. Clang
// gives it the declared type, and promotes it by its width only where it still sees
// the field. So they compute different results from
//
//     unsigned a : 3;          p->a++ - 8 < 0    GCC subtracts in `int`
//     unsigned long b : 40;    p->b - 1          GCC subtracts modulo 2^40
//
// A proof about Clang's AST does not carry over to such an operator.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_AST_BITFIELDS_H
#define TRANSVER_SUPPORT_AST_BITFIELDS_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns true if \p S is an operator whose result may differ in this way.
bool usesDisputedBitField(const clang::Stmt &S,
                          const clang::ASTContext &Context);

/// Names such an operator in a message.
constexpr char DisputedBitField[] =
    "an operation on a bit-field that GCC and Clang promote differently";

} // namespace transver

#endif
