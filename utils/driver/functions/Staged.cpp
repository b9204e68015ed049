//===- Staged.cpp - Checking the changes staged in git --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Staged.h"
#include "driver/execution/Samples.h"
#include "driver/functions/Functions.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Guesses include paths for a project without a compilation database.
static std::vector<std::string>
guessedFlags(const std::set<std::string> &Sources) {
  std::set<std::string> Dirs = {"."};
  for (StringRef File : Sources)
    if (sys::path::extension(File) == ".h")
      while (!(File = sys::path::parent_path(File)).empty())
        Dirs.insert(File.str());
  std::vector<std::string> Flags;
  for (const std::string &Dir : Dirs)
    Flags.insert(
        Flags.end(),
        {sys::path::filename(Dir) == "include" ? "-I" : "-iquote", Dir});
  return Flags;
}

/// Returns the staged version of the project, with paths that are relative to
/// the current directory, which it changes. Returns nothing after an error.
static std::optional<Project> enterStagedProject(const CheckRequest &Request,
                                                 const Change &Staged) {
  const bool HasBuild = !Request.Database.empty();
  std::optional<Project> P = HasBuild ? loadProject(Request) : Project();
  if (!P)
    return std::nullopt;
  const auto FromRoot = [&](StringRef Path) {
    const std::string Real = realPath(Path),
                      Name = relativeTo(Staged.Root, Real);
    return Real == Staged.Root ? "." : Name[0] == '-' ? "./" + Name : Name;
  };
  std::set<std::string> Known;
  for (ProjectUnit &U : P->Units)
    Known.insert((U.Source = relocate(U.Source, FromRoot)).Files[0]);
  if (sys::fs::set_current_path(Staged.NewDir)) {
    fail("cannot change to the directory '" + Staged.NewDir + "'");
    return std::nullopt;
  }
  Compilation Guessed = Request.source();
  append_range(Guessed.ClangFlags, guessedFlags(Staged.Sources));
  for (const std::string &Name : Staged.Sources) {
    const std::string File = (Name[0] == '-' ? "./" : "") + Name;
    // A new file may not be in the compilation database yet.
    if (sys::path::extension(File) != ".c" || Known.count(File) ||
        (HasBuild && !Staged.touches(File)))
      continue;
    ProjectUnit &U = P->Units.emplace_back(
        ProjectUnit{HasBuild ? P->sourceLike(realPath(File)) : Guessed});
    U.Source.Files = {File};
    U.Role = isTestName(sys::path::parent_path(Name)) ? UnitRole::Test
                                                      : UnitRole::Library;
  }
  erase_if(P->Units,
           [](const ProjectUnit &U) { return !sys::fs::exists(U.file()); });
  P->IsWholeBuild = true;
  if (!HasBuild) {
    P->Root = Staged.Root;
    P->LinkFlags = linkerFlags(Request.ClangFlags);
  }
  return P;
}

int checkStaged(CheckRequest Request) {
  if (!Request.Files.empty())
    return reportErrorStatus(
        "'--staged' takes no input files; it checks the git index");
  const CleanupScope Tidy;
  Change Staged;
  if (!Staged.read("", ""))
    return statusOfFailure();
  if (Staged.Changed.empty())
    return IsTrue;
  for (const std::string &Dir : {Staged.Root, Staged.Root + "/build"})
    if (Request.Database.empty() &&
        sys::fs::exists(Dir + "/compile_commands.json"))
      Request.Database = Dir;
  const std::optional<Project> P = enterStagedProject(Request, Staged);
  return P ? checkProject(Request, *P, &Staged) : IsError;
}

int reportStaged(const CheckRequest &Request, const Project &P,
                 ArrayRef<CheckedFunction> All,
                 ArrayRef<TargetResult> Unlisted) {
  for (const TargetResult &Unit : Unlisted) {
    if (Unit.summary().Text == NotCheckedInTime) {
      errs() << "transver: warning: the commit is " << NotCheckedInTime << '\n';
      return IsTrue;
    }
    std::deque<ListedUnit> None;
    (void)listUnits(P.sourceLike(realPath(Unit.File)), 1, /*Complains=*/true,
                    None);
    errs() << "transver: warning: '" << Unit.File
           << "' is not checked; '-p FOLDER' or '-- FLAG...' can supply its "
              "compiler flags\n";
  }
  unsigned Count[3] = {0, 0, 0}, Old = 0;
  for (const Status S : {IsFalse, IsUnknown, IsTrue})
    for (const CheckedFunction &F : All) {
      if (F.status() != S)
        continue;
      const bool IsOld = F.isUnknownFor(UnknownReason::OldViolation);
      ++(IsOld ? Old : Count[S]);
      if (S == IsFalse ? F.worst().Alarm.Stacks.empty()
                       : F.IsEdited && Request.Output.ListsFunctions &&
                             (S != IsTrue || !F.preconditions().empty()))
        FunctionPrinter().print(F);
    }
  outs() << "transver: the commit affects " << countOf(All.size(), "function")
         << ": " << Count[IsTrue] << " proved, " << Count[IsFalse]
         << " newly violated, ";
  if (Old)
    outs() << Old << " violated before, ";
  outs() << Count[IsUnknown] << " unknown\n";
  return Count[IsFalse] ? IsFalse : IsTrue;
}

} // namespace transver
