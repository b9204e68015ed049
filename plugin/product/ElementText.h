//===- ElementText.h - Captured expressions as set elements -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// As in CPAchecker, the elements of a `set<string>` are the printed forms of
// captured expressions, independent of spacing and position. Two functions that
// both contain `&m` denote the same element, even if `m` refers to different
// variables. Within one function, a variable that reuses the name of an earlier
// local or of a global is printed as `m__1`, the next one as `m__2`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_ELEMENTTEXT_H
#define TRANSVER_PRODUCT_ELEMENTTEXT_H

#include "automaton/CExpr.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include <string>

namespace transver {

class ElementText {
public:
  explicit ElementText(clang::ASTContext &Context) : Context(Context) {}

  std::string of(const clang::Expr *E);
  std::string of(const clang::VarDecl *V);

private:
  std::unique_ptr<CExpr> convert(const clang::Expr *E);
  void nameVariables(const clang::FunctionDecl *F);

  clang::ASTContext &Context;
  llvm::DenseMap<const clang::VarDecl *, std::string> Renamed;
  /// The functions whose variables are in Renamed.
  llvm::DenseSet<const clang::FunctionDecl *> Known;
};

} // namespace transver

#endif
