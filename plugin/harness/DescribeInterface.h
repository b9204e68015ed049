//===- DescribeInterface.h - A unit's functions as plain data ---*- C++ -*-===//
//
// The only stage of harness generation that reads the AST (api/Interface.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_DESCRIBEINTERFACE_H
#define TRANSVER_HARNESS_DESCRIBEINTERFACE_H

#include "api/Interface.h"
#include "source/StatedPreconditions.h"
#include "source/TokenBuffer.h"

namespace transver {

/// Describes the functions that the unit defines outside system headers, and
/// the records in their signatures. File names are absolute.
api::Interface
describeInterface(clang::ASTContext &Context, const TokenBuffer &Tokens,
                  llvm::ArrayRef<StatedPrecondition> Preconditions);

} // namespace transver

#endif
