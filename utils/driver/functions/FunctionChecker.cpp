//===- FunctionChecker.cpp - Running the provers on functions -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/FunctionChecker.h"
#include "driver/adapters/EngineError.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/Sanitizers.h"
#include "driver/functions/Changed.h"
#include "driver/functions/Gate.h"
#include "driver/portfolio/EngineSelection.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

namespace {

const auto DateOfRun = std::chrono::system_clock::now();

/// The portfolio's result for one function.
struct CachedFunction {
  TargetResult Result;
  std::string Layout; ///< See FunctionChecker::layoutOf().
  double Seconds = 0; ///< The time limit that it had.
  TRANSVER_FIELDS(Result, Layout, Seconds)
};

/// Returns true if code of \p F may have been edited since it was indexed.
bool isEditedDuringRun(const CheckedFunction &F) {
  return any_of(F.Reaches, [](const FunctionBody *Body) {
    sys::fs::file_status Status;
    return !sys::fs::status(Body->File, Status) &&
           Status.getLastModificationTime() > DateOfRun;
  });
}

TargetResult unknownResult(UnknownReason Why, const Remark &Note) {
  TargetResult Result;
  Result.setUnknown(Why, Note);
  return Result;
}

/// Keeps of a worker's \p Result what the reports on many functions show.
void restrictTo(const CheckedFunction &F, TargetResult &Result) {
  for (PropertyResult &R : Result.Properties) {
    for (const CheckSite &Site : std::exchange(R.Sites, {}))
      if (Site.File == F.File &&
          F.Reaches[0]->Range.meets({Site.Line, Site.Line}))
        Result.Sites.push_back(Site);
    for (const unsigned Line : R.IgnoredLines)
      if (F.Reaches[0]->Range.meets({Line, Line}) &&
          !is_contained(Result.Ignored, Line))
        Result.Ignored.push_back(Line);
    // The result may be stored, and printed in another directory.
    for (Counterexample::Event &E : R.Alarm.Events)
      if (sys::path::is_absolute(F.File) && sys::fs::exists(E.Where.File))
        E.Where.File = absolutePath(E.Where.File, realPath("."));
    R.NextStep.clear();
    if (R.S != IsFalse)
      R.Page.clear();
  }
}

/// Callers rely on the memory that a function hands over, which its proof does not cover.
void withdrawMemoryProofs(TargetResult &Result) {
  for (PropertyResult &R : Result.Properties)
    if (R.S == IsTrue &&
        any_of(partsOfProperty(R.Property), [](StringRef Part) {
          return Part == propertyOfFault("heap-use-after-free") ||
                 Part == propertyOfFault("use-of-uninitialized-value");
        }))
      R.setUnknown(UnknownReason::Undecided,
                   "no call fails, but callers may rely on a pointer or a "
                   "struct that it leaves behind");
}

} // namespace

FunctionChecker::FunctionChecker(const CheckRequest &Request,
                                 const std::deque<ListedUnit> &Units,
                                 Clock::time_point End,
                                 double SecondsPerFunction)
    : Request(Request), Linked(Units), End(End),
      SecondsPerFunction(SecondsPerFunction) {
  Common.add(Request.key())
      .addAll(Request.CorpusDirs)
      .add(utostr(Request.Memory))
      .add(getSandboxError());
  for (const Engine *E : allEngines())
    Common.add(E->locate());
}

CacheKey FunctionChecker::keyOf(const CheckedFunction &F) const {
  // F.Key covers neither whether F is public nor the stated preconditions.
  CacheKey Key = Common;
  Key.add(F.Key)
      .add(F.Listed->get("conventions") ? "public" : "")
      .add(formatv("{0}", *F.Unit->List.get("stated")).str())
      .addAll(semanticFlags(F.Unit->Source.ClangFlags))
      .add(readRegularFile(realPath(projectFileOf(F.Unit->Source))));
  return Key;
}

std::string FunctionChecker::layoutOf(const CheckedFunction &F) const {
  CacheKey Key("layout");
  Key.add(realPath("."));
  SourceCache Sources;
  for (const auto &[File, RealFile, Part] : make_pointee_range(F.Reaches))
    Key.add(File)
        .add(utostr(Part.First))
        .add(Sources.lines(File, Part.First, Part.Last));
  for (const ListedUnit *U : F.Others)
    Key.add(U->Source.Files[0]).add(readTrustedFile(U->Source.Files[0]));
  return Key.add(serialize(Request.Output)).str();
}

