//===- Contracts.h - Keeping CBMC's loop contracts valid --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The output must be right whether or not the user applies the contracts. If so,
// CBMC runs one iteration from any state that satisfies the invariant, with any
// values of the ghosts, and the saved state could equal the current one at once.
//
// So a loop with a contract also compares something that does make progress,
// and gets the invariant that this has happened since the save:
//
//   with a `decreases` clause   the measure is smaller, which CBMC checks anyway
//   without one                 the last iteration has changed the state
//
// A real hang falsifies the first sooner or later. The second finds only a hang
// in which one iteration changes nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_CONTRACTS_H
#define TRANSVER_WEAVE_GHOST_CONTRACTS_H

#include "weave/ghost/ShadowStorage.h"
#include "weave/unit/Instance.h"

namespace transver {

/// How well the check of a loop goes with the contracts of its unit.
struct ContractFit {
  bool HasContract = false, IsChecked = true;
  /// Why it may miss a violation, and what to do. Null if it misses none.
  const char *Reason = nullptr, *Remedy = nullptr;
};

/// Extends \p Inst, whose state is complete, and the contract of its loop.
ContractFit adaptToContract(UnitWeave &Unit, Instance &Inst, GhostLines &Lines);

/// Adds to each loop's `assigns` clause the local ghosts that the woven code uses within the loop.
void extendAssignsClauses(UnitWeave &Unit);

} // namespace transver

#endif
