//===- Failures.h - Allocations that fail -----------------------*- C++ -*-===//
//
// Programs are checked as if memory never ran out: most have no answer to that.
// But who writes `p = realloc(p, n)` and goes on where p is null has lost the
// old block, and meant to go on. There the failure is an input of the program:
// another function is called, which may fail.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_FAILURES_H
#define TRANSVER_LINK_FAILURES_H

#include "link/UnitText.h"

namespace transver {

/// The calls that may fail so, and what they call instead. Functions: those are
/// added, to stand before the unit.
OtherCallees findFailures(clang::ASTContext &Context, std::string &Functions);

/// The same for each call of a function of the C library that allocates, unless it GetsBody.
OtherCallees letAllFail(clang::ASTContext &Context, std::string &Functions,
                        llvm::function_ref<bool(llvm::StringRef)> GetsBody);

} // namespace transver

#endif
