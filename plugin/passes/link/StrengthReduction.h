//===- StrengthReduction.h - Products in loop conditions --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A SAT solver cannot show that `(a + 1) * b` equals `a * b + b`. If a loop
// changes the factors of a product in its condition only by `++` and `--`, a
// ghost variable can hold the product, and linear invariants can describe it.
// The ghost wraps around where the product would overflow.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_STRENGTHREDUCTION_H
#define TRANSVER_PASSES_LINK_STRENGTHREDUCTION_H

#include "passes/link/UnitText.h"

namespace transver {

/// Appends to \p Edits the replacement of such products by ghosts.
void reduceStrength(clang::ASTContext &Context, const TokenBuffer &Tokens,
                    Replacements &Edits);

} // namespace transver

#endif