TargetResult FunctionChecker::check(const CheckedFunction &F,
                                    const std::string &Dir,
                                    size_t Workers) const {
  if (isOver(End))
    return unknownResult(UnknownReason::NotChecked, NotCheckedInTime);
  // The key does not cover what the options refer to.
  const bool IsKept =
      Request.namedFiles().empty() && Request.EngineCommands.empty();
  CacheKey Key = keyOf(F);
  for (const ListedUnit *U : F.Others)
    Key.add(textOf(U->List, "key"))
        .add(formatv("{0}", *U->List.get("stated")).str())
        .addAll(semanticFlags(U->Source.ClangFlags));
  const std::string Layout = layoutOf(F);
  if (auto Old = deserialize<CachedFunction>(readCache(Key).value_or(""));
      Old && IsKept &&
      (Old->Result.status() != IsUnknown ||
       Old->Result.worst().isConditional() ||
       SecondsPerFunction <= Old->Seconds)) {
    if (Old->Layout == Layout &&
        (Request.Output.Test.empty() || Old->Result.status() != IsFalse))
      return Old->Result;
    // A proof stays valid when the code moves, unless it mentions locations.
    Old->Result.Sites.clear();
    if (Old->Result.status() == IsTrue && Old->Result.Ignored.empty() &&
        Old->Result.preconditions().empty())
      return Old->Result;
  }
  // The worker enforces its own time limit, and needs a moment to report.
  const double Left = secondsLeft({End}),
               Seconds = std::min(Left - 0.2, SecondsPerFunction);
  if (Left < 0.3)
    return unknownResult(UnknownReason::NotChecked, NotCheckedInTime);

  (void)sys::fs::create_directories(Dir);
  CheckRequest Own = Request;
  Own.source() = {filesOfProgram(*F.Unit, F.Others, Dir),
                  F.Unit->Source.ClangFlags, Request.Clang, ""};
  Own.Entry = F.isMain() ? "" : F.Name;
  Own.ChecksCallers = true;
  Own.Seconds = Seconds;
  if (!Own.Output.Test.empty())
    Own.Output.Test +=
        "/" + sys::path::stem(F.File).str() + "-" + F.Name + ".c";
  if (Own.Jobs)
    *Own.Jobs /= Workers;
  if (Own.Files.empty())
    return unknownResult(
        UnknownReason::Undecided,
        "its callees are compiled with flags that change their meaning");
  if (const std::error_code Failure =
          writeWholeFile(Dir + "/request", serialize(Own)))
    return unknownResult(UnknownReason::NotChecked, Failure.message());
  const Clock::time_point Exhausted = after(0.8 * Seconds);
  Limits Within = {after(Left + 0.2)};
  Within.ForwardsInterrupt = true;
  const ProcessStatus E =
      runProcess({DriverPath, WorkerCommand, Dir + "/request", Dir + "/result"},
                 "", Dir + "/log", Within);
  auto Result = deserialize<TargetResult>(readRegularFile(Dir + "/result"));
  // A later run continues here, but only after the functions that had no turn.
  const bool IsCutShort = (!Result || Result->status() == IsUnknown) &&
                          (Seconds < SecondsPerFunction || isOver(Exhausted));
  if (IsCutShort)
    writeCache(keyOf(F).add("attempted"),
               itostr(sys::toTimeT(std::chrono::system_clock::now())));
  if (!Result) {
    const std::string Log = readRegularFile(Dir + "/log");
    return isOver(End)
               ? unknownResult(UnknownReason::NotChecked, NotCheckedInTime)
               : unknownResult(UnknownReason::Undecided,
                               Log.empty() ? describe(E) : firstError(Log));
  }
  restrictTo(F, *Result);
  if (IsKept && !IsCutShort && E.exitedWith(0) && !isEditedDuringRun(F))
    writeCache(Key, serialize(CachedFunction{*Result, Layout, Seconds}));
  return *Result;
}

bool FunctionChecker::run(MutableArrayRef<CheckedFunction> All) {
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return false;
  // The deadline may cut the list short. Start with what has waited longest, with
  // the application rather than its libraries, and with the least code.
  std::vector<std::tuple<std::string, bool, bool, size_t, CheckedFunction *>>
      Open;
  for (CheckedFunction &F : All) {
    if (F.IsDone)
      continue;
    size_t Lines = 0;
    for (const FunctionBody *Body : F.Reaches)
      Lines += Body->Range.Last - Body->Range.First;
    Open.emplace_back(F.IsEdited || isOver(End)
                          ? ""
                          : readCache(keyOf(F).add("attempted")).value_or(""),
                      !F.IsEdited, !F.Unit->function("main"), Lines, &F);
  }
  llvm::sort(Open);
  // By default, each run of the portfolio gets two cores for its engines.
  const unsigned Jobs = Request.Jobs.value_or(std::max(1u, Request.jobs() / 2));
  inParallel(Open.size(), Jobs, [&](size_t I) {
    CheckedFunction &F = *std::get<CheckedFunction *>(Open[I]);
    const Activity Shown(
        formatv("{0} ({1} of {2} functions)", F.Name, I + 1, Open.size()),
        "portfolio");
    const ReachedCode Code = isOver(End) ? ReachedCode() : Linked.reachedBy(F);
    F.Others = Code.Others;
    TargetResult New =
        check(F, Dir.file(utostr(I)), std::min<size_t>(Jobs, Open.size()));
    // The loop prover's explanation is more specific.
    if (New.status() == IsUnknown && F.ByLoops)
      return;
    if (Code.HandsOverPointer && F.Listed->get("conventions"))
      withdrawMemoryProofs(New);
    for (PropertyResult &R : New.Properties)
      withdrawIfBuildDiffers(withBuildsOf(*F.Unit, F.Others), R);
    F.Properties = std::move(New.Properties);
    F.Sites = std::move(New.Sites);
    F.Ignored = std::move(New.Ignored);
    if (F.status() == IsFalse && Printer)
      Printer->print(F);
  });
  // Without this warning, users in containers would silently get no findings.
  if (any_of(All,
             [](const CheckedFunction &F) {
               return F.IsAffected && F.status() == IsUnknown;
             }) &&
      !getSandboxError().empty())
    errs() << "transver: warning: " << getSandboxError() << '\n';
  return true;
}

bool runProvers(FunctionQuery &Query) {
  FunctionChecker Each(Query.Request, Query.Units, Query.Plan.Provers,
                       Query.Plan.SecondsPerFunction);
  // A violation may yet turn out to be old.
  Each.Printer = Query.Earlier || Query.Known ? nullptr : Query.Printer;
  if (!Each.run(Query.All))
    return false;
  for (CheckedFunction &F : Query.All)
    if (F.CoveredPercent > 0u && F.isUnknownFor(UnknownReason::NotChecked))
      F.setUnknown(UnknownReason::NotChecked, "no time was left for a proof");
  if (Query.Known)
    excuseListedViolations(Query);
  return !Query.Earlier || excuseOldViolations(Query);
}

} // namespace transver
