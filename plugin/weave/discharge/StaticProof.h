//===- StaticProof.h - Proving assertions statically ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An assertion that provably holds is not woven, as for `1 << 3`, `x / 2`, or
// `a[2]` with an array of ten elements. The automaton's condition is evaluated
// over intervals (see support/Fits.h), using the types and constants of the
// captured operands and, if available, the results of the value analysis. The
// evaluation over-approximates: an assertion with an unsupported operator or
// building block is left to be checked in the instrumented program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_STATICPROOF_H
#define TRANSVER_WEAVE_DISCHARGE_STATICPROOF_H

#include "product/Product.h"
#include "support/Fits.h"
#include <optional>

namespace transver {

/// Returns true if \p E, a condition that an automaton asserts, holds for all
/// possible values of \p Bound, the operands that the pattern captured. For
/// \p ShiftIsValue, see Arith. \p Known holds the results of the value analysis
/// just before the operation, and may be null.
bool holdsForAll(const CExpr &E, const Bindings &Bound,
                 clang::ASTContext &Context, bool ShiftIsValue,
                 const KnownValues *Known);

/// Returns true if \p Call has a literal format string and all pointers among
/// its variadic arguments are known to point to null-terminated strings.
bool printsValidStrings(const clang::CallExpr &Call, const KnownValues *Known);

/// Returns the number of elements of the array \p E. If the array type has no
/// length or length zero, returns the maximum of `ptrdiff_t`. Returns
/// std::nullopt if \p E is a variable-length array or not an array.
std::optional<llvm::APInt> lengthOf(const clang::Expr *E,
                                    const clang::ASTContext &Context);

} // namespace transver

#endif
