//===- Loop.h - Deciding whether a running loop is stuck --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HANGS_ANALYSIS_LOOP_H
#define TRANSVER_HANGS_ANALYSIS_LOOP_H

#include "hangs/analysis/Explore.h"

namespace transver::hangs {

struct LoopResult {
  HangVerdict Verdict = HangUndecided;
  State Start;            ///< A state at the head.
  uint64_t Period = 0;    ///< The iterations of the cycle, if there is one.
  bool IsExact = false;   ///< Nothing at all differs after the cycle.
  bool KeepsPath = false; ///< No other path is about to be taken.
  /// The bits of a counter that cannot reach Bound, or 0.
  unsigned CounterBits = 0;
  uint64_t Bound = 0;
  /// For HangNoProgress: the only way in which the loop can end, if known.
  llvm::StringRef Unless;
  /// Unless names an action of another process, such as killing this one.
  bool AwaitsOutsider = false;
  std::vector<llvm::StringRef> Assumptions; ///< For HangInfinite.
  std::vector<AddressRange> Watched;        ///< See HangReply.
};

/// Examines the loop M.Target, at whose head the machine is. It emulates about
/// \p Budget instructions, and more once the loop looks stuck.
LoopResult examineLoop(Machine &M, int64_t Budget);

} // namespace transver::hangs

#endif
