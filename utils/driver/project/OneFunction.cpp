//===- OneFunction.cpp - Checking one function ----------------------------===//

#include "driver/project/OneFunction.h"
#include "driver/portfolio/Models.h"
#include "driver/project/LibraryCheck.h"
#include "driver/project/Modular.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"
#include <thread>

using namespace llvm;

namespace transver {

Arguments withoutPreconditionEngine(Arguments Args, bool &HasOthers) {
  HasOthers = true;
  for (auto &[Name, Value] : Args.Options)
    if (Name == "--engine") {
      SmallVector<StringRef, 4> Names;
      StringRef(Value).split(Names, ',', -1, false);
      erase_if(Names,
               [](StringRef Each) { return Each == PreconditionEngine; });
      HasOthers = !Names.empty();
      Value = join(Names, ",");
    }
  return Args;
}

bool diagnoseUnusableEngine(const Arguments &Args) {
  return Args.get("--engine") == PreconditionEngine &&
         !canUsePreconditionEngine(Args) &&
         wrong("the engine '" + PreconditionEngine +
               "' supports only built-in properties of functions, and no "
               "transformation options");
}

std::optional<int> checkEntry(Arguments &Args, TemporaryDirectory &Dir) {
  bool HasOthers;
  const Arguments Own =
      std::exchange(Args, withoutPreconditionEngine(Args, HasOthers));
  if (diagnoseUnusableEngine(Own))
    return IsError;
  RequestedLimits Limit;
  std::deque<ListedUnit> Units;
  if (!canUsePreconditionEngine(Own) || (Own.Files.empty() && !Own.has("-p")) ||
      getenv(SkipPreconditionEngine))
    return std::nullopt;
  if (!Dir.createOrReport())
    return IsError;
  const CleanupScope Tidy;
  const Clock::time_point Begin = Clock::now();
  std::vector<std::string> Files = Own.Files;
  // Callees may be defined in the other files of the build.
  Arguments Build = Own;
  Build.Files.clear();
  if (std::vector<std::string> All; Own.has("-p") && filesOfBuild(Build, All))
    copy_if(All, std::back_inserter(Files), [&](const std::string &Each) {
      return none_of(Own.Files, [&](auto &Named) {
        return sys::fs::equivalent(Named, Each);
      });
    });
  if (!readLimits(Own, Limit) ||
      !listUnits(Own, Files, std::thread::hardware_concurrency(), Units))
    return IsError;
  const std::string Name = Own.get(EntryOption.Name).str();
  const auto Unit =
      find_if(Units, [&](const ListedUnit &U) { return U.function(Name); });
  if (Unit == Units.end() && !HasOthers)
    return wrong("no function '" + Name + "' is defined in the input files");
  if (Unit == Units.end())
    return std::nullopt;
  FunctionAnswer A = {&*Unit, Name, IsUnknown, ""};
  const Clock::time_point End =
      Begin + std::chrono::milliseconds(int64_t(1000 * Limit.Seconds));
  ProverOptions Prover = {std::thread::hardware_concurrency(),
                          Limit.Seconds / (HasOthers ? 2 : 1)};
  Prover.Deadline = Prover.HardDeadline = End;
  if (const Activity Shown(Name, PreconditionEngine.str());
      !runPreconditionEngine(Own, Units, A, Prover))
    return stopSignal() ? 128 + stopSignal() : IsError;
  const bool IsCross = isCrossCompiled(Unit->Args.ClangFlags);
  if (A.S == IsUnknown && !IsCross && fuzzesLibraries(Own) &&
      !fuzzFunction(Own, Units, A,
                    after(Limit.Seconds / (A.IsCandidateBug ? 2 : 4)), End))
    return statusOfFailure();
  bool IsForPortfolio =
      !A.IsCandidateBug && all_of(A.Others, [&](const ListedUnit *U) {
        return is_contained(Own.Files, U->Args.Files[0]);
      });
  // Only the portfolio can execute code for another target.
  if (A.S == IsUnknown && IsCross) {
    erase_if(Args.Options, [](const auto &O) { return O.first == "-p"; });
    Args.ClangFlags = Unit->Args.ClangFlags;
    Args.Files = filesOfProgram(*Unit, A.Others, Dir.path());
    IsForPortfolio = !Args.Files.empty();
  }
  if (A.S == IsUnknown && HasOthers && IsForPortfolio && !isOver(End) &&
      !A.MayBreakConvention && textOf(A.Unit->List, "stated").empty()) {
    const double Used =
        std::chrono::duration<double>(Clock::now() - Begin).count();
    Args.Options.emplace_back(
        "--timelimit", std::to_string(std::max(Limit.Seconds - Used, 0.1)));
    return std::nullopt;
  }
  return reportAnswer(A.Unit->Args, A, /*Prints=*/true) ? A.S : IsError;
}

} // namespace transver
