//===- Overrides.h - The user's corrections to guessed conventions -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each line `harness RULE` of the file `.transver` is one of:
//
//   header FILE                   only such headers are public
//   skip FUNCTION
//   FUNCTION succeeds if == 1
//   FUNCTION result is borrowed
//   FUNCTION PARAMETER is ROLE    docs/projects.md lists the roles
//
// FILE and FUNCTION may contain `*`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_OVERRIDES_H
#define TRANSVER_HARNESS_API_OVERRIDES_H

#include "harness/api/Conventions.h"
#include "llvm/Support/Error.h"

namespace transver::api {

/// Returns the patterns of the `header` rules, in the syntax of matchesAny().
std::string headerPatterns(llvm::ArrayRef<std::string> Rules);

/// Applies \p Rule to the convention \p Call of \p F. Returns whether the rule
/// concerns \p F, or an error if it is malformed.
llvm::Expected<bool> applyRule(llvm::StringRef Rule, const Function &F,
                               CallConvention &Call);

/// Restricts \p Call to the preconditions that the author has stated for \p F.
void applyStatedPreconditions(const Function &F, CallConvention &Call);

} // namespace transver::api

#endif
