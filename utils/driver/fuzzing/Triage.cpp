//===- Triage.cpp - Confirming and deduplicating faults -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/Triage.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/DebugInfo/Symbolize/Symbolize.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Orders the triggers of a fault by how convincing they are.
static int rankOf(const FaultCandidate &C) {
  return 8 * C.Doubt.empty() + 4 * !C.Entry.empty() +
         2 * C.FailedAllocation.empty() + C.ExtremeArgument.empty();
}

/// Returns the frame at which \p Bug is reported.
static const SourceLine &identifyingFrame(const LibraryBug &Bug) {
  const ArrayRef<SourceLine> Frames = Bug.Stacks[0].Frames;
  if (Bug.Property == "stack-overflow") {
    // Several cycles of a recursive parser pass through one dispatcher.
    const auto Weight = [&](const SourceLine &A) {
      return std::pair(count_if(Frames,
                                [&](const SourceLine &B) {
                                  return A.Function == B.Function;
                                }) > 2,
                       A.Line);
    };
    return *std::max_element(Frames.begin(), Frames.end(),
                             [&](const SourceLine &A, const SourceLine &B) {
                               return Weight(A) < Weight(B);
                             });
  }
  // Unrelated bugs share the wrappers that allocate, copy and free.
  const bool IsLeak = Bug.Trigger.Kind == "leak";
  for (const StringRef Wrappers :
       {IsLeak ? "*alloc *dup new create" : "*dup *cpy xfree",
        IsLeak ? "*alloc *dup" : ""})
    for (const SourceLine &Frame : Frames)
      if (!api::mentions(Frame.Function, Wrappers))
        return Frame;
  return Frames.front();
}

/// Returns the frame of the call that has timed out. The frames within it only show
/// where the signal happened to arrive.
static const SourceLine &outermostCall(const LibraryBug &Bug) {
  for (const SourceLine &Frame : reverse(Bug.Stacks[0].Frames))
    if (!api::matches(Frame.Function, "main LLVMFuzzerTestOneInput"))
      return Frame;
  return Bug.Stacks[0].Frames.front();
}

/// Returns true if \p A and \p B probably have one cause.
static bool haveSameCause(const LibraryBug &A, const LibraryBug &B) {
  if (!A.isCertain() && A.Trigger.IsDoubtSpecific &&
      A.Trigger.Doubt == B.Trigger.Doubt)
    return true;
  if (A.Property != B.Property || A.IsInBase != B.IsInBase)
    return false;
  if (A.Trigger.Kind == "stack" &&
      count_if(B.Stacks[0].Frames, [&](const SourceLine &Frame) {
        return any_of(A.Stacks[0].Frames, [&](const SourceLine &Other) {
          return Other.Function == Frame.Function;
        });
      }) > 8)
    return true;
  const auto FreedAt = [](const LibraryBug &Bug) {
    std::string Path;
    if (Bug.Stacks.size() > 1 && Bug.Stacks[1].Title == "freed")
      for (const SourceLine &Frame :
           ArrayRef<SourceLine>(Bug.Stacks[1].Frames).take_front(3))
        Path += Frame.Function + std::to_string(Frame.Line);
    return Path;
  };
  const auto Agree = [](StringRef X, StringRef Y) {
    return !X.empty() && X == Y;
  };
  const auto Shows = [](const LibraryBug &X, const LibraryBug &Y) {
    return any_of(X.Companions, [&](const SourceLine &At) {
      return At.Function == Y.Where.Function && At.Line == Y.Where.Line;
    });
  };
  // The line at which a hang or a recursion is interrupted is arbitrary.
  return (A.Where.File == B.Where.File &&
          A.Where.Function == B.Where.Function &&
          (Shows(A, B) || Shows(B, A) || !B.isCertain() ||
           api::matches(A.Trigger.Kind, "hang stack"))) ||
         (A.Trigger.Kind == "leak" && Shows(A, B) && Shows(B, A)) ||
         // A long assertion that is repeated states one invariant.
         (A.Trigger.Kind == "assertion" && A.Message.size() > 80 &&
          A.Message == B.Message) ||
         Agree(FreedAt(A), FreedAt(B)) ||
         Agree(A.Trigger.ExtremeArgument, B.Trigger.ExtremeArgument) ||
         Agree(A.Trigger.FailedAllocation, B.Trigger.FailedAllocation) ||
         (A.Trigger.Kind == "memory" &&
          Agree(A.Trigger.Derivation, B.Trigger.Derivation));
}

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
  if (C.Kind == "arithmetic")
    return !C.ExtremeArgument.empty();
  return C.Kind == "hang" && !C.HasData && C.CallSites.size() == 1 &&
         !C.CallSites[0].Arguments.empty() &&
         none_of(Usage.examples(), [&](const api::Usage::Sequence &Example) {
           return any_of(Example, [&](const api::CallSite &Call) {
             return Call.Callee == C.CallSites[0].Callee;
           });
         });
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
  return C.Kind == "leak" && !C.Entry.empty() &&
         H.findStep(C.Entry)->Entry == api::EntryKind::Program;
}

