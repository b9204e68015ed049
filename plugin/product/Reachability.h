//===- Reachability.h - The states that reach each edge ---------*- C++ -*-===//
//
// An interprocedural analysis of one automaton over a whole unit, in the
// functional style of Sharir and Pnueli (1981). For each location it computes a
// relation between the automaton's state at function entry and its state at the
// location, as a least fixpoint with one summary per function. The result
// over-approximates the reachable states; imprecision only means that the state
// has to be kept in a ghost variable.
//
// Two reductions keep this fast. Most edges neither change the state nor call a
// function; a location whose only incoming edge is of that kind is merged with
// its predecessor into one "place". And the many indirect calls that have the
// same targets share one "group" with one summary.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_REACHABILITY_H
#define TRANSVER_PRODUCT_REACHABILITY_H

#include "product/CallTargets.h"
#include "product/EdgeMatcher.h"
#include "product/Product.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallBitVector.h"
#include <vector>

namespace transver {

class Reachability {
public:
  using Set = llvm::SmallBitVector; ///< A set of automaton states.

  Reachability(UnitCFAs &Unit, const CallTargets &Calls, const Observation &O);

  /// Returns the reactions of the automaton in function I.
  EventReactions &reactions(unsigned I) { return Functions[I].Reactions; }

  /// Returns the states in which the R-th of these reactions can be reached.
  Set statesAt(unsigned I, unsigned R);

private:
  static constexpr unsigned None = ~0u;
  /// An edge between two places, which are groups of merged CFA locations.
  struct Step {
    unsigned From = 0, To = 0;
    /// Indices into Reactions: [Begin, Middle) fire before the operation,
    /// [Middle, End) after it.
    unsigned Begin = 0, Middle = 0, End = 0;
    unsigned Group = None; ///< The callees, if this is a call.
    bool Passes = true;    ///< The call may enter none of the callees.
    bool Repeats = false;  ///< External code may call back repeatedly.
    bool isPlain() const { return Begin == End && Group == None; }
  };
  struct PerFunction {
    EventReactions Reactions;
    /// The successor states, indexed by reaction and by state.
    std::vector<std::vector<Set>> Moves;
    std::vector<Step> Steps;             ///< Sorted by From.
    /// For each place, the index of its first outgoing step, plus an end
    /// marker.
    std::vector<unsigned> FirstStep;
    std::vector<unsigned> PlaceOf;       ///< The place of each CFA location.
    /// The reachable states, indexed by place and by the state at function
    /// entry.
    std::vector<Set> At;
    /// The states at the function's exit, indexed by the state at its entry.
    std::vector<Set> Summary;
    Set EntryStates;
    /// The groups of call targets that contain this function.
    std::vector<unsigned> Groups;
  };
  /// The functions that a call can enter.
  struct Group {
    llvm::ArrayRef<unsigned> Members;
    Set Entered;
    std::vector<Set> Summary;
    llvm::SetVector<unsigned> Callers;
  };

  void run();
  void findMoves(PerFunction &F) const;
  void findSteps(unsigned I);
  unsigned groupOf(llvm::ArrayRef<unsigned> Members);
  void enter(unsigned I, unsigned Q);
  void analyze(unsigned I);
  /// Transfer functions of the R-th reaction of F, of a call, and of a step.
  Set after(const PerFunction &F, unsigned R, const Set &States) const;
  Set call(const Step &S, Set States);
  Set over(const PerFunction &F, const Step &S, Set States);

  UnitCFAs &Unit;
  const CallTargets &Calls;
  const Automaton &A;
  const unsigned N; ///< The number of states.
  bool IsDone = false;
  std::vector<PerFunction> Functions;
  std::vector<Group> Groups;
  /// Keyed by the shared array that CallTargets::targets returns.
  llvm::DenseMap<const unsigned *, unsigned> GroupAt;
  llvm::BitVector Work;
};

} // namespace transver

#endif
