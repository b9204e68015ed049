//===- Links.h - Lists and trees: who is older ------------------*- C++ -*-===//
//
// What is behind a pointer is not followed (analysis/effects/LoopModSet.h), so a list's next
// node could be any, also the one before, and no traversal would end. But most
// lists are built in one direction: each node leads to one that was allocated
// before it, or each to one that was allocated after it. Addresses are compared
// for equality only, so they may be taken to grow from block to block. Then it
// can be asserted wherever a member is written that it leads to older (younger)
// blocks, assumed wherever it is read, and a traversal falls by itself.
//
// That needs a member that is written as a member only: no address of it is
// taken, no structure with it is copied, initialised by a list or given to code
// without a body.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_LINKS_H
#define TRANSVER_INDUCTION_LINKS_H

#include "analysis/effects/LoopModSet.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

class Links {
public:
  Links(UnitCFAs &Unit, const Changes &Known);

  /// The number of the member that E, an lvalue, is, if it has an order; else
  /// -1.
  int memberOf(const clang::Expr *E) const;
  llvm::ArrayRef<const clang::FieldDecl *> members() const {
    return Members.getArrayRef();
  }

private:
  llvm::SetVector<const clang::FieldDecl *> Members;
};

} // namespace transver

#endif
