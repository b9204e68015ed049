//===- Recursion.cpp - Explaining an exhausted stack ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/analysis/Recursion.h"
#include "hangs/analysis/Outside.h"
#include "hangs/machine/CallModels.h"

using namespace llvm;

namespace transver::hangs {
namespace {

/// Returns the calls that recur on the real stack, outermost first.
std::vector<RecursiveCall> cycleOnStack(const HangRequest &Request) {
  const ArrayRef<uint64_t> Frames =
      ArrayRef<uint64_t>(Request.Frames).take_while([](uint64_t F) {
        return F;
      });
  std::vector<uint64_t> Sites;
  for (const uint64_t Site : reverse(Frames))
    if (count(Frames, Site) > 3 && !is_contained(Sites, Site))
      Sites.push_back(Site);
  // The report must not depend on where in the cycle the stack ran out.
  std::rotate(Sites.begin(), std::min_element(Sites.begin(), Sites.end()),
              Sites.end());
  std::vector<RecursiveCall> Calls;
  for (const uint64_t Site : Sites)
    Calls.push_back({Site});
  return Calls;
}

struct ActiveCall {
  RecursiveCall Call;
  /// If this is the head: its visits so far, and the state.
  uint64_t Heads = 0;
  std::shared_ptr<State> At = nullptr;
};

/// Returns true if \p I relates a recent frame to a fixed address near the stack,
/// as a guard against deep recursion does. Moving frames would defeat it.
bool measuresStack(Machine &M, const Instruction &I) {
  if (I.IsSystem || I.First.Size != M.Word ||
      (I.Rule != Instruction::Compare && I.Rule != Instruction::Subtract))
    return false;
  const auto Read = [&](Slice S) {
    return S.Offset == reg::Operand
               ? M.peek(M.addressOf(I, false).Bits, M.Word).Bits
               : M.operand(I, S).Bits;
  };
  const AddressRange Recent = {M.state().sp() - 128,
                               M.state().sp() + (1 << 15)};
  const uint64_t A = Read(I.First), B = Read(I.Last);
  return Recent.contains(A) != Recent.contains(B) &&
         isIntN(M.Word == 8 ? 35 : 27, A - B);
}

/// Emulates, and returns the calls that are active in the end.
std::vector<ActiveCall> descend(Machine &M, bool &MeasuresStack) {
  constexpr unsigned MaxDepth = 2500;
  std::vector<ActiveCall> Active;
  for (uint64_t Heads = 0; Active.size() < MaxDepth;) {
    const Instruction &I = M.next();
    // The stack may have run out in a sanitizer, whose unwinder measures it.
    MeasuresStack |= Heads && measuresStack(M, I);
    const Event E = M.step();
    const State &S = M.state();
    if (E > Event::Left || S.sp() < M.Mem.Stack.Begin + PageSize)
      break;
    Active.resize(S.Frames.size());
    if (Active.empty())
      continue;
    RecursiveCall &Call = Active.back().Call;
    if (I.K == Instruction::Call && S.Frames.back().ReturnAddress == I.end()) {
      Call.ReturnAddress = I.end();
      for (const uint16_t Register : ArgumentRegisters)
        Call.Arguments.push_back(M.get(Register).Bits);
    } else if (I.K == Instruction::FunctionEntry && I.Immediate &&
               !Call.Callee && M.Word == 8) {
      Call.Callee = I.PC;
      Call.Arguments.resize(Log2_64(I.Immediate));
      for (size_t N = 0; N < Call.Arguments.size(); ++N)
        if (!(I.Immediate >> N & 1))
          Call.Arguments[N] = int32_t(Call.Arguments[N]);
    }
    if (E == Event::Head) {
      Active.back().Heads = ++Heads;
      Active.back().At = std::make_shared<State>(M.save());
      Active.back().At->Frames = {};
    }
  }
  return Active;
}

/// Memory of the last cycle, and its counterpart of the cycle before.
struct Fold {
  uint64_t From, To, Size;
};

/// Moves each part of \p S to its counterpart.
void fold(Machine &M, State &S, ArrayRef<Fold> Parts) {
  const auto Adjust = [&](auto &Bytes, uint16_t End) {
    for (uint16_t At = 0; At < End; At += M.Word)
      if (const Value V = Bytes.get({At, M.Word}, M.Word); !V.L && V.Bits)
        for (const Fold &F : Parts) {
          if (V.Bits - F.From < F.Size)
            Bytes.set({At, M.Word}, {V.Bits - F.From + F.To});
          else if (V.Bits - F.To < F.Size)
            Bytes.label({At, M.Word}, Unknown);
        }
  };
  Adjust(S.Registers, reg::Operand);
  for (auto &Entry : S.Pages)
    Adjust(M.Mem.ownPage(S, Entry.first), PageSize);
  for (const Fold &F : Parts)
    for (uint64_t At = 0; At < F.Size; ++At) {
      Page &To = M.Mem.ownPage(S, (F.To + At) / PageSize);
      const Page &From = M.Mem.page(S, (F.From + At) / PageSize);
      To.Values[(F.To + At) % PageSize] = From.Values[(F.From + At) % PageSize];
      To.Labels[(F.To + At) % PageSize] = From.Labels[(F.From + At) % PageSize];
    }
}

/// \p Before, \p A and \p B are one cycle apart.
bool recursesForever(Machine &M, const ActiveCall &Before, const ActiveCall &A,
                     const ActiveCall &B) {
  constexpr uint64_t MaxFolded = 1 << 16;
  const uint64_t Top = A.At->sp(), Size = Top - B.At->sp();
  std::vector<const Block *> Older;
  const auto Normalize = [&](State &S) {
    if (S.PC != A.At->PC || S.sp() != Top - Size ||
        S.Registers.get({reg::SP, M.Word}, M.Word).L)
      return false;
    SmallVector<Fold> Parts = {{Top - Size, Top, Size}};
    const std::vector<const Block *> Newer =
        Older.empty() ? Older : M.Mem.blocksSince(S, *A.At);
    if (Newer.size() != Older.size())
      return false;
    for (const auto [New, Old] : zip(Newer, Older)) {
      if (New->Size != Old->Size || New->Size > MaxFolded ||
          !S.isAllocated(*Old) || S.isSummarized(New->Begin) ||
          S.isSummarized(Old->Begin))
        return false;
      Parts.push_back({New->Begin, Old->Begin, New->Size});
      M.Budget -= New->Size / 16;
    }
    fold(M, S, Parts);
    // The dead part of the stack has not moved, so a join would mix its pointers.
    for (auto &[Number, Own] : S.Pages)
      if (const uint64_t At = Number * PageSize;
          !Newer.empty() && M.Mem.Stack.contains(At) && At < Top)
        Own->label({0, uint16_t(std::min(PageSize, Top - At))}, Unknown);
    for (const Block *New : Newer)
      M.Mem.release(S, *New);
    S.Frames.clear();
    return true;
  };
  const Cycle C = {*A.At, *B.At, B.Heads - A.Heads};
  if (repeatsForever(M, C, Normalize))
    return true;
  Older = M.Mem.blocksSince(*A.At, *Before.At);
  return !Older.empty() && repeatsForever(M, C, Normalize);
}

} // namespace

RecursionResult examineRecursion(Machine &M, int64_t Budget) {
  RecursionResult Result;
  Result.Cycle = cycleOnStack(M.P.Request);
  if (Result.Cycle.empty())
    return Result;
  M.Target = {Result.Cycle[0].ReturnAddress, /*IsCall=*/true};
  const State Start = M.save();
  M.Budget = Budget / 2;
  bool MeasuresStack = false;
  std::vector<ActiveCall> Active = descend(M, MeasuresStack);
  if (M.next().K == Instruction::Branch && M.Budget > 0 &&
      M.library().Seen.SkippedFormats) {
    M.library().SkipsFormatting = false;
    M.restore(Start);
    Active = descend(M, MeasuresStack);
  }
  std::vector<size_t> Heads;
  for (size_t N = 0; N < Active.size(); ++N)
    if (Active[N].At)
      Heads.push_back(N);

  // The overwritten frames must be emulated ones, so that all pointers to them
  // are in the state's own pages. Hence a cycle of K heads starts at head K + 1.
  M.Budget = Budget / 2;
  size_t Period = 0;
  for (size_t K = 1; 2 * K + 1 < Heads.size() && M.Budget > 0; ++K) {
    const ActiveCall &A = Active[Heads[K + 1]], &B = Active[Heads[2 * K + 1]];
    const bool Repeats = A.Call.Arguments == B.Call.Arguments;
    if (!Result.IsInfinite && !MeasuresStack && (K <= 16 || Repeats))
      Result.IsInfinite = recursesForever(M, Active[Heads[1]], A, B);
    if (Repeats && !Period)
      Period = K;
  }
  if (Period = std::max<size_t>(Period, 1); 2 * Period + 1 < Heads.size()) {
    Result.Cycle.clear();
    for (size_t N = Heads[Period + 1]; N < Heads[2 * Period + 1]; ++N)
      Result.Cycle.push_back(Active[N].Call);
    Result.Next = Active[Heads[2 * Period + 1]].Call;
  }
  return Result;
}

} // namespace transver::hangs
