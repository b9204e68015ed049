//===- OneFunction.cpp - Checking one function ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/OneFunction.h"
#include "driver/check/ListedUnit.h"
#include "driver/check/PluginOptions.h"
#include "driver/functions/Fuzz.h"
#include "driver/functions/Linkage.h"
#include "driver/functions/Loops.h"
#include "driver/program/TaskFile.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/LoopReport.h"
#include "driver/report/Text.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

/// Returns the HTML page for a result \p R on \p F that the portfolio has not found, or an empty string.
static std::string renderPage(CheckRequest Request, const CheckedFunction &F,
                              const PropertyResult &R) {
  Request.source() = F.Unit->Source;
  Request.ClangFlags.push_back("-w");
  Request.Entry = F.Name;
  Request.Properties = {{R.Property}};
  Request.setPluginArg("skip", "remark");
  InstrumentedProgram P;
  TemporaryDirectory Dir;
  std::vector<std::string> Names;
  if (Dir.create() || !buildPluginOptions(Request, P.PluginArgs, Names) ||
      prepare(ProgramOptions(Request), false, Dir, P))
    return "";
  return renderPage(Request, P, Dir, R);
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
    if (!writeFile(Path, R.Test))
      return IsError;
    outs() << "  test: " << Path << '\n';
  }
  printLoops(rankLoops(static_cast<const TargetResult &>(F)),
             Request.Output.ListsLoops);
  return reportTarget(Request, F);
}

std::optional<int> checkEntry(CheckRequest &Request, TemporaryDirectory &Dir) {
  const CheckRequest Own = Request;
  if ((Own.Files.empty() && Own.Database.empty()) ||
      any_of(Own.Files, isTaskFile) ||
      (Own.Database.empty() && !namesWholeBuild(Own) && !analyzesLoops(Own) &&
       !fuzzesLibraries(Own)))
    return std::nullopt;
  if (!Dir.createOrReport())
    return IsError;
  const CleanupScope Tidy;
  std::vector<std::string> Files = Own.Files;
  if (!filesOfBuild(Own, Files))
    return IsError;
  // Callees may be defined in the other files of the build.
  Compilation Build = Own.source();
  Build.Files.clear();
  const std::vector<std::string> Given = Files;
  if (std::vector<std::string> All; filesOfBuild(Build, All))
    copy_if(All, std::back_inserter(Files), [&](const std::string &Each) {
      return none_of(
          Given, [&](auto &Named) { return sys::fs::equivalent(Named, Each); });
    });
  std::deque<ListedUnit> Units;
  if (!listUnits(Own, Files, Own.jobs(), Units))
    return IsError;
  std::vector<CheckedFunction> Named = functionsOf(Units);
  erase_if(Named,
           [&](const CheckedFunction &F) { return F.Name != Own.Entry; });
  if (Named.empty())
    return std::nullopt;

  CheckedFunction &F =
      Named[std::clamp<size_t>(Own.Configuration, 1, Named.size()) - 1];
  FunctionQuery Query = {
      Own, Units, F,
      planEntry(Own.limits().Seconds, Clock::now(), Own.deadline())};
  std::vector<FunctionEngine *> Engines = {runLoopProver};
  // If the fuzzer is the only engine, it gets the harness like any other.
  if (fuzzesLibraries(Own) && EngineSelection(Own).hasOtherEngines() &&
      Own.Hints.empty() && Own.PluginArgs.empty() &&
      F.Listed->get("conventions") &&
      !isCrossCompiled(F.Unit->Source.ClangFlags))
    Engines.push_back(runFuzzerOnEntry);
  if (!runFunctionEngines(Query, Engines))
    return statusOfFailure();
  if (F.IsDone && !F.Properties.empty())
    return reportEntry(Own, F);
  printLoops(rankLoops(static_cast<const TargetResult &>(F)),
             Own.Output.ListsLoops);
  if (databaseOf(Own).empty())
    return std::nullopt;
  const std::vector<const ListedUnit *> Others =
      Linkage(Units).reachedBy(F).Others;
  Request.source() = {filesOfProgram(*F.Unit, Others, Dir.path()),
                      F.Unit->Source.ClangFlags, Own.Clang, ""};
  Request.Build = withBuildsOf(*F.Unit, Others).Build;
  if (Request.Files.empty())
    return reportErrorStatus(
        "the callees of '" + F.Name +
        "' are compiled with flags that change their meaning");
  return std::nullopt;
}

} // namespace transver
