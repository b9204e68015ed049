//===- Changed.cpp - The functions that a change affects ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Changed.h"
#include "driver/execution/Samples.h"
#include "driver/functions/FunctionChecker.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "shared/Wildcards.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

static StringRef sourceOf(const FunctionBody &Body, SourceCache &Sources) {
  return Sources.lines(Body.File, Body.Range.First, Body.Range.Last);
}

/// Marks the transitive callers of the affected functions.
static void markCallers(MutableArrayRef<CheckedFunction> All) {
  StringMap<std::vector<CheckedFunction *>> Importers;
  std::vector<const CheckedFunction *> Work;
  for (CheckedFunction &F : All) {
    for (const std::string &Name : textsOf(*F.Listed, "imports"))
      Importers[Name].push_back(&F);
    if (F.IsAffected)
      Work.push_back(&F);
  }
  for (size_t I = 0; I < Work.size(); ++I)
    for (CheckedFunction *Caller : std::exchange(Importers[Work[I]->Name], {}))
      if (!std::exchange(Caller->IsAffected, true))
        Work.push_back(Caller);
}

/// Returns true if \p U reads a changed line that is in none of its functions.
static bool hasChangedDeclarations(const ListedUnit &U,
                                   const Change &Reviewed) {
  for (const std::string &File : U.Inputs)
    for (const Lines &Part : Reviewed.linesOf(File))
      if (none_of(U.Bodies, [&,
                             Real = realPath(File)](const FunctionBody &Body) {
            return Body.RealFile == Real && Body.Range.First <= Part.First &&
                   Part.Last <= Body.Range.Last + 1;
          }))
        return true;
  return Reviewed.touches(projectFileOf(U.Source));
}

bool isDocument(StringRef Path) {
  return matchesAny(Path, ".* doc/* docs/* *.md *.rst *.png *.svg *.1 *.3") ||
         matchesAny(sys::path::filename(Path).rsplit(".txt").first.lower(),
                    "readme license copying news authors credits todo changes "
                    "changelog release*notes");
}

/// Returns true if a changed file may act on \p All although none of their units
/// reads it: a table, vendored code, a generator's input, or the build itself.
static bool hasIndirectEffects(ArrayRef<CheckedFunction> All,
                               const Change &Reviewed) {
  std::set<const ListedUnit *> Units;
  std::set<const Lines *> Read;
  for (const CheckedFunction &F : All)
    if (Units.insert(F.Unit).second)
      for (const std::string &File : F.Unit->Inputs)
        Read.insert(Reviewed.linesOf(File).data());
  return any_of(Reviewed.Changed, [&](const auto &File) {
    const std::string Name = relativeTo(Reviewed.NewDir, File.first);
    return !Read.count(File.second.data()) && !isTestName(Name) &&
           !isDocument(Name);
  });
}

void markAffected(MutableArrayRef<CheckedFunction> All, const Project &P,
                  const Change &Reviewed) {
  const bool AffectsAll = P.IsWholeBuild && hasIndirectEffects(All, Reviewed);
  const auto IsEdited = [&](const FunctionBody *Body) {
    const auto Parts = Reviewed.Changed.find(Body->RealFile);
    return Parts != Reviewed.Changed.end() &&
           any_of(Parts->second,
                  [&](const Lines &Part) { return Part.meets(Body->Range); });
  };
  DenseMap<const ListedUnit *, bool> IsWhole;
  for (CheckedFunction &F : All) {
    if (!IsWhole.count(F.Unit))
      IsWhole[F.Unit] = AffectsAll || hasChangedDeclarations(*F.Unit, Reviewed);
    F.IsEdited = IsEdited(F.Reaches[0]);
    F.IsAffected = IsWhole[F.Unit] || any_of(F.Reaches, IsEdited);
  }
  markCallers(All);
  for (CheckedFunction &F : All)
    F.IsDone = !F.IsAffected;
}

