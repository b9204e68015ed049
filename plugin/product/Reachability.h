//===- Reachability.h - The states that reach each edge ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

  Reachability(UnitCFAs &Unit, const Observation &O);

  /// Returns the points in the function with index \p I at which transitions of
  /// the automaton match.
  EventReactions &reactions(unsigned I) { return Functions[I].Reactions; }

  /// Returns the states that the automaton may be in when execution reaches the
  /// point `reactions(I)[R]`.
  Set statesAt(unsigned I, unsigned R);

private:
  static constexpr unsigned None = ~0u;
  /// An edge between two places, which are groups of merged CFA locations.
  struct Step {
    unsigned From = 0, To = 0;
    /// Indices into Reactions. Those of a call precede it, since its return is
    /// a separate edge.
    unsigned Begin = 0, End = 0;
    /// For a call, the index in Groups of its possible callees; otherwise None.
    unsigned Group = None;
    /// True if the call may return without entering any function of the unit.
    bool Passes = true;
    bool Repeats = false; ///< External code may call back repeatedly.
    bool isPlain() const { return Begin == End && Group == None; }
  };
  struct PerFunction {
    EventReactions Reactions;
    /// Moves[R][Q] is the set of states that the automaton may be in after
    /// Reactions[R] if it was in state Q before.
    std::vector<std::vector<Set>> Moves;
    std::vector<Step> Steps; ///< Sorted by From.
    /// For each merged location, the index in Steps of its first outgoing edge.
    /// An extra last element holds the size of Steps.
    std::vector<unsigned> FirstStep;
    /// Maps each CFA location to the number of its merged location ("place").
    std::vector<unsigned> PlaceOf;
    /// At[P * N + Q] is the set of automaton states that can reach the merged
    /// location P if the function was entered in state Q.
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
  /// Return the automaton states that can follow \p States: after() applies the
  /// transitions in `F.Reactions[R]`, call() applies the callees of \p S, and
  /// over() applies both for the whole edge \p S.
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
  /// Maps the address of an array returned by CallTargets::targets() to its
  /// index in Groups. Calls with the same targets share that array.
  llvm::DenseMap<const unsigned *, unsigned> GroupAt;
  llvm::BitVector Work;
};

} // namespace transver

#endif
