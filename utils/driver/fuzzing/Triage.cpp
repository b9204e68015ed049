//===- Triage.cpp - Confirming and deduplicating faults -------------------===//

#include "driver/fuzzing/Triage.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Limits.h"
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
  const StringRef Wrappers =
      Bug.Trigger.Kind == "leak" ? "*alloc *dup new create" : "*dup *cpy xfree";
  const auto *Found = find_if(Frames, [&](const SourceLine &Frame) {
    return !api::mentions(Frame.Function, Wrappers);
  });
  return Found == Frames.end() ? Frames.front() : *Found;
}

/// Returns true if \p A and \p B probably have one cause.
static bool haveSameCause(const LibraryBug &A, const LibraryBug &B) {
  if (!A.isCertain() && A.Trigger.Doubt == B.Trigger.Doubt)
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
         Agree(FreedAt(A), FreedAt(B)) ||
         Agree(A.Trigger.ExtremeArgument, B.Trigger.ExtremeArgument) ||
         Agree(A.Trigger.FailedAllocation, B.Trigger.FailedAllocation) ||
         (A.Trigger.Kind == "memory" &&
          Agree(A.Trigger.Derivation, B.Trigger.Derivation));
}

void Triage::enqueue(FaultCandidate Candidate) {
  if (Candidate.Entry.empty() && Candidate.Doubt.empty())
    Candidate.Doubt = L.Usage.findDeviation(Candidate.CallSites);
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

/// Returns the project's frames in each stack of \p Fault.
std::vector<CallStack> Triage::stacksOf(const SanitizerReport &Fault) const {
  symbolize::LLVMSymbolizer Symbolizer;
  const auto IsOwn = [&](const DILineInfo &Frame) {
    // The directory differs in the base commit.
    return Frame.FileName != DILineInfo::BadString &&
           !api::matches(Frame.FunctionName, "__transver_* reach_error") &&
           (Graph.isDefined(Frame.FunctionName) ||
            any_of(L.Units, [&](const ProjectUnit &U) {
              return sys::path::filename(U.file()) ==
                     sys::path::filename(Frame.FileName);
            }));
  };
  std::vector<CallStack> Stacks;
  for (const auto &[Title, Frames] : Fault.Stacks) {
    CallStack &Stack = Stacks.emplace_back(CallStack{Title, {}});
    for (const SanitizerReport::Frame &At :
         ArrayRef<SanitizerReport::Frame>(Frames).take_front(48))
      if (const auto Inlined =
              expectedToOptional(Symbolizer.symbolizeInlinedCode(
                  Build.reproducer(),
                  {At.Address, object::SectionedAddress::UndefSection})))
        for (unsigned I = 0; I < Inlined->getNumberOfFrames(); ++I)
          if (const DILineInfo &Frame = Inlined->getFrame(I); IsOwn(Frame))
            Stack.Frames.push_back(
                {relativeTo(realPath("."), realPath(Frame.FileName)),
                 Frame.FunctionName,
                 Frame.Line ? Frame.Line : Frame.StartLine});
  }
  return Stacks;
}

std::vector<LibraryBug> Triage::reproduce(const FaultCandidate &Candidate,
                                          const FuzzBuild::Variant &Code) {
  const bool IsHang = Candidate.Kind == "hang";
  const std::string LastCall =
      Candidate.Calls.empty() ? "the harness" : Candidate.Calls.back();
  if (Error E = Build.buildReproducer(
          Candidate, ProvesHangs && (IsHang || Candidate.Kind == "stack"),
          Code)) {
    if (isOver(Build.deadline()) || Code.BaseOf) {
      consumeError(std::move(E));
      return {};
    }
    Problems.insert("the reproducer for " + LastCall + " does not compile: " +
                    StringRef(toString(std::move(E)))
                        .split("error: ")
                        .second.split('\n')
                        .first.str());
    return {};
  }
  // A limit on resident memory starts a thread, which the hang detector would
  // take for one of the program.
  const std::string MemoryLimit =
      IsHang ? "mmap_limit_mb=2048" : "hard_rss_limit_mb=2048";
  // The signal makes the sanitizer print the stack of a hang. Uninstrumented code
  // has smaller frames, and so gets a smaller stack.
  const std::string Script =
      std::string(Code.PlainFile.empty() ? "" : "ulimit -s 256; ") +
      "exec timeout --foreground -k1 -sABRT " + (IsHang ? "3" : "8") +
      " \"$0\" >/dev/null";
  const std::string Log =
      Build
          .run({"/bin/sh", "-c", Script, Build.reproducer()},
               {"ASAN_OPTIONS=symbolize=0:handle_abort=1:allocator_may_return_"
                "null=1:halt_on_error=0:" +
                    MemoryLimit,
                "UBSAN_OPTIONS=print_stacktrace=1:report_error_type=1",
                "TRANSVER_OPTIONS=symbolizer="},
               {std::min(Build.deadline(), after(30))}, "reproducer.out")
          .second;
  if (isOver(Build.deadline()))
    return {}; // The log may be incomplete.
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
    // The candidate is minimal only for its own kind of fault.
    if (Property.empty() || (IsHang && Property != "termination") ||
        (Fault.Tool == SanitizerReport::Undefined
             ? Candidate.Kind != "arithmetic" && &Fault != &Logged.back()
             : Candidate.Kind == "arithmetic"))
      continue;
    LibraryBug Bug = {Property.str(),
                      IsTimeout ? "the call does not return within 3 s"
                                : Fault.Message,
                      stacksOf(Fault), Candidate};
    Bug.Check = Check.str();
    Bug.IsFirstOfCheck = IsFirstOfCheck;
    if (IsTimeout)
      Bug.Trigger.Doubt = "no repeated state was found";
    if (Fault.IsWarning)
      Bug.Trigger.Doubt =
          "the loop at line " + utostr(Fault.Line) + " may still end";
    if (Fault.IsNullCall && Candidate.FailedAllocation.empty())
      Bug.Trigger.Doubt = "the caller may have to provide this callback";
    if (Bug.Stacks[0].Frames.empty()) {
      if (Candidate.Kind == "memory" && Candidate.Doubt.empty() &&
          !IsConsequence && !Code.BaseOf)
        Problems.insert("the harness fails in its own code at " + LastCall +
                        ": " + Bug.Message);
    } else if (!IsTimeout || Candidate.ExtremeArgument.empty()) {
      erase_if(Bug.Stacks,
               [](const CallStack &Stack) { return Stack.Frames.empty(); });
      if (Fault.Line && Property == "termination")
        Bug.Stacks[0].Frames[0].Line = Fault.Line;
      Companions.push_back(Bug.Where = identifyingFrame(Bug));
      if (!IsConsequence)
        Found.push_back(std::move(Bug));
    }
  }
  for (LibraryBug &Bug : Found)
    Bug.Companions = Companions;
  return Found;
}

