//===- Causes.cpp - Grouping faults by their cause ------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Faults of one kind are one bug if they are on the same line, if one execution shows
// both in one function, or if they follow the same free(), failed allocation, extreme
// argument or derived object. So are failed allocations that harm one function, or leak
// blocks from one line. That is a guess, so a bug keeps the stacks of the others.
//
//===----------------------------------------------------------------------===//

#include "driver/fuzzing/Triage.h"
#include "harness/api/Names.h"

using namespace llvm;

namespace transver {

int Triage::rankOf(const FaultCandidate &C) {
  return 8 * C.Doubt.empty() + 4 * !C.Entry.empty() +
         2 * C.FailedAllocation.empty() + C.ExtremeArgument.empty();
}

/// A message of this length is unlikely to recur by chance.
constexpr size_t DistinctiveMessageSize = 80;

/// Identifies the line that has allocated the block of \p Leak.
static std::string allocatedAt(const LibraryBug &Leak) {
  for (const SourceLine &Frame : Leak.Stacks[0].Frames)
    if (!api::mentions(Frame.Function, "*alloc *dup"))
      return Frame.Function + std::to_string(Frame.Line);
  return "";
}

/// Returns true if \p A and \p B probably have one cause.
static bool haveSameCause(const LibraryBug &A, const LibraryBug &B) {
  if (!A.isCertain() && A.Trigger.IsDoubtSpecific &&
      A.Trigger.Doubt == B.Trigger.Doubt)
    return true;
  if (A.Property != B.Property || A.isOld() != B.isOld())
    return false;
  if (A.Trigger.Kind == StackFault &&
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
  // One repair handles the failures in a function, and often those after one constructor.
  const bool FailAllocations = !A.Trigger.FailedAllocation.empty() &&
                               !B.Trigger.FailedAllocation.empty();
  return (A.Where.File == B.Where.File &&
          A.Where.Function == B.Where.Function &&
          (Shows(A, B) || Shows(B, A) || !B.isCertain() || A.isInterrupted() ||
           FailAllocations)) ||
         (FailAllocations && A.Trigger.Kind == LeakFault &&
          Agree(allocatedAt(A), allocatedAt(B))) ||
         (A.Trigger.Kind == LeakFault && Shows(A, B) && Shows(B, A)) ||
         // A long assertion that is repeated states one invariant.
         (A.Trigger.Kind == AssertionFault &&
          A.Message.size() > DistinctiveMessageSize &&
          A.Message == B.Message) ||
         Agree(FreedAt(A), FreedAt(B)) ||
         Agree(A.Trigger.ExtremeArgument, B.Trigger.ExtremeArgument) ||
         Agree(A.Trigger.FailedAllocation, B.Trigger.FailedAllocation) ||
         (A.Trigger.Kind == MemoryFault &&
          Agree(A.Trigger.Derivation, B.Trigger.Derivation));
}

/// Returns the stack of \p Fault, without the frames in which it allocates as \p Known does.
static std::vector<SourceLine> distinctFrames(const LibraryBug &Fault,
                                              const LibraryBug &Known) {
  const ArrayRef<SourceLine> Frames = Fault.Stacks[0].Frames;
  if (Fault.Trigger.Kind != LeakFault ||
      allocatedAt(Fault) != allocatedAt(Known))
    return Frames;
  return Frames.drop_until([&](const SourceLine &Frame) {
    return Frame.Function == Fault.Where.Function;
  });
}

std::vector<LibraryBug> Triage::groupByCause(std::vector<LibraryBug> Faults) {
  std::vector<LibraryBug> Bugs;
  llvm::sort(Faults, [](const LibraryBug &A, const LibraryBug &B) {
    return std::tuple(!A.IsAnnounced, -rankOf(A.Trigger),
                      A.Trigger.Source.size()) <
           std::tuple(!B.IsAnnounced, -rankOf(B.Trigger),
                      B.Trigger.Source.size());
  });
  for (LibraryBug &Fault : Faults) {
    const auto Same = find_if(
        Bugs, [&](const LibraryBug &Bug) { return haveSameCause(Bug, Fault); });
    if (Same == Bugs.end() || Fault.IsAnnounced) {
      Bugs.push_back(std::move(Fault));
      continue;
    }
    if (Fault.Property == Same->Property)
      Same->SimilarPlaces.push_back(Fault.Where);
    // The grouping is a guess, so keep the stacks that show something new.
    const ArrayRef<SourceLine> Top =
        ArrayRef<SourceLine>(Fault.Stacks[0].Frames).take_front(2);
    if (Fault.isCertain() && none_of(Same->Stacks, [&](const CallStack &Known) {
          return Known.Frames[0].Line == Top[0].Line &&
                 (Top.size() < 2 || Known.Frames.size() < 2 ||
                  Known.Frames[1].Function == Top[1].Function) &&
                 any_of(Known.Frames, [&](const SourceLine &Frame) {
                   return Frame.Function == Fault.Where.Function;
                 });
        }))
      Same->Stacks.push_back(
          {SimilarFaultTitle.str(), distinctFrames(Fault, *Same)});
  }
  llvm::sort(Bugs, [](const LibraryBug &A, const LibraryBug &B) {
    return std::tuple(!A.isCertain(), A.Where.File, A.Where.Line) <
           std::tuple(!B.isCertain(), B.Where.File, B.Where.Line);
  });
  return Bugs;
}

} // namespace transver
