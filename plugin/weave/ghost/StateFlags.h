//===- StateFlags.h - Flags that qualify a saved state ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Equal copies alone do not always mean that a state has repeated. These flags
// record what else has happened since the state was saved:
//
//   discarded   a barrier was passed, or input was consumed
//   aliased     a read overlapped an object that was left out (LoopSlice.h)
//   valid       an object has been written, so that the check may read it
//   consumed    a variadic argument was taken
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_STATEFLAGS_H
#define TRANSVER_WEAVE_GHOST_STATEFLAGS_H

#include "weave/ghost/ShadowStorage.h"
#include "weave/unit/Instance.h"

namespace transver {

/// Generates the flags of a unit and the code that sets them.
class StateFlags {
public:
  StateFlags(UnitWeave &Unit, const ShadowStorage &Storage,
             const ShadowPlan &Plan);

  /// Makes \p Inst compare and clear the flags for hidden effects.
  void addDiscards(Instance &Inst);
  /// Returns the condition under which \p Inst may read \p Object, or empty code
  /// if it always may.
  Code isValid(Instance &Inst, const SlicedObject &Object);

  /// Drops the flags of \p Inst, which is not emitted after all.
  void forget(const Instance &Inst);

  /// The ghosts with which a loop guards its reads.
  struct Guard {
    Code Aliased;
    Codes Addresses; ///< Parallel to Place::Watched.
    Code Function;   ///< Takes the address and the size of a read.
  };
  /// Returns the guard of \p P, and defines it on first use.
  const Guard &guardOf(const Place &P);

  /// Returns the code for \p N. \p IsAlone is false if another note of the same
  /// expression may set the same flag, unsequenced.
  Code note(const NoteAt &N, const OperandText &Text, bool IsAlone);

private:
  /// Returns a flag that all places share, and defines it on first use.
  Code unitFlag(llvm::StringRef Stem);
  /// Returns a new flag of \p Inst that \p Operations set.
  Code addMark(Instance &Inst, llvm::StringRef Stem,
               llvm::ArrayRef<const clang::Expr *> Operations);
  Code guard(const NoteAt &N, const OperandText &Text);

  UnitWeave &Unit;
  const ShadowStorage &Storage;
  const ShadowPlan &Plan;
  const bool TestsEndOfFile;
  llvm::StringMap<Code> UnitFlags;
  std::map<const Place *, Guard> Guards;
  llvm::DenseMap<std::pair<const Place *, const clang::Expr *>, Codes> Marks;
  llvm::DenseMap<const Instance *, std::vector<std::pair<ObjectPath, Code>>>
      ValidFlags;
};

} // namespace transver

#endif
