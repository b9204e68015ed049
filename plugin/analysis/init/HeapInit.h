//===- HeapInit.h - Sources of uninitialized memory -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The instrumentation does not track which bytes of memory from malloc() or
// alloca() are initialized, so finding no violation is not a proof for a
// program that reads such memory. This flow-insensitive, syntactic check finds
// those programs. It over-approximates: it only requires a source of
// uninitialized memory and any read that does not simply name a variable.
//
// The sources are functions marked `returns-uninitialized` in automata/library.txt,
// unknown functions that return a pointer, struct padding, and `va_arg`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_HEAPINIT_H
#define TRANSVER_ANALYSIS_INIT_HEAPINIT_H

#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// Returns a soundness caveat if the program may read an uninitialized object
/// that is not a local scalar variable, and an empty string otherwise. The
/// initialization test ASSIGNED tracks only local scalars and treats all other
/// objects as initialized.
/// \p IsOpen means that other units may call any function.
std::string findUntrackedUninitRead(clang::ASTContext &Context,
                                    bool IsOpen = false);

} // namespace transver

#endif
