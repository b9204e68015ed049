//===- SupportedSubset.h - The C that proofs are made for -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Clang accepts hundreds of extensions, and each new version adds some. An
// analysis that has no case for one tends to ignore it, which gives a wrong
// proof. This file therefore lists the statements, conversions, types and
// attributes that the provers are written and tested for. Reachable code with
// anything else gets no proof. Its violations are still found.
//
// To extend a list, add the construct to the grammar of
// test/tools/generate-faults first.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_SUPPORTEDSUBSET_H
#define TRANSVER_WEAVE_DISCHARGE_SUPPORTEDSUBSET_H

#include "support/Locations.h"

namespace transver {

/// Returns the first such construct outside the library models, or nothing.
LocatedReason findUnsupportedConstruct(clang::ASTContext &Context);

} // namespace transver

#endif
