//===- LValuePath.h - The access path of an lvalue --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Decomposes an lvalue into a root, a constant offset and array indices. For
// example, `p->a.b[i].c` has the root `p`, the summed offsets of the three
// members, and the index `i`. The address, base pointer and bounds checks of an
// access are all derived from this path.
//
// Paths such as `p->a.b` and `f()->c`, which differ only in operands and
// offsets, have the same *shape*. The check for an access is generated once per
// shape (Templates.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_LVALUEPATH_H
#define TRANSVER_WEAVE_WRITE_LVALUEPATH_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/SmallVector.h"
#include <optional>

namespace transver {

/// An lvalue decomposed into a root, a constant offset and array indices.
struct LValuePath {
  LValuePath(const clang::Expr *LValue, const clang::ASTContext &Context);

  /// The root: the dereferenced pointer if IsPointer is set, and otherwise the
  /// enclosing object (a variable, a literal or a call result).
  const clang::Expr *From = nullptr;
  bool IsPointer = false;
  struct Index {
    const clang::ArraySubscriptExpr *S;
    /// The element size in bytes, if it is constant.
    std::optional<uint64_t> Stride;
    /// The array length, if it is a constant that bounds the index. Not set for
    /// an array at the end of a struct, which may be used as a flexible array
    /// member.
    std::optional<uint64_t> Length;
  };
  /// The array subscripts in the lvalue, in reverse source order.
  llvm::SmallVector<Index, 2> Indices;
  uint64_t Offset = 0; ///< Sum of the member offsets, in bytes.
  /// The size of the lvalue in bytes, if it is constant. For a bit-field,
  /// Offset and Size cover the whole sequence of adjacent bit-fields.
  std::optional<uint64_t> Size;
  bool IsBitField = false;
  bool HasVectorElement = false; ///< True if the path subscripts a vector.

  /// Returns the pointer through which the lvalue is accessed (From), without
  /// pointer arithmetic and casts. Returns null if the lvalue is not accessed
  /// through a pointer.
  const clang::Expr *base() const;
  /// Returns the variable that contains the lvalue, or null. Looks through `*(a
  /// + i)` for an array `a`.
  const clang::Expr *variable() const;
  /// Returns true if the lvalue is located exactly Offset bytes after base().
  bool isDirect() const;
};

/// Returns true if the index is a constant within the array's bounds.
bool isConstantInBounds(const LValuePath::Index &I,
                        const clang::ASTContext &Context);

/// Strips pointer arithmetic and pointer casts from \p E.
const clang::Expr *stripPointerArithmetic(const clang::Expr *E);

} // namespace transver

#endif
