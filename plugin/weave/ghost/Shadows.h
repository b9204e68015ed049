//===- Shadows.h - State recording for loops and recursion ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Generates the ghosts that weave/shadow/Plan.h selects for detecting a
// repeated state. A loop's ghosts are declared just before the loop, so each
// activation has its own. If a loop can be entered by a jump, they are declared
// at the start of the function and reset at each entry. The ghosts of a
// recursive function are static, because the next activation reads them.
//
//   Copies.h     shadow copies of variables
//   MemoryLog.h  memory reachable through pointers
//   StateFlags.h what else has happened since the save
//   Equality.h   comparison of a value with its copy
//   Schedule.cpp when the native profile saves the state
//
// One repeated state is enough for a violation, so for a verifier at most one
// instance saves in any execution. This limits the nondeterminism and lets all
// instances share one memory log. In the native profile, all loops save
// repeatedly and compete for the log.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_SHADOWS_H
#define TRANSVER_WEAVE_GHOST_SHADOWS_H

#include "weave/ghost/Copies.h"
#include "weave/ghost/MemoryLog.h"

namespace transver {

/// For automata declared FOR EACH LOOP or FOR EACH FUNCTION, creates a separate
/// set of ghost variables (an Instance) for each loop or function of a
/// translation unit.
class Shadows {
public:
  Shadows(UnitWeave &Unit, UnitCFAs &CFAs);

  /// Creates the automaton instances for the function with index \p I and for
  /// its loops, and attaches each of \p Sites to its instance. Removes the
  /// sites of loops and functions that get no instance, and adds sites that
  /// update the ghost variables.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Returns true if function \p I records its own state or that of a loop, or
  /// must log its effects for other functions that do.
  bool concerns(unsigned I) const {
    return Plan.functionAt(I) || Plan.Notes.hasNotes(I);
  }

  /// The ghost declarations for the function last passed to prepare().
  GhostLines Lines;
  /// The local variables in scope at the current position of the traversal.
  const std::vector<const clang::VarDecl *> *Scope = nullptr;

  /// Returns an expression that removes \p Variables from the memory log at the
  /// end of their lifetime, or empty code if none can be in the log.
  Code forget(llvm::ArrayRef<const clang::VarDecl *> Variables);
  /// Returns a soundness caveat if the program may fail to terminate in a way
  /// that the checks of its loops and recursive functions do not detect, and an
  /// empty string otherwise.
  std::string getSoundnessCaveat() const {
    return Plan.findOtherNontermination().first;
  }
  /// Returns the nondeterministic choice of whether to save the state. It is
  /// false once any state has been saved.
  Code choice() const;
  /// Returns the definitions, if any, for the end of the output.
  Codes epilogue();

private:
  Instance *make(const Place &P, unsigned Automaton, const CFA &C);
  /// Generates the code that decides in which iterations \p Inst saves its
  /// state when the program is executed (Schedule.cpp).
  void addSchedule(Instance &Inst);
  void addLog(Instance &Inst);
  void placeGhosts(Instance &Inst, const CFA &C);
  void addNotes(unsigned I, const CFA &C, std::vector<Site> &Sites);
  Code noteText(const NoteAt &N, const OperandText &Text, bool IsAlone);
  void refuse(const Place &P, unsigned Automaton, const CFA &C,
              llvm::StringRef Reason);
  void announce(const Place &P, const CFA &C, const PlaceCaveat &Caveat,
                bool IsChecked);
  void report(const Place &P, unsigned Automaton, const CFA &C);

  UnitWeave &Unit;
  UnitCFAs &CFAs;
  ShadowPlan Plan;
  const ShadowStorage Storage;
  Equality Compare{Unit};
  StateFlags Qualifiers{Unit, Storage, Plan};
  StateCopies Copies{Unit, Storage, Plan, Compare, Qualifiers, Lines};
  MemoryLog Log{Unit, Storage, Plan, unsigned(CFAs.Functions.size())};
  std::vector<std::unique_ptr<Instance>> Instances;

  unsigned Current = 0; ///< The function last passed to prepare().
};

} // namespace transver

#endif
