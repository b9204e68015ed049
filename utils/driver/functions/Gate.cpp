//===- Gate.cpp - What a passing run of a project guarantees --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Gate.h"
#include "driver/execution/Samples.h"
#include "driver/execution/Sanitizers.h"
#include "driver/functions/Changed.h"
#include "driver/support/Defaults.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "shared/OwnFiles.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

bool KnownFindings::read(const CheckRequest &Request, const Project &P,
                         Change *Reviewed) {
  Earlier = Reviewed;
  if (Request.BaselineFile == "no")
    return true;
  const std::string Root = rootOfFindings(P.Root);
  const std::string Path =
      Request.BaselineFile.empty()
          ? relativeTo(realPath("."), Root + "/" + BaselineName)
          : Request.BaselineFile;
  // The staged files are checked in a copy of the work tree.
  const bool IsCopy = Reviewed && Reviewed->NewDir != Reviewed->Root;
  File.emplace(Path,
               IsCopy ? Reviewed->NewDir +
                            StringRef(Root).substr(Reviewed->Root.size()).str()
                      : Root);
  if (Request.WritesBaseline)
    return (!sys::fs::exists(Path) || File->read()) && checkWritable(Path);
  if (Request.BaselineFile.empty() && !sys::fs::exists(Path))
    return true;
  noteInput(Path);
  if (!(IsUsed = File->read()))
    return false;
  if (Reviewed || File->Commit.empty())
    return true;
  if (Change::findCommit(Root, File->Commit).empty()) {
    errs() << "transver: warning: git lacks the commit of '" << Path
           << "', so only the findings that it lists are known\n";
    return true;
  }
  if (!SinceCommit.read(Root, File->Commit))
    return false;
  SinceCommit.Base = "the baseline's commit";
  Earlier = &SinceCommit;
  return true;
}

void KnownFindings::addTo(FunctionQuery &Query) {
  Query.Known = IsUsed ? &*File : nullptr;
  Query.Earlier = Earlier;
}

/// Returns true if the run of \p Request looks for violations of \p Property.
static bool isSought(const CheckRequest &Request, StringRef Property) {
  if (Request.checksDefaults())
    return Property == propertyOfFault("null-pointer-use") ||
           any_of(defaultProperties(),
                  [&](const DefaultProperty &P) { return P.Name == Property; });
  return any_of(Request.Properties, [&](const auto &Each) {
    return !Each.IsAutomaton &&
           is_contained(partsOfProperty(Each.Name), Property);
  });
}

void KnownFindings::removeFixed(const FunctionQuery &Query) {
  if (!File)
    return;
  const std::vector<TargetResult> Results(Query.All.begin(), Query.All.end());
  StringMap<const CheckedFunction *> ByPlace;
  for (const CheckedFunction &F : Query.All)
    ByPlace[relativeTo(File->Root, F.Reaches[0]->RealFile) + F.Name] = &F;
  // An old fault at a place that is not listed may be a listed one that has moved.
  StringSet<> MayHaveMoved;
  for (const auto &[Target, R] : distinctFindings(Results))
    for (const FindingName &Each : findingsOf(*Target, *R, File->Root))
      if (R->IsOld && !File->has(Each))
        MayHaveMoved.insert(Each.Property);
  for (const FindingName &Each : File->missingFrom(Results)) {
    const CheckedFunction *F = ByPlace.lookup(Each.File + Each.Function);
    const bool IsChecked =
        F && F->IsAffected && isSought(Query.Request, Each.Property);
    const bool IsGone = !Each.hasLine(File->Root);
    // A fuzzer may miss what it has found before, and a proof may need a precondition.
    if ((IsGone && !MayHaveMoved.count(Each.Property)) ||
        (IsChecked && F->status() == IsTrue && F->preconditions().empty())) {
      outs() << "fixed: " << Each.str() << '\n';
      File->remove(Each);
    } else if (IsChecked || IsGone) {
      outs() << "not found again: " << Each.str() << '\n';
    }
  }
}

/// Returns true for a C file other than a reproducer or another output.
static bool isUsersSource(StringRef Path) {
  return matchesAny(Path, "*.c *.h") && !isOwnFile(Path);
}

