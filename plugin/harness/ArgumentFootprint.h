//===- ArgumentFootprint.h - What lies around a pointer's object -*- C++ -*-===//
//
// A function that nobody knows (Unknown.h) may change all that its arguments lead to. Its body
// goes by types, and a type tells of one object. But that may be the first of an array, the
// head of a larger record, or something else altogether behind a `void *`; and a call may have
// more arguments than there are parameters. What the program does of all this is found here.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_ARGUMENTFOOTPRINT_H
#define TRANSVER_HARNESS_ARGUMENTFOOTPRINT_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"

namespace transver {

class Surroundings {
public:
  /// Walks the unit.
  explicit Surroundings(clang::ASTContext &Unit);

  enum class More {
    Nothing,
    Numbers,
    Pointers ///< which lead further
  };
  /// What the program may see in the same object as some To that a pointer leads to.
  More of(clang::QualType To) const;
  /// The type of all that is at parameter I of F, if all calls show the same one: what it points
  /// to, or an array of that. Else null.
  clang::QualType objectAt(const clang::FunctionDecl &F, unsigned I) const;
  /// Whether F may be given something to change for which it has no parameter, or as a number.
  bool hasFurther(const clang::FunctionDecl &F) const;
  /// Whether a function that F is handed may leave a trace, so that it counts how often it is called.
  bool handsOnEffects(const clang::FunctionDecl &F) const;

private:
  class Finder;
  struct Calls {
    int Others = 0; ///< uses of the function but calls
    bool HasFurther = false, HasEffects = false, HasWideNumber = false;
    llvm::DenseMap<unsigned, const clang::Type *> Objects;
  };
  llvm::DenseMap<const clang::Decl *, Calls> Functions;
  llvm::DenseMap<const clang::Type *, More> Wider; ///< by canonical types
  bool HasAddressesAsNumbers = false;
  /// From, to: the types that a converted pointer leads to.
  std::vector<std::pair<const clang::Type *, const clang::Type *>> Casts;
};

} // namespace transver

#endif
