//===- LoopCycles.h - The paths on which a state can repeat -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// No state is known to repeat across a barrier, such as a call of an unknown
// function (analysis/effects/ModRef.h). So only the cycles of a loop that avoid
// all barriers are analyzed, and a barrier is treated like an exit:
//
//   while (at < end) {          // on a cycle
//     if (*at == 0) continue;   // on a cycle
//     handle(at);               // a barrier, which discards the saved state
//     at += *at;                // on no cycle
//   }
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_SHADOW_LOOPCYCLES_H
#define TRANSVER_WEAVE_SHADOW_LOOPCYCLES_H

#include "analysis/effects/ModRef.h"

namespace transver {

/// A set of cycles through a loop head.
struct LoopCycles {
  /// Starts with all cycles of the loop at \p Head in function \p Function.
  LoopCycles(UnitCFAs &Unit, unsigned Function, LocationId Head);

  /// Removes the cycles that pass a barrier. Returns the edges of the loop that
  /// can execute after the head and up to the first barrier, inclusive.
  std::vector<EdgeId> avoidBarriers(const UnitEffects &Effects);

  /// Returns a local variable that never has the same value in two iterations
  /// unless it overflows, or null. It is then the only state that the loop needs.
  /// \p Accepts receives each candidate, and whether an exit compares it.
  const clang::VarDecl *findCounter(
      const UnitEffects &Effects,
      llvm::function_ref<bool(const clang::VarDecl *, bool)> Accepts) const;

  /// Returns an integer member that every cycle increments, and that the loop does
  /// not mention otherwise, or null. \p Accepts receives the lvalue of a candidate.
  const clang::ValueDecl *
  findIdleMember(llvm::function_ref<bool(const clang::Expr *)> Accepts) const;

  bool contains(const Edge &E) const {
    return Locations.test(E.From) && Locations.test(E.To);
  }

  const unsigned Function;
  const CFA &C;
  const LocationId Head;
  llvm::BitVector Locations;
  std::vector<EdgeId> Edges; ///< Sorted. Empty if there is no cycle.
  /// The locations at which the state is saved and compared.
  llvm::SmallVector<LocationId, 4> Checks;
  /// The variables that are declared on a cycle.
  llvm::SmallPtrSet<const clang::VarDecl *, 8> Declared;

private:
  void collectEdges();
  /// True if a nonempty path leads from \p Start back to it without an edge for
  /// which \p Avoids holds.
  bool hasCycle(LocationId Start,
                llvm::function_ref<bool(const Edge &)> Avoids) const;
};

} // namespace transver

#endif
