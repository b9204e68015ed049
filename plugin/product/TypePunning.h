//===- TypePunning.h - Objects that may lie over a pointer ------*- C++ -*-===//
//
// A write of an `int` changes no pointer, unless the two share their bytes: in a
// union, or because an address was given another type. Such an address is followed
// through the unit, in any order of statements:
//
//   void clear(int *n) { *n = 0; }      `*n` may lie over a pointer,
//   clear(&value.number);               since `value.text` is in the same union
//
// Variables and the results of functions are told apart. Of all other places that
// keep an address (members, elements, what a call by pointer passes) there is one
// for each type. Addresses that become integers are not followed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_TYPEPUNNING_H
#define TRANSVER_PRODUCT_TYPEPUNNING_H

#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class Overlays {
public:
  explicit Overlays(clang::ASTContext &Context);

  /// Whether a part of a pointer may lie in the object E, which is no pointer, or in the
  /// bytes that the pointer E leads to.
  bool has(const clang::Expr *E) const;
  /// Whether the program's own code writes to any of them, but for whole records.
  bool areWritten() const { return AreWritten; }

private:
  const clang::ASTContext &Context;
  /// Where such addresses are kept: declarations, and types.
  llvm::DenseSet<const void *> Keepers;
  bool AreWritten = false;
};

} // namespace transver

#endif
