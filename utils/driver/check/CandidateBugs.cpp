//===- CandidateBugs.cpp - Inadmissible preconditions ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/CandidateBugs.h"
#include "driver/check/Modular.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/StringUtils.h"

using namespace llvm;

namespace transver {

std::optional<std::vector<std::string>>
findAdmissibleCandidates(const CheckRequest &Request) {
  if (Request.AllowsAnyPrecondition)
    return std::nullopt;
  for (const std::string &File : Request.Files) {
    std::deque<ListedUnit> Units;
    if (!listUnits(forOneFile(Request, File), 1, /*Complains=*/false, Units) ||
        Units.empty())
      continue;
    const json::Object *F = Units[0].function(Request.Entry);
    if (!F)
      continue;
    const json::Object *Conventions = F->getObject("conventions");
    if (!Conventions)
      return std::nullopt;
    std::vector<std::string> Admissible = textsOf(*Conventions, "admissible");
    append_range(Admissible, textsOf(*F, "requires"));
    return Admissible;
  }
  return std::vector<std::string>();
}

Remark describeCandidateBug(StringRef Condition, Remark Failure) {
  Failure.Text = "candidate bug: fails unless " + Condition.str() + " (" +
                 Failure.Text + ")";
  return Failure;
}

} // namespace transver
