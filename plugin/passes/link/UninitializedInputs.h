//===- UninitializedInputs.h - Uninitialized variables as inputs -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Verifiers give an uninitialized variable an arbitrary value, whereas a native
// execution reads whatever was on the stack. To make counterexamples
// replayable, such a variable is initialized with a nondeterministic input.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_UNINITIALIZEDINPUTS_H
#define TRANSVER_PASSES_LINK_UNINITIALIZEDINPUTS_H

#include "passes/link/UnitText.h"

namespace transver {

/// Returns initializers for the arithmetic variables that Clang's
/// -Wuninitialized analysis reports. Each calls its own helper, which is
/// appended to \p Functions under the line marker `<models>/=NAME`. \p
/// Functions must precede the unit.
Initializers initializeWithInputs(clang::ASTContext &Context,
                                  std::string &Functions);

} // namespace transver

#endif
