//===- InputUsage.h - How a function uses its inputs ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A syntactic summary of the code that a function transitively refers to. The
// harness uses it to omit inputs that the function cannot distinguish. For
// example, code that does no arithmetic on pointers to T cannot observe whether
// such a pointer points to one object or to an array.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_INPUTUSAGE_H
#define TRANSVER_PASSES_ENTRY_INPUTUSAGE_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringSet.h"
#include <cstdint>
#include <set>

namespace transver {

struct InputUsage {
  explicit InputUsage(const clang::FunctionDecl &F)
      : InputUsage(std::vector{&F}) {}
  /// Summarizes several functions as one.
  explicit InputUsage(llvm::ArrayRef<const clang::FunctionDecl *> Functions);

  /// Whether the function or its callees do arithmetic on pointers to \p T, or
  /// cast such pointers to or from another type.
  bool isIndexed(clang::QualType T) const;
  /// Whether the function or its callees may access memory before the target of
  /// a pointer to \p T, by a negative index or a subtraction.
  bool isIndexedBackward(clang::QualType T) const;
  bool usesMember(const clang::FieldDecl *Member) const {
    return Members.count(Member->getCanonicalDecl()) ||
           OtherMembers.count(Member->getName());
  }

  /// Whether C lets a pointer to \p View access a part of a \p Whole that the code uses.
  bool canView(clang::QualType View, clang::QualType Whole,
               const clang::ASTContext &Context) const;

  /// If the `void *` parameter \p P is cast to pointers to exactly one type,
  /// returns that type; otherwise a null type.
  clang::QualType getCastPointee(const clang::ParmVarDecl &P) const {
    return CastPointee.lookup(&P);
  }

  /// The file-scope variables that the function or its callees refer to and
  /// that may have been modified before the function is called.
  llvm::SetVector<const clang::VarDecl *> MutableGlobals;
  /// A static local variable that may have been modified, or null. The harness
  /// cannot havoc it.
  const clang::VarDecl *MutableStaticLocal = nullptr;
  /// True if the function or its callees may free or reallocate memory.
  bool MayFree = false;
  /// True if the function or its callees may allocate memory.
  bool MayAllocate = false;
  /// True if they may write or free through a pointer, or compare two, and so notice an overlap.
  bool NoticesOverlap = false;
  /// True if they may overwrite or free a pointer in memory that existed before the call.
  bool MayDropPointer = false;
  /// True if they may pass a callback memory that they can also read.
  bool MayLendMemory = false;
  /// True if they test whether two pointers are equal, and if one of them may be the
  /// address of a member or a global.
  bool ComparesPointers = false, ComparesAddress = false;
  bool UsesFloats = false;
  /// True if they use a global pointer that some function frees without resetting it.
  bool UsesFreedGlobal = false;
  /// A variable of the C library that they use, such as `optind`, or null.
  const clang::VarDecl *LibraryVariable = nullptr;
  /// True if they use a static compound literal that may have been modified.
  bool HasMutableLiteral = false;
  /// The function that returns the address of errno, if they use it.
  const clang::FunctionDecl *Errno = nullptr;
  /// The lengths of the arrays that the code indexes.
  std::set<uint64_t> Lengths;
  /// How many elements the code may expect behind a pointer: the constants that it
  /// passes to functions, and its constant indices plus one.
  std::set<uint64_t> Extents = {1};
  /// For code that the caller adds: the names of members that it uses, and whether it
  /// indexes pointers to numbers.
  llvm::StringSet<> OtherMembers;
  bool IndexesNumbers = false;

private:
  class Walker;
  llvm::DenseMap<const clang::VarDecl *, clang::QualType> CastPointee;
  llvm::DenseSet<const clang::FieldDecl *> Members;
  /// The canonical pointee types for which isIndexed() and isIndexedBackward()
  /// hold.
  llvm::DenseSet<const clang::Type *> Indexed, IndexedBackward;
};

} // namespace transver

#endif
