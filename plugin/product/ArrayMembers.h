//===- ArrayMembers.h - Pointers into the arrays of a struct ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `strcpy(p->name, text)` must stay within `name`, although the bytes after it are
// valid memory. An address does not show that: `p->name` may equal `p`. So the bound is
// read from the expression, as _FORTIFY_SOURCE does. weave/discharge/MemberPointers.h
// finds the calls for which that does not suffice.
//
// A trailing array may extend to the end of the member or element that encloses it.
// In a verification task no member is a bound, as SV-COMP defines memory safety by whole objects.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_ARRAYMEMBERS_H
#define TRANSVER_PRODUCT_ARRAYMEMBERS_H

#include "clang/AST/Expr.h"

namespace transver {

struct BoundingMember {
  /// The array, or what encloses a trailing one. Null if there is none.
  const clang::Expr *Array = nullptr;
  bool IsAtStart = true; ///< The pointer has no offset into it.
};

/// Returns the innermost array member from which the expression \p Pointer is derived.
BoundingMember boundingMemberOf(const clang::Expr *Pointer,
                                clang::ASTContext &Context);

/// Returns true if \p Call directly calls a function of the C library, or its model.
bool callsLibrary(const clang::CallExpr &Call);

/// Returns true if \p Call calls the library with an argument that a member bounds.
bool passesMember(const clang::CallExpr &Call, clang::ASTContext &Context);

} // namespace transver

#endif
