//===- StatedConditions.h - Parsing stated preconditions --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HARNESS_STATEDCONDITIONS_H
#define TRANSVER_HARNESS_STATEDCONDITIONS_H

#include "passes/entry/Requirements.h"
#include "support/source/StatedPreconditions.h"
#include "clang/Lex/Preprocessor.h"

namespace transver {

/// Splits \p Stated into requirements, with the macros that \p PP has at the end of the
/// unit. Reports an error for a comment that belongs to no function, and for an undeclared name.
std::vector<Requirement>
parseRequirements(llvm::ArrayRef<StatedPrecondition> Stated,
                  clang::ASTContext &Context, clang::Preprocessor &PP);

} // namespace transver

#endif
