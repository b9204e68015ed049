//===- OneFunction.cpp - Checking one function ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/OneFunction.h"
#include "driver/check/CandidateViolations.h"
#include "driver/check/LibraryCheck.h"
#include "driver/check/Loops.h"
#include "driver/check/Modular.h"
#include "driver/portfolio/Models.h"
#include "driver/report/LoopReport.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"
#include <thread>

using namespace llvm;

namespace transver {

CheckRequest forPortfolio(CheckRequest Request) {
  erase_if(Request.Engines,
           [](StringRef Name) { return Name == PreconditionEngine; });
  return Request;
}

bool diagnoseUnusableEngine(const CheckRequest &Request) {
  return Request.usesOnly(PreconditionEngine) &&
         !canUsePreconditionEngine(Request) &&
         reportErrorStatus(
             "the engine '" + PreconditionEngine +
             "' supports only built-in properties of functions, and no "
             "transformation options");
}

/// Reports the final result \p F, and returns the exit status.
static int reportEntry(CheckRequest Request, CheckedFunction &F) {
  Request.source() = F.Unit->Source;
  for (PropertyResult &R : F.Properties) {
    if (Request.checksDefaults() ? R.S != IsFalse : &R != &F.worst())
      continue;
    if (Request.Output.NeedsPages) {
      R.Page = renderPage(Request, F, R);
      R.PagePath = pathOfPage(Request, R.Property);
    }
    // Properties that the user has named together share one headline.
    PropertyResult Shown = R;
    for (const PropertyResult &Other : F.Properties)
      if (&Other != &R && !Request.checksDefaults())
        append_range(Shown.Preconditions, Other.Preconditions);
    printResult(Request, Shown, outs());
    if (Request.Output.Test.empty() || R.S != IsFalse)
      continue;
    const std::string Path =
        pathOfProperty(Request, Request.Output.Test, R.Property, "c");
    if (!writeFile(Path, F.Main.empty() ? R.Test : testOf(F, Path)))
      return IsError;
    outs() << "  test: " << Path << '\n';
  }
  printLoops(rankLoops(static_cast<const TargetResult &>(F)),
             Request.Output.ListsLoops);
  return reportTarget(Request, F);
}

std::optional<int> checkEntry(CheckRequest &Request, TemporaryDirectory &Dir) {
  const bool HasOthers = !Request.usesOnly(PreconditionEngine);
  const CheckRequest Own = std::exchange(Request, forPortfolio(Request));
  if (diagnoseUnusableEngine(Own))
    return IsError;
  if ((!canUsePreconditionEngine(Own) && !analyzesLoops(Own)) ||
      (Own.Files.empty() && Own.Database.empty()))
    return std::nullopt;
  if (!Dir.createOrReport())
    return IsError;
  const CleanupScope Tidy;
  std::vector<std::string> Files = Own.Files;
  // Callees may be defined in the other files of the build.
  Compilation Build = Own.source();
  Build.Files.clear();
  if (std::vector<std::string> All; filesOfBuild(Build, All))
    copy_if(All, std::back_inserter(Files), [&](const std::string &Each) {
      return none_of(Own.Files, [&](auto &Named) {
        return sys::fs::equivalent(Named, Each);
      });
    });
  std::deque<ListedUnit> Units;
  if (!listUnits(Own, Files, Own.jobs(), Units))
    return IsError;
  std::vector<CheckedFunction> Named = functionsOf(Units);
  erase_if(Named,
           [&](const CheckedFunction &F) { return F.Name != Own.Entry; });
  if (Named.empty() && !HasOthers)
    return reportErrorStatus("no function '" + Own.Entry +
                             "' is defined in the input files");
  if (Named.empty())
    return std::nullopt;

  CheckedFunction &F = Named[0];
  const double Seconds = Own.limits().Seconds;
  const Clock::time_point End = Own.deadline();
  if (analyzesLoops(Own) && !analyzeLoops(Own, Units, F, End))
    return statusOfFailure();
  if (F.IsDone) {
    concludeLoops(Own, F);
    return reportEntry(Own, F);
  }
  if (const Activity Shown(F.Name, PreconditionEngine.str());
      !runPreconditionEngine(Own, Units, F,
                             {Own.jobs(), Seconds / (HasOthers ? 2 : 1),
                              /*UsesCache=*/false, End, End}))
    return statusOfFailure();
  const bool IsCross = isCrossCompiled(F.Unit->Source.ClangFlags),
             IsCandidate = F.isUnknownFor(UnknownReason::CandidateBug);
  if (F.status() == IsUnknown && !IsCross && Own.fuzzesLibraries() &&
      !fuzzFunction(Own, F, after(Seconds / (IsCandidate ? 2 : 4)), End))
    return statusOfFailure();
  const bool WasProved = F.status() == IsTrue;
  concludeLoops(Own, F);
  bool IsForPortfolio =
      !IsCandidate && !WasProved && all_of(F.Others, [&](const ListedUnit *U) {
        return is_contained(Own.Files, U->Source.Files[0]);
      });
  // Only the portfolio can execute code for another target.
  if (F.status() == IsUnknown && IsCross) {
    Request.source() = {filesOfProgram(*F.Unit, F.Others, Dir.path()),
                        F.Unit->Source.ClangFlags, Own.Clang, ""};
    IsForPortfolio = !Request.Files.empty();
  }
  if (F.status() == IsUnknown && HasOthers && IsForPortfolio && !isOver(End) &&
      !F.MayBreakConvention && textOf(F.Unit->List, "stated").empty()) {
    printLoops(rankLoops(static_cast<const TargetResult &>(F)),
               Own.Output.ListsLoops);
    return std::nullopt;
  }
  return reportEntry(Own, F);
}

} // namespace transver
