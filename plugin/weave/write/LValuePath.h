//===- LValuePath.h - How an lvalue is reached ------------------*- C++ -*-===//
//
// `p->a.b[i].c` is reached from the value of p: some bytes further for the members, and
// i elements further for the index. Its address, the pointer that it hangs on and its
// bounds are all read off this one description.
//
// `p->a.b` and `f()->c` lie alike, but for a number and an operand. That is the shape of
// an lvalue; what is woven for an access is written once for each shape (Templates.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_LVALUEPATH_H
#define TRANSVER_WEAVE_WRITE_LVALUEPATH_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/SmallVector.h"
#include <optional>

namespace transver {

struct LValuePath {
  LValuePath(const clang::Expr *LValue, const clang::ASTContext &Context);

  /// The pointer behind which it lies; else the object that it is a part of: a
  /// variable, a literal, the result of a call.
  const clang::Expr *From = nullptr;
  bool IsPointer = false;
  struct Index {
    const clang::ArraySubscriptExpr *S;
    /// The size of an element in bytes, if that is a constant.
    std::optional<uint64_t> Stride;
    /// The length of the array if it is a constant that bounds the index: an array at
    /// the end of a structure may go on behind it.
    std::optional<uint64_t> Length;
  };
  llvm::SmallVector<Index, 2> Indices; ///< the last one first
  uint64_t Offset =
      0; ///< of the members, in bytes; of a bit-field, of its first
  /// In bytes, if that is a constant; a bit-field has those of its neighbours, too.
  std::optional<uint64_t> Size;
  bool IsBitField = false;
  bool IsOfVector = false; ///< an element of a vector is on the way

  /// The pointer to which From adds numbers, or that it converts; null without one.
  const clang::Expr *base() const;
  /// The variable that it is a part of, also by `*(a + i)`; else null.
  const clang::Expr *variable() const;
  /// Whether it lies Offset bytes behind base().
  bool isDirect() const;
};

/// Whether the index is a constant within the array.
bool isKnownInside(const LValuePath::Index &I,
                   const clang::ASTContext &Context);

/// The array that decays where E, the base of a subscript or a pointer, is
/// computed from it; null if it comes from elsewhere.
const clang::Expr *arrayBehind(const clang::Expr *E);

/// The pointer that E adds numbers to, or converts.
const clang::Expr *pointerIn(const clang::Expr *E);

} // namespace transver

#endif
