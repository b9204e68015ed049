//===- Residual.h - Product of a program and a condition --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes the uncovered part of the product of a program and a condition
// (Reducers, Algorithm 1; see condition/Condition.h). The condition is
// determinized by the subset construction. The empty set is the residual state,
// and a set with an accepting member is a *cut*, which ends the path. Calls are
// not inlined: a function is explored once for each entry state, and its
// callers continue in its exit states.
//
// A folding reducer (Beyer and Jakobs, "FRed", SEFM 2020) merges states at some
// locations. The state of a product node is therefore a set of determinized
// states, and a step is cut only if it is cut for each of them. The residual
// state is never cut, so it absorbs any set that contains it.
//
// Nodes from which no cut is reachable are given the residual state, which
// keeps the residual program small.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_RESIDUAL_RESIDUAL_H
#define TRANSVER_REDUCE_RESIDUAL_RESIDUAL_H

#include "product/CallTargets.h"
#include "reduce/condition/Steps.h"
#include "support/options/Options.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseSet.h"
#include <map>
#include <optional>
#include <set>

namespace transver {

/// Determinizes a condition on the fly while running it over program steps.
class ConditionRun {
public:
  using Id = unsigned;
  static constexpr Id Residual = 0;
  static constexpr Id Cut = ~0u;

  ConditionRun(const Condition &C, ProgramSteps &Steps);

  Id initial() const { return Initial; }
  /// Returns the determinized automaton state that is reached from \p From by
  /// the steps of \p Edge, or all candidates if it cannot be determined uniquely.
  llvm::SmallVector<Id, 2> after(Id From, const EdgeSteps &Edge);
  unsigned size() const { return Sets.size(); }
  /// Returns the names of the automaton states that make up the determinized
  /// state \p State.
  std::string describe(Id State) const;
  const Condition &condition() const { return C; }

  /// The transitions of the condition automaton that have matched a program
  /// step.
  llvm::DenseSet<const ConditionTransition *> Used;
  /// For each automaton state, the first program step for which it had no
  /// transition.
  std::map<unsigned, const EdgeSteps *> Unlisted;
  /// True if the subset construction reached its limit on the number of state
  /// sets. Further sets are replaced with the residual state, in which no path
  /// counts as verified.
  bool TooMany = false;

private:
  /// Each element of a state set (Member) is an automaton state with the value
  /// of CPAchecker's branch counter. Matched is true if every step so far had a
  /// transition of its own. Call records a pending call of an address-taken
  /// function (see ContractedRun.cpp).
  enum class Calling : unsigned char { No, ByName, ByPointer };
  struct Member {
    unsigned State;
    bool Matched;
    unsigned Count;
    Calling Call = Calling::No;
    bool operator<(const Member &O) const {
      return std::tie(State, Matched, Count, Call) <
             std::tie(O.State, O.Matched, O.Count, O.Call);
    }
    bool operator==(const Member &O) const {
      return !(*this < O) && !(O < *this);
    }
  };
  using Set = std::vector<Member>;
  Id intern(Set S);
  /// Adds to \p Into the successors of the automaton state \p M for the program
  /// step \p S. Returns true if the automaton accepts, which means that the
  /// path is already verified.
  bool step(const Member &M, const Step &S, const EdgeSteps &In, Set &Into);
  Id step(Id From, const Step &S, const EdgeSteps &In);
  /// Returns the value of CPAchecker's branch counter after \p T.
  unsigned countAfter(const ConditionTransition &T, unsigned Count) const;

  // The members below run automata that CPAchecker generated for a whole
  // program (ContractedRun.cpp). Their state sets have only one element.
  static constexpr Id None = ~0u - 1; ///< No transition matched.
  void move(Id From, const Step &S, const EdgeSteps &In,
            llvm::SmallVectorImpl<Id> &Into);
  Id take(const ConditionTransition &T, Member M);
  Id choose(const Member &M,
            llvm::function_ref<bool(const ConditionTransition &)> Is,
            llvm::function_ref<bool(const ConditionTransition &)> Other);
  Id branch(const Member &M, const Step &S);
  void range(const Member &M, const Step &S, llvm::SmallVectorImpl<Id> &Into);
  Id resolveIndirectCall(Member M, const clang::FunctionDecl *Callee);

