//===- Sets.h - Set variables -----------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_AUTOMATON_SETS_H
#define TRANSVER_AUTOMATON_SETS_H

#include "automaton/Automaton.h"
#include "automaton/DiagnosticSink.h"

namespace transver {

/// Rewrites subscripts and member accesses on set variables in A into Element
/// and Empty nodes, and reports invalid uses.
void resolveSets(Automaton &A, DiagnosticSink &Diags);

} // namespace transver

#endif
