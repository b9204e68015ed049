//===- LexicographicOrder.cpp - Ranking known iterations ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/LexicographicOrder.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace transver {

std::optional<std::vector<size_t>>
findLexicographicOrder(size_t Candidates, size_t Iterations,
                       function_ref<unsigned(size_t, size_t)> ChangeOf) {
  const auto All = to_vector<0>(seq<size_t>(0, Iterations));
  std::vector<size_t> Order;
  for (auto Left = All; !Left.empty();) {
    size_t Best = 0, Most = 0;
    for (size_t C = 0; C < Candidates && Most < Left.size(); ++C) {
      size_t Covered = 0;
      const bool NeverIncreases = all_of(Left, [&](size_t I) {
        const unsigned Change = ChangeOf(C, I);
        Covered += Change == MeasureDecreases;
        return !(Change & MeasureIncreases);
      });
      if (NeverIncreases && Covered > Most)
        Best = C, Most = Covered;
    }
    if (!Most)
      return std::nullopt;
    Order.push_back(Best);
    erase_if(Left,
             [&](size_t I) { return ChangeOf(Best, I) == MeasureDecreases; });
  }
  // Later components may have made an earlier one unnecessary.
  for (size_t Index = Order.size(); Index-- > 0;) {
    std::vector<size_t> Fewer = Order;
    Fewer.erase(Fewer.begin() + Index);
    if (all_of(All, [&](size_t I) {
          for (const size_t C : Fewer)
            if (const unsigned Change = ChangeOf(C, I);
                Change == MeasureDecreases || (Change & MeasureIncreases))
              return Change == MeasureDecreases;
          return false;
        }))
      Order = std::move(Fewer);
  }
  return Order;
}

} // namespace transver
