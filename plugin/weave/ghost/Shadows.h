//===- Shadows.h - The instances of loops and functions ---------*- C++ -*-===//
//
// What shadow/Plan.h decides, written down. A loop's ghosts are declared right before it, so
// each activation has its own; those of a loop that control enters in the middle, at the
// beginning of its function, and are reset wherever it is entered. Those of a recursive
// function are static: the next activation asks them.
//
//   Copies.h     the variables of a state
//   MemoryLog.h  the memory behind pointers
//   Equality.h   whether a value and its copy differ
//   Schedule.cpp when a program that is run saves its state
//
// A program runs through one state at a time, so a verifier needs at most one
// copy of it: once some instance has saved its state, no other does. That keeps
// the number of choices small, and one log of memory serves all instances. In a
// program that is run all loops save, again and again; they share the log.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_SHADOWS_H
#define TRANSVER_WEAVE_GHOST_SHADOWS_H

#include "weave/ghost/Copies.h"
#include "weave/ghost/MemoryLog.h"

namespace transver {

class Shadows {
public:
  Shadows(UnitWeave &Unit, UnitCFAs &CFAs);

  /// Makes the instances of function I and gives each site its own; takes out
  /// the sites of places that have none, and adds what keeps the shadows.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Whether function I has an instance, or something that keeps the shadows of
  /// others.
  bool concerns(unsigned I) const {
    return Plan.functionAt(I) || Plan.hasNotes(I);
  }

  GhostLines Lines; ///< of the function that was prepared last
  /// Its variables that are visible where the weaver is.
  const std::vector<const clang::VarDecl *> *Scope = nullptr;

  /// What makes the log forget those of Variables, which die, that it may know:
  /// an expression, or nothing.
  Code forget(llvm::ArrayRef<const clang::VarDecl *> Variables);
  /// Why silence is no proof, whatever the places are.
  std::string whyNoProof() const { return Plan.whyNotAll(); }
  /// NONDET() of an instance: no choice once some state is saved.
  Code choice() const;
  /// Definitions for the top of the output, which may be nothing, and for its end.
  Code prologue() const { return Log.prologue(Plan.passesStarters()); }
  Codes epilogue();

private:
  Instance *make(const Place &P, unsigned Automaton, const CFA &C);
  /// Gives an instance its turn of the log, and DUE.
  void addSchedule(Instance &Inst, const std::string &Number);
  void placeGhosts(Instance &Inst, const CFA &C);
  void addNotes(unsigned I, const CFA &C, std::vector<Site> &Sites);
  Code noteText(const NoteAt &N, const OperandText &Text);
  void refuse(const Place &P, unsigned Automaton, const CFA &C,
              llvm::StringRef Why);
  void report(const Place &P, unsigned Automaton, const CFA &C);

  UnitWeave &Unit;
  UnitCFAs &CFAs;
  ShadowPlan Plan;
  const Saves Kept;
  Equality Compare{Unit, Kept};
  StateCopies Copies{Unit, Kept, Plan, Compare, Lines};
  MemoryLog Log{Unit, Kept, Plan, unsigned(CFAs.Functions.size())};
  std::vector<std::unique_ptr<Instance>> Instances;
  unsigned Refused = 0;
  unsigned Current = 0; ///< the function that was prepared last
};

} // namespace transver

#endif
