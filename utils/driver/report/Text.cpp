//===- Text.cpp - Results on the terminal ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/Text.h"
#include "driver/portfolio/Verdict.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/program/SourceCache.h"
#include "driver/report/LoopReport.h"
#include "driver/report/NextStep.h"
#include "driver/report/Reports.h"
#include "driver/result/Finding.h"
#include "driver/support/Defaults.h"
#include "driver/support/Process.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

static TextStyle styleOf(Status S) {
  return S == IsTrue      ? TextStyle::Success
         : S == IsUnknown ? TextStyle::Warning
                          : TextStyle::Error;
}

/// Rewrites `a.c:3:9: ` as `a.c, line 3: `. In the middle of a line, editors
/// would take all text before the numbers for a file name.
static std::string escapeLocations(std::string Text) {
  const Regex Place(":([0-9]+)(:[0-9]+)?: ");
  while (Place.match(Text))
    Text = Place.sub(", line \\1: ", Text);
  return Text;
}

static void printPreconditions(const PropertyResult &R, unsigned Indent,
                               raw_ostream &OS) {
  for (const Precondition &Each : R.Preconditions)
    OS.indent(Indent) << "it needs " << Each.Condition << "; else "
                      << escapeLocations(Each.Else.str()) << '\n';
}

static void printUnprovedChecks(const PropertyResult &R, StringRef Prefix,
                                size_t MaxSites, raw_ostream &OS) {
  const size_t Unproved = R.countUnprovedChecks();
  if (!Unproved)
    return;
  OS << Prefix << R.Sites.size() - Unproved << " of " << R.Sites.size()
     << " checks proved";
  if (Unproved > MaxSites)
    OS << "; --report html shows the other " << Unproved;
  OS << '\n';
  for (const CheckSite &Site : R.Sites) {
    if (Site.IsProved)
      continue;
    if (!MaxSites--)
      return;
    constexpr size_t MaxLength = 60;
    printDiagnosticPrefix(OS, {Site.File, "", Site.Line}, Site.Column)
        << "unknown check: " << Site.Text.substr(0, MaxLength)
        << (Site.Text.size() > MaxLength ? "...\n" : "\n");
  }
}

static void printDetails(const PropertyResult &R, unsigned Indent,
                         raw_ostream &OS) {
  if (R.S == IsUnknown && R.Tested.Executions)
    OS.indent(Indent) << formatv(
        "tested with {0:N} executions, which covered {1:N} edges\n",
        R.Tested.Executions, R.Tested.Edges);
  for (const ResultDetail &D : R.details())
    OS.indent(Indent) << styled(OS, TextStyle::Bold, D.Label + ": ") << D.Text
                      << '\n';
}

std::string headline(const PropertyResult &R, bool UsesCompetitionWords) {
  const StringRef Word = UsesCompetitionWords && R.S <= IsFalse
                             ? toStringRef(R.S == IsTrue)
                             : nameOf(R.S);
  return Word.str() + (R.S == IsFalse ? "(" + R.Property + ")" : "");
}

void printResult(const CheckRequest &Request, const PropertyResult &R,
                 raw_ostream &OS) {
  const OutputScope Printing;
  OS << styled(OS, styleOf(R.S),
               headline(R, Request.Output.UsesCompetitionWords))
     << '\n';
  for (const Remark &Note : R.Notes)
    OS << "  " << Note.str() << '\n';
  printPreconditions(R, 2, OS);
  printText(R.Alarm, !R.Reproducer.empty(), OS);
  if (R.S == IsUnknown)
    printUnprovedChecks(R, "  ", /*MaxSites=*/10, OS);
  printDetails(R, 2, OS);
  if (R.S == IsTrue && !describeExcluded(Request).empty())
    OS << "  not checked: " << describeExcluded(Request) << '\n';
  if (!R.PagePath.empty() && R.PagePath != "-")
    OS << "  report: " << R.PagePath << '\n';
  // More violations, or the summary, follow.
  if (Request.checksDefaults())
    OS << '\n';
}