  const Condition &C;
  ProgramSteps &Steps;
  std::vector<Set> Sets;
  std::map<Set, Id> Index;
  Id Initial = Residual;
};

/// Assigns numbers to the states of the residual program. Each such state is a
/// set of determinized states of the condition automaton. The number 0 is the
/// residual state, in which no path counts as verified.
class MergedStates {
public:
  using State = unsigned;
  static constexpr State Cut = ~0u;
  /// A sorted set of determinized automaton states.
  using Members = std::vector<ConditionRun::Id>;
  /// For ReducerKind::FoldContext: the head of each enclosing loop, paired with the state
  /// in which the path entered that loop.
  using Context = std::vector<std::pair<LocationId, State>>;

  explicit MergedStates(ConditionRun &Run);

  State intern(Members M, Context Around = {});
  const Members &members(State S) const { return Sets[S].first; }
  const Context &context(State S) const { return Sets[S].second; }
  /// Returns the state reached from \p From by the steps of \p Edge, or Cut if
  /// all members of \p From accept the path as already verified.
  State after(State From, const EdgeSteps &Edge);
  std::string describe(State S) const;

private:
  ConditionRun &Run;
  std::vector<std::pair<Members, Context>> Sets;
  std::map<std::pair<Members, Context>, State> Index;
};

/// Merges the states that reach the same location, as the reducer requires.
class Folder {
public:
  using State = MergedStates::State;

  Folder(UnitCFAs &Unit, MergedStates &States, ReducerKind Kind,
         unsigned Bound);

  /// Merges the state \p S with the states that reached location \p L earlier,
  /// if the folding strategy requires it, and returns the result. \p I is the
  /// index of the function, and \p Entry the state in which the function was
  /// entered.
  State folded(unsigned I, State Entry, LocationId L, State S);
  /// Finishes one exploration of the product. Returns true if a merged state
  /// has gained members, so that the product must be explored again.
  bool hasGrown();

private:
  /// The states that have reached one location at which states are merged.
  /// Separate lists those that are kept unmerged, and Merged is the union of
  /// the others, or 0 if there are none yet.
  struct MergePoint {
    std::vector<State> Separate;
    State Merged = 0;
    unsigned Growths = 0;
    /// The determinized states that Merged consists of, plus those that will be
    /// added to Merged before the product is explored again.
    std::set<ConditionRun::Id> Members;
  };
  void complete(MergePoint &U);
  bool isFolded(unsigned I, LocationId L) const;

  UnitCFAs &Unit;
  MergedStates &States;
  const ReducerKind Kind;
  const unsigned Bound;
  std::map<std::tuple<unsigned, State, LocationId>, MergePoint> MergePoints;
  bool Grown = false;
  /// For each function, the head and the locations of each loop.
  std::vector<std::vector<std::pair<LocationId, llvm::BitVector>>> LoopsOf;
};

/// The possible effects of a call on the state: it may enter one of Defined,
/// return without entering any (PassesThrough), or run external code that calls
/// back into the unit (CallsBack).
struct CallEffects {
  llvm::ArrayRef<unsigned> Defined;
  bool PassesThrough = false, CallsBack = false;
};
CallEffects callEffectsOf(UnitCFAs &Unit, const clang::CallExpr *Call);

/// The residual program as a graph whose nodes pair a program location with a
/// state of the condition automaton. States are numbered. State 0 is the
/// residual state, in which no path counts as verified.
class Residual {
public:
  using State = MergedStates::State;
  static constexpr State Cut = MergedStates::Cut;

  /// \p Bound is for ReducerKind::FoldBound. With ReducerKind::Ghost, the output
  /// keeps the automaton state in a variable at run time, so the state survives
  /// callbacks from external code. Otherwise callbacks run in the residual
  /// state, in which no path is removed.
  Residual(UnitCFAs &Unit, ProgramSteps &Steps, ConditionRun &Run,
           ReducerKind Kind, unsigned Bound = 2);

  /// Returns the initial state, or Cut if all paths are already verified.
  State initial() const { return Initial; }

