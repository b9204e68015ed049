//===- Ledger.h - Records the outcome of each site --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Every site of a function is either woven, proved to hold without
// instrumentation, or refused with a reason. The ledger enters each outcome
// into the report and issues the diagnostics. A site without an outcome at the
// end of the function is refused, so no check is dropped silently.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_LEDGER_H
#define TRANSVER_WEAVE_UNIT_LEDGER_H

#include "weave/Origins.h"
#include "weave/unit/UnitWeave.h"

namespace transver {

using SiteList = llvm::SmallVector<const Site *, 2>;

/// Records for each matched operation (site) of one function whether it was
/// instrumented, proved safe or found unsupported.
class Ledger {
public:
  Ledger(UnitWeave &Unit, const clang::FunctionDecl &F) : Unit(Unit), F(F) {}

  /// Records that the site \p S was instrumented. \p Form is a letter that says
  /// how the code was inserted, such as "S" for a separate statement (see
  /// weave/place/FunctionWeave.h).
  void woven(const Site &S, const char *Form);
  /// Records that \p S holds without instrumentation, for the given reason.
  void holds(const Site &S, llvm::StringRef Reason);
  /// Reports that \p Sites cannot be instrumented without changing the
  /// program's behavior, for the given reason. Sites whose outcome is already
  /// recorded are skipped. \p Cause is the part of a user's automaton at fault.
  void refuse(llvm::ArrayRef<const Site *> Sites, llvm::StringRef Reason,
              const std::optional<Origin> &Cause = {});
  /// Marks \p S as handled without reporting it, because it has no effect or
  /// another site covers it.
  void settle(const Site &S) { Settled.insert(&S); }
  bool isSettled(const Site &S) const { return Settled.count(&S); }

private:
  UnitWeave &Unit;
  const clang::FunctionDecl &F;
  llvm::DenseSet<const Site *> Settled;
};

} // namespace transver

#endif
