//===- Purity.h - Functions that must have no effects -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compiler drops or merges the calls of a function that is declared pure or const,
// and each C library calls a comparator in its own order. A prover sees one sequence
// of calls, so its proof holds only if these functions have no effects.
//
// The test is syntactic. Any store through a pointer counts as an effect, also one to
// a caller's variable.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_PURITY_H
#define TRANSVER_WEAVE_DISCHARGE_PURITY_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns true if \p F may do more than its attribute `pure` or `const` allows.
bool breaksPurity(const clang::FunctionDecl &F);

/// Returns true if the function that \p Comparator points to may have effects.
bool mayCountCalls(const clang::Expr &Comparator,
                   const clang::ASTContext &Context);

} // namespace transver

#endif
