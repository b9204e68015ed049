//===- LockObjects.h - Locks that are accessed as data ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Reasoning about locks assumes that only the thread library touches them. The
// points-to analysis cannot tell a lock from the data next to it, so the type of
// an access decides, unless the program converts pointers to that type.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_RACES_LOCKOBJECTS_H
#define TRANSVER_ANALYSIS_RACES_LOCKOBJECTS_H

#include "analysis/races/LockSets.h"

namespace transver::races {

/// The locks, condition variables and other objects of the thread library.
class LockObjects {
public:
  enum class UseKind { Initialize, Synchronize, Destroy };

  explicit LockObjects(const LockSets &Sets) : Sets(Sets) {}

  /// Must be called for each statement and expression of the program.
  void scan(const clang::Stmt &S);
  /// Records that the thread library uses \p Memory, which has type \p T.
  void add(const Moment &At, Footprint Memory, clang::QualType T, UseKind Kind);

  /// Returns true if \p A may touch one of the objects.
  bool mayBeTouchedBy(const Access &A) const;
  /// Returns true if a use of kind \p Kind may overlap another thread's use.
  bool mayBeInUseDuring(UseKind Kind) const;

private:
  struct Use : Moment {
    Footprint Memory;
    UseKind Kind;
  };
  void addType(clang::QualType T);
  bool containsLock(clang::QualType T) const;
  /// Returns true if \p A may use a type other than that of its target.
  bool isPunned(const Access &A) const;
  bool hasTypeOfData(const Access &A) const;

  const LockSets &Sets;
  std::vector<Use> Uses;
  /// The types of the objects, and the structs and unions in them.
  llvm::DenseSet<const clang::Type *> Types;
  /// The types T for which another pointer is converted to `T *`.
  llvm::DenseSet<const clang::Type *> Converted;
  /// The types of which the program names a member.
  llvm::DenseSet<const clang::Type *> Opened;
};

} // namespace transver::races

#endif
