//===- Triage.cpp - Confirming and deduplicating faults -------------------===//

#include "driver/fuzzing/Triage.h"
#include "api/Names.h"
#include "driver/fuzzing/SanitizerLog.h"
#include "driver/support/Limits.h"
#include "llvm/DebugInfo/Symbolize/Symbolize.h"

using namespace llvm;

namespace transver {

/// Orders the triggers of a fault by how convincing they are.
static int rankOf(const FaultCandidate &C) {
  return 4 * C.Doubt.empty() + 2 * !C.FailsAllocation + !C.HasLargeNumber;
}

/// Returns the location that identifies \p Bug.
static const SourceLine &identifyingFrame(const LibraryBug &Bug) {
  const ArrayRef<SourceLine> Frames = Bug.Stacks[0].Frames;
  if (Bug.Trigger.Kind == "stack")
    return *std::max_element(Frames.begin() + Frames.size() / 2, Frames.end(),
                             [](const SourceLine &A, const SourceLine &B) {
                               return A.Line < B.Line;
                             });
  // Unrelated bugs share the wrappers that allocate, copy and free.
  const StringRef Wrappers =
      Bug.Trigger.Kind == "leak" ? "*alloc *dup new create" : "*dup *cpy xfree";
  const auto *Found = find_if(Frames, [&](const SourceLine &Frame) {
    return !api::mentions(Frame.Function, Wrappers);
  });
  return Found == Frames.end() ? Frames.front() : *Found;
}

std::vector<LibraryBug> Triage::reproduce(const FaultCandidate &Candidate) {
  const bool IsHang = Candidate.Kind == "hang";
  const std::string LastCall =
      Candidate.Calls.empty() ? "the harness" : Candidate.Calls.back();
  if (!Build.buildReproducer(Candidate.Source, IsHang && ProvesHangs)) {
    Problems.insert("the reproducer for " + LastCall + " does not compile");
    return {};
  }
  // The signal makes the sanitizer print the stack of a hang.
  const std::string Log =
      Build
          .run({"/usr/bin/env", "timeout", "--foreground", "-sABRT",
                IsHang ? "2" : "20", Build.reproducer()},
               {"ASAN_OPTIONS=symbolize=0:handle_abort=1:allocator_may_return_"
                "null=1:hard_rss_limit_mb=2048",
                "UBSAN_OPTIONS=print_stacktrace=1"},
               {after(30)}, "reproducer.out")
          .second;
  std::vector<LoggedFault> Faults = parseSanitizerLog(Log);
  const bool IsTimeout =
      IsHang && (Faults.empty() || Faults.back().Property != "termination");
  if (IsTimeout)
    Faults =
        parseSanitizerLog("-:0:0: termination\n" +
                          StringRef(Log).split("Sanitizer: ABRT").second.str());

  symbolize::LLVMSymbolizer Symbolizer;
  const api::CallGraph Graph(L.Interface);
  std::vector<LibraryBug> Found;
  for (const LoggedFault &Fault : Faults) {
    // The candidate is minimal only for its own kind of fault.
    if (api::matches(Fault.Property, "no-overflow shift float-conversion")
            ? Candidate.Kind != "arithmetic" && &Fault != &Faults.back()
            : Candidate.Kind == "arithmetic")
      continue;
    LibraryBug Bug = {Fault.Property,
                      IsTimeout ? "the call does not return within 2 s"
                                : Fault.Message,
                      {},
                      Candidate};
    if (IsTimeout)
      Bug.Trigger.Doubt = "no repeated state was found";
    for (const auto &[Title, Addresses] : Fault.Stacks) {
      CallStack &Stack = Bug.Stacks.emplace_back(CallStack{Title, {}});
      for (const uint64_t Address :
           ArrayRef<uint64_t>(Addresses).take_front(48))
        if (const auto Inlined =
                expectedToOptional(Symbolizer.symbolizeInlinedCode(
                    Build.reproducer(),
                    {Address, object::SectionedAddress::UndefSection})))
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
    } else if (!IsTimeout || !Candidate.HasLargeNumber) {
      erase_if(Bug.Stacks,
               [](const CallStack &Stack) { return Stack.Frames.empty(); });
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
  if (Trigger.FailsAllocation || !Bug.isCertain() ||
      (Bug.Stacks[0].Frames.size() == 1 && !L.Harness.WrapsFuzzTarget))
    return false;
  if (!Trigger.HasData || Trigger.HasLargeNumber)
    Trigger.Doubt = "the assertion may state a precondition";
  return true;
}

void Triage::examine(const FaultCandidate &Candidate) {
  constexpr unsigned MaxFailures = 2;
  Site &Known = Sites[Candidate.Site];
  if (Known.Failures == MaxFailures || rankOf(Candidate) <= Known.BestRank)
    return;
  std::vector<LibraryBug> Found = reproduce(Candidate);
  if (Found.empty())
    ++Known.Failures;
  else
    Known.BestRank = rankOf(Candidate);
  for (LibraryBug &Bug : Found) {
    if (!classify(Bug))
      continue;
    const SourceLine Where = identifyingFrame(Bug);
    std::vector<SourceLine> &Frames = Bug.Stacks[0].Frames;
    if (Candidate.Kind == "stack")
      Frames.erase(Frames.begin(),
                   find_if(Frames, [&](const SourceLine &Frame) {
                     return Frame.Line == Where.Line;
                   }));
    LibraryBug &Best =
        Bugs.insert({{Where.File, Where.Line, Bug.Property}, Bug})
            .first->second;
    if (rankOf(Bug.Trigger) > rankOf(Best.Trigger))
      Best = std::move(Bug);
  }
}

std::vector<LibraryBug> Triage::bugs() const {
  std::vector<LibraryBug> All;
  for (const bool IsCertain : {true, false})
    copy_if(
        make_second_range(Bugs), std::back_inserter(All),
        [&](const LibraryBug &Bug) { return Bug.isCertain() == IsCertain; });
  return All;
}

} // namespace transver
