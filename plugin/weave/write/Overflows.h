//===- Overflows.h - Named tests for overflow -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_WRITE_OVERFLOWS_H
#define TRANSVER_WEAVE_WRITE_OVERFLOWS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Returns the name of the operation, such as `add`, between \p Prefix and \p Suffix. Its type follows unless that is `int`.
std::string operationName(llvm::StringRef Prefix, const Arith &A,
                          llvm::StringRef Suffix,
                          const clang::ASTContext &Context);

/// Returns a call such as `add_overflows(Left, Right)`, and defines that function. \p Right is ignored for a negation.
Code callOverflows(UnitWeave &Unit, const Arith &A, const Code &Left,
                   const Code &Right);

} // namespace transver

#endif
