//===- Widening.cpp - Widening with thresholds ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/Widening.h"
#include "llvm/ADT/STLExtras.h"

namespace transver {

WideningThresholds::WideningThresholds(llvm::ArrayRef<Wide> Constants)
    : Sorted{-1, 0, 1} {
  for (Wide Value : Constants)
    for (int Near : {-1, 0, 1})
      Sorted.insert(Sorted.end(), {Value + Near, -Value + Near});
  for (unsigned Width : {8, 16, 32, 64})
    for (unsigned Bits : {Width - 1, Width})
      Sorted.insert(Sorted.end(), {((Wide)1 << Bits) - 1, -((Wide)1 << Bits)});
  llvm::sort(Sorted);
  Sorted.erase(std::unique(Sorted.begin(), Sorted.end()), Sorted.end());
}

void WideningThresholds::widen(const AbstractValue &Previous,
                               AbstractValue &Next,
                               const AbstractValue &Type) const {
  assert(Previous.leq(Next) && "widening expects an ascending chain");
  if (Next.Low < Previous.Low) {
    const auto Above = llvm::upper_bound(Sorted, Next.Low);
    Next.Low =
        Above == Sorted.begin() ? Type.Low : std::max(Type.Low, Above[-1]);
  }
  if (Next.High > Previous.High) {
    const auto At = llvm::lower_bound(Sorted, Next.High);
    Next.High = At == Sorted.end() ? Type.High : std::min(Type.High, *At);
  }
}

} // namespace transver
