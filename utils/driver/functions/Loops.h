//===- Loops.h - Termination, loop by loop ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// If termination is the only property, each loop is first analyzed on its own
// (utils/engines/loops/analysis). A function that this proves outright needs no other
// engine. The others go on to the provers and the fuzzer, which may find a hang, also
// where a proof has assumed too much.
//
// For a change, the engine also warns about the loops that were proved before it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_LOOPS_H
#define TRANSVER_DRIVER_FUNCTIONS_LOOPS_H

#include "driver/functions/FunctionEngines.h"

namespace transver {

/// Returns true if `loops` is the only selected engine.
bool selectsOnlyLoops(const CheckRequest &Request);

/// Reports an error and returns true if `loops` is the only selected engine, but does not support the options.
bool diagnoseUnusableEngine(const CheckRequest &Request);

/// Returns true if \p Request asks only for termination, with options that the
/// analysis of loops supports.
bool analyzesLoops(const CheckRequest &Request);

/// Combines ByLoops, if it is set, with what the later engines have found for \p F.
void concludeLoops(const CheckRequest &Request, CheckedFunction &F);

} // namespace transver

#endif
