//===- AddressDependence.h - Uses of numeric addresses ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A verifier gives each object one fixed address, which is not the one that it
// has at run time. That is harmless while addresses are only moved, offset and
// tested for equality, but not in `(uintptr_t)p % 16` or `(unsigned)p`.
// Nor does a verifier reuse an address, so one that is kept in an integer must
// not be compared with another.
//
// This is a flow-insensitive taint analysis. It follows integers that come from
// pointers through variables, members, arguments and results; all other storage
// counts as one location. If the program also stores integers in pointers, then a
// `void *` may hold a plain number, and only `%` and `&` applied directly to it
// count.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_ADDRESSDEPENDENCE_H
#define TRANSVER_ANALYSIS_EFFECTS_ADDRESSDEPENDENCE_H

#include "clang/AST/Expr.h"

namespace transver {

/// Returns an expression outside the library models whose value may depend on
/// where objects are placed, or null.
const clang::Expr *findAddressDependence(clang::ASTContext &Context);

} // namespace transver

#endif