/// Prints the details of the unknown property that is closest to a proof.
static void printAdvice(const TargetResult &Target) {
  const PropertyResult *Closest = nullptr;
  // If all checks are proved, the obstacle is one that they do not cover.
  const auto Distance = [](const PropertyResult &R) {
    return R.countUnprovedChecks() ? R.countUnprovedChecks() : SIZE_MAX;
  };
  for (const PropertyResult &R : Target.Properties)
    if (!R.NextStep.empty() && (!Closest || Distance(R) < Distance(*Closest)))
      Closest = &R;
  if (Closest && Target.status() == IsFalse && !stopSignal())
    outs() << "next step: fix the violation and check again\n";
  else if (Closest)
    printDetails(*Closest, 0, outs());
}

void printSummary(const CheckRequest &Request, const TargetResult &Target) {
  const OutputScope Printing;
  const auto IsOpen = [](const PropertyResult &R) { return R.S == IsUnknown; };
  const size_t MaxSites = count_if(Target.Properties, IsOpen) > 5 ? 2 : 4;
  const uint64_t Start = outs().tell();
  for (const PropertyResult &R : make_filter_range(Target.Properties, IsOpen))
    printUnprovedChecks(R, R.Property + ": ", MaxSites, outs());
  if (outs().tell() != Start)
    outs() << '\n';

  MapVector<StringRef, TargetResult> Rows;
  size_t Width = 0;
  for (const PropertyResult &R : Target.Properties) {
    Rows[labelOfProperty(R.Property)].Properties.push_back(R);
    Width = std::max(Width, labelOfProperty(R.Property).size() + 2);
  }
  for (const auto &[Label, Row] : Rows) {
    const Status S = Row.status();
    outs() << left_justify(Label, Width)
           << styled(outs(), styleOf(S),
                     Row.worst().isConditional()
                         ? ""
                         : nameOf(S).str() + (S == IsTrue ? "" : ": "))
           << (S == IsTrue && Row.worst().SecondProver
                   ? " " + Row.worst().provers()
                   : escapeLocations(Row.worst().summary().str()))
           << '\n';
    for (const PropertyResult &R : Row.Properties)
      printPreconditions(R, Width, outs());
  }
  for (const std::string &Each : Target.assumptions())
    outs() << Each << '\n';
  std::set<unsigned> Ignored;
  for (const PropertyResult &R : Target.Properties)
    Ignored.insert(R.IgnoredLines.begin(), R.IgnoredLines.end());
  if (!Ignored.empty())
    outs() << ignoredText(Ignored.size()) << '\n';
  if (!describeExcluded(Request).empty())
    outs() << "not checked: " << describeExcluded(Request) << '\n';
  if (Request.hasEntry() && Target.status() == IsTrue)
    outs() << describeFunctionProofs(/*ForDefaults=*/true) << '\n';
  if (Target.status() == IsUnknown && !missingProverHint(Request).empty())
    outs() << missingProverHint(Request) << '\n';
  printAdvice(Target);
}

/// Prints \p Fault like a compiler's diagnostic, with its source line.
static void printFault(const Remark &Fault, StringRef Subject, StringRef Level,
                       TextStyle Style) {
  outs() << styled(outs(), TextStyle::Bold, Fault.location() + Subject)
         << styled(outs(), Style, Level + ":")
         << styled(outs(), TextStyle::Bold, " " + Fault.Text) << '\n';
  printSourceLine(outs(), SourceCache().line(Fault.File, Fault.Line).rtrim(),
                  Fault.Line, Fault.Column);
}

