//===- Assume.h - Assuming that a property holds ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// After undefined behavior anything can happen, so violations found there are
// not informative. Once one property is known to be violated, the others are
// checked only on executions that satisfy it: its automaton stays in the
// program, but ends the path where it would have reported an error.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_ASSUME_H
#define TRANSVER_AUTOMATON_ASSUME_H

#include "automaton/Automaton.h"

namespace transver {

/// Turns each assertion of \p A into an assumption, and makes each transition
/// that would report an error end the path instead (STOP).
void assume(Automaton &A);

} // namespace transver

#endif
