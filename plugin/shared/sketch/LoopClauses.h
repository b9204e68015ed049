//===- LoopClauses.h - ACSL clauses before a loop ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_SKETCH_LOOPCLAUSES_H
#define TRANSVER_SHARED_SKETCH_LOOPCLAUSES_H

#include "llvm/ADT/StringRef.h"
#include <vector>

namespace transver {

/// `loop variant TEXT;` or `loop invariant TEXT;`
struct LoopClause {
  bool IsVariant;
  llvm::StringRef Text;
};

/// Returns the clauses in the `//@` and `/*@` comments with which \p Before ends.
/// Each LoopClause::Text is a substring of \p Before.
std::vector<LoopClause> findLoopClauses(llvm::StringRef Before);

} // namespace transver

#endif
