//===- IdleCalls.h - Explaining system calls that bring nothing -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HANGS_REPORT_IDLECALLS_H
#define TRANSVER_HANGS_REPORT_IDLECALLS_H

#include "hangs/report/DebugInfo.h"

namespace transver::hangs {

/// Returns a sentence about the event or error that the emulated iterations do
/// not handle, or "".
std::string describeCause(Machine &M);
/// Returns indented lines with the place and result of each idle call.
std::string listIdleCalls(Machine &M, DebugInfo &Info);

} // namespace transver::hangs

#endif
