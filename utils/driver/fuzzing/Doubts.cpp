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
#include "shared/Wildcards.h"

using namespace llvm;

namespace transver {

/// Returns true if \p S only prepares or ends the call that gets the input of \p C.
static bool isRoutine(const api::Step &S, const FaultCandidate &C,
                      const Library &L) {
  const api::ObjectType &T = L.Harness.Types[S.DestroyedType];
  if (S.IsSetup || S.Function.empty() || S.Name == T.Destructor ||
      S.Name == T.InPlaceDestructor)
    return true;
  if (!S.startsAfresh())
    return &S != L.Harness.findStep(C.LastReader) &&
           api::mentions(S.Name, "set on register use enable");
  // The harness may have taken another function for a constructor.
  return !C.Readers.count(S.Name) &&
         (L.Usage.calls(S.Name) ||
          none_of(L.Harness.Steps, [&](const api::Step &Other) {
            return Other.startsAfresh() && !Other.IsSetup &&
                   Other.Products[0].Type == S.Products[0].Type &&
                   L.Usage.calls(Other.Name);
          }));
}

/// Returns true if the input of one call causes \p C, or a failed allocation in a few
/// calls does. What a caller may do with a parser's result is not known. Since \p C is
/// minimal, a long input is a cause even if the call fails with ordinary data, too.
static bool isCausedByInput(const FaultCandidate &C, const Library &L) {
  constexpr size_t MinParsedBytes = 4, MaxCalls = 3;
  // The call would succeed with a copy of that string.
  if (C.PassesMember && C.DependsOnData && C.Kind == MemoryFault)
    return true;
  std::vector<const api::Step *> Uses;
  for (const api::CallSite &Call : C.CallSites)
    if (const api::Step *S = L.Harness.findStep(Call.Callee);
        !isRoutine(*S, C, L)) {
      // The harness ignores results, so it may call a parser that has failed or finished.
      if (is_contained(Uses, S) || Uses.size() == MaxCalls)
        return false;
      Uses.push_back(S);
    }
  if (!C.FailedAllocation.empty())
    return true;
  if (Uses.size() > 1)
    return false;
  // A helper that no test calls may expect its caller to have seen some input.
  if (!C.HasData && Uses.size() == 1 && Uses[0]->takesData() &&
      !Uses[0]->IsParser && !L.Usage.calls(Uses[0]->Name))
    return false;
  // Given to an object, a number may have to fit its state.
  if (C.DependsOnNumber && C.Kind != HangFault &&
      all_of(C.CallSites, [&](const api::CallSite &Call) {
        const api::Step &S = *L.Harness.findStep(Call.Callee);
        return S.Needs.empty() || S.DestroyedType;
      }))
    return true;
  return (C.DependsOnData || C.ParsedBytes >= MinParsedBytes) &&
         (Uses.empty() || Uses[0]->takesData());
}

static std::string findUnseenCall(const FaultCandidate &C, const Library &L) {
  // What has got a parser's input may have failed or finished.
  return L.Usage.findUnseenCall(C.CallSites, L.Harness,
                                /*MayRepeat=*/!C.ParsedBytes);
}

/// Returns why nothing shows that the calls of \p C are legal, or an empty string.
static std::string findMissingEvidence(const FaultCandidate &C,
                                       const Library &L) {
  // Without any client, all that can be known is whether a call needs an earlier one.
  if (L.Usage.isEmpty())
    return "";
  const std::string &Last = C.CallSites.back().Callee;
  if (C.HasGuessedBuffer && C.Kind == MemoryFault && C.FailedAllocation.empty())
    return "the harness guessed what a 'void *' points to";
  if (!C.ExtremeArgument.empty() &&
      (C.Kind == ArithmeticFault || C.Kind == HangFault))
    return "no test passes such a number to " + Last + "()";
  if (C.ExtremeArgument.empty() && isCausedByInput(C, L))
    return "";
  // The tests pass, so they know something about the arguments that the harness does not.
  if (C.Kind == MemoryFault && !C.DependsOnData && !C.DependsOnNumber &&
      C.FailedAllocation.empty() &&
      count_if(C.CallSites, [&](const api::CallSite &Call) {
        const api::Step &S = *L.Harness.findStep(Call.Callee);
        return !S.IsSetup && !S.DestroyedType;
      }) == 1)
    return "no call of " + Last + "() has succeeded";
  return findUnseenCall(C, L);
}

/// Doubts a call that fails on a new object but not after another call, such as
/// popping an empty stack, unless a test makes it there.
static void doubtNewObject(FaultCandidate &C, const Library &L) {
  if (!C.Cure.empty() && C.Doubt.empty() &&
      (L.Usage.isEmpty() || !findUnseenCall(C, L).empty()))
    C.Doubt = "the new object may need a call such as " + C.Cure + "() first";
}

static bool isInterpreterName(StringRef Function) {
  return api::mentions(
      Function, "exec execute eval* interp interpret* vm run call while");
}

/// Returns true if \p Bug may be the faithful execution of a script that loops.
static bool isInInterpreter(const LibraryBug &Bug) {
  const FaultCandidate &C = Bug.Trigger;
  return isInterpreterName(Bug.Where.Function) &&
         api::mentions(
             C.Input + " " + join(C.Calls, " "),
             "while for repeat until goto loop function def define lambda");
}

/// Returns true if \p Bug may be a script's use of an address, which some languages allow.
static bool mayUseRawPointer(const LibraryBug &Bug) {
  const FaultCandidate &C = Bug.Trigger;
  return C.Kind == MemoryFault && Bug.Stacks.size() == 1 &&
         any_of(Bug.Stacks[0].Frames,
                [](const SourceLine &Frame) {
                  return isInterpreterName(Frame.Function);
                }) &&
         api::mentions(C.Input, "toptr fromptr ffi unsafe peek poke");
}

/// Returns true if \p Bug writes past any input once a flag is set, as a parser does that
/// works in place and expects padding.
static bool mayExpectPadding(const LibraryBug &Bug, const api::Harness &H) {
  const FaultCandidate &C = Bug.Trigger;
  return C.DependsOnNumber && !C.DependsOnData && C.FailedAllocation.empty() &&
         Bug.Stacks.size() == 1 &&
         matchesAny(Bug.Message, "heap-buffer-overflow*write*") &&
         any_of(H.findStep(C.CallSites.back().Callee)->Draws,
                [](const api::Draw &D) {
                  return D.Field == 'd' && D.K == api::Draw::Kind::Buffer &&
                         !StringRef(D.Spelling).contains("const");
                });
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
  if (Candidate.Entry.empty() && !Candidate.CallSites.empty() &&
      !MayBeUnusual) {
    if (Candidate.Kind == MemoryFault)
      doubtNewObject(Candidate, L);
    if (Candidate.Doubt.empty()) {
      Candidate.Doubt = findMissingEvidence(Candidate, L);
      Candidate.IsDoubtSpecific = Candidate.Doubt.empty();
    }
  }
  if (Candidate.Entry.empty() && Candidate.Kind == AssertionFault) {
    // An assertion on an allocation states that the library does not handle
    // failure.
    if (!Candidate.FailedAllocation.empty() || !Candidate.Doubt.empty())
      return false;
    // Parsing takes up to three calls. A longer sequence may break a protocol.
    if (!Candidate.HasData ||
        (!L.Usage.isEmpty() && !isCausedByInput(Candidate, L)) ||
        !Candidate.ExtremeArgument.empty() ||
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

void Triage::doubtLocation(LibraryBug &Bug) const {
  // An index that is out of bounds looks like an overflow to the fuzzer.
  if (Bug.Check == "array-bounds" && !Bug.Trigger.ReachesChange)
    doubtNewObject(Bug.Trigger, L);
  if (Bug.Trigger.Kind == HangFault && isInInterpreter(Bug))
    Bug.Trigger.Doubt = "the input may be a script that does not terminate";
  if (mayExpectPadding(Bug, L.Harness))
    Bug.Trigger.Doubt = "a flag may promise that the input has room to spare";
  if (mayUseRawPointer(Bug))
    Bug.Trigger.Doubt = "the input may be a script that uses raw pointers";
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

/// Returns true if \p Bug is reported in \p Function, or in one that it calls directly.
static bool isWithin(const LibraryBug &Bug, StringRef Function) {
  return Bug.Where.Function == Function ||
         any_of(ArrayRef<SourceLine>(Bug.Stacks[0].Frames).take_front(2),
                [&](const SourceLine &Frame) {
                  return Frame.Function == Function;
                });
}

/// Returns the message of \p Bug without the direction and the size of an access.
static StringRef faultOf(const LibraryBug &Bug) {
  return StringRef(Bug.Message).split(" in a ").first;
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
    // The change may have moved or rewritten the faulty line, also into a caller or callee.
    const auto IsSame = [&](const LibraryBug &Other) {
      return Other.Property == Bug.Property &&
             (LineOf(Other) == LineOf(Bug) ||
              Earlier->timesAdded(LineOf(Other)) < 0 ||
              ((isWithin(Other, Bug.Where.Function) ||
                isWithin(Bug, Other.Where.Function)) &&
               faultOf(Other) == faultOf(Bug)) ||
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
