//===- Gate.cpp - What a passing run of a project guarantees --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Gate.h"
#include "driver/execution/Samples.h"
#include "driver/functions/Changed.h"
#include "driver/support/Paths.h"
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
    return (!sys::fs::exists(Path) || isOwnFile(Path) ||
            reportFailure("refusing to replace '" + Path +
                          "', which TransVer did not write")) &&
           checkWritable(Path);
  if (Request.BaselineFile.empty() && !sys::fs::exists(Path))
    return true;
  if (!(IsRead = File->read()))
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
  Query.Known = IsRead ? &*File : nullptr;
  Query.Earlier = Earlier;
}

void KnownFindings::printFixed(ArrayRef<CheckedFunction> All) const {
  if (!IsRead)
    return;
  const std::vector<TargetResult> Results(All.begin(), All.end());
  StringMap<const CheckedFunction *> ByPlace;
  for (const CheckedFunction &F : All)
    ByPlace[relativeTo(File->Root, F.Reaches[0]->RealFile) + F.Name] = &F;
  const auto IsEdited = [&](const FunctionBody *Body) {
    return Earlier &&
           any_of(Earlier->linesOf(Body->RealFile),
                  [&](const Lines &Part) { return Part.meets(Body->Range); });
  };
  for (const FindingName &Each : File->missingFrom(Results)) {
    const CheckedFunction *F = ByPlace.lookup(Each.File + Each.Function);
    // A fuzzer may miss what it has found before, and a proof may need a precondition.
    if (!Each.hasLine(File->Root) ||
        (F && F->IsAffected &&
         ((F->status() == IsTrue && F->preconditions().empty()) ||
          (F->CoveredPercent > 0u && IsEdited(F->Reaches[0])))))
      outs() << "fixed: " << Each.str() << '\n';
    else if (F && F->IsAffected)
      outs() << "not found again: " << Each.str() << '\n';
  }
}

bool KnownFindings::write(ArrayRef<TargetResult> Results) {
  File->Commit = Change::findCommit(File->Root, "HEAD");
  return File->write(Results);
}

void excuseListedViolations(FunctionQuery &Query) {
  const Baseline &Known = *Query.Known;
  for (CheckedFunction &F : Query.All)
    if (F.status() == IsFalse &&
        all_of(F.violations(), [&](const PropertyResult *V) {
          return Known.has(findingsOf(F, *V, Known.Root)[0]);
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
    if (!Read.count(Parts.data()) && matchesAny(Name, "*.c *.h") &&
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
