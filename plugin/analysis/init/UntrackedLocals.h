//===- UntrackedLocals.h - Locals that may be read unset --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// ScalarInit.h tracks the scalar variables that are accessed only by name. This
// syntactic test finds the other locals that may lack a value: those without a complete
// initializer, those that their own initializer may read, and those whose declaration a jump bypasses. It does not look for a
// write that comes first. The shape analysis does that.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_UNTRACKEDLOCALS_H
#define TRANSVER_ANALYSIS_INIT_UNTRACKEDLOCALS_H

#include "clang/AST/Decl.h"
#include <string>

namespace transver {

/// Returns a description of such a local of \p F, such as "'buf'", or an empty string.
std::string findUntrackedLocal(const clang::FunctionDecl &F);

} // namespace transver

#endif