bool excuseOldViolations(FunctionQuery &Query) {
  const CheckRequest &Request = Query.Request;
  const Project &P = *Query.P;
  Change &Reviewed = *Query.Earlier;
  const Clock::time_point Deadline = Query.Plan.Comparison;
  SourceCache Texts;
  const auto FaultOf = [&](const CheckedFunction &F) {
    const Remark Fault = F.summary();
    return withoutBlanks(Texts.line(Fault.File, Fault.Line));
  };
  std::vector<CheckedFunction *> Violated;
  std::set<std::string> Files;
  std::set<std::pair<std::string, std::string>> Staying;
  for (CheckedFunction &F : Query.All) {
    Staying.insert(
        {relativeTo(Reviewed.NewDir, F.Reaches[0]->RealFile), F.Name});
    // The fuzzer's violations have a stack, and are already known to be new.
    if (F.status() != IsFalse ||
        any_of(F.violations(), [](const PropertyResult *R) {
          return !R->Alarm.Stacks.empty();
        }))
      continue;
    Violated.push_back(&F);
    Files.insert(realPath(F.Unit->Source.Files[0]));
    for (const ListedUnit *Other : F.Others)
      Files.insert(realPath(Other->Source.Files[0]));
  }
  if (Violated.empty())
    return true;
  std::vector<Compilation> Sources;
  const auto Add = [&](const Compilation &Source) {
    if (std::optional<Compilation> Old = Reviewed.inBase(Source))
      Sources.push_back(std::move(*Old));
  };
  // A function may have come from any other changed file.
  for (const Compilation &Source : P.checkedSources())
    if (Files.count(realPath(Source.Files[0])) ||
        Reviewed.touches(Source.Files))
      Add(Source);
  for (const std::string &File : Reviewed.Deleted)
    Add(P.sourceLike(File));
  std::deque<ListedUnit> Units;
  if (!listUnits(Sources, Request.jobs(), /*Complains=*/false, Units, Deadline))
    return false;
  const bool IsListed = Sources.empty() || !isOver(Deadline);

  const auto Became =
      [&, Base = realPath(Reviewed.baseDir())](const CheckedFunction &Old,
                                               const CheckedFunction &F) {
        const std::string File = relativeTo(Base, Old.Reaches[0]->RealFile);
        if (Staying.count({File, Old.Name}))
          return Old.Name == F.Name &&
                 File == relativeTo(Reviewed.NewDir, F.Reaches[0]->RealFile);
        return Old.Name == F.Name ||
               StringRef(withoutBlanks(sourceOf(*Old.Reaches[0], Texts)))
                   .contains(FaultOf(F));
      };
  std::vector<CheckedFunction> Before = functionsOf(Units);
  erase_if(Before, [&](const CheckedFunction &Old) {
    return none_of(Violated,
                   [&](const CheckedFunction *F) { return Became(Old, *F); });
  });
  CheckRequest Quiet = Request;
  Quiet.Output = {};
  const double Seconds = secondsPerOldFunction(Query.Plan);
  if (!FunctionChecker(Quiet, Units, Deadline, Seconds).run(Before))
    return false;

  for (CheckedFunction *F : Violated) {
    bool IsOld = false, IsCompared = IsListed;
    for (const CheckedFunction &Old : Before)
      if (Became(Old, *F)) {
        IsOld |= Old.status() == IsFalse && FaultOf(Old) == FaultOf(*F);
        IsCompared &=
            !Old.isUnknownFor(UnknownReason::NotChecked) &&
            (Old.status() != IsUnknown || 2 * F->worst().Seconds < Seconds);
      }
    if (IsOld)
      F->excuseViolations(Reviewed.Base);
    if (IsOld || IsCompared)
      continue;
    Remark Fault = F->summary();
    Fault.Text += ", but no time was left to compare with " + Reviewed.Base;
    for (PropertyResult &R : F->Properties)
      R.setUnknown(UnknownReason::NotChecked, Fault);
    errs() << "transver: warning: " << Fault.str() << '\n';
  }
  return true;
}

size_t printChangedLines(const Change &Reviewed, ArrayRef<CheckedFunction> All,
                         const LineCoverage &Coverage) {
  enum Outcome { Proved, Executed, Missed };
  size_t Counts[3] = {};
  std::vector<std::string> Places[3];
  const FunctionBody *Before = nullptr;
  std::optional<Outcome> Previous;
  unsigned First = 0;
  std::set<std::tuple<StringRef, unsigned, bool>> Seen;
  std::set<const FunctionBody *> HasUnprovedCaller;
  for (const CheckedFunction &F : All)
    if (F.status() != IsTrue)
      HasUnprovedCaller.insert(F.Reaches.begin(), F.Reaches.end());
  for (const CheckedFunction &F : All) {
    const FunctionBody &Body = *F.Reaches[0];
    // A new bug may only have given the function a stronger precondition.
    const bool IsProved =
        F.status() == IsTrue &&
        (F.preconditions().empty() || !HasUnprovedCaller.count(&Body));
    // Several units may compile the function.
    if (!Seen.emplace(Body.RealFile, Body.Range.First, IsProved).second)
      continue;
    const auto Known = Coverage.find(Body.RealFile);
    const bool IsMeasured = Known != Coverage.end() && !Known->second.empty();
    const std::string File = relativeTo(realPath("."), Body.RealFile);
    const auto &Parts = Reviewed.linesOf(Body.RealFile);
    if (!Before || Before->RealFile != Body.RealFile ||
        Before->Range.Last + 1 != Body.Range.First)
      Previous.reset();
    Before = &Body;
    unsigned LastCode = Body.Range.First - 1;
    for (unsigned Line = Body.Range.First; Line <= Body.Range.Last; ++Line) {
      if (IsMeasured && !Known->second.count(Line))
        continue; // It has no code.
      // A part without code, such as a deleted check, acts on the next line with some.
      const unsigned Above = std::exchange(LastCode, Line);
      if (none_of(Parts, [&](const Lines &Part) {
            return Part.meets({Line, Line}) ||
                   (Above < Part.First && Part.Last < Line);
          })) {
        Previous.reset();
        continue;
      }
      const Outcome Own = IsProved                               ? Proved
                          : IsMeasured && Known->second.at(Line) ? Executed
                                                                 : Missed;
      ++Counts[Own];
      if (std::exchange(Previous, Own) != Own)
        Places[Own].push_back(File + " " + utostr(First = Line));
      else
        Places[Own].back() = File + " " + utostr(First) + "-" + utostr(Line);
    }
  }
  const bool IsFuzzed = any_of(All, [](const CheckedFunction &F) {
    return F.CoveredPercent.has_value();
  });
  for (const auto &[Each, Label] :
       {std::pair(Proved, "proved"),
        {Executed, "executed"},
        {Missed, IsFuzzed ? "not reached" : "not proved"}})
    if (Counts[Each])
      outs() << countOf(Counts[Each], "changed line") << ' ' << Label << ": "
             << abbreviateList(Places[Each]) << '\n';
  return Counts[Missed];
}

} // namespace transver
