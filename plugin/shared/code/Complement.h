//===- Complement.h - The opposite of a condition ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Pushes a negation inward by De Morgan's laws, which keep the order of
// evaluation: `!saved || (a != b)` becomes `saved && a == b`.
//
// Quotations hide their operators from the tree, so precedence is read off the
// printed condition. Whatever is not recognized is negated as `!(...)`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_CODE_COMPLEMENT_H
#define TRANSVER_SHARED_CODE_COMPLEMENT_H

#include "shared/code/Code.h"

namespace transver::c {

/// Returns a condition that holds exactly if \p Condition does not, and that can precede `?` without parentheses.
/// Holes must stand for primary expressions. `<` becomes `>=` only if \p IsOrdered promises that no operand is a NaN.
Code complement(const Code &Condition, bool IsOrdered);

} // namespace transver::c

#endif
