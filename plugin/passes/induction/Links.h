//===- Links.h - Allocation order in lists and trees ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Heap contents are untracked (analysis/effects/LoopModSet.h), so the next node
// of a list could be any node, and no traversal could be proved to terminate.
// However, most lists are built in one direction: every node points to an older
// node, or every node points to a younger one. Addresses are only compared for
// equality, so they can be assumed to increase with each allocation. The order
// is then asserted at each write of a pointer member and assumed at each read,
// and the address serves as a ranking function.
//
// This is sound only for members that are written by direct assignment. Their
// address must not be taken, and their struct must not be copied, initialized
// from a list or passed to an external function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_LINKS_H
#define TRANSVER_PASSES_INDUCTION_LINKS_H

#include "analysis/effects/LoopModSet.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

/// The pointer members for which an allocation order may be assumed.
class Links {
public:
  Links(UnitCFAs &Unit, const LoopModSet &Known);

  /// Returns the index in members() of the member that the lvalue \p E
  /// accesses, or -1.
  int memberOf(const clang::Expr *E) const;
  llvm::ArrayRef<const clang::FieldDecl *> members() const {
    return Members.getArrayRef();
  }

private:
  llvm::SetVector<const clang::FieldDecl *> Members;
};

} // namespace transver

#endif
