//===- CBMCDialect.h - CBMC's extensions of C -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// CBMC predeclares functions and types, and extends the syntax. Clang's parser
// gets plain C in their place, while the token buffer, and so the output, keeps
// what the user wrote:
//
//   in the source                      for the parser
//   __CPROVER_requires(x > 0)          nothing; likewise the other clauses
//   __CPROVER_forall { int i; ... }    __CPROVER_forall(), an unknown function
//   a ==> b                            a || b
//
// So nothing inside a clause or a quantifier is instrumented. The last row gets
// right that `b` is evaluated conditionally, but not the value, so analyses of
// values must not see it. The object file of such a unit is of no use.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCE_CBMCDIALECT_H
#define TRANSVER_SUPPORT_SOURCE_CBMCDIALECT_H

#include "support/source/TokenBuffer.h"
#include "clang/Frontend/CompilerInstance.h"
#include <optional>

namespace transver {

/// Makes \p CI, whose tokens \p Tokens records, accept the extensions.
void acceptCBMCDialect(clang::CompilerInstance &CI, TokenBuffer &Tokens);

/// Returns the arguments of the contract clause `__CPROVER_NAME` among those
/// that directly precede the token \p At, or nothing.
std::optional<TokenRange> findClause(const TokenBuffer &Tokens, TokenIndex At,
                                     llvm::StringRef Name);

} // namespace transver

#endif