void Triage::enqueue(FaultCandidate Candidate) {
  if (isLeakOfProgram(Candidate, L.Harness))
    Candidate.Doubt = "a program may leave its memory to the system";
  if (Candidate.Entry.empty() && Candidate.Doubt.empty())
    Candidate.Doubt = L.Usage.findDeviation(Candidate.CallSites);
  // In a change, the base commit shows whether the calls are legal. Otherwise, the
  // campaign is aimed at unproved loops, which no input data may keep running.
  const bool MayBeUnusual =
      Candidate.ReachesChange && (Reviewed || Candidate.HasData);
  if (Candidate.Entry.empty() && Candidate.Doubt.empty() && !MayBeUnusual &&
      !Candidate.CallSites.empty() &&
      (L.IsLarge ? !seemsLegal(Candidate, L.Usage)
                 : needsUnusualNumber(Candidate, L.Usage))) {
    Candidate.IsDoubtSpecific = false;
    Candidate.Doubt = "no test was seen to call " +
                      Candidate.CallSites.back().Callee + "() in this way";
  }
  if (Candidate.Entry.empty() && Candidate.Kind == "assertion") {
    // An assertion on an allocation states that the library does not handle
    // failure.
    if (!Candidate.FailedAllocation.empty() || !Candidate.Doubt.empty())
      return;
    // Parsing takes up to three calls. A longer sequence may break a protocol.
    if (!Candidate.HasData || !Candidate.ExtremeArgument.empty() ||
        count_if(Candidate.Calls,
                 [](StringRef Call) { return Call.contains('('); }) > 3)
      Candidate.Doubt = "the assertion may state a precondition";
  }
  Pending.push_back(std::move(Candidate));
}

/// Stores in \p Bug the project's frames in each stack of \p Fault.
void Triage::readStacks(const SanitizerReport &Fault, LibraryBug &Bug) const {
  symbolize::LLVMSymbolizer Symbolizer;
  const auto IsOwn = [&](const DILineInfo &Frame) {
    return Frame.FileName != DILineInfo::BadString &&
           !api::matches(Frame.FunctionName, "__transver_* reach_error") &&
           (Graph.isDefined(Frame.FunctionName) ||
            Build.hasSource(Frame.FileName));
  };
  const auto FollowsEdit = [&](const std::string &Executable,
                               const DILineInfo &Frame) {
    if (!Reviewed)
      return false;
    // Line tables have no StartLine. A function's first line is left out, because
    // it also changes when the function is only renamed.
    unsigned First = Frame.Line;
    if (Frame.StartAddress)
      if (const auto Entry = expectedToOptional(Symbolizer.symbolizeCode(
              Executable,
              {*Frame.StartAddress, object::SectionedAddress::UndefSection})))
        First = std::min(First, Entry->Line + 1);
    return any_of(Reviewed->linesOf(Frame.FileName), [&](const Lines &Part) {
      return Part.meets({First, Frame.Line});
    });
  };
  const auto AddFrames = [&](const std::string &Executable, uint64_t Address) {
    const auto Inlined = expectedToOptional(Symbolizer.symbolizeInlinedCode(
        Executable, {Address, object::SectionedAddress::UndefSection}));
    for (unsigned I = 0; Inlined && I < Inlined->getNumberOfFrames(); ++I)
      if (const DILineInfo &Frame = Inlined->getFrame(I); IsOwn(Frame)) {
        Bug.FollowsEdit |= FollowsEdit(Executable, Frame);
        Bug.Stacks.back().Frames.push_back(
            {relativeTo(realPath("."), realPath(Frame.FileName)),
             Frame.FunctionName, Frame.Line ? Frame.Line : Frame.StartLine});
      }
  };
  for (const auto &[Title, Frames] : Fault.Stacks) {
    Bug.Stacks.push_back({Title, {}});
    // The target of the call has no frame, so the sanitizer skips its caller.
    if (Fault.IsNullCall && Bug.Trigger.CallAddress && Bug.Stacks.size() == 1)
      AddFrames(Build.fuzzer(), Bug.Trigger.CallAddress);
    for (const SanitizerReport::Frame &At :
         ArrayRef<SanitizerReport::Frame>(Frames).take_front(48))
      AddFrames(Build.reproducer(), At.Address);
  }
}

