//===- Models.cpp - Library models and their assumptions ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Models.h"
#include "driver/portfolio/Verdict.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
#include "driver/support/Target.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

void withRealLibrary(std::vector<std::string> &PluginArgs) {
  PluginArgs.push_back("real-library=all");
  PluginArgs.push_back("other-blocks=some");
}

bool overlooksFailingAllocations(const CheckRequest &Request, const Task &T) {
  return (T.Facts.Allocates || T.Facts.HasThreads) &&
         T.Options.allocationsSucceed() && !Request.MallocMayFail.has_value() &&
         !T.Facts.IsVerificationTask && !Request.Output.UsesCompetitionWords;
}

void withFailingAllocations(std::vector<std::string> &PluginArgs) {
  std::replace(PluginArgs.begin(), PluginArgs.end(),
               std::string(TestedReallocFails), std::string(FailuresAreInputs));
}

/// Formats a size, for example as `64 KiB`.
static std::string sizeText(uint64_t Bytes) {
  const std::pair<unsigned, const char *> Units[] = {
      {30, " GiB"}, {20, " MiB"}, {10, " KiB"}};
  for (const auto &[Shift, Name] : Units)
    if (Bytes && Bytes % (1ull << Shift) == 0)
      return std::to_string(Bytes >> Shift) + Name;
  return std::to_string(Bytes) + (Bytes == 1 ? " byte" : " bytes");
}

static std::string assumptionAbout(ArrayRef<std::string> Names) {
  return listOf(Names) +
         (Names.size() == 1 ? " returns, frees" : " return, free") +
         " nothing that is still used, and " +
         (Names.size() == 1 ? "changes" : "change") +
         " only memory reachable from the arguments";
}

/// Adds the assumptions about undefined functions to \p V. With --strict, they
/// turn a proof into "unknown".
static void addStubAssumptions(const ProgramOptions &Source,
                               const reported::LinkedCode &Linked, Verdict &V) {
  const std::vector<std::string> &Names = Linked.Stubs;
  if (!Names.empty())
    V.addCondition(assumptionAbout(Names));
  if (!Linked.PointerStubs.empty())
    V.addCondition("each pointer from " + listOf(Linked.PointerStubs) +
                   " is null, an argument of that call, or points to a "
                   "new object of its type, and "
                   "likewise for the pointers in that object");
  if (V.S == IsTrue && !V.Assumes.empty())
    V.Notes.insert(V.Notes.begin(), V.Assumes.begin(), V.Assumes.end());
  if (Names.empty() || !Source.IsStrict)
    return;
  V.FoundNoViolation = false;
  V.Proofs.clear();
  V.IsAssumed = true;
  if (V.S == IsTrue) {
    V.S = IsUnknown;
    V.Notes.push_back("--strict does not accept a proof with this assumption");
  }
}

void addAssumptions(const ProgramOptions &Source, const Task &T, Verdict &V,
                    bool HasEngine) {
  for (const ModelAssumption &Each : ModelAssumptions) {
    using A = ModelAssumption;
    const bool IsByShapes = V.isDecidedFrom(InputKind::Source);
    const bool IsNeeded = Each.NeededBy == A::AllProvers ||
                          ((HasEngine || Each.NeededBy == A::AllButShapes) &&
                           (!IsByShapes || Each.NeededBy == A::Engines));
    if (!IsNeeded || !is_contained(T.Facts.ModelAssumptions, Each.Name))
      continue;
    std::string Text = Each.Description.str();
    if (const size_t At = Text.find("{}"); At != std::string::npos)
      Text.replace(At, 2, sizeText(T.Options.InputSize));
    if (Each.About == A::Program)
      V.addCondition(Text);
    else
      V.Assumes.push_back(std::move(Text));
  }
  append_range(V.Assumes, V.Proof.Assumes);
  for (const std::string &Each : V.Proof.Conditions)
    V.addCondition(Each);
  if (isBareMetal(targetOfFlags(T.Flags)))
    V.Assumes.push_back(assumed::BareMetal);
  // An engine that lets allocations fail by itself still creates every thread.
  if (HasEngine && T.Facts.HasThreads && T.Options.MallocMayFail)
    V.addCondition(condition::ThreadCreation);
  if (HasEngine && T.Facts.HasThreads && T.Options.allocationsSucceed())
    V.Assumes.push_back(assumed::ThreadCreation);
  if (T.Facts.Allocates && T.Options.allocationsSucceed())
    V.Assumes.push_back(assumed::Allocations);
  addStubAssumptions(Source, T.Linked, V);
  if (T.Facts.IsVerificationTask)
    V.Conditions.clear();
}

void rejectIncompleteProof(const reported::LinkedCode &Linked, Verdict &V) {
  if (!Linked.HarnessLimits.empty())
    V.withdrawProofs(Linked.HarnessLimits.front());
}

} // namespace transver
