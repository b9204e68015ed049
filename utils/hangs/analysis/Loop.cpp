//===- Loop.cpp - Deciding whether a running loop is stuck ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/analysis/Loop.h"
#include "hangs/analysis/Outside.h"
#include "hangs/analysis/Spin.h"
#include "hangs/analysis/Trend.h"
#include "hangs/machine/CallModels.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::hangs {
namespace {

/// The additional budget for a loop in which no progress is seen.
constexpr int64_t StuckBudget = 3000000;

class LoopExaminer {
public:
  LoopExaminer(Machine &M, const State &Start, int64_t Budget)
      : M(M), Budget(Budget) {
    Result.Start = Start;
  }

  LoopResult Result;
  Cycle Found;
  Event End = Event::Head; ///< What has ended the emulation.

  void run() {
    M.restore(Result.Start);
    M.Budget = Budget / 2;
    const uint64_t Allocations = M.library().Seen.Allocations;
    // Afterwards, what each iteration allocates is in the emulated heap.
    if ((End = M.run()) != Event::Head)
      return giveUp();
    Result.Start = M.save();
    const int64_t Cost = Budget / 2 - M.Budget;
    // A loop that appends to a list gets slower as it runs.
    const bool MayAppend = M.P.Request.MayWarn &&
                           M.library().Seen.Allocations - Allocations - 1 < 8;
    const int64_t Observed = M.Budget =
        std::max(std::min(M.Budget, StuckBudget),
                 MayAppend && Cost < StuckBudget / 2 ? 10 * Cost : 0);
    const Trend T = Observed > 2 * Cost ? observeTrend(M) : Trend();
    if (End = T.End; End != Event::Head && End != Event::OutOfBudget)
      return giveUp();
    M.Budget = std::max(Budget - Cost - Observed + M.Budget, Budget / 2) +
               (T.IsStuck ? StuckBudget : 0);
    Result.KeepsPath = T.IsStuck;
    // For a verdict, an execution that aborts has ended, unless the memory runs
    // out first. A handler may make abort() return to a test framework.
    M.library().IgnoresAborts =
        M.P.Request.IsTest ? T.IsStuck && T.Grows : !handlesAbort(M.P);
    if (search(T) || growsForever(T)) {
      Result.CounterBits = T.IsStuck ? 0 : M.OutOfRange.Bits;
      Result.Bound = M.OutOfRange.Bound;
      Result.Verdict = HangInfinite;
      Result.Period = Found.Heads;
      Result.IsExact = movingBytes(Found.Second, Found.First).empty();
    } else if (End != Event::OutOfBudget ||
               (!T.Period && T.Iterations < 4 * Trend::MinIterations)) {
      giveUp();
    } else {
      Result.Verdict = T.IsStuck ? HangNoProgress : HangProgress;
      Result.Period = T.IsStuck ? T.Period : 0;
      // In an interpreter, the variables of an inner loop return all the time.
      if (!T.Dispatches)
        watchDecidingWords();
    }
  }

private:
  void giveUp() {
    if (End == Event::Left || End == Event::Ends) {
      Result.Verdict = HangProgress;
    } else if (End == Event::OutOfBudget) {
      // Not even a few iterations fit into the budget.
      const HangRequest &Request = M.P.Request;
      Result.Watched = {{Request.SavedRegisters,
                         Request.SavedRegisters + 2 * M.Word * M.Word},
                        {Result.Start.sp(), Result.Start.sp() + 256}};
      for (const uint64_t Word : movingWords(M.save(), Result.Start))
        if (Word >= reg::End && !Request.DescribesProgress)
          Result.Watched.push_back({Word, Word + 4});
    } else if (End != Event::Unsupported && End != Event::Undefined) {
      Result.Verdict = HangWaiting;
    }
  }