static std::string lastCallOf(const FaultCandidate &Candidate) {
  return Candidate.Calls.empty() ? "the harness" : Candidate.Calls.back();
}

/// Returns true if the depth of a recursion may be that of the nesting in the input.
static bool hasLongInput(const FaultCandidate &C) {
  return C.Source.size() > 8192 ||
         StringRef(C.Source).contains("repeated_block");
}

/// Returns what the reproducer prints, or nothing if it cannot run to its end.
std::optional<std::string>
Triage::runReproducer(const FaultCandidate &Candidate,
                      const FuzzBuild::Variant &Code) {
  const bool IsHang = Candidate.Kind == "hang";
  if (Error E = Build.buildReproducer(
          Candidate, ProvesHangs && (IsHang || Candidate.Kind == "stack"),
          Code)) {
    if (isOver(Build.deadline()) || Code.BaseOf) {
      consumeError(std::move(E));
      return {};
    }
    Problems.insert("the reproducer for " + lastCallOf(Candidate) +
                    " does not compile: " +
                    StringRef(toString(std::move(E)))
                        .split("error: ")
                        .second.split('\n')
                        .first.str());
    return {};
  }
  // A limit on resident memory starts a thread, which the hang detector would
  // take for one of the program.
  const std::string MemoryLimit =
      IsHang ? "mmap_limit_mb=1024" : "hard_rss_limit_mb=1024";
  const StringRef EndOfLog =
      "end-of-reproducer"; // It is missing if the disk is full.
  // The signal makes the sanitizer print the stack of a hang. Uninstrumented code
  // has smaller frames, and so gets a smaller stack instead of a longer input.
  const std::string Script =
      std::string(Code.PlainFile.empty() || !hasLongInput(Candidate)
                      ? ""
                      : "ulimit -s 256; ") +
      "timeout --foreground -k1 -sABRT " + (IsHang ? "3" : "8") +
      " \"$0\" >/dev/null; echo " + EndOfLog.str();
  std::string Log =
      Build
          .run({"/bin/sh", "-c", Script, Build.reproducer()},
               {"ASAN_OPTIONS=symbolize=0:handle_abort=1:allocator_may_return_"
                "null=1:halt_on_error=0:" +
                    MemoryLimit,
                "UBSAN_OPTIONS=print_stacktrace=1:report_error_type=1",
                "TRANSVER_OPTIONS=symbolizer="},
               {std::min(Build.deadline(), after(30))}, "reproducer.out")
          .second;
  if (isOver(Build.deadline()) ||
      StringRef(Log).contains("symbol lookup error"))
    return {};
  if (!StringRef(Log).contains(EndOfLog)) {
    Problems.insert(
        "a reproducer did not run to its end; the disk may be full");
    return {};
  }
  LatestMessages =
      StringRef(Log).split(EndOfLog).first.split("\n=====").first.str();
  return Log;
}

