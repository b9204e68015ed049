//===- Triage.cpp - Confirming faults -------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/Triage.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Limits.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/DebugInfo/Symbolize/Symbolize.h"

using namespace llvm;

namespace transver {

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
  const bool IsLeak = Bug.Trigger.Kind == LeakFault;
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
    if (!matchesAny(Frame.Function, "main LLVMFuzzerTestOneInput"))
      return Frame;
  return Bug.Stacks[0].Frames.front();
}

void Triage::enqueue(FaultCandidate Candidate) {
  if (doubtCalls(Candidate))
    Pending.push_back(std::move(Candidate));
}

/// Stores in \p Bug the project's frames in each stack of \p Fault.
void Triage::readStacks(const SanitizerReport &Fault, LibraryBug &Bug) const {
  symbolize::LLVMSymbolizer Symbolizer;
  const auto IsOwn = [&](const DILineInfo &Frame) {
    return Frame.FileName != DILineInfo::BadString &&
           !matchesAny(Frame.FunctionName, "__transver_* reach_error") &&
           (Graph.isDefined(Frame.FunctionName) ||
            Build.hasSource(Frame.FileName));
  };
  const auto FollowsEdit = [&](const std::string &Executable,
                               const DILineInfo &Frame) {
    if (!Earlier)
      return false;
    // Line tables have no StartLine. A function's first line is left out, because
    // it also changes when the function is only renamed.
    unsigned First = Frame.Line;
    if (Frame.StartAddress)
      if (const auto Entry = expectedToOptional(Symbolizer.symbolizeCode(
              Executable,
              {*Frame.StartAddress, object::SectionedAddress::UndefSection})))
        First = std::min(First, Entry->Line + 1);
    return any_of(Earlier->linesOf(Frame.FileName), [&](const Lines &Part) {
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

/// Returns what the reproducer prints, or nothing if it cannot run to its end.
std::optional<std::string>
Triage::runReproducer(const FaultCandidate &Candidate,
                      const FuzzBuild::Variant &Code) {
  const bool IsHang = Candidate.Kind == HangFault;
  const bool IsMonitored =
      ProvesHangs && (IsHang || Candidate.Kind == StackFault);
  if (Error E = Build.buildReproducer(Candidate, IsMonitored, Code)) {
    if (isOver(Build.deadline()) || Code.BaseOf) {
      consumeError(std::move(E));
      return {};
    }
    Problems.insert(
        "the reproducer for " + lastCallOf(Candidate) +
        " does not compile: " + firstErrorIn(toString(std::move(E))));
    return {};
  }
  // A limit on resident memory starts a thread, which the hang detector would
  // take for one of the program.
  const std::string MemoryLimit =
      IsHang || IsMonitored ? "mmap_limit_mb=1024" : "hard_rss_limit_mb=1024";
  const StringRef EndOfLog =
      "end-of-reproducer"; // It is missing if the disk is full.
  // The signal makes the sanitizer print the stack of a hang. Uninstrumented code
  // has smaller frames, and so gets a smaller stack instead of a longer input.
  const std::string Script =
      std::string(Code.PlainFile.empty() || !Candidate.hasLongInput()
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
  const std::optional<std::string> Log = runReproducer(Candidate, Code);
  return Log ? readFaults(*Log, Candidate, Code.BaseOf) : std::nullopt;
}

/// Returns the faults in the \p Log of one execution, or nothing if it could not run.
std::optional<std::vector<LibraryBug>>
Triage::readFaults(StringRef Log, const FaultCandidate &Candidate,
                   bool IsOfBase) {
  const bool IsHang = Candidate.Kind == HangFault;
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
             ? Candidate.Kind != ArithmeticFault && &Fault != &Logged.back()
             : Candidate.Kind == ArithmeticFault))
      continue;
    LibraryBug Bug = {Property.str(),
                      IsTimeout ? "the call does not return within 3 s"
                                : Fault.Message,
                      {},
                      Candidate};
    readStacks(Fault, Bug);
    Bug.Check = Check.str();
    Bug.IsFirstOfCheck = IsFirstOfCheck;
    doubtReport(Fault, IsTimeout, Bug);
    if (Bug.Stacks[0].Frames.empty()) {
      if (IsOfBase && !IsConsequence && Candidate.Kind != LeakFault)
        return std::nullopt; // It may have called a function that is new.
      if (Candidate.Kind == MemoryFault && Candidate.Doubt.empty() &&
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
      doubtLocation(Bug);
      if (!IsConsequence)
        Found.push_back(std::move(Bug));
    }
  }
  for (LibraryBug &Bug : Found)
    Bug.Companions = Companions;
  return Found;
}

bool Triage::isRedundant(const FaultCandidate &Candidate) const {
  // A wild access hits a red zone or not, depending on the layout of the executable.
  const unsigned MaxFailures =
      Candidate.Kind == MemoryFault && Candidate.Doubt.empty() ? 8 : 2;
  const Site Known = Sites.lookup(Candidate.Site);
  return Known.Failures >= MaxFailures ||
         Known.OldBugs >= (Candidate.ReachesChange ? 3 : 2) ||
         rankOf(Candidate) <= Known.BestRank ||
         any_of(Faults, [&](const LibraryBug &Bug) {
           return !Bug.isCertain() && Bug.Trigger.Doubt == Candidate.Doubt &&
                  Candidate.IsDoubtSpecific && !Candidate.ReachesChange;
         });
}

std::vector<const FaultCandidate *> Triage::unexamined() const {
  // A fault that was left over is usually found again, at another address.
  StringSet<> Taken;
  for (const LibraryBug &Bug : Faults)
    if (Bug.isCertain())
      Taken.insert(Bug.Trigger.Source);
  std::vector<const FaultCandidate *> All;
  for (const FaultCandidate &Candidate : Pending)
    if (!Sites.count(Candidate.Site) && Candidate.Doubt.empty() &&
        Taken.insert(Candidate.Source).second &&
        Taken.insert(Candidate.Site).second)
      All.push_back(&Candidate);
  return All;
}

bool Triage::examineNext(bool IsFinal) {
  erase_if(Pending, [&](const FaultCandidate &Candidate) {
    return isRedundant(Candidate);
  });
  // A fault that does not involve the change is probably an old one.
  const auto IsMinor = [&](const FaultCandidate &C) {
    return (IsReview && !C.ReachesChange && !C.IsLeftOver) ||
           (!C.Doubt.empty() && !C.IsInChange);
  };
  // Each reproducer is linked with the whole project. Minor faults must leave the
  // cores to the fuzzers.
  const Clock::time_point Begin = Clock::now();
  const auto IsDue = [&](const FaultCandidate &C) {
    return !IsMinor(C) || (IsFinal && C.Doubt.empty()) ||
           SpentOnMinorFaults < std::chrono::seconds(5) + (Begin - Start) / 8;
  };
  // Confirming a hang may take seconds, so it may wait. What is left over is there from
  // the start, but must not hold up a fault in the change.
  const auto Priority = [&](const FaultCandidate &C) {
    const bool IsUnseen = !Sites.count(C.Site);
    return std::tuple(IsReview && C.IsInChange && IsUnseen && C.Doubt.empty(),
                      C.IsLeftOver, IsDue(C), !IsMinor(C),
                      C.IsInChange && IsUnseen,
                      IsUnseen && (C.ReachesChange || C.Doubt.empty()),
                      C.Doubt.empty(), !C.Entry.empty(), C.Derivation.empty(),
                      rankOf(C), C.Kind != HangFault, -int(C.Calls.size()));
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
  judge(Found);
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
  else if (!Found.empty() && Found.back().isOld())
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
  std::vector<LibraryBug> Wanted;
  copy_if(Faults, std::back_inserter(Wanted), IsWanted);
  return groupByCause(std::move(Wanted));
}

void Triage::announce(function_ref<bool(const LibraryBug &)> IsWanted,
                      function_ref<void(const LibraryBug &)> Report) {
  for (const LibraryBug &Bug : bugs(IsWanted))
    if (Bug.isError() && !std::exchange(Faults[Bug.Number].IsAnnounced, true))
      Report(Bug);
}

} // namespace transver
