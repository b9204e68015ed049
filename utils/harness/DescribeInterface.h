//===- DescribeInterface.h - A unit's functions as plain data ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The only stage of harness generation that reads the AST
// (utils/harness/api/Interface.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_DESCRIBEINTERFACE_H
#define TRANSVER_HARNESS_DESCRIBEINTERFACE_H

#include "harness/api/Interface.h"
#include "support/source/StatedPreconditions.h"
#include "support/source/TokenBuffer.h"

namespace transver {

/// Describes the functions that the unit defines outside system headers, and
/// the records in their signatures. File names are absolute.
api::Interface
describeInterface(clang::ASTContext &Context, const TokenBuffer &Tokens,
                  llvm::ArrayRef<StatedPrecondition> Preconditions);

} // namespace transver

#endif