  /// Returns some of the bytes that differ, those of the loop's own frame
  /// first. Omits the dead part of the stack.
  std::vector<uint64_t> movingBytes(const State &New, const State &Old) {
    M.Budget -= 40 * New.Pages.size();
    std::vector<uint64_t> Bytes = M.Mem.differences(New, Old);
    erase_if(Bytes, [&](uint64_t At) { return Old.sp() - 129 - At < 1 << 16; });
    std::partition(Bytes.begin(), Bytes.end(), [&](uint64_t At) {
      return At < reg::Flags || At + 128 - Old.sp() < 2048;
    });
    return Bytes;
  }

  /// Returns differing words of four bytes that the real process has too.
  std::vector<uint64_t> movingWords(const State &New, const State &Old) {
    std::vector<uint64_t> Words;
    for (const uint64_t At : movingBytes(New, Old))
      if ((At < reg::Flags || At >= reg::End) && !M.Mem.isEmulated(At) &&
          Words.size() < HangMaxWatched - 8 && !is_contained(Words, At & ~3))
        Words.push_back(At & ~3);
    return Words;
  }

  uint8_t byteAt(uint64_t At) {
    return At < reg::End ? M.state().Registers.Values[At] : M.peek(At, 1).Bits;
  }

  /// Searches for the period. After an attempt has failed, the next is made
  /// when one of the bytes that differed has returned to its first value.
  bool search(const Trend &T) {
    using Bytes = SmallVector<std::pair<uint64_t, uint8_t>, 8>;
    std::vector<Bytes> Failures;
    M.restore(Result.Start);
    Found = {Result.Start, Result.Start, 0};
    int64_t Cost = 0, ProofBudget = T.IsStuck ? M.Budget : M.Budget / 2;
    // The first iterations may not be part of the cycle (Brent, 1980).
    for (uint64_t Restart = 2;;) {
      const int64_t Before = M.Budget;
      if ((End = M.run()) != Event::Head)
        return false;
      Cost += Before - M.Budget;
      const auto Differs = find_if(Failures, [&](const Bytes &Failure) {
        M.Budget -= Failure.size() / 4;
        return all_of(Failure,
                      [&](auto B) { return byteAt(B.first) != B.second; });
      });
      if (++Found.Heads == T.Period || Differs == Failures.end()) {
        Found.Second = M.save();
        const int64_t Left = M.Budget,
                      Granted = std::min(ProofBudget / 2,
                                         T.IsStuck ? StuckBudget
                                                   : 100000 + 500 * Cost) +
                                std::min(3 * Cost, Left);
        M.Budget = Granted;
        M.OutOfRange = {};
        M.library().Seen.Aborts = false;
        if (repeatsForever(M, Found))
          return true;
        ProofBudget -= std::min(ProofBudget, Granted - M.Budget);
        M.Budget += Left - Granted;
        M.restore(Found.First);
        Bytes &Failure = Failures.emplace_back();
        for (const uint64_t At : movingBytes(Found.Second, Found.First))
          if (Failure.size() < 24)
            Failure.emplace_back(At, byteAt(At));
        M.restore(Found.Second);
      } else if (Differs != Failures.begin()) {
        std::swap(*Differs, Failures.front());
      }
      if (Found.Heads == Restart) {
        Restart = Restart < 64 ? 64 : UINT64_MAX;
        Found.First = M.save();
        Found.Heads = Cost = 0;
        Failures.clear();
      }
      // More iterations would only repeat the same attempt.
      if (const uint64_t Max = M.P.Request.MaxPeriod;
          Max ? Found.Heads > 2 * Max + 2
              : T.IsStuck && Found.Heads > 1024 && Cost > Budget) {
        End = Event::OutOfBudget;
        return false;
      }
    }
  }

  /// An assumption is better than waiting until the memory is used up, but only
  /// for a loop that has been stuck before.
  bool growsForever(const Trend &T) {
    if (End != Event::OutOfBudget || !T.IsStuck || !T.Grows || T.Dispatches ||
        !M.P.Request.MayWarn || M.P.Request.IsTest)
      return false;
    M.restore(Result.Start);
    M.Budget = 2 * StuckBudget;
    for (uint64_t N = 0; N < T.Period; ++N)
      if (M.run() != Event::Head)
        return false;
    Found = {Result.Start, M.save(), T.Period};
    M.TrustsElements = true;
    return M.TrustsElements = repeatsForever(M, Found);
  }

