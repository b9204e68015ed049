//===- Ranking.cpp - Lexicographic ranking functions ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Ranking.h"
#include <numeric>

using namespace llvm;

namespace transver::loops {

std::optional<std::vector<size_t>> findRanking(Solver &S,
                                               std::vector<Ref> &Conditions,
                                               ArrayRef<Measure> Candidates) {
  // A C integer is bounded by its type, but a pointer offset is not. So a ranking
  // function must also be shown to stay above some bound.
  const auto Fails = [&](size_t I) {
    const auto [Now, Next] = Candidates[I];
    return any({less(Now, Next), less(Next, number(-powerOfTwo(70)))});
  };
  const auto Decreases = [&](size_t I) {
    return less(Candidates[I].Next, Candidates[I].Now);
  };
  const auto With = [&](Ref More) {
    std::vector<Ref> All = Conditions;
    All.push_back(More);
    return S.checkSat(All);
  };
  for (std::vector<size_t> Order;;) {
    if (const Solver::Answer Answer = S.checkSat(Conditions);
        Answer != Solver::Sat)
      return Answer == Solver::Unsat ? std::optional(Order) : std::nullopt;
    std::vector<size_t> Viable(Candidates.size());
    std::iota(Viable.begin(), Viable.end(), 0);
    const auto FindDecreasing = [&] {
      return find_if(Viable, [&](size_t I) { return S.holds(Decreases(I)); });
    };
    if (FindDecreasing() == Viable.end())
      return std::nullopt;
    for (;;) {
      erase_if(Viable, [&](size_t I) { return S.holds(Fails(I)); });
      auto Next = FindDecreasing();
      // The first component may decrease only in other iterations than the model's.
      if (Next == Viable.end() &&
          (With(any(to_vector<8>(map_range(Viable, Decreases)))) !=
               Solver::Sat ||
           (Next = FindDecreasing()) == Viable.end()))
        return std::nullopt;
      if (With(Fails(*Next)) == Solver::Unsat) {
        Order.push_back(*Next);
        break;
      }
      Viable.erase(Next);
    }
    Conditions.push_back(negate(Decreases(Order.back())));
  }
}

} // namespace transver::loops
