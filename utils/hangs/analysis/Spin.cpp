//===- Spin.cpp - Loops that wait for nothing -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/analysis/Spin.h"
#include "hangs/analysis/Trend.h"
#include "hangs/machine/CallModels.h"
#include <poll.h>

using namespace llvm;

namespace transver::hangs {

/// Returns how well \p Call explains a loop, or 0 if it does not.
static unsigned weightOf(Machine &M, const IdleCall &Call) {
  const auto &Seen = M.kernel().Seen;
  const bool ReadsFile = Seen.BytesRead && Call.Descriptor &&
                         M.Files[*Call.Descriptor].K != OpenFile::Pipe &&
                         M.Files[*Call.Descriptor].K != OpenFile::Socket;
  switch (Call.K) {
  case IdleCall::Ready:
    return ReadsFile || (Call.Result == POLLOUT &&
                         Seen.Written.count(*Call.Descriptor))
               ? 0
               : 4;
  case IdleCall::Refused:
    if (Call.Result == -EAGAIN || ReadsFile)
      return 0;
    // An event loop may look for children in each iteration.
    if (Call.Result == -ECHILD)
      return M.isFrozen() ? 0 : 1;
    return any_of(Seen.Calls,
                  [&](const IdleCall &Other) {
                    return Other.K == IdleCall::Ready &&
                           Other.Descriptor == Call.Descriptor;
                  })
               ? 5
               : 3;
  case IdleCall::TimedOut:
    return !M.isFrozen() || Call.MeansToBlock || Seen.ReadsClock ||
                   M.kernel().ReusesTimeout
               ? 2
               : 0;
  }
  return 0;
}

const IdleCall *findCause(Machine &M) {
  const IdleCall *Best = nullptr;
  for (const IdleCall &Call : M.kernel().Seen.Calls)
    if (weightOf(M, Call) > (Best ? weightOf(M, *Best) : 0))
      Best = &Call;
  return Best;
}

std::optional<LoopResult> findSpin(Machine &M, const State &Start) {
  M.freeze();
  M.restore(Start);
  M.library().SkipsFormatting = false;
  M.kernel().Seen = {};
  M.Budget = 2000000;
  DenseSet<uint64_t> Assigned;
  M.OnAccess = [&](uint64_t Address, size_t, bool IsStore) {
    if (IsStore && (!M.next().IsSystem || M.next().Model))
      Assigned.insert(Address);
  };
  // The first iterations handle the timers that are due.
  Event End = Event::Head;
  for (unsigned N = 0; N < Trend::MinIterations && End == Event::Head; ++N)
    End = M.run();
  M.OnAccess = nullptr;
  const uint64_t Timeout = M.kernel().Seen.Timeout;
  M.kernel().ReusesTimeout = Timeout && !Assigned.count(Timeout);
  if (End != Event::Head || !findCause(M))
    return std::nullopt;
  LoopResult Result;
  Result.Start = M.save();
  M.kernel().Seen = {};
  M.Budget = std::min<int64_t>(32 * (2000000 - M.Budget), 4000000);
  const Trend T = observeTrend(M);
  const IdleCall *Cause = findCause(M);
  // A program that means to block does not use its time for other work.
  if (!Cause || !T.Period ||
      !(T.IsStuck || (!T.Approaches && Cause->K != IdleCall::TimedOut &&
                      any_of(M.kernel().Seen.Calls, [](const IdleCall &Call) {
                        return Call.K == IdleCall::Ready && Call.MeansToBlock;
                      }))))
    return std::nullopt;
  Result.Verdict = HangNoProgress;
  Result.Period = T.Period;
  Result.KeepsPath = true;
  return Result;
}

} // namespace transver::hangs
