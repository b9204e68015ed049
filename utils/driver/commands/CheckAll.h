//===- CheckAll.h - Checking the default properties -------------*- C++ -*-===//
//
// Without --property, `transver check foo.c` checks the properties whose
// automata have a DEFAULT clause. DEFAULT 4 "signed overflow" lists the
// property fourth, under that label; properties with the same label share a
// summary line.
//
// All properties share one time limit (portfolio/Phases.h). Once a property is
// found violated, it is assumed in later queries (automaton/Assume.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_COMMANDS_CHECKALL_H
#define TRANSVER_DRIVER_COMMANDS_CHECKALL_H

#include "driver/report/Results.h"

namespace transver {

/// Checks the default properties and appends the verdicts to \p All. Returns
/// the exit status.
int checkAll(const Arguments &Args, std::vector<QueryResult> &All);

} // namespace transver

#endif
