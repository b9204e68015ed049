//===- Doubts.cpp - Whether a fault is an error or a warning --------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A reproduced fault is an error unless it has a doubt or is old: in the baseline, or in
// the base commit. It starts with a doubt if its trace has a guessed argument (Candidate.h). All
// other rules are here, in the order in which they apply:
//
//   doubtCalls     Is there evidence that the calls are legal?
//   doubtReport    Does the sanitizer's report prove a fault?
//   doubtLocation  Is a hang the faithful execution of a script?
//   judge          Does the project's own build show it, and the base commit?
//
// The rules that go by names are guesses. They can only turn an error into a warning.
//
//===----------------------------------------------------------------------===//

#include "driver/fuzzing/Triage.h"
#include "driver/program/SourceCache.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "harness/api/Names.h"
#include "harness/api/PublicInterface.h"

using namespace llvm;

namespace transver {

/// Returns true if there is evidence that the calls of \p C are legal. Since \p C is
/// minimal, they succeed with less input, or without the failed allocation.
static bool seemsLegal(const FaultCandidate &C, const api::Usage &Usage) {
  constexpr size_t MinParsedBytes = 4, MaxParsingCalls = 4;
  if (!C.ExtremeArgument.empty() ||
      (C.HasGuessedBuffer && C.FailedAllocation.empty()))
    return false;
  // The harness ignores results, so it may call a parser that has failed or finished.
  StringSet<> Called;
  for (const api::CallSite &Call : C.CallSites)
    Called.insert(Call.Callee);
  if (C.CallSites.size() <= MaxParsingCalls &&
      Called.size() == C.CallSites.size() &&
      (C.ParsedBytes >= MinParsedBytes || !C.FailedAllocation.empty()))
    return true;
  return C.CallSites.size() > 1 && !C.HasData &&
         Usage.hasExampleOf(C.CallSites);
}

/// Returns true if \p C is an overflow or a hang that made-up numbers cause, in a
/// project whose tests show how it is meant to be called.
static bool needsUnusualNumber(const FaultCandidate &C,
                               const api::Usage &Usage) {
  if (Usage.examples().empty())
    return false;
  if (C.Kind == ArithmeticFault)
    return !C.ExtremeArgument.empty();
  return C.Kind == HangFault && !C.HasData && C.CallSites.size() == 1 &&
         !C.CallSites[0].Arguments.empty() &&
         none_of(Usage.examples(), [&](const api::Usage::Sequence &Example) {
           return any_of(Example, [&](const api::CallSite &Call) {
             return Call.Callee == C.CallSites[0].Callee;
           });
         });
}

/// Returns true if \p C only passes a new object to a function, as in popping an empty
/// stack. No input takes part in such a fault.
static bool usesEmptyObject(const FaultCandidate &C, const api::Harness &H) {
  return C.Kind == MemoryFault && !C.HasData && C.FailedAllocation.empty() &&
         C.CallSites.size() == 2 &&
         api::isConstructorName(C.CallSites[0].Callee) &&
         C.CallSites[0].Arguments.empty() &&
         !api::isDestructorName(C.CallSites[1].Callee) &&
         H.findStep(C.CallSites[1].Callee)->Draws.size() == 1;
}

/// Returns true if \p Bug may be the faithful execution of a script that loops.
static bool isInInterpreter(const LibraryBug &Bug) {
  const FaultCandidate &C = Bug.Trigger;
  return api::mentions(
             Bug.Where.Function,
             "exec execute eval* interp interpret* vm run call while") &&
         api::mentions(
             C.Input + " " + join(C.Calls, " "),
             "while for repeat until goto loop function def define lambda");
}

static bool isLeakOfProgram(const FaultCandidate &C, const api::Harness &H) {
  return C.Kind == LeakFault && !C.Entry.empty() &&
         H.findStep(C.Entry)->Entry == api::EntryKind::Program;
}

bool Triage::doubtCalls(FaultCandidate &Candidate) const {
  if (isLeakOfProgram(Candidate, L.Harness))
    Candidate.Doubt = "a program may leave its memory to the system";
  if (Candidate.Entry.empty() && Candidate.Doubt.empty())
    Candidate.Doubt = L.Usage.findDeviation(Candidate.CallSites);
  // In a change, the base commit shows whether the calls are legal. Otherwise, the
  // campaign is aimed at unproved loops, which no input data may keep running.
  const bool MayBeUnusual =
      Candidate.ReachesChange && (IsReview || Candidate.HasData);
  if (Candidate.Entry.empty() && Candidate.Doubt.empty() && !MayBeUnusual &&
      !Candidate.CallSites.empty() &&
      (L.IsLarge ? !seemsLegal(Candidate, L.Usage)
                 : needsUnusualNumber(Candidate, L.Usage))) {
    Candidate.IsDoubtSpecific = false;
    Candidate.Doubt = "no test was seen to call " +
                      Candidate.CallSites.back().Callee + "() in this way";
  }
  if (Candidate.Doubt.empty() && !MayBeUnusual &&
      usesEmptyObject(Candidate, L.Harness) &&
      !L.Usage.hasExampleOf(Candidate.CallSites))
    Candidate.Doubt = "the new object may need another call first";
  if (Candidate.Entry.empty() && Candidate.Kind == AssertionFault) {
    // An assertion on an allocation states that the library does not handle
    // failure.
    if (!Candidate.FailedAllocation.empty() || !Candidate.Doubt.empty())
      return false;
    // Parsing takes up to three calls. A longer sequence may break a protocol.
    if (!Candidate.HasData || !Candidate.ExtremeArgument.empty() ||
        count_if(Candidate.Calls,
                 [](StringRef Call) { return Call.contains('('); }) > 3)
      Candidate.Doubt = "the assertion may state a precondition";
  }
  return true;
}

void Triage::doubtReport(const SanitizerReport &Fault, bool IsTimeout,
                         LibraryBug &Bug) {
  if (IsTimeout)
    Bug.Trigger.Doubt = "no repeated state was found";
  if (Fault.IsWarning)
    Bug.Trigger.Doubt =
        "the loop at line " + utostr(Fault.Line) + " may still end";
  if (Fault.IsNullCall && Bug.Trigger.FailedAllocation.empty() &&
      Bug.Trigger.Entry.empty())
    Bug.Trigger.Doubt = "the caller may have to provide this callback";
  Bug.MayEnd = IsTimeout || Fault.IsWarning;
}

void Triage::doubtLocation(LibraryBug &Bug) {
  if (Bug.Trigger.Kind == HangFault && isInInterpreter(Bug))
    Bug.Trigger.Doubt = "the input may be a script that does not terminate";
}

/// Looks for reasons why the project's own build may not show \p Bug.
void Triage::compareWithOwnBuild(LibraryBug &Bug) {
  const std::vector<std::string> Levels =
      selectFlags(L.Units[0].Source.ClangFlags, "-O*");
  const std::string Level = Levels.empty() ? "-O0" : Levels.back();
  if (Bug.Property == "stack-overflow" &&
      (Level != "-O0" || !Bug.Trigger.hasLongInput()))
    if (const auto Plain = reproduce(Bug.Trigger, {nullptr, Bug.Where.File});
        Plain && Plain->empty())
      Bug.Trigger.Doubt = "not with the project's " + Level;
  // Self-checks that no build enables fall out of date. The call graph is that of
  // the project's own build, and has no indirect calls.
  const ArrayRef<SourceLine> Frames = Bug.Stacks[0].Frames;
  for (size_t I = 1; I < Frames.size(); ++I) {
    const std::string &Callee = Frames[I - 1].Function,
                      &Caller = Frames[I].Function;
    if (!L.AssertionFlags.empty() && Bug.Property != "errors" &&
        api::mentions(Callee, Graph.isDefined(Callee)
                                  ? "assert*"
                                  : "assert* check* verify validate dump") &&
        Graph.isDefined(Caller) && !Graph.reachableFrom(Caller).count(Callee))
      Bug.Trigger.Doubt =
          Callee + "() runs only with " + join(L.AssertionFlags, " ");
  }
  if (const std::string Name = Build.findAmbiguousSymbol(Frames); !Name.empty())
    Bug.Trigger.Doubt = "several libraries define '" + Name + "'";
}

/// Decides which of the faults \p Found of one reproducer the change has caused.
/// Returns false if the base commit has not run it.
bool Triage::compareWithBase(std::vector<LibraryBug> &Found) {
  // Calls that the base commit handles are legal, however unusual they seem. But a
  // change may add an assertion in order to forbid them.
  const auto MayBeRegression = [](const LibraryBug &Bug) {
    // A missing free() is on no stack.
    if (Bug.Trigger.Kind == LeakFault && Bug.Trigger.FailedAllocation.empty())
      return Bug.Trigger.ReachesChange;
    return Bug.FollowsEdit && !Bug.MayEnd && Bug.Property != "errors";
  };
  if (none_of(Found, [&](const LibraryBug &Bug) {
        return !Bug.isOld() &&
               (Bug.isCertain() || (IsReview && MayBeRegression(Bug)));
      }))
    return false;
  const std::string Messages = LatestMessages;
  const auto Old = reproduce(Found[0].Trigger, {Earlier, ""});
  // The old program may have rejected a new option before it allocated anything.
  if (isLeakOfProgram(Found[0].Trigger, L.Harness) &&
      Messages != LatestMessages)
    return false;
  std::optional<std::vector<LibraryBug>> Renumbered;
  SourceCache Texts;
  const auto LineOf = [&](const LibraryBug &Bug) {
    return withoutBlanks(Texts.line(Bug.Where.File, Bug.Where.Line));
  };
  for (LibraryBug &Bug : Found) {
    if (Bug.isOld())
      continue;
    if (IsReview && Old && Old->empty() && MayBeRegression(Bug))
      Bug.Trigger.Doubt.clear();
    // A generated file is the same in both builds.
    if ((!Bug.isCertain() && Bug.Trigger.Kind != LeakFault) ||
        (Earlier->isGenerated(Bug.Where.File) &&
         Earlier->timesAdded(LineOf(Bug)) > 0))
      continue;
    if (!Old && !Bug.FollowsEdit)
      Bug.Trigger.Doubt =
          "it is in unchanged code, and its reproducer does not run on " +
          Earlier->Base;
    // The change may have moved or rewritten the faulty line.
    const auto IsSame = [&](const LibraryBug &Other) {
      return Other.Property == Bug.Property &&
             (LineOf(Other) == LineOf(Bug) ||
              Earlier->timesAdded(LineOf(Other)) < 0 ||
              (Other.Where.Function == Bug.Where.Function &&
               Other.Message == Bug.Message) ||
              Bug.isInterrupted());
    };
    if (Old && any_of(*Old, IsSame)) {
      Bug.AlsoIn = Earlier->Base;
    } else if (Old && !Bug.Trigger.FailedAllocation.empty()) {
      // The change may only have renumbered the allocations.
      if (!Renumbered)
        Renumbered = failSameAllocation(Bug.Trigger);
      if (any_of(*Renumbered, IsSame))
        Bug.AlsoIn = Earlier->Base;
    }
  }
  return Old.has_value();
}

/// Returns true for an assertion in a function that the harness calls directly,
/// and for one that the fuzzer did not see fail.
static bool isBrokenPrecondition(const LibraryBug &Bug) {
  return Bug.Property == "errors" && Bug.Trigger.Entry.empty() &&
         (Bug.Stacks[0].Frames.size() == 1 ||
          Bug.Trigger.Kind != AssertionFault);
}

void Triage::judge(std::vector<LibraryBug> &Found) {
  erase_if(Found, [&](const LibraryBug &Bug) {
    return isBrokenPrecondition(Bug) ||
           (L.isExample(Bug.Trigger.Entry) &&
            (!Graph.isDefined(Bug.Where.Function) ||
             (Bug.Property == "errors" && Bug.Stacks[0].Frames.size() <= 2)));
  });
  const auto ConsultList = [&](const Change *Reviewed) {
    for (LibraryBug &Bug : Found)
      if (Listed &&
          Listed->accepts(
              FindingName::at(Bug.Where, Bug.Property, Listed->Root), Reviewed))
        Bug.AlsoIn = TheBaseline;
  };
  ConsultList(IsReview ? Earlier : nullptr);
  if (Earlier && !compareWithBase(Found))
    ConsultList(nullptr);
  for (LibraryBug &Bug : Found)
    if (Bug.isError())
      compareWithOwnBuild(Bug);
}

} // namespace transver
