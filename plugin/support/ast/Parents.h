//===- Parents.h - The parent of each node ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_AST_PARENTS_H
#define TRANSVER_SUPPORT_AST_PARENTS_H

#include "support/ast/Children.h"
#include "clang/AST/ParentMap.h"
#include "llvm/ADT/DenseMap.h"
#include <memory>
#include <vector>

namespace transver {

/// A replacement for clang::ParentMap that is built in half the time. It falls
/// back to ParentMap only for subtrees in which a node can have two parents.
class Parents {
public:
  Parents(const clang::Stmt *Body, size_t Expected) {
    Of.reserve(Expected);
    add(Body);
  }
  const clang::Stmt *of(const clang::Stmt *S) const {
    auto Found = Of.find(S);
    if (Found != Of.end())
      return Found->second;
    for (const std::unique_ptr<clang::ParentMap> &Part : Odd)
      if (const clang::Stmt *P = Part->getParent(const_cast<clang::Stmt *>(S)))
        return P;
    return nullptr;
  }

private:
  void add(const clang::Stmt *S) {
    switch (S->getStmtClass()) {
    case clang::Stmt::BinaryConditionalOperatorClass:
    case clang::Stmt::CapturedStmtClass:
    case clang::Stmt::OpaqueValueExprClass:
    case clang::Stmt::PseudoObjectExprClass:
      Odd.push_back(
          std::make_unique<clang::ParentMap>(const_cast<clang::Stmt *>(S)));
      return;
    default:
      forAllChildren(S, [&](const clang::Stmt *Child) {
        Of[Child] = S;
        add(Child);
      });
    }
  }

  llvm::DenseMap<const clang::Stmt *, const clang::Stmt *> Of;
  std::vector<std::unique_ptr<clang::ParentMap>> Odd;
};

} // namespace transver

#endif
