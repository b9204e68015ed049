//===- Attributes.h - Aliases and implicit calls ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Attributes that make a name refer to something else, or add a call that no
// expression shows. Clang does not copy `alias` to other declarations of the
// same entity, so the declaration that an expression names may lack it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_AST_ATTRIBUTES_H
#define TRANSVER_SUPPORT_AST_ATTRIBUTES_H

#include "clang/AST/Attr.h"

namespace transver {

/// Returns the attribute of any declaration of the entity \p D, or null.
template <typename T> const T *findAttribute(const clang::Decl &D) {
  for (const clang::Decl *Each : D.redecls())
    if (const auto *A = Each->getAttr<T>())
      return A;
  return nullptr;
}

/// Returns the symbol that defines \p D: the target of `alias` or `weakref`, or
/// the resolver of `ifunc`. Returns an empty string for other declarations.
inline llvm::StringRef definingSymbolOf(const clang::Decl &D) {
  if (const auto *Alias = findAttribute<clang::AliasAttr>(D))
    return Alias->getAliasee();
  const auto *IFunc = findAttribute<clang::IFuncAttr>(D);
  return IFunc ? IFunc->getResolver() : "";
}

/// Returns true if \p D is a second name for some variable or function.
inline bool isAlias(const clang::Decl &D) {
  return !definingSymbolOf(D).empty();
}

/// Returns the function that receives the address of \p D at the end of its
/// scope, or null.
inline const clang::FunctionDecl *cleanupOf(const clang::Decl &D) {
  const auto *Cleanup = D.getAttr<clang::CleanupAttr>();
  return Cleanup ? Cleanup->getFunctionDecl() : nullptr;
}

} // namespace transver

#endif
