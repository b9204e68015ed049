//===- Cases.h - Case splits on tests of automaton variables ----*- C++ -*-===//
//
// In `MATCH {lock($?)} && n == 1`, the pattern is decided at transformation
// time, but n is known only at run time. The trigger is therefore split into
// cases, one for each relevant outcome of its tests. The cases in which the
// trigger holds become alternatives between which the generated code chooses.
// The cases of one trigger are mutually exclusive, and each has the captures of
// the patterns that matched in it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_CASES_H
#define TRANSVER_PRODUCT_CASES_H

#include "product/Product.h"

namespace transver {

struct TriggerCase {
  /// The match, including the outcomes of the run-time tests that select this
  /// case.
  Alternative Alt;
  bool Holds = false;
  /// A part of the trigger other than a run-time test has matched.
  bool Matched = false;
};

/// Appends the cases of T to Into, each extending From, the case of the
/// enclosing trigger so far. Matches evaluates a subtrigger that has no tests.
/// MayNegate is true if a negated pattern can match the current edge.
void addCases(const Trigger &T, TriggerCase From,
              llvm::function_ref<bool(const Trigger &, Alternative &)> Matches,
              bool MayNegate, llvm::SmallVectorImpl<TriggerCase> &Into);

} // namespace transver

#endif