/// Reruns the reproducer of \p Found as the project builds it, and on the base
/// commit.
void Triage::compareWithOtherBuilds(std::vector<LibraryBug> &Found) {
  const std::vector<std::string> Levels =
      selectFlags(L.Units[0].Source.ClangFlags, "-O*");
  std::optional<std::vector<LibraryBug>> Old;
  for (LibraryBug &Bug : Found) {
    if (Bug.isCertain() && Bug.Property == "stack-overflow" &&
        !Levels.empty() && Levels.back() != "-O0" &&
        reproduce(Bug.Trigger, {nullptr, Bug.Where.File}).empty())
      Bug.Trigger.Doubt = "not with the project's " + Levels.back();
    if (!Reviewed || !Bug.isCertain())
      continue;
    if (!Old)
      Old = reproduce(Bug.Trigger, {Reviewed, ""});
    // The change may have renamed the function, or moved the code to a helper.
    Bug.IsInBase = any_of(*Old, [&](const LibraryBug &Other) {
      return Other.Property == Bug.Property &&
             (Other.Where.Function == Bug.Where.Function ||
              Other.Message == Bug.Message ||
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
  constexpr unsigned MaxFailures = 2;
  const Site Known = Sites.lookup(Candidate.Site);
  return Known.Failures == MaxFailures || rankOf(Candidate) <= Known.BestRank ||
         any_of(Faults, [&](const LibraryBug &Bug) {
           return !Bug.isCertain() && Bug.Trigger.Doubt == Candidate.Doubt;
         });
}

size_t Triage::countPendingSites() const {
  StringSet<> Unseen;
  for (const FaultCandidate &Candidate : Pending)
    if (!Sites.count(Candidate.Site) && Candidate.Doubt.empty())
      Unseen.insert(Candidate.Site);
  return Unseen.size();
}

bool Triage::examineNext() {
  erase_if(Pending, [&](const FaultCandidate &Candidate) {
    return isRedundant(Candidate);
  });
  // Confirming a hang may take seconds, so it may wait.
  const auto Priority = [](const FaultCandidate &C) {
    return std::tuple(C.Doubt.empty(), !C.Entry.empty(), C.Derivation.empty(),
                      rankOf(C), C.Kind != "hang", -int(C.Calls.size()));
  };
  const auto Next =
      std::max_element(Pending.begin(), Pending.end(),
                       [&](const FaultCandidate &A, const FaultCandidate &B) {
                         return Priority(A) < Priority(B);
                       });
  // Each reproducer is linked with the whole project. Mere warnings must leave the
  // cores to the fuzzers.
  const Clock::time_point Begin = Clock::now();
  if (Next == Pending.end() ||
      (!Next->Doubt.empty() &&
       SpentOnWarnings > std::chrono::seconds(5) + (Begin - Start) / 8))
    return false;
  std::vector<LibraryBug> Found = reproduce(*Next);
  const bool IsReproduced = !Found.empty();
  erase_if(Found, isBrokenPrecondition);
  compareWithOtherBuilds(Found);
  if (isOver(Build.deadline()))
    return false;
  const FaultCandidate Candidate = std::move(*Next);
  Pending.erase(Next);
  if (!Candidate.Doubt.empty())
    SpentOnWarnings += Clock::now() - Begin;
  // Another input may reach the place of an old bug in a new way.
  Site &Known = Sites[Candidate.Site];
  if (!IsReproduced || (!Found.empty() && Found.back().IsInBase))
    ++Known.Failures;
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