static void printCalls(ArrayRef<std::string> Calls, raw_ostream &OS) {
  constexpr size_t MaxLines = 12;
  for (size_t Lines = 0; !Calls.empty(); ++Lines) {
    if (Lines == MaxLines / 2 && Calls.size() > MaxLines) {
      OS << "    ... " << Calls.size() - MaxLines / 2 << " more calls ...\n";
      Calls = Calls.take_back(MaxLines / 2);
    }
    const size_t Count = Calls
                             .take_while([&](const std::string &Call) {
                               return Call == Calls[0];
                             })
                             .size();
    OS << "    " << Calls[0]
       << (Count > 1 ? ", " + utostr(Count) + " times" : "") << '\n';
    Calls = Calls.drop_front(Count);
  }
}

void printLibraryBug(const PropertyResult &R) {
  constexpr size_t MaxFrames = 8;
  const OutputScope Printing;
  raw_ostream &OS = outs();
  Remark Fault = R.summary();
  Fault.Text += " [" + R.Property + "]";
  printFault(Fault, "", R.Confirmed ? "error" : "warning",
             R.Confirmed ? TextStyle::Error : TextStyle::Warning);
  std::set<std::string> Similar;
  for (const CallStack &Stack : R.Alarm.Stacks) {
    if (Stack.Title == SimilarFaultTitle) {
      Similar.insert(Stack.Frames[0].Function + " line " +
                     utostr(Stack.Frames[0].Line));
      continue;
    }
    OS << "  " << (!Stack.Title.empty() ? Stack.Title : "stack") << ":\n";
    for (const SourceLine &Frame :
         ArrayRef<SourceLine>(Stack.Frames).take_front(MaxFrames))
      OS << "    " << Frame.Function << ", " << Frame.File << ", line "
         << Frame.Line << '\n';
    if (Stack.Frames.size() > MaxFrames)
      OS << "    ...\n";
  }
  OS << "  calls:\n";
  printCalls(R.Alarm.Calls, OS);
  if (!Similar.empty())
    OS << "  similar faults: " << join(Similar, ", ") << '\n';
  if (!R.Reproducer.empty())
    OS << "  reproducer: " << R.Reproducer << '\n';
}

void FunctionPrinter::print(const TargetResult &F) {
  Remark Summary = F.summary();
  if (!sys::fs::exists(Summary.File))
    Summary = {{F.File, "", F.Line}, 0, Summary.str()};
  // Editors prefer a location that has a column, wherever it is in the line.
  if (!Summary.Column)
    Summary.Text = escapeLocations(Summary.Text);
  const Status S = F.status();
  std::string Word = nameOf(S).str();
  if (S == IsUnknown && F.CoveredPercent)
    Word += *F.CoveredPercent
                ? " (tested, " + utostr(*F.CoveredPercent) + " % of lines)"
                : " (never reached)";
  std::string Line = Summary.location() + F.Name + ": " + Word +
                     (Summary.Text.empty() ? "" : ": ") + Summary.Text;
  if (S == IsTrue && !F.preconditions().empty())
    Line += "; it needs " + join(F.preconditions(), "; ");
  for (const std::string &Each : F.assumptions())
    if (S == IsTrue && Each != assumed::BareMetal)
      Line += "; " + Each;

  const OutputScope Printing;
  if (!Printed.insert(Line).second)
    return;
  if (S == IsFalse && F.worst().Alarm.Stacks.empty())
    printFault(Summary, F.Name + ": ", Word, TextStyle::Error);
  else
    outs() << Line << '\n';
}

/// If a function is unknown, prints how much is proved and how to go on.
static void printRemainingWork(ArrayRef<TargetResult> All, bool AreListed) {
  const TargetResult *Next = nullptr;
  const auto Urgency = [](const TargetResult &F) {
    return std::pair(!F.worst().NextStep.empty(), F.worst().Reason);
  };
  size_t Total = 0, Proved = 0;
  bool IsExact = true;
  for (const TargetResult &F : All) {
    if (F.status() == IsUnknown && (!Next || Urgency(*Next) < Urgency(F)))
      Next = &F;
    const size_t Checks = checksOf(F).size();
    Total += Checks;
    Proved += F.status() == IsTrue ? Checks : 0;
    IsExact &= F.status() == IsTrue || !F.Sites.empty();
  }
  if (!Next)
    return;
  if (AreListed)
    outs() << Proved << " of " << Total << (IsExact ? "" : " or more")
           << " checks proved; ";
  outs() << "next step: "
         << (AreListed || Next->isUnknownFor(UnknownReason::NotChecked) ||
                     !Next->worst().NextStep.empty()
                 ? suggestNextStep(*Next)
                 : "see what is unknown and why, with --list functions or "
                   "--report html")
         << '\n';
}

