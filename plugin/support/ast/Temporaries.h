//===- Temporaries.h - Removes materialized temporaries ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// In `make().x` the struct has no address, so the member is an rvalue. Newer
// versions of Clang instead materialize a temporary and load its member, which
// adds three nodes without tokens. Analyses would then look for an object that
// the program does not have, so the AST is normalized to the older form.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_AST_TEMPORARIES_H
#define TRANSVER_SUPPORT_AST_TEMPORARIES_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// Removes the materialized temporaries from all functions of a C unit.
void dropTemporaries(clang::ASTContext &Context);

} // namespace transver

#endif
