//===- AllocationFailures.h - Injection of allocation failures --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// By default, allocations are assumed to succeed, because most programs do not
// handle running out of memory. The exception is code that executes `p =
// realloc(p, n)`, tests p, and continues if it is null: it is meant to survive
// the failure, but leaks the old allocation. Such a call is redirected to a
// wrapper that fails nondeterministically, which makes the failure an input of
// the program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_ALLOCATIONFAILURES_H
#define TRANSVER_PASSES_LINK_ALLOCATIONFAILURES_H

#include "passes/link/UnitText.h"

namespace transver {

/// Lets calls of the form `p = realloc(p, n)` fail if the program tests for
/// that failure and continues. Returns the redirections of these calls to
/// failing wrappers, and appends the wrappers to \p Functions, which must be
/// placed before the translation unit.
CallRedirects injectReallocFailures(clang::ASTContext &Context,
                                    std::string &Functions);

/// Lets every call of a C library allocation function fail, except for the
/// functions for which \p GetsBody returns true because they have a model.
CallRedirects
injectAllocationFailures(clang::ASTContext &Context, std::string &Functions,
                         llvm::function_ref<bool(llvm::StringRef)> GetsBody);

} // namespace transver

#endif
