//===- TypePunning.h - Accesses that may overlap a pointer ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Writing an `int` changes no pointer, unless the two share storage through a
// union or a pointer cast. This flow-insensitive analysis tracks such
// type-punned addresses through the unit:
//
//   void clear(int *n) { *n = 0; }      // `*n` may overlap a pointer, because
//   clear(&value.number);               // `value.text` is in the same union.
//
// Each variable and each function result is tracked separately. All other
// holders of an address (members, elements, arguments of indirect calls) are
// merged by type. Addresses that are converted to integers are not tracked.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_TYPEPUNNING_H
#define TRANSVER_PRODUCT_TYPEPUNNING_H

#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class TypePunning {
public:
  explicit TypePunning(clang::ASTContext &Context);

  /// True if the non-pointer lvalue E, or the memory that the pointer value E
  /// points to, may overlap a pointer.
  bool mayOverlapPointer(const clang::Expr *E) const;
  /// Returns true if code outside the library models may overwrite a pointer
  /// through an lvalue of another type, other than by copying a whole struct.
  bool areWritten() const { return AreWritten; }

private:
  const clang::ASTContext &Context;
  /// The declarations and types that may hold a type-punned address.
  llvm::DenseSet<const void *> PunnedHolders;
  bool AreWritten = false;
};

} // namespace transver

#endif
