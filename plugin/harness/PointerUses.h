//===- PointerUses.h - What a program expects of pointers -------*- C++ -*-===//
//
// What a function without a body gives (Unknown.h) is made as far as the program can
// tell: members that it never names need no objects, and the type that it gives a
// `void *` says what is there.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_POINTERUSES_H
#define TRANSVER_HARNESS_POINTERUSES_H

#include "harness/ArgumentFootprint.h"
#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class PointerUses {
public:
  /// Walks the unit.
  explicit PointerUses(clang::ASTContext &Unit);

  /// The one pointer type that the results of F are converted to, if F's own type does not
  /// say what they lead to: it is `void *`, or F is not declared. Else null.
  clang::QualType wantedOf(const clang::FunctionDecl &F) const;
  /// Whether the program may read Member, by its name or as a part of something else.
  bool mayRead(const clang::FieldDecl &Member) const;

  const Surroundings Extent;

private:
  class Finder;
  struct Results {
    clang::QualType Wanted;
    bool Differ = false;
    int Others = 0; ///< uses of the function but in such a conversion
  };
  llvm::DenseMap<const clang::Decl *, Results> Functions;
  llvm::DenseSet<const clang::Decl *> Named;
  /// By what they point to.
  llvm::DenseSet<const clang::Type *> Disguised;
};

} // namespace transver

#endif
