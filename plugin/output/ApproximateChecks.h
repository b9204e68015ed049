//===- ApproximateChecks.h - Sources of false alarms ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A replay confirms an alarm by running the instrumented program, so it cannot
// expose a check that is itself too strict. This syntactic query finds the
// constructs for which that happens: storage that the leak check does not scan,
// objects that are larger than their types, and initialization that is not
// tracked. For such a program, the driver reports a memory violation only if a
// sanitizer shows it in the unmodified program too.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_APPROXIMATECHECKS_H
#define TRANSVER_OUTPUT_APPROXIMATECHECKS_H

#include "clang/AST/DeclBase.h"

namespace transver {

/// Describes such a construct in the function or variable \p D, or returns an
/// empty string.
llvm::StringRef findImpreciselyChecked(const clang::Decl &D);

} // namespace transver

#endif
