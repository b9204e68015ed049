//===- PointerUses.h - How a program uses pointer values --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A stub (ExternalStubs.h) needs to create only the parts of its result that
// the program can observe. This syntactic analysis finds the struct members
// that the program may read, and the type to which it casts a `void *` result.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_POINTERUSES_H
#define TRANSVER_PASSES_ENTRY_POINTERUSES_H

#include "passes/entry/ArgumentFootprint.h"
#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class PointerUses {
public:
  /// Analyzes \p Unit.
  explicit PointerUses(clang::ASTContext &Unit);

  /// Returns the pointer type to which the program casts the result of \p F.
  /// Returns a null type unless \p F returns `void *` or is declared
  /// implicitly, and all casts of its result have the same type.
  clang::QualType getCastResultType(const clang::FunctionDecl &F) const;
  /// Whether the program may read \p Member, by name or through type punning.
  bool mayRead(const clang::FieldDecl &Member) const;

  const ArgumentFootprint Footprint;

private:
  class Finder;
  struct Results {
    clang::QualType Wanted;
    bool Differ = false;
    /// The number of references to the function other than calls whose
    /// result is cast.
    int OtherUses = 0;
  };
  llvm::DenseMap<const clang::Decl *, Results> Functions;
  llvm::DenseSet<const clang::Decl *> Named;
  /// The pointee types of pointers that are cast to another type.
  llvm::DenseSet<const clang::Type *> Punned;
};

} // namespace transver

#endif
