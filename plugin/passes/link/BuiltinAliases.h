//===- BuiltinAliases.h - Builtin names of library functions ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compiler treats `__builtin_memcpy` as `memcpy`, but verifiers treat it as
// an unknown function. Such calls are therefore redirected to the library
// function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_BUILTINALIASES_H
#define TRANSVER_PASSES_LINK_BUILTINALIASES_H

#include "passes/link/UnitText.h"

namespace transver {

/// Appends each call of a `__builtin_` alias to \p Calls, with the name of the
/// library function. Declarations that the unit lacks are appended to \p
/// Functions.
void redirectBuiltinAliases(clang::ASTContext &Context, std::string &Functions,
                            CallRedirects &Calls);

} // namespace transver

#endif
