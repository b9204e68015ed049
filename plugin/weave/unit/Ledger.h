//===- Ledger.h - What has become of each site ------------------*- C++ -*-===//
//
// Each site of a function ends in one of three ways: it is woven, it holds without code,
// or it is refused with a reason. The report and the diagnostics say which, once; a site
// that nobody has booked at the end is refused, so that nothing is left out in silence.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_LEDGER_H
#define TRANSVER_WEAVE_UNIT_LEDGER_H

#include "weave/unit/UnitWeave.h"

namespace transver {

using SiteList = llvm::SmallVector<const Site *, 2>;

class Ledger {
public:
  Ledger(UnitWeave &Unit, const clang::FunctionDecl &F) : Unit(Unit), F(F) {}

  /// Form is the letter of the report.
  void woven(const Site &S, const char *Form);
  /// S needs no operation, for Reason.
  void holds(const Site &S, llvm::StringRef Reason);
  /// Reports that these cannot be woven exactly; never twice for one.
  void refuse(llvm::ArrayRef<const Site *> Sites, llvm::StringRef Reason);
  /// Nothing is to be told of S: it has no effect, or that of another one.
  void settle(const Site &S) { Settled.insert(&S); }
  bool isSettled(const Site &S) const { return Settled.count(&S); }

private:
  UnitWeave &Unit;
  const clang::FunctionDecl &F;
  llvm::DenseSet<const Site *> Settled;
};

} // namespace transver

#endif
