//===- Widening.h - Widening with thresholds --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Plain interval widening moves an unstable bound straight to the end of its
// type. Widening with thresholds (Blanchet et al., 2003) moves it to the next
// of a finite set of values, so that `i` in `for (i = 0; i < 100; i++)`
// stabilizes near 100.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_WIDENING_H
#define TRANSVER_ANALYSIS_VALUE_WIDENING_H

#include "analysis/value/IntervalTransfer.h"

namespace transver {

class WideningThresholds {
public:
  /// The thresholds are zero, \p Constants, their negations, the neighbors of
  /// all these, and the limits of the standard integer types.
  explicit WideningThresholds(llvm::ArrayRef<Wide> Constants);

  /// Moves each bound of \p Next that exceeds the bound of \p Previous outward
  /// to the nearest threshold, but not beyond the interval \p Type.
  void widen(const AbstractValue &Previous, AbstractValue &Next,
             const AbstractValue &Type) const;

private:
  std::vector<Wide> Sorted;
};

} // namespace transver

#endif
