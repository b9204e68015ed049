//===- Trend.cpp - Observing whether a loop makes progress ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/analysis/Trend.h"
#include "hangs/machine/CallModels.h"
#include "hangs/machine/Kernel.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::hangs {
namespace {

constexpr unsigned MaxIterations = 128;

/// The first execution of an instruction in an iteration.
struct Sample {
  unsigned Iteration;
  /// The operands of a comparison; or the address of a load, and whether that
  /// memory is older than the observation.
  uint64_t A, B;
  uint64_t Later = 0; ///< A hash of the other executions in that iteration.
};

/// A load or a conditional instruction, at one depth of the stack.
struct Site {
  const Instruction *At = nullptr;
  unsigned Bits = 0; ///< The width of the compared values; 0 for a load.
  std::vector<Sample> Samples;
};

class TrendObserver {
public:
  explicit TrendObserver(Machine &M) : M(M) {}

  Trend run() {
    C.First = M.save();
    const auto &Seen = M.library().Seen, Before = Seen;
    const uint64_t BytesRead = M.kernel().Seen.BytesRead;
    record();
    Allocates =
        M.state().countAllocated() + Seen.Reallocations - Before.Reallocations >
        C.First.countAllocated() + Paths.size() / 2;
    Result.Iterations = Paths.size();
    Result.Grows = Allocates;
    if (Result.End != Event::Head && Result.End != Event::OutOfBudget)
      return Result;
    for (size_t P = Paths.size() / Trend::MinIterations; P; --P)
      if (std::equal(Paths.begin() + P, Paths.end(), Paths.begin()))
        Result.Period = P;
    // Seeking further beyond the end of a file is no progress.
    if (!Result.Period ||
        (M.kernel().Seen.BytesRead > BytesRead && !isPeriodic(Positions)))
      return Result;
    // Appending to a list or a string may take longer in each iteration.
    IsUniform = isPeriodic(Lengths);
    Result.IsStuck =
        (IsUniform || (Allocates && is_sorted(Lengths))) && isStuck();
    return Result;
  }

private:
  bool isPeriodic(ArrayRef<uint64_t> Values) const {
    return Values.drop_front(Result.Period) == Values.drop_back(Result.Period);
  }

  /// Returns true for the first execution of \p I in this iteration.
  bool addSample(const Instruction &I, unsigned Bits, uint64_t A, uint64_t B) {
    --M.Budget;
    Site &S = Sites[{2 * I.PC + !Bits, M.state().sp()}];
    S.At = &I;
    S.Bits = Bits;
    if (S.Samples.empty() || S.Samples.back().Iteration < Paths.size()) {
      S.Samples.push_back({unsigned(Paths.size()), A, B});
      return true;
    }
    S.Samples.back().Later = (S.Samples.back().Later + A - B) * 1000003;
    return false;
  }

  void record() {
    DenseSet<uint64_t> Written;
    const SaveAndRestore<decltype(M.OnAccess)> Observed(
        M.OnAccess, [&](uint64_t Address, size_t Size, bool IsStore) {
          if (M.Mem.isEmulated(Address) || M.Mem.Shadow.contains(Address) ||
              M.next().Base.Offset == reg::SP)
            return;
          // The C library's tables, such as that of digits, are not input.
          if (const Mapping *Around =
                  M.next().IsSystem ? M.P.mappingAt(Address) : nullptr;
              Around && Around->IsSystem && !Around->IsWritable)
            return;
          if (!IsStore)
            addSample(M.next(), 0, Address, !Written.count(Address / 64));
          else
            Written.insert((Address + Size - 1) / 64);
        });
    uint64_t Path = 0, Length = 0, A = 0, B = 0;
    unsigned Bits = 8;
    while (Paths.size() < MaxIterations) {
      const Instruction &I = M.next();
      const bool IsOwn = !I.IsSystem && !I.Model;
      if (IsOwn && I.Condition >= 0 && addSample(I, Bits, A, B))
        Path = hash_combine(Path, I.PC, M.takesBranch());
      Length += IsOwn;
      Result.Dispatches |=
          I.K == Instruction::Jump && I.First.Size && M.state().Frames.empty();
      if ((Result.End = M.step()) > Event::Head)
        return;
      if (I.FlagsChanged.Size) {
        A = M.operand(I, I.First).Bits;
        B = I.Rule == Instruction::Compare ? M.operand(I, I.Last).Bits : 0;
        if (I.Rule == Instruction::Test)
          A &= M.operand(I, I.Last).Bits;
        Bits = 8 * std::max<unsigned>(I.First.Size, 1);
      }
      if (Result.End == Event::Head) {
        const uint8_t *Files = M.state().Registers.Values + reg::Positions;
        Positions.push_back(
            hash_combine_range(Files, Files + 8 * reg::MaxFiles));
        Paths.push_back(std::exchange(Path, 0));
        Lengths.push_back(std::exchange(Length, 0));
      }
    }
  }

