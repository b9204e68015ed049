//===- DataModel.h - The data model of the target ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Verifiers assume Linux on 32-bit or 64-bit x86. If the target or the user's
// flags differ, for example in the signedness of char or the size of enums, a
// verifier would analyze a different program than the compiler builds. This
// file lists such differences.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_DATAMODEL_H
#define TRANSVER_SUPPORT_DATAMODEL_H

#include "clang/AST/ASTContext.h"
#include <string>
#include <vector>

namespace transver {

struct DataModel {
  unsigned Bits = 64; ///< the width of a pointer
  /// Descriptions such as "char is unsigned", in a fixed order.
  std::vector<std::string> Differences;
};

DataModel dataModelOf(const clang::ASTContext &Context);

} // namespace transver

#endif
