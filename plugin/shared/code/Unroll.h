//===- Unroll.h - Helpers without loops -------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A bounded model checker unwinds the loops of our helpers with the bound that
// the user chose for the program, which may be 1. A loop over a table of known
// capacity is therefore written as a macro that repeats its body:
//
//   for (i = 0; i < n; i++) BODY        __transver_for16(i, n, BODY)
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_CODE_UNROLL_H
#define TRANSVER_SHARED_CODE_UNROLL_H

#include "shared/code/Code.h"
#include <vector>

namespace transver {

namespace c {

/// The most iterations that can be unrolled.
constexpr unsigned MaxUnrolled = 1024;

/// Stands where the unrolled leak search has reached its limit. For CBMC, this fails an
/// unwinding assertion and ends the execution. Otherwise it does nothing.
constexpr const char *LimitMacro = "__transver_scan_limit";

/// Unrolls each loop of the above form in \p Text. None may have more than \p
/// Max iterations, or contain `break`, `continue` or a literal.
Code unroll(const Code &Text, uint64_t Max);

/// Returns the heads and the bodies of the macros that \p Text needs.
std::vector<std::pair<std::string, std::string>>
unrollingMacros(llvm::StringRef Text);

} // namespace c

} // namespace transver

#endif
