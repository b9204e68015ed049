//===- HiddenFaults.h - Faults that are invisible in LLVM IR ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Precondition inference analyzes the IR that Clang generates with sanitizer
// checks. Some faults leave no trace in it: Clang folds an overflowing
// constant, emits no check for an operation, or extends the lifetime of an
// object. This finds such constructs in the AST, so that no execution through
// the function counts as proved.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_HIDDENFAULTS_H
#define TRANSVER_HARNESS_HIDDENFAULTS_H

#include "clang/AST/ASTContext.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// Returns a JSON object for each kind of construct in \p F that can hide a
/// fault in LLVM IR. The key `check` names the check that would miss the fault,
/// and `why` gives the reason.
llvm::json::Array findHiddenFaults(const clang::FunctionDecl &F);

} // namespace transver

#endif
