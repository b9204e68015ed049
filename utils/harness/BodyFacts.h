//===- BodyFacts.h - What a function body does with its parameters -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// One pass over the body in source order. A local variable that is assigned a
// parameter counts as that parameter from then on. Control flow and pointers in
// memory are ignored, so the results are evidence and not guarantees.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_BODYFACTS_H
#define TRANSVER_HARNESS_BODYFACTS_H

#include "harness/api/Interface.h"
#include "clang/AST/Decl.h"

namespace transver {

/// Adds the uses, callees and effects of \p Definition to \p Facts, which must
/// already list its parameters.
void collectBodyFacts(const clang::FunctionDecl &Definition,
                      api::Function &Facts);

/// Returns the tag of \p Record, or its typedef name if it has no tag.
std::string recordName(const clang::RecordDecl &Record);

} // namespace transver

#endif
