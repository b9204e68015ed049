//===- Beginnings.h - The locations at which statements begin ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PRODUCT_BEGINNINGS_H
#define TRANSVER_PRODUCT_BEGINNINGS_H

#include "cfa/CFA.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

/// Returns, for each location of C, the statements that begin there; `MATCH
/// STATEMENT` matches these. C must have been built with CFADetail::Places.
llvm::DenseMap<LocationId, std::vector<const clang::Stmt *>>
findStatementStarts(const CFA &C, const clang::ASTContext &Context);

} // namespace transver

#endif
