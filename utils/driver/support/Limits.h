//===- Limits.h - Parsing resource limits -----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_LIMITS_H
#define TRANSVER_DRIVER_SUPPORT_LIMITS_H

#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include "shared/OptionInfo.h"

namespace transver {

/// Parses "10s", "2m", "1h" or a number of seconds. Returns false if \p Text is
/// malformed, not positive, or unreasonably large.
bool parseSeconds(llvm::StringRef Text, double &Seconds);

/// Returns the time \p Seconds from now.
inline Clock::time_point after(double Seconds) {
  return Clock::now() +
         std::chrono::milliseconds(static_cast<long long>(Seconds * 1000));
}

/// Returns true if \p Deadline has passed or the user has interrupted the run.
inline bool isOver(Clock::time_point Deadline) {
  return secondsLeft({Deadline}) <= 0;
}

/// Formats a duration, as in "0.52 s".
std::string seconds(double Value);

} // namespace transver

#endif
