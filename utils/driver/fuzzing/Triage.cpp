//===- Triage.cpp - Confirming and deduplicating faults -------------------===//

#include "driver/fuzzing/Triage.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Limits.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/DebugInfo/Symbolize/Symbolize.h"

using namespace llvm;

namespace transver {

/// Orders the triggers of a fault by how convincing they are.
static int rankOf(const FaultCandidate &C) {
  return 4 * C.Doubt.empty() + 2 * C.FailedAllocation.empty() +
         C.ExtremeArgument.empty();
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
  if (A.Property != B.Property)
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
  const auto Kind = [](StringRef Message) { return Message.split(' ').first; };
  return (A.Where.File == B.Where.File &&
          A.Where.Function == B.Where.Function &&
          (A.Property != "valid-deref" ||
           Kind(A.Message) == Kind(B.Message))) ||
         Agree(FreedAt(A), FreedAt(B)) ||
         Agree(A.Trigger.ExtremeArgument, B.Trigger.ExtremeArgument) ||
         Agree(A.Trigger.FailedAllocation, B.Trigger.FailedAllocation) ||
         (A.Trigger.Kind == "memory" &&
          Agree(A.Trigger.Derivation, B.Trigger.Derivation));
}

std::vector<LibraryBug> Triage::reproduce(const FaultCandidate &Candidate) {
  const bool IsHang = Candidate.Kind == "hang";
  const std::string LastCall =
      Candidate.Calls.empty() ? "the harness" : Candidate.Calls.back();
  if (Error E = Build.buildReproducer(
          Candidate.Source,
          ProvesHangs && (IsHang || Candidate.Kind == "stack"))) {
    if (isOver(Build.deadline())) {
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
  // The signal makes the sanitizer print the stack of a hang.
  const std::string Log =
      Build
          .run({"/usr/bin/env", "timeout", "--foreground", "-sABRT",
                IsHang ? "3" : "8", Build.reproducer()},
               {"ASAN_OPTIONS=symbolize=0:handle_abort=1:allocator_may_return_"
                "null=1:" +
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
  symbolize::LLVMSymbolizer Symbolizer;
  const api::CallGraph Graph(L.Interface);
  std::vector<LibraryBug> Found;
  for (const SanitizerReport &Fault : Logged) {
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
                      {},
                      Candidate};
    if (IsTimeout)
      Bug.Trigger.Doubt = "no repeated state was found";
    if (Fault.IsWarning)
      Bug.Trigger.Doubt =
          "the loop at line " + utostr(Fault.Line) + " may still end";
    if (Fault.IsNullCall && Candidate.FailedAllocation.empty())
      Bug.Trigger.Doubt = "the caller may have to provide this callback";
    for (const auto &[Title, Frames] : Fault.Stacks) {
      CallStack &Stack = Bug.Stacks.emplace_back(CallStack{Title, {}});
      for (const SanitizerReport::Frame &At :
           ArrayRef<SanitizerReport::Frame>(Frames).take_front(48))
        if (const auto Inlined =
                expectedToOptional(Symbolizer.symbolizeInlinedCode(
                    Build.reproducer(),
                    {At.Address, object::SectionedAddress::UndefSection})))
          for (unsigned I = 0; I < Inlined->getNumberOfFrames(); ++I)
            if (const DILineInfo &Frame = Inlined->getFrame(I);
                Graph.isDefined(Frame.FunctionName) ||
                Frame.FunctionName == "transver_fuzz_target")
              Stack.Frames.push_back(
                  {relativeTo(realPath("."), realPath(Frame.FileName)),
                   Graph.isDefined(Frame.FunctionName)
                       ? Frame.FunctionName
                       : L.Harness.Steps[0].Function,
                   Frame.Line ? Frame.Line : Frame.StartLine});
    }
    if (Bug.Stacks[0].Frames.empty()) {
      if (Candidate.Kind == "memory")
        Problems.insert("the harness fails in its own code at " + LastCall +
                        ": " + Bug.Message);
    } else if (!IsTimeout || Candidate.ExtremeArgument.empty()) {
      erase_if(Bug.Stacks,
               [](const CallStack &Stack) { return Stack.Frames.empty(); });
      if (Fault.Line && Property == "termination")
        Bug.Stacks[0].Frames[0].Line = Fault.Line;
      Found.push_back(std::move(Bug));
    }
  }
  return Found;
}

/// Settles how certain \p Bug is. Returns false if it is the harness's fault.
bool Triage::classify(LibraryBug &Bug) const {
  FaultCandidate &Trigger = Bug.Trigger;
  if (Bug.Property != "errors")
    return true;
  // An assertion in the called function states its precondition, and one on an
  // allocation states that the library does not handle failure.
  if (!Trigger.FailedAllocation.empty() || !Bug.isCertain() ||
      (Bug.Stacks[0].Frames.size() == 1 && !L.Harness.WrapsFuzzTarget))
    return false;
  // Parsing takes up to three calls. A longer sequence may break a protocol.
  if (!Trigger.HasData || !Trigger.ExtremeArgument.empty() ||
      count_if(Trigger.Calls,
               [](StringRef Call) { return Call.contains('('); }) > 3)
    Trigger.Doubt = "the assertion may state a precondition";
  return true;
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
    if (!Sites.count(Candidate.Site) && !isRedundant(Candidate))
      Unseen.insert(Candidate.Site);
  return Unseen.size();
}

bool Triage::examineNext() {
  erase_if(Pending, [&](const FaultCandidate &Candidate) {
    return isRedundant(Candidate);
  });
  // Confirming a hang may take seconds, so it may wait.
  const auto Priority = [](const FaultCandidate &C) {
    return std::tuple(C.Doubt.empty(), C.Derivation.empty(), rankOf(C),
                      C.Kind != "hang", -int(C.Calls.size()));
  };
  const auto Next =
      std::max_element(Pending.begin(), Pending.end(),
                       [&](const FaultCandidate &A, const FaultCandidate &B) {
                         return Priority(A) < Priority(B);
                       });
  if (Next == Pending.end())
    return false;
  std::vector<LibraryBug> Found = reproduce(*Next);
  if (Found.empty() && isOver(Build.deadline()))
    return false;
  const FaultCandidate Candidate = std::move(*Next);
  Pending.erase(Next);
  Site &Known = Sites[Candidate.Site];
  if (Found.empty())
    ++Known.Failures;
  else
    Known.BestRank = rankOf(Candidate);
  for (LibraryBug &Bug : Found) {
    if (!classify(Bug))
      continue;
    Bug.Where = identifyingFrame(Bug);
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
    return std::tuple(-rankOf(A.Trigger), !A.IsAnnounced,
                      A.Trigger.Source.size()) <
           std::tuple(-rankOf(B.Trigger), !B.IsAnnounced,
                      B.Trigger.Source.size());
  });
  for (LibraryBug &Fault : BestFirst) {
    const auto Same = find_if(
        Bugs, [&](const LibraryBug &Bug) { return haveSameCause(Bug, Fault); });
    if (Same == Bugs.end()) {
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
    if (Bug.isCertain() && !std::exchange(Faults[Bug.Number].IsAnnounced, true))
      Report(Bug);
}

} // namespace transver
