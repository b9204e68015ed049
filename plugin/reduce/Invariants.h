//===- Invariants.h - Assuming proved loop invariants -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A condition removes executions from the next verifier's task. An invariant
// removes none, but saves the verifier from having to find it. Each invariant
// is assumed at the head of the loop for which it was proved:
//
//      while (__VERIFIER_assume(x == y), more()) x++, y++;
//
// Invariants are not checked. A wrong one hides violations, as a wrong
// condition does.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_INVARIANTS_H
#define TRANSVER_REDUCE_INVARIANTS_H

#include "support/source/Edits.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// Inserts assumptions for the invariants in the findings file \p File
/// (Findings.h). Skips an invariant whose line does not identify a unique loop.
/// Returns false after reporting an error.
bool assumeInvariants(llvm::StringRef File, clang::ASTContext &Context,
                      const TokenBuffer &Tokens, EditSet &Edits,
                      std::vector<std::string> &Prologue);

} // namespace transver

#endif
