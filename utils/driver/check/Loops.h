//===- Loops.h - Termination, loop by loop ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// If termination is the only property, each loop is first analyzed on its own
// (utils/engines/precond/loops). A function that this proves outright needs no other
// engine. The others go on to the provers and the fuzzer, which may find a hang, also
// where a proof has assumed too much.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_LOOPS_H
#define TRANSVER_DRIVER_CHECK_LOOPS_H

#include "driver/check/Modular.h"

namespace transver {

/// Returns true if \p Request asks only for termination, with options that the
/// analysis of loops supports.
bool analyzesLoops(const CheckRequest &Request);

/// Sets the Loops and ByLoops of the affected functions in \p All. Returns false
/// after reporting an error.
bool analyzeLoops(const CheckRequest &Request,
                  const std::deque<ListedUnit> &Units,
                  llvm::MutableArrayRef<CheckedFunction> All,
                  Clock::time_point Deadline);

/// Combines ByLoops, if it is set, with what the later engines have found for \p F.
void concludeLoops(const CheckRequest &Request, CheckedFunction &F);

/// Warns about the loops that are unknown, but were proved before \p Reviewed. Without
/// analyzeLoops(), looks only at edited functions. Returns false after an error.
bool warnAboutLostProofs(const CheckRequest &Request,
                         const std::deque<ListedUnit> &Units,
                         llvm::ArrayRef<CheckedFunction> All, Change &Reviewed,
                         Clock::time_point Deadline);

} // namespace transver

#endif
