//===- Aborts.h - abort() as a failed assertion -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A project's own `CHECK(n > 0)` or `default: abort();` is an assertion by
// another name. Each direct call of abort() is redirected to a wrapper that fails
// as assert() does, so that all engines and replays treat the two alike. In a
// verification task, abort() only ends an execution.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_ABORTS_H
#define TRANSVER_PASSES_LINK_ABORTS_H

#include "passes/link/UnitText.h"

namespace transver {

/// Adds the redirections to \p Redirects, and the wrappers to \p Functions, which
/// must be placed before the translation unit. A wrapper fails an assertion only
/// if \p IsAssertion. If \p MayGiveUp, it is also a way out (AllocationFailures.h).
void redirectAborts(clang::ASTContext &Context, bool IsAssertion,
                    bool MayGiveUp, std::string &Functions,
                    CallRedirects &Redirects);

} // namespace transver

#endif
