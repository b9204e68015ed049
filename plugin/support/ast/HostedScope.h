//===- HostedScope.h - main in freestanding programs ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_AST_HOSTEDSCOPE_H
#define TRANSVER_SUPPORT_AST_HOSTEDSCOPE_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// With -ffreestanding, FunctionDecl::isMain() is false for every function,
/// although firmware starts at main too. This class turns that option off for
/// its lifetime, which must begin after parsing.
class HostedScope {
public:
  explicit HostedScope(clang::ASTContext &Context, bool Applies = true)
      : Lang(const_cast<clang::LangOptions &>(Context.getLangOpts())),
        WasFreestanding(Lang.Freestanding) {
    Lang.Freestanding = WasFreestanding && !Applies;
  }
  HostedScope(const HostedScope &) = delete;
  ~HostedScope() { Lang.Freestanding = WasFreestanding; }

private:
  clang::LangOptions &Lang;
  const bool WasFreestanding;
};

} // namespace transver

#endif
