//===- ProgramFacts.h - What the report says about the program --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_PROGRAMFACTS_H
#define TRANSVER_WEAVE_PROGRAMFACTS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Adds to the report the facts that do not depend on the automata, such as the
/// data model, loop invariants and trip counts. Returns the loops that the
/// value analysis proves to terminate.
llvm::DenseSet<const clang::Stmt *>
reportProgramFacts(UnitWeave &Unit, UnitCFAs &CFAs, const KnownValues &Known);

} // namespace transver

#endif
