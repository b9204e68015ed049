//===- Reach.h - What a function can come to --------------------*- C++ -*-===//
//
// All code that runs on behalf of a function is in the functions and variables
// that it names, and those that these name. What that code never does with a type
// need not be thought of when an object of it is made: who never counts on from a
// pointer cannot tell whether more objects follow.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_REACH_H
#define TRANSVER_HARNESS_REACH_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include <cstdint>
#include <set>

namespace transver {

struct Reach {
  explicit Reach(const clang::FunctionDecl &F);

  /// Whether code counts on from pointers to T, or looks at T as bytes.
  bool countsOn(clang::QualType T) const;
  /// Whether it looks before what a pointer to T leads to.
  bool countsBack(clang::QualType T) const;
  bool sees(const clang::FieldDecl *Member) const {
    return Members.count(Member->getCanonicalDecl());
  }

  /// The type of the objects that P, a `void *`, leads to, if the function takes them
  /// for one type only; else null.
  clang::QualType meantBy(const clang::ParmVarDecl &P) const {
    return Meant.lookup(&P);
  }

  /// Variables with static storage that hold something else once other functions
  /// have run.
  llvm::SetVector<const clang::VarDecl *> Changing;
  /// One of them that only its function can name; null if there is none.
  const clang::VarDecl *Hidden = nullptr;
  /// A function that is asked to release or to move memory.
  bool MayFree = false;
  /// A function that may hand out memory.
  bool MayAllocate = false;
  /// Lengths of arrays that are indexed.
  std::set<uint64_t> Lengths;

private:
  llvm::DenseMap<const clang::VarDecl *, clang::QualType> Meant;
  llvm::DenseSet<const clang::FieldDecl *> Members;
  llvm::DenseSet<const clang::Type *> Counted, CountedBack; ///< canonical
};

} // namespace transver

#endif
