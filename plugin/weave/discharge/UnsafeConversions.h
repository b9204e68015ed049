//===- UnsafeConversions.h - Conversions that break types -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A call through an incompatible function type, and a read of a _Bool that is
// neither 0 nor 1, are undefined. No engine models either, but both need a
// conversion that disregards types. This flow-insensitive, type-based query finds
// such conversions. It over-approximates: all addresses that pass through
// `void *` or an integer may be confused with each other.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_UNSAFECONVERSIONS_H
#define TRANSVER_WEAVE_DISCHARGE_UNSAFECONVERSIONS_H

#include "support/Locations.h"
#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// Returns the reason with its location, or an empty string if the reachable
/// code has no such conversion.
LocatedReason findUnsafeConversion(clang::ASTContext &Context);

/// Returns such a conversion of a function pointer that the program may call,
/// or null.
const clang::Expr *findFunctionConversion(clang::ASTContext &Context);

} // namespace transver

#endif
