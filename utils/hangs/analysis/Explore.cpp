//===- Explore.cpp - Showing that a cycle repeats forever -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/analysis/Explore.h"
#include "hangs/machine/CallModels.h"
#include "hangs/machine/Kernel.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::hangs {
namespace {

struct Path {
  State S;
  uint64_t Heads = 0;
  /// The visits of each unknown branch since the last head.
  std::map<size_t, unsigned> Visits = {};
  /// The first branch at which the example values go the other way, or 0.
  uint64_t Deviation = 0;
};

/// Keeping this many visits of a branch apart preserves the counters of short
/// inner loops.
constexpr unsigned MaxUnrolled = 32;
/// The cost of a stored state, in instructions. It also limits the memory.
constexpr unsigned StateCost = 1000;

} // namespace

/// Returns true if a path has jumped to nowhere, or recurses into an element.
static bool isAstray(Machine &M, Event End) {
  const ArrayRef<Frame> Frames = M.state().Frames;
  return (End == Event::UnknownTarget && M.next().K == Instruction::Jump &&
          !M.next().IsSystem && M.next().First.Offset != reg::Operand) ||
         (End == Event::UnknownBranch && any_of(Frames, [&](const Frame &F) {
            return &F != &Frames.back() &&
                   F.ReturnAddress == Frames.back().ReturnAddress;
          }));
}

bool explorePaths(Machine &M, const State &Start, uint64_t Heads,
                  function_ref<bool(Event)> OnEnd,
                  DenseSet<uint64_t> *Growing) {
  const SaveAndRestore<bool> Abstract(M.IsAbstract, true);
  std::map<std::vector<uint64_t>, State> Merged;
  // Breadth first, because most loops have an exit nearby.
  for (std::deque<Path> Queue = {{Start}}; !Queue.empty(); Queue.pop_front()) {
    Path &P = Queue.front();
    M.restore(P.S);
    const uint64_t Allocations = M.library().Seen.Allocations,
                   Branches = M.KnownBranches;
    Event End;
    while ((End = M.run()) == Event::Head && ++P.Heads < Heads)
      P.Visits.clear();
    if (Growing && M.library().Seen.Allocations > Allocations)
      Growing->insert(P.Deviation);
    if (End == Event::OutOfBudget)
      return false;
    if (M.TrustsElements && isAstray(M, End))
      continue;
    if (End != Event::UnknownBranch) {
      if (End != Event::Undefined && !OnEnd(End))
        return false;
      continue;
    }

    M.Budget -= StateCost;
    P.S = M.save();
    std::vector<uint64_t> Key = {P.S.PC, P.S.sp(), P.Heads};
    for (const Frame &F : P.S.Frames)
      Key.push_back(F.ReturnAddress);
    // A loop without a known condition has no counter to preserve.
    unsigned &Visits = P.Visits[hash_combine_range(Key.begin(), Key.end())];
    Visits += M.KnownBranches != Branches && !M.TrustsElements;
    Key.push_back(std::min(Visits, MaxUnrolled));
    // Paths that differ in their deviation must not hide each other.
    if (Growing)
      Key.push_back(P.Deviation);
    const auto [Earlier, IsFirst] = Merged.try_emplace(std::move(Key));
    if (!IsFirst && !M.Mem.join(P.S, Earlier->second))
      continue;
    Earlier->second = P.S;
    const Instruction &Branch = M.next();
    for (const bool Deviates : {true, false}) {
      Path &Side = Queue.emplace_back(P);
      Side.S.PC = M.takesBranch() != Deviates ? Branch.Immediate : Branch.end();
      if (Deviates && !P.Deviation)
        Side.Deviation = Branch.PC;
    }
  }
  return true;
}

DenseSet<uint64_t> findGrowingBuffers(Machine &M, const Cycle &C) {
  const SaveAndRestore<bool> Lenient(M.DropsUnknownStores, true);
  State Both = C.Second;
  M.Mem.join(Both, C.First);
  DenseSet<uint64_t> Growing;
  const int64_t Reserved = M.Budget / 2;
  M.Budget -= Reserved;
  explorePaths(M, Both, C.Heads, [](Event) { return true; }, &Growing);
  M.Budget = std::max<int64_t>(M.Budget, 0) + Reserved;
  Growing.erase(0);
  return Growing;
}

/// Returns true if the machine, which is at the head, is about to abort. Such a
/// state would spoil a join, for example with the null of a failed append.
static bool isDoomed(Machine &M) {
  if (!M.library().IgnoresAborts)
    return false;
  // The dynamic linker may have to look up the function that aborts.
  const int64_t Reserved = std::max<int64_t>(M.Budget - 50000, 0);
  M.Budget -= Reserved;
  const Event End = M.run();
  M.Budget += Reserved;
  return End == Event::Undefined;
}

/// Returns Event::Head on success, and otherwise the obstacle.
static Event findRecurrenceSet(Machine &M, const Cycle &C,
                               function_ref<bool(State &)> Normalize) {
  State Old = C.First, New = C.Second;
  // The cycle itself has seen no interruption.
  bool IsExplored = !M.kernel().Interrupts;
  while (!Normalize || Normalize(New)) {
    M.Budget -= StateCost + 20 * New.Pages.size();
    if (!M.Mem.join(New, Old) && IsExplored)
      return Event::Head;
    IsExplored = true;
    Old = New;
    Event Last = Event::None;
    if (!explorePaths(M, Old, C.Heads, [&](Event End) {
          if (End != Event::Head) {
            Last = End;
            return false;
          }
          State Arrived = M.save();
          if (isDoomed(M))
            return true;
          if (std::exchange(Last, End) != Event::None)
            M.Mem.join(Arrived, New);
          New = std::move(Arrived);
          return true;
        }))
      return Last <= Event::Head ? Event::OutOfBudget : Last;
    if (Last == Event::None)
      break;
  }
  return Event::Undefined;
}

bool repeatsForever(Machine &M, const Cycle &C,
                    function_ref<bool(State &)> Normalize) {
  const unsigned Blocks = M.Mem.countProcessBlocks();
  const Event Result = findRecurrenceSet(M, C, Normalize);
  if (Result != Event::UnknownStore || Normalize)
    return Result == Event::Head;
  findGrowingBuffers(M, C);
  return M.Mem.countProcessBlocks() > Blocks &&
         findRecurrenceSet(M, C, Normalize) == Event::Head;
}

} // namespace transver::hangs