  enum Motion { Still, Recedes, Approaches, ApproachesFromAfar, Irregular };

  /// \p Samples are one period apart.
  Motion classify(const Site &S, ArrayRef<Sample> Samples) const {
    const auto Each = [&](auto Relation) {
      return std::equal(Samples.begin() + 1, Samples.end(), Samples.begin(),
                        Relation);
    };
    if (Each([](Sample X, Sample Y) { return X.A - X.B == Y.A - Y.B; }) ||
        (!S.Bits && Each([](Sample X, Sample Y) { return X.A == Y.A; })))
      return !IsUniform || !S.Bits ||
                     Each([](Sample X, Sample Y) { return X.Later == Y.Later; })
                 ? Still
                 : Irregular;
    if (!S.Bits)
      return Each([](Sample X, Sample Y) { return X.B && X.A != Y.A; })
                 ? Irregular
                 : Still;
    const unsigned Relation = S.At->Condition / 2;
    const bool IsUnsigned = Relation == 1 || Relation == 3,
               IsEquality = Relation == 2;
    if (S.Bits > 64) // floating point
      return Irregular;
    if (IsEquality && !Samples.back().B && M.Mem.isEmulated(Samples.back().A))
      return Still;
    const auto Distance = [&](Sample X) {
      const auto Extend = [&](uint64_t V) -> __int128 {
        if (IsUnsigned && X.B)
          return V & maskTrailingOnes<uint64_t>(S.Bits);
        return SignExtend64(V, S.Bits);
      };
      const __int128 D = Extend(X.A) - Extend(X.B);
      return D < 0 ? -D : D;
    };
    if (Each([&](Sample X, Sample Y) { return Distance(X) <= Distance(Y); }))
      return Distance(Samples[0]) >> 56   ? Recedes
             : Distance(Samples[0]) >> 26 ? ApproachesFromAfar
                                          : Approaches;
    if (!Each([&](Sample X, Sample Y) { return Distance(X) >= Distance(Y); }))
      return Irregular;
    // The optimizer turns `i < n` into `i != n`, and an unsigned n may look negative.
    const auto IsHugeBound = [&](uint64_t First, uint64_t Second) {
      return First == Second && SignExtend64(First, S.Bits) < 0;
    };
    // A short iteration reaches the other operand soon by wrapping around.
    const bool Arrives = Lengths[0] < 64 ||
                         IsHugeBound(Samples[0].A, Samples[1].A) ||
                         IsHugeBound(Samples[0].B, Samples[1].B);
    const __int128 Step = Distance(Samples[1]) - Distance(Samples[0]);
    return IsEquality && S.Bits <= 32 && Arrives && Step &&
                   Distance(Samples[0]) % (Step & -Step) == 0
               ? ApproachesFromAfar
               : Recedes;
  }

  bool isStuck() {
    std::vector<std::pair<uint64_t, Motion>> Approaching;
    bool IsIrregular = false;
    for (const auto &Entry : Sites) {
      std::vector<std::vector<Sample>> Phases(Result.Period);
      for (const Sample &X : Entry.second.Samples)
        if (X.Iteration < Paths.size())
          Phases[X.Iteration % Result.Period].push_back(X);
      for (const std::vector<Sample> &Samples : Phases) {
        const Motion How = Samples.size() < Trend::MinIterations
                               ? Still
                               : classify(Entry.second, Samples);
        IsIrregular |= How == Irregular;
        Result.Approaches |= How == Approaches;
        if (How == Approaches || How == ApproachesFromAfar)
          Approaching.emplace_back(Entry.second.At->PC, How);
      }
    }
    if (IsIrregular || Approaching.empty())
      return !IsIrregular;
    const SaveAndRestore<int64_t> OwnBudget(M.Budget, INT32_MAX);
    M.restore(C.First);
    for (; C.Heads < Result.Period; ++C.Heads)
      M.run();
    C.Second = M.save();
    M.Budget = 400000 + 4 * (INT32_MAX - M.Budget);
    const DenseSet<uint64_t> Growing = findGrowingBuffers(M, C);
    Result.Grows |= !Growing.empty();
    // A distant limit on something that grows only guards against overflow.
    return all_of(Approaching, [&](std::pair<uint64_t, Motion> Test) {
      return Growing.count(Test.first) || (Test.second == ApproachesFromAfar &&
                                           (Allocates || !Growing.empty()));
    });
  }

  Machine &M;
  Trend Result;
  Cycle C;
  DenseMap<std::pair<uint64_t, uint64_t>, Site> Sites;
  /// For each iteration: hashes of its branches and of the file positions, and
  /// the number of instructions outside of the C library.
  std::vector<uint64_t> Paths, Positions, Lengths;
  bool Allocates = false, IsUniform = false;
};

} // namespace

Trend observeTrend(Machine &M) { return TrendObserver(M).run(); }

} // namespace transver::hangs
