//===- HiddenFaults.h - Faults that are invisible in LLVM IR ----*- C++ -*-===//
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

/// Returns an object for each kind of such construct in \p F, with the `check`
/// that would miss it and the reason `why`.
llvm::json::Array findHiddenFaults(const clang::FunctionDecl &F);

} // namespace transver

#endif
