//===- Unobserved.h - Constructs without CFA edges --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Automata observe a program through its CFA edges. Two constructs have none:
// the body of a block literal (`^{ ... }`), and the implicit call made by
// `__attribute__((cleanup(f)))`. An automaton would silently miss events there,
// so these constructs are diagnosed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_UNOBSERVED_H
#define TRANSVER_WEAVE_DISCHARGE_UNOBSERVED_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Diagnoses the constructs that the automata cannot observe, and reports them
/// as skipped. Returns false if that is an error.
bool reportUnobserved(UnitWeave &Unit);

} // namespace transver

#endif