/// Returns the faults of the reproducer, or nothing if it cannot run.
std::optional<std::vector<LibraryBug>>
Triage::reproduce(const FaultCandidate &Candidate,
                  const FuzzBuild::Variant &Code) {
  const bool IsHang = Candidate.Kind == "hang";
  const std::string Log = runReproducer(Candidate, Code).value_or("");
  if (Log.empty())
    return std::nullopt;
  std::vector<SanitizerReport> Logged =
      parseSanitizerLog(Log, /*WithMonitors=*/true);
  // A library's own diagnostics may look like those of a monitor.
  if (IsHang && !Logged.empty() && Logged.back().Fault != "termination")
    Logged = parseSanitizerLog(Log);
  std::vector<LibraryBug> Found;
  std::vector<SourceLine> Companions;
  StringSet<> SeenChecks;
  bool IsCorrupt = false;
  for (const SanitizerReport &Fault : Logged) {
    // Whatever follows an invalid access may be its consequence.
    const bool IsConsequence = std::exchange(
        IsCorrupt, IsCorrupt || Fault.Tool == SanitizerReport::Address);
    const StringRef Check = Fault.Tool == SanitizerReport::Undefined
                                ? checkOfFault(Fault.Fault)
                                : "";
    const bool IsFirstOfCheck =
        SeenChecks.insert(Check).second || Check.empty();
    const bool IsTimeout = IsHang && Fault.Fault == "ABRT";
    const StringRef Property =
        IsTimeout ? "termination"
        : Fault.Tool == SanitizerReport::Monitor
            ? StringRef(Fault.Fault)
            : propertyOfFault(Fault.IsNull && Fault.CrashAddress
                                  ? "null-pointer-use"
                                  : Fault.Fault);
    // The crash that follows is the better report of this null pointer.
    if (Fault.IsNull && Fault.Tool == SanitizerReport::Undefined &&
        Logged.back().IsNull && Logged.back().CrashAddress)
      continue;
    // The candidate is minimal only for its own kind of fault.
    if (Property.empty() || (IsHang && Property != "termination") ||
        (Fault.Tool == SanitizerReport::Undefined
             ? Candidate.Kind != "arithmetic" && &Fault != &Logged.back()
             : Candidate.Kind == "arithmetic"))
      continue;
    LibraryBug Bug = {Property.str(),
                      IsTimeout ? "the call does not return within 3 s"
                                : Fault.Message,
                      {},
                      Candidate};
    readStacks(Fault, Bug);
    Bug.Check = Check.str();
    Bug.IsFirstOfCheck = IsFirstOfCheck;
    if (IsTimeout)
      Bug.Trigger.Doubt = "no repeated state was found";
    if (Fault.IsWarning)
      Bug.Trigger.Doubt =
          "the loop at line " + utostr(Fault.Line) + " may still end";
    if (Fault.IsNullCall && Candidate.FailedAllocation.empty() &&
        Candidate.Entry.empty())
      Bug.Trigger.Doubt = "the caller may have to provide this callback";
    Bug.MayEnd = IsTimeout || Fault.IsWarning;
    if (Bug.Stacks[0].Frames.empty()) {
      if (Code.BaseOf && !IsConsequence && Candidate.Kind != "leak")
        return std::nullopt; // It may have called a function that is new.
      if (Candidate.Kind == "memory" && Candidate.Doubt.empty() &&
          !IsConsequence)
        Problems.insert("the harness fails in its own code at " +
                        lastCallOf(Candidate) + ": " + Bug.Message);
    } else if (!IsTimeout || Candidate.ExtremeArgument.empty()) {
      erase_if(Bug.Stacks,
               [](const CallStack &Stack) { return Stack.Frames.empty(); });
      if (Fault.Line && Property == "termination")
        Bug.Stacks[0].Frames[0].Line = Fault.Line;
      Bug.Where = IsTimeout ? outermostCall(Bug) : identifyingFrame(Bug);
      Companions.push_back(Bug.Where);
      if (IsHang && isInInterpreter(Bug))
        Bug.Trigger.Doubt = "the input may be a script that does not terminate";
      if (!IsConsequence)
        Found.push_back(std::move(Bug));
    }
  }
  for (LibraryBug &Bug : Found)
    Bug.Companions = Companions;
  return Found;
}

