//===- HandOver.h - What a function leaves to its callers -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A function is proved on the assumption that the memory which it can reach is live
// and initialized. Nothing checks that it leaves memory in that state. So the proofs
// of a library's functions add up only if none can hand a bad pointer, or an object
// with an unset member, to the next.
//
// This is a syntactic test. It does not say whether what is handed over is valid.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_HANDOVER_H
#define TRANSVER_HARNESS_HANDOVER_H

#include "clang/AST/Decl.h"

namespace transver {

/// Returns true if the body of \p F may put a pointer or a struct anywhere but in a local
/// variable, or may free memory that is not its own argument.
bool mayLeavePointer(const clang::FunctionDecl &F);

/// Returns true if \p F may return a struct, or a pointer other than null or a literal.
bool mayReturnPointer(const clang::FunctionDecl &F);

} // namespace transver

#endif