  /// The part of the product for one function entered in one automaton state:
  /// the states that reach each location (At), and those in which it returns
  /// (Exits).
  struct Instance {
    std::map<LocationId, std::set<State>> At;
    std::set<State> Exits;
  };
  /// Returns the parts of the product for the function with index \p I, keyed
  /// by the automaton state in which the function is entered.
  const std::map<State, Instance> &instances(unsigned I) const {
    return Functions[I];
  }

  /// Returns the state after the steps of an edge, without merging it with
  /// other states.
  State after(State From, const EdgeSteps &Edge) {
    return States.after(From, Edge);
  }
  State after(State From, unsigned I, EdgeId E);
  /// Normalizes the automaton state \p S at location \p L of the function with
  /// index \p I, which was entered in the state \p Entry. Between full
  /// expressions, \p S is merged with other states as the folding strategy
  /// requires, and becomes 0 if no path from \p L can be cut off. Within a full
  /// expression, \p S is unchanged.
  State at(unsigned I, State Entry, LocationId L, State S);
  /// Like at(), for the target location of the edge \p E. With
  /// ReducerKind::Ghost, returns \p S unchanged.
  State afterEdge(unsigned I, State Entry, EdgeId E, State S);
  /// Returns the automaton state in which the function with index \p I starts
  /// if it is called in the state \p S. The result selects the copy of the
  /// function to call; 0 selects the original function.
  State entry(unsigned I, State S);
  /// Returns the caller's automaton state after a call that was made in the
  /// state \p Calling and returned in the state \p Exit.
  State resume(State Calling, State Exit);
  /// Returns the automaton states in which the function with index \p I may
  /// return if it is entered in the state \p Entry.
  const std::set<State> &exits(unsigned I, State Entry) const;
  /// Returns the states in which external code may return, after any sequence
  /// of callbacks. Requires ReducerKind::Ghost, and that the product has a call
  /// in the state \p Entry that may call back.
  const std::set<State> &externalExits(State Entry) const {
    return ExternalExits.at(Entry);
  }
  /// Returns the calls after which the automaton state is lost and reset to 0,
  /// as pairs of a function index and an edge. The state is lost if external
  /// code may call back into the program and no variable holds the state.
  const std::set<std::pair<unsigned, EdgeId>> &callsThatResetState() const {
    return ResettingCalls;
  }
  /// Returns true if some path from location \p L of the function with index
  /// \p I, in the automaton state \p S, is cut off as already verified.
  /// \p Entry is the state in which the function was entered; it is ignored
  /// with ReducerKind::Ghost.
  bool isLive(unsigned I, LocationId L, State S, State Entry = 0) const {
    return !Live || Live->count({I, isGhost() ? 0 : Entry, L, S});
  }

  std::string describe(State S) const { return States.describe(S); }

  struct Size {
    unsigned Locations = 0, Edges = 0, Cuts = 0;
  };
  Size size() const { return Measured; }

  /// Visits each edge of the product.
  void
  forEachEdge(llvm::function_ref<void(unsigned I, State Entry, LocationId From,
                                      State, EdgeId, LocationId To, State)>
                  Visit);

private:
  class Explorer;
  struct Node {
    unsigned Function;
    State Entry;
    LocationId At;
    State S;
    bool operator<(const Node &O) const {
      return std::tie(Function, Entry, At, S) <
             std::tie(O.Function, O.Entry, O.At, O.S);
    }
  };

  bool isGhost() const { return Kind == ReducerKind::Ghost; }

  UnitCFAs &Unit;
  ProgramSteps &Steps;
  const ReducerKind Kind;
  MergedStates States;
  Folder Folds;
  State Initial = 0;

  std::vector<std::map<State, Instance>> Functions;
  std::set<std::pair<unsigned, EdgeId>> ResettingCalls;
  std::map<State, std::set<State>> ExternalExits;
  /// The nodes from which some path is cut off as already verified. Has no
  /// value until they are computed; isLive() is then true for all nodes.
  std::optional<std::set<Node>> Live;
  Size Measured;
  /// For each function, the locations between full expressions.
  std::vector<llvm::BitVector> IsPlace;
};

/// Returns the number of program locations that are reached in some state.
unsigned distinctLocations(UnitCFAs &Unit, const Residual &Product);
/// Returns the size of the reachable part of the original program.
Residual::Size programSize(UnitCFAs &Unit);

} // namespace transver

#endif