/// Looks for reasons why the project's own build may not show \p Bug.
void Triage::compareWithOwnBuild(LibraryBug &Bug) {
  const std::vector<std::string> Levels =
      selectFlags(L.Units[0].Source.ClangFlags, "-O*");
  const std::string Level = Levels.empty() ? "-O0" : Levels.back();
  if (Bug.Property == "stack-overflow" &&
      (Level != "-O0" || !hasLongInput(Bug.Trigger)))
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
void Triage::compareWithBase(std::vector<LibraryBug> &Found) {
  // Calls that the base commit handles are legal, however unusual they seem. But a
  // change may add an assertion in order to forbid them.
  const auto MayBeRegression = [](const LibraryBug &Bug) {
    // A missing free() is on no stack.
    if (Bug.Trigger.Kind == "leak" && Bug.Trigger.FailedAllocation.empty())
      return Bug.Trigger.ReachesChange;
    return Bug.FollowsEdit && !Bug.MayEnd && Bug.Property != "errors";
  };
  if (none_of(Found, [&](const LibraryBug &Bug) {
        return Bug.isCertain() || MayBeRegression(Bug);
      }))
    return;
  const std::string Messages = LatestMessages;
  const auto Old = reproduce(Found[0].Trigger, {Reviewed, ""});
  // The old program may have rejected a new option before it allocated anything.
  if (isLeakOfProgram(Found[0].Trigger, L.Harness) &&
      Messages != LatestMessages)
    return;
  SourceCache Texts;
  const auto LineOf = [&](const LibraryBug &Bug) {
    return withoutBlanks(Texts.line(Bug.Where.File, Bug.Where.Line));
  };
  for (LibraryBug &Bug : Found) {
    if (Old && Old->empty() && MayBeRegression(Bug))
      Bug.Trigger.Doubt.clear();
    // A generated file is the same in both builds.
    if ((!Bug.isCertain() && Bug.Trigger.Kind != "leak") ||
        (Reviewed->isGenerated(Bug.Where.File) &&
         Reviewed->timesAdded(LineOf(Bug)) > 0))
      continue;
    if (!Old && !Bug.FollowsEdit)
      Bug.Trigger.Doubt =
          "it is in unchanged code, and its reproducer does not run on " +
          Reviewed->Base;
    // The change may have moved or rewritten the faulty line.
    Bug.IsInBase = Old && any_of(*Old, [&](const LibraryBug &Other) {
                     return Other.Property == Bug.Property &&
                            (LineOf(Other) == LineOf(Bug) ||
                             Reviewed->timesAdded(LineOf(Other)) < 0 ||
                             (Other.Where.Function == Bug.Where.Function &&
                              Other.Message == Bug.Message) ||
                             api::matches(Bug.Trigger.Kind, "hang stack"));
                   });
  }
}

/// Returns true for an assertion in a function that the harness calls directly,
/// and for one that the fuzzer did not see fail.
static bool isBrokenPrecondition(const LibraryBug &Bug) {
  return Bug.Property == "errors" && Bug.Trigger.Entry.empty() &&
         (Bug.Stacks[0].Frames.size() == 1 || Bug.Trigger.Kind != "assertion");
}

bool Triage::isRedundant(const FaultCandidate &Candidate) const {
  // A wild access hits a red zone or not, depending on the layout of the executable.
  const unsigned MaxFailures =
      Candidate.Kind == "memory" && Candidate.Doubt.empty() ? 8 : 2;
  const Site Known = Sites.lookup(Candidate.Site);
  return Known.Failures >= MaxFailures ||
         Known.OldBugs >= (Candidate.ReachesChange ? 3 : 2) ||
         rankOf(Candidate) <= Known.BestRank ||
         any_of(Faults, [&](const LibraryBug &Bug) {
           return !Bug.isCertain() && Bug.Trigger.Doubt == Candidate.Doubt &&
                  Candidate.IsDoubtSpecific && !Candidate.ReachesChange;
         });
}

size_t Triage::countPendingSites() const {
  StringSet<> Unseen;
  for (const FaultCandidate &Candidate : Pending)
    if (!Sites.count(Candidate.Site) && Candidate.Doubt.empty())
      Unseen.insert(Candidate.Site);
  return Unseen.size();
}

bool Triage::examineNext(bool IsFinal) {
  erase_if(Pending, [&](const FaultCandidate &Candidate) {
    return isRedundant(Candidate);
  });
  // A fault that does not involve the change is probably an old one.
  const auto IsMinor = [&](const FaultCandidate &C) {
    return (Reviewed && !C.ReachesChange) ||
           (!C.Doubt.empty() && !C.IsInChange);
  };
  // Each reproducer is linked with the whole project. Minor faults must leave the
  // cores to the fuzzers.
  const Clock::time_point Begin = Clock::now();
  const auto IsDue = [&](const FaultCandidate &C) {
    return !IsMinor(C) || (IsFinal && C.Doubt.empty()) ||
           SpentOnMinorFaults < std::chrono::seconds(5) + (Begin - Start) / 8;
  };
  // Confirming a hang may take seconds, so it may wait.
  const auto Priority = [&](const FaultCandidate &C) {
    const bool IsUnseen = !Sites.count(C.Site);
    return std::tuple(IsDue(C), !IsMinor(C), C.IsInChange && IsUnseen,
                      IsUnseen && (C.ReachesChange || C.Doubt.empty()),
                      C.Doubt.empty(), !C.Entry.empty(), C.Derivation.empty(),
                      rankOf(C), C.Kind != "hang", -int(C.Calls.size()));
  };
  const auto Next =
      std::max_element(Pending.begin(), Pending.end(),
                       [&](const FaultCandidate &A, const FaultCandidate &B) {
                         return Priority(A) < Priority(B);
                       });
  if (Next == Pending.end() || !IsDue(*Next))
    return false;
  std::vector<LibraryBug> Found =
      reproduce(*Next).value_or(std::vector<LibraryBug>());
  const bool IsReproduced = !Found.empty();
  erase_if(Found, [&](const LibraryBug &Bug) {
    return isBrokenPrecondition(Bug) ||
           (L.isExample(Bug.Trigger.Entry) &&
            (!Graph.isDefined(Bug.Where.Function) ||
             (Bug.Property == "errors" && Bug.Stacks[0].Frames.size() <= 2)));
  });
  if (Reviewed)
    compareWithBase(Found);
  for (LibraryBug &Bug : Found)
    if (Bug.isCertain())
      compareWithOwnBuild(Bug);
  if (isOver(Build.deadline()))
    return false;
  const FaultCandidate Candidate = std::move(*Next);
  Pending.erase(Next);
  if (IsMinor(Candidate))
    SpentOnMinorFaults += Clock::now() - Begin;
  // Another input may reach the place of an old bug in a new way.
  Site &Known = Sites[Candidate.Site];
  if (!IsReproduced)
    ++Known.Failures;
  else if (!Found.empty() && Found.back().IsInBase)
    ++Known.OldBugs;
  else
    Known.BestRank = rankOf(Candidate);
  for (LibraryBug &Bug : Found) {
    Bug.Number = Faults.size();
    Faults.push_back(std::move(Bug));
  }
  return true;
}

std::vector<LibraryBug>
Triage::bugs(function_ref<bool(const LibraryBug &)> IsWanted) const {
  std::vector<LibraryBug> BestFirst, Bugs;
  copy_if(Faults, std::back_inserter(BestFirst), IsWanted);
  llvm::sort(BestFirst, [](const LibraryBug &A, const LibraryBug &B) {
    return std::tuple(!A.IsAnnounced, -rankOf(A.Trigger),
                      A.Trigger.Source.size()) <
           std::tuple(!B.IsAnnounced, -rankOf(B.Trigger),
                      B.Trigger.Source.size());
  });
  for (LibraryBug &Fault : BestFirst) {
    const auto Same = find_if(
        Bugs, [&](const LibraryBug &Bug) { return haveSameCause(Bug, Fault); });
    if (Same == Bugs.end() || Fault.IsAnnounced) {
      Bugs.push_back(std::move(Fault));
      continue;
    }
    // The grouping is a guess, so keep the stacks that show something new.
    const ArrayRef<SourceLine> Top =
        ArrayRef<SourceLine>(Fault.Stacks[0].Frames).take_front(2);
    if (Fault.isCertain() && none_of(Same->Stacks, [&](const CallStack &Known) {
          return Known.Frames[0].Line == Top[0].Line &&
                 (Top.size() < 2 || Known.Frames.size() < 2 ||
                  Known.Frames[1].Function == Top[1].Function);
        }))
      Same->Stacks.push_back({SimilarFaultTitle.str(), Fault.Stacks[0].Frames});
  }
  llvm::sort(Bugs, [](const LibraryBug &A, const LibraryBug &B) {
    return std::tuple(!A.isCertain(), A.Where.File, A.Where.Line) <
           std::tuple(!B.isCertain(), B.Where.File, B.Where.Line);
  });
  return Bugs;
}

void Triage::announce(function_ref<bool(const LibraryBug &)> IsWanted,
                      function_ref<void(const LibraryBug &)> Report) {
  for (const LibraryBug &Bug : bugs(IsWanted))
    if (Bug.isError() && !std::exchange(Faults[Bug.Number].IsAnnounced, true))
      Report(Bug);
}

} // namespace transver