bool KnownFindings::write(ArrayRef<TargetResult> Results) {
  File->Commit = Change::findCommit(File->Root, "HEAD");
  // The commit would excuse the bugs that these edits have fixed.
  if (!File->Commit.empty() && SinceCommit.read(File->Root, "HEAD") &&
      any_of(make_first_range(SinceCommit.Changed), isUsersSource)) {
    errs() << "transver: warning: some sources are not committed, so the "
              "baseline names no commit\n";
    File->Commit.clear();
  }
  return File->write(Results);
}

void excuseListedViolations(FunctionQuery &Query) {
  const Baseline &Known = *Query.Known;
  for (CheckedFunction &F : Query.All)
    if (F.status() == IsFalse &&
        all_of(F.violations(), [&](const PropertyResult *V) {
          return Known.accepts(findingsOf(F, *V, Known.Root)[0],
                               Query.Reviewed);
        }))
      F.excuseViolations(TheBaseline);
}

static bool isOwnCode(StringRef Name) {
  return !isTestName(Name) && !isDocument(Name);
}

bool mayConcern(const Change &Reviewed, const Compilation &Source) {
  return Reviewed.touches(Source.Files) ||
         any_of(make_first_range(Reviewed.Changed), [&](StringRef File) {
           return sys::path::extension(File) != ".c" &&
                  isOwnCode(relativeTo(Reviewed.NewDir, File));
         });
}

/// Returns the changed C files that are in no unit of the build, and that no rule mentions.
static std::vector<std::string> findUnbuiltFiles(const FunctionQuery &Query) {
  const Change &Reviewed = *Query.Reviewed;
  const Project &P = *Query.P;
  std::set<const Lines *> Read;
  for (const ProjectUnit &U : P.Units) {
    // Any file may be part of a unit that the build generates.
    if (U.isChecked() && Reviewed.isGenerated(U.file()))
      return {};
    Read.insert(Reviewed.linesOf(U.file()).data());
  }
  for (const ListedUnit &U : Query.Units)
    for (const std::string &File : U.Inputs)
      Read.insert(Reviewed.linesOf(File).data());
  const std::string RulesFile = projectFileOf({{P.Root + "/file"}, {}, "", ""});
  const ProjectRules Rules =
      readProjectFile(RulesFile).value_or(ProjectRules());
  std::vector<std::string> Files;
  for (const auto &[File, Parts] : Reviewed.Changed) {
    const std::string Name = relativeTo(P.Root, File),
                      InRules =
                          relativeTo(sys::path::parent_path(RulesFile), File);
    if (!Read.count(Parts.data()) && isUsersSource(File) &&
        sys::path::is_relative(Name) && isOwnCode(Name) &&
        !isVendoredPath(Name) && none_of(Rules.Roles, [&](const auto &Rule) {
          return matchesAny(InRules, Rule.first);
        }))
      Files.push_back(Name);
  }
  return Files;
}

std::vector<std::string> findUnchecked(const FunctionQuery &Query,
                                       ArrayRef<TargetResult> Unlisted) {
  std::vector<std::string> Causes, Files;
  for (const TargetResult &Unit : Unlisted)
    Files.push_back(relativeTo(realPath("."), Unit.File));
  if (!Unlisted.empty())
    return {abbreviateList(Files) + ": " + Unlisted[0].summary().Text +
            (Unlisted[0].worst().NextStep.empty()
                 ? ""
                 : "; " + Unlisted[0].worst().NextStep)};
  if (Query.P->IsWholeBuild)
    if (Files = findUnbuiltFiles(Query); !Files.empty())
      Causes.push_back(abbreviateList(Files) +
                       ": not checked: no checked unit reads this; if "
                       "that is intended, add 'project " +
                       Files[0] + " is ignored' to .transver");
  std::vector<std::string> Untested;
  for (const CheckedFunction &F : Query.All)
    if (F.IsEdited && F.status() == IsUnknown && !F.CoveredPercent &&
        F.Warnings.empty() && !F.worst().isConditional() &&
        (Query.HasFuzzerFailed || F.isUnknownFor(UnknownReason::NotChecked)))
      Untested.push_back(F.Name + "()");
  if (!Untested.empty())
    Causes.push_back(abbreviateList(Untested) + ": " +
                     (Query.HasFuzzerFailed
                          ? "not checked: there is no proof, and the fuzzer "
                            "did not run"
                          : NotCheckedInTime));
  return Causes;
}

} // namespace transver
