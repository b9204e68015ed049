//===- Ledger.cpp - Records the outcome of each site ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/Ledger.h"
#include "weave/unit/SiteText.h"
#include "clang/Basic/Diagnostic.h"

using namespace clang;

namespace transver {

/// Returns true if \p S only emits trace output. No verdict depends on a trace,
/// so such a site may be skipped without a diagnostic.
static bool onlyEmitsTrace(const Site &S) {
  return !S.Upkeep && S.allAlternatives([](const Alternative &Alt) {
    return onlyEmitsTrace(*Alt.T);
  });
}

void Ledger::refuse(ArrayRef<const Site *> Sites, StringRef Reason,
                    const std::optional<Origin> &Cause) {
  assert((Sites.empty() || !Reason.empty()) &&
         "a check is dropped without a reason");
  for (const Site *S : Sites) {
    if (!Settled.insert(S).second)
      continue;
    if (!onlyEmitsTrace(*S)) {
      if (Cause && !Unit.Opts.SkipIsRemark)
        Cause->report(Unit.Context.getDiagnostics(), DiagnosticsEngine::Error,
                      Reason);
      else
        diagnose(Unit.Context.getDiagnostics(),
                 Unit.Opts.SkipIsRemark ? DiagnosticsEngine::Remark
                                        : DiagnosticsEngine::Error,
                 locationOf(*S, F), "'%0' cannot be checked here: %1")
            << Unit.Names[S->Automaton] << Reason;
      Unit.Failed |= !Unit.Opts.SkipIsRemark;
      Unit.Gaps.push_back({locationOf(*S, F),
                           "this operation is not checked: " + Reason.str(),
                           "move it into a statement of its own"});
    }
    ReportBuilder::Operation O = Unit.describe(*S, F, "skipped");
    O.Reason = Reason.str();
    Unit.Report.add(S->Automaton, std::move(O));
  }
}

void Ledger::holds(const Site &S, StringRef Reason) {
  if (!Settled.insert(&S).second)
    return;
  ReportBuilder::Operation O = Unit.describe(S, F, "holds");
  O.Reason = Reason.str();
  Unit.Report.add(S.Automaton, std::move(O));
}

void Ledger::woven(const Site &S, const char *Form) {
  Settled.insert(&S);
  if (S.Upkeep)
    return;
  assert(S.E && S.Automaton < Unit.Names.size() &&
         "a site belongs to an edge and an automaton");
  const auto *E = dyn_cast_or_null<Expr>(S.E->Op.Node);
  Arith A;
  bool IsWeakened = E && Unit.getArithmetic(E, A) && A.WritesLeft &&
                    A.Left->getType()->isAtomicType();
  const char *NotAtomic = "the check and the update are not one atomic step";
  if (IsWeakened)
    Unit.Gaps.push_back({locationOf(S, F), NotAtomic,
                         "hold a lock if other threads update the object"});
  if (!Unit.Report.keepsOperations())
    return Unit.Report.countWoven(S.Automaton, IsWeakened);
  ReportBuilder::Operation O = Unit.describe(S, F, "woven");
  O.Form = Form;
  if (IsWeakened)
    O.Reason = NotAtomic;
  Unit.Report.add(S.Automaton, std::move(O));
}

} // namespace transver
