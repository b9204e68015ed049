//===- Cases.cpp - Case splits on tests of automaton variables ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/Cases.h"

namespace transver {

static bool isOnlyTests(const Trigger &T) {
  return T.K == Trigger::Kind::Test ||
         (!T.Operands.empty() &&
          llvm::all_of(T.Operands, [](const std::unique_ptr<Trigger> &Part) {
            return isOnlyTests(*Part);
          }));
}

void addCases(const Trigger &T, TriggerCase From,
              llvm::function_ref<bool(const Trigger &, Alternative &)> Matches,
              bool MayNegate, llvm::SmallVectorImpl<TriggerCase> &Into) {
  if (!mentions(T, Trigger::Kind::Test)) {
    From.Holds = Matches(T, From.Alt);
    From.Matched |= From.Holds;
    Into.push_back(std::move(From));
    return;
  }
  if (T.K == Trigger::Kind::Test) {
    for (bool Outcome : {true, false}) {
      Into.push_back(From);
      Into.back().Holds = Outcome;
      Into.back().Alt.Tests.push_back({&T, Outcome});
    }
    return;
  }
  llvm::SmallVector<TriggerCase, 4> Left;
  addCases(*T.Operands[0], From, Matches, MayNegate, Left);
  for (TriggerCase &Case : Left) {
    // An operand that is negated or has failed binds nothing.
    if (T.K == Trigger::Kind::Not ||
        (T.K == Trigger::Kind::Or && !Case.Holds)) {
      auto Tests = std::move(Case.Alt.Tests);
      Case.Alt = From.Alt;
      Case.Alt.Tests = std::move(Tests);
    }
    if (T.K == Trigger::Kind::Not) {
      Case.Holds = !Case.Holds && (MayNegate || isOnlyTests(*T.Operands[0]));
    } else if (Case.Holds == (T.K == Trigger::Kind::And)) {
      // The left operand of `&&` or `||` does not decide the result, so split
      // further on the right operand.
      addCases(*T.Operands[1], std::move(Case), Matches, MayNegate, Into);
      continue;
    }
    Into.push_back(std::move(Case));
  }
}

} // namespace transver
