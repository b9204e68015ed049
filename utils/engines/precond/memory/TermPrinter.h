//===- TermPrinter.h - Printing terms in source notation --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_PRECOND_MEMORY_TERMPRINTER_H
#define TRANSVER_ENGINES_PRECOND_MEMORY_TERMPRINTER_H

#include "engines/precond/memory/Object.h"

namespace transver::precond {

/// Prints a term as a C expression, using English where C has no notation: `n
/// <= the number of elements at s->buffer`.
std::string toSource(Ref T);
/// Prints the access path of the pointer to \p O, or the name of a variable.
std::string toSource(const Object &O);
/// Like toSource(), but also names the allocations of the function.
std::string describe(const Object &O);
/// Prints an lvalue for the \p Size bytes at \p Offset in \p O.
std::string toSource(const Object &O, Ref Offset, Int Size, bool IsPointer);
/// Returns a suffix such as ` for each i` if \p T mentions a loop-dependent
/// element or node, otherwise an empty string.
std::string printQuantifier(Ref T);

} // namespace transver::precond

#endif
