//===- PointerBounds.h - Pointers that stay in their objects ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A havocked pointer is normally assumed to have a small offset, which makes its
// offset a ranking function. That is justified only if something stops it at the
// end of its object. Nothing does in
//
//   for (char *p = a; p != a + 101; p += 2) {}
//
// This syntactic analysis under-approximates the pointers that are stopped: each
// completed iteration dereferences them, or the loop's condition limits them in
// the direction in which they move, or the loop has no pointer arithmetic.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_POINTERBOUNDS_H
#define TRANSVER_PASSES_INDUCTION_POINTERBOUNDS_H

#include "analysis/effects/LoopModSet.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

class PointerBounds {
public:
  PointerBounds(const Region &R, const UnitCFAs &Unit, LoopModSet &Known);

  /// Returns true if the pointer that is spelled \p LValue at the head of the
  /// region cannot move arbitrarily far.
  bool isBounded(llvm::StringRef LValue) const;

private:
  llvm::StringSet<> Bounded;
  bool HasArithmetic = false;
};

/// Returns true if \p Loop may end by moving a pointer before the start of its
/// object, as `for (p = end; p >= a; p--)` does.
bool mayStepBeforeStart(const clang::Stmt *Loop);

} // namespace transver

#endif
