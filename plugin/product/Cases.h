//===- Cases.h - Case splits on tests of automaton variables ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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
  /// True if some part of the trigger other than a test of an automaton
  /// variable has matched, for example a pattern.
  bool Matched = false;
};

/// Splits the trigger \p T into one case per outcome of its tests of automaton
/// variables, and appends the cases to \p Into. Each case extends \p From,
/// which holds the captures and test outcomes of the preceding parts of the
/// trigger. \p Matches evaluates a subtrigger that has no tests. \p MayNegate
/// is true if a negated pattern can match the current edge.
void addCases(const Trigger &T, TriggerCase From,
              llvm::function_ref<bool(const Trigger &, Alternative &)> Matches,
              bool MayNegate, llvm::SmallVectorImpl<TriggerCase> &Into);

} // namespace transver

#endif
