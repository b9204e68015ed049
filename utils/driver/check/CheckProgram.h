//===- CheckProgram.h - Checking a program with the portfolio ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A goal is what gets one verdict. Properties that the user names are one goal, whose
// query ends at the first violation. Otherwise each property whose automaton has a
// DEFAULT clause is a goal.
//
//   DEFAULT 4 "signed overflow"
//
// lists the property fourth, under that label; properties with the same label
// share a summary line. All share one time limit (portfolio/TimePolicy.h). Once a
// property is found violated, later queries assume it (automaton/Assume.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_CHECKPROGRAM_H
#define TRANSVER_DRIVER_CHECK_CHECKPROGRAM_H

#include "driver/result/Result.h"

namespace transver {

/// Checks the program of \p Request, or a harness for its entry function. Prints
/// results as they arrive, and adds them to \p Target. Returns 0, or an exit
/// status after an error.
int checkProgram(const CheckRequest &Request, TargetResult &Target);

} // namespace transver

#endif