  bool decidesBranch(uint64_t Byte) {
    State Changed = Result.Start;
    if (Byte < reg::End)
      Changed.Registers.Labels[Byte] = Unknown;
    else
      M.Mem.ownPage(Changed, Byte / PageSize).Labels[Byte % PageSize] = Unknown;
    M.restore(Changed);
    M.Budget = 1500;
    const SaveAndRestore<bool> Lenient(M.DropsUnknownStores, true);
    return M.run() != Event::Head || M.run() != Event::Head;
  }

  void watchDecidingWords() {
    M.Budget = 20000;
    const State Latest = M.run() == Event::Head ? M.save() : Found.Second;
    for (uint64_t Word : movingWords(Latest, Result.Start)) {
      unsigned Size = 4;
      while (Size && !decidesBranch(Word + Size - 1))
        Size /= 2;
      if (Word < reg::End)
        Word = M.P.Request.SavedRegisters + Word / 8 * M.Word + Word % 8;
      if (Size)
        Result.Watched.push_back({Word, Word + Size});
    }
  }

  Machine &M;
  const int64_t Budget;
};

} // namespace

/// Examines the loop on a machine that is not frozen.
static LoopResult examineAlone(Machine &M, const State &Start, int64_t Budget) {
  Library &Lib = M.library();
  std::optional<LoopExaminer> Attempt;
  Attempt.emplace(M, Start, Budget).run();
  // The loop may use the result of printf().
  if (Attempt->Result.Verdict == HangWaiting && Lib.Seen.SkippedFormats) {
    Lib.SkipsFormatting = false;
    Attempt.emplace(M, Start, Budget).run();
  }
  if (Attempt->Result.Verdict < HangNoProgress)
    return Attempt->Result;

  const HandlerEffects Handlers = analyzeHandlers(M, Start);
  if (Handlers.WritesMemory)
    Attempt.emplace(M, Start, Budget).run();
  LoopResult Result = Attempt->Result;
  if (Handlers.EndsAtTimeout)
    Result.Verdict = HangWaiting;
  // A loop that tests the result of its sleep is meant to end by that.
  const auto Seen = M.kernel().Seen;
  if (Result.Verdict == HangInfinite && Seen.Sleeps) {
    const SaveAndRestore<bool> Interrupted(M.kernel().Interrupts, true);
    M.Budget = StuckBudget;
    if (!repeatsForever(M, Attempt->Found))
      Result.Verdict = HangWaiting;
  }
  if (Result.Verdict != HangInfinite)
    return Result;
  Result.Unless = Handlers.MayLeave || (Handlers.AffectsFiles &&
                                        M.kernel().usesDescriptors())
                      ? "a signal handler ends it"
                      : findIntendedEnd(M, Attempt->Found);
  // A daemon, or a program that prints a line each second, looks like this.
  if (Result.Unless.empty() && Seen.Sleeps && !M.P.Request.IsTest) {
    Result.Unless = !M.Target.HasExit || Seen.Outputs || Handlers.EndsOnRequest
                        ? "the process is killed"
                        : findAwaitedAction(M);
    Result.AwaitsOutsider = !Result.Unless.empty();
  }
  if (Result.Unless.empty())
    Result.Assumptions = listAssumptions(M);
  else
    Result.Verdict = HangNoProgress;
  return Result;
}

LoopResult examineLoop(Machine &M, int64_t Budget) {
  const State Start = M.save();
  LoopResult Result = examineAlone(M, Start, Budget);
  // A loop that sleeps does no harm while there is doubt.
  if (Result.Verdict == HangNoProgress && M.kernel().Seen.Sleeps &&
      !M.P.Request.DescribesProgress &&
      (!Result.AwaitsOutsider || !M.Target.HasExit))
    Result.Verdict = HangWaiting;
  if (Result.Verdict != HangWaiting || M.P.Request.IsTest || M.Word != 8)
    return Result;
  return findSpin(M, Start).value_or(Result);
}

} // namespace transver::hangs
