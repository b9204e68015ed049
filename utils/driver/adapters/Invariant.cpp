//===- Invariant.cpp - Loop invariants found by an engine -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/Invariant.h"

using namespace llvm;

namespace transver {

std::vector<Invariant> invariantsIn(ArrayRef<reported::Loop> Loops,
                                    bool OfEnd) {
  std::vector<Invariant> All;
  for (const reported::Loop &Loop : Loops) {
    std::vector<std::string> Values =
        OfEnd ? Loop.SupportingInvariants : Loop.Invariants;
    if (OfEnd)
      Values.push_back(Loop.TransitionInvariant);
    for (const std::string &Value : Values)
      if (!Value.empty())
        All.push_back({Loop.File, Loop.Line, 0, Loop.Function, Value});
  }
  return All;
}

} // namespace transver