static void printFindingCounts(ArrayRef<TargetResult> All) {
  size_t Errors = 0, Warnings = 0, Old = 0;
  for (const auto &[Target, R] : distinctFindings(All))
    ++(R->IsOld                                ? Old
       : is_contained(Target->violations(), R) ? Errors
                                               : Warnings);
  if (const size_t Total = Errors + Warnings + Old)
    outs() << countOf(Total, "finding") << ": " << countOf(Errors, "error")
           << ", " << countOf(Warnings, "warning")
           << (Old ? ", " + utostr(Old) + " known" : "") << '\n';
}

void FunctionPrinter::printLoopsOf(const CheckRequest &Request,
                                   ArrayRef<TargetResult> All) {
  if (none_of(All, [](const TargetResult &F) { return F.Loops.has_value(); }))
    return;
  const OutputScope Printing;
  const std::vector<ListedLoop> Loops = rankLoops(All);
  // A change is not to blame for the loops that were unknown before it.
  if (!std::exchange(HasLoops, true) &&
      (Request.Output.ListsLoops ||
       (Request.ChangedSince.empty() && !Request.IsStaged)))
    printLoops(Loops, Request.Output.ListsLoops);
  if (Printed.insert(countLoops(Loops)).second)
    outs() << countLoops(Loops) << '\n';
}

void FunctionPrinter::printAll(const CheckRequest &Request,
                               ArrayRef<TargetResult> All) {
  printLoopsOf(Request, All);
  std::map<Status, size_t> Count;
  size_t Ignored = 0, Tested = 0, HoldsIf = 0;
  bool IsBareMetal = false, IsConditional = false;
  for (const TargetResult &F : All) {
    // printLibraryBug() has shown the violations that have a stack.
    if (Request.Output.ListsFunctions ||
        (F.status() == IsFalse && F.worst().Alarm.Stacks.empty()))
      print(F);
    IsConditional |= F.status() == IsTrue &&
                     !(F.preconditions().empty() && F.assumptions().empty());
    ++(F.worst().isConditional() ? HoldsIf : Count[F.status()]);
    Ignored += F.Ignored.size();
    Tested += F.status() == IsUnknown && !F.worst().isConditional() &&
              F.CoveredPercent > 0u;
    IsBareMetal |= is_contained(F.assumptions(), assumed::BareMetal);
  }
  printRemainingWork(All, Request.Output.ListsFunctions && !HasLoops);
  if (HasLoops)
    outs() << assumed::ByLoops << '\n';
  else if (Count[IsTrue])
    outs() << describeFunctionProofs(Request.checksDefaults()) << '\n';
  if (IsConditional && !HasLoops && !Request.Output.ListsFunctions)
    outs() << "some proofs have preconditions or further assumptions, which "
              "--list functions shows\n";
  if (IsBareMetal)
    outs() << assumed::BareMetal << '\n';
  printFindingCounts(All);
  outs() << countOf(All.size(), "function") << ": " << Count[IsTrue]
         << " proved, " << (HoldsIf ? utostr(HoldsIf) + " conditional, " : "")
         << Count[IsFalse] << " violated, " << Count[IsUnknown] << " unknown";
  if (Count[IsUnknown] && All[0].CoveredPercent)
    outs() << " (" << Tested << " tested, " << Count[IsUnknown] - Tested
           << " never reached)";
  outs() << '\n';
  if (Ignored)
    outs() << ignoredText(Ignored) << '\n';
}

} // namespace transver
