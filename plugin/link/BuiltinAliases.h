//===- BuiltinAliases.h - Functions of the library by another name -*- C++ -*-===//
//
// `__builtin_memcpy` is `memcpy` to a compiler, and a function that nobody has heard
// of to a verifier. Where a program is joined with the world it calls the function
// itself.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_BUILTINALIASES_H
#define TRANSVER_LINK_BUILTINALIASES_H

#include "link/UnitText.h"

namespace transver {

/// Adds the calls of such functions, and the names that they have in the library.
/// Functions: declarations that the unit has not are added.
void findTwins(clang::ASTContext &Context, std::string &Functions,
               OtherCallees &Calls);

} // namespace transver

#endif
