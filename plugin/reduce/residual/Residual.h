//===- Residual.h - Product of a program and a condition --------*- C++ -*-===//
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
  /// Computes the state after the steps of one edge. Several results mean that
  /// it is unknown which of them the path is in.
  void after(Id From, const EdgeSteps &Edge, llvm::SmallVectorImpl<Id> &Into);
  unsigned size() const { return Sets.size(); }
  /// Returns the names of the condition states in State.
  std::string describe(Id State) const;
  const Condition &condition() const { return C; }

  /// The transitions that have matched a step.
  llvm::DenseSet<const ConditionTransition *> Used;
  /// For each automaton state, the first program step for which it had no
  /// transition.
  std::map<unsigned, const EdgeSteps *> Unlisted;
  /// The limit on the number of sets was reached. Further sets are replaced
  /// with the residual state.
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
  /// Adds the successors of M to Into. Returns true if the path becomes
  /// covered.
  bool step(const Member &M, const Step &S, const EdgeSteps &In, Set &Into);
  Id after(Id From, const EdgeSteps &Edge);

  // The members below run automata that CPAchecker generated for a whole
  // program (ContractedRun.cpp). Their state sets have only one element.
  static constexpr Id None = ~0u - 1; ///< No transition matched.
  void runContracted(Id From, const EdgeSteps &Edge,
                     llvm::SmallVectorImpl<Id> &Into);
  void move(const Member &M, const Step &S, const EdgeSteps &In,
            llvm::SmallVectorImpl<Id> &Into);
  Id take(const ConditionTransition &T, Member M);
  Id choose(const Member &M,
            llvm::function_ref<bool(const ConditionTransition &)> Is,
            llvm::function_ref<bool(const ConditionTransition &)> Other);
  Id branch(const Member &M, const Step &S);
  void range(const Member &M, const Step &S, llvm::SmallVectorImpl<Id> &Into);
  Id resolveIndirectCall(Member M, const clang::FunctionDecl *Callee);
  bool passes(const Member &M, const CPAcheckerCFA::EnclosingText *In) const;
  Id Moving = Residual; ///< The source state of the current step.

  const Condition &C;
  ProgramSteps &Steps;
  std::vector<Set> Sets;
  std::map<Set, Id> Index;
  Id Initial = Residual;
};

/// Selects the states that a folding reducer merges.
enum class Fold {
  None,
  Location, ///< All states at the same location.
  Loops,    ///< All states at the same loop head.
  Bound,    ///< At a loop head, all states except the first k.
  /// At a loop head, the states that entered the loop in the same state.
  Context,
  ExceptLoops, ///< All states at the same location outside loops.
};

/// Numbers the states of the residual program, which are sets of determinized
/// condition states. 0 is the residual state.
class MergedStates {
public:
  using State = unsigned;
  static constexpr State Cut = ~0u;
  using Members = std::vector<ConditionRun::Id>; ///< Sorted.
  /// For Fold::Context: the state in which each enclosing loop was entered.
  using Context = std::vector<std::pair<LocationId, State>>;

  explicit MergedStates(ConditionRun &Run);

  State intern(Members M, Context Around = {});
  const Members &members(State S) const { return Sets[S].first; }
  const Context &context(State S) const { return Sets[S].second; }
  /// Returns the state after the steps of an edge.
  State after(State From, const EdgeSteps &Edge);
  std::string describe(State S) const;

private:
  ConditionRun &Run;
  std::vector<std::pair<Members, Context>> Sets;
  std::map<std::pair<Members, Context>, State> Index;
};

/// Merges the states that reach the same location, as selected by a Fold.
class Folder {
public:
  using State = MergedStates::State;

  Folder(UnitCFAs &Unit, MergedStates &States, Fold Folding, unsigned Bound);

  /// Returns S merged with the earlier states at location L of function I,
  /// which was entered in Entry.
  State folded(unsigned I, State Entry, LocationId L, State S);
  /// Finishes one exploration of the product. Returns true if a merged state
  /// has gained members, so that the product must be explored again.
  bool hasGrown();

private:
  /// The states at one merge point: those kept separate, and the merge of the
  /// others (0 if there is none yet).
  struct MergePoint {
    std::vector<State> Separate;
    State Merged = 0;
    unsigned Growths = 0;
    /// The members of Merged, and those to be added before the next
    /// exploration.
    std::set<ConditionRun::Id> Members;
  };
  void complete(MergePoint &U);
  bool isFolded(unsigned I, LocationId L) const;

  UnitCFAs &Unit;
  MergedStates &States;
  const Fold Folding;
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
/// Returns true if external code may run after function I returns.
bool returnsToExternalCode(UnitCFAs &Unit, unsigned I);

/// The residual program as a graph. States are numbered; 0 is the residual
/// state.
class Residual {
public:
  using State = MergedStates::State;
  static constexpr State Cut = MergedStates::Cut;

  struct Options {
    Fold Folding = Fold::None;
    unsigned Bound = 2;
    /// The state is kept in a variable at run time, so it survives callbacks
    /// from external code. Otherwise callbacks run in the residual state.
    bool Dynamic = false;
  };

  Residual(UnitCFAs &Unit, ProgramSteps &Steps, ConditionRun &Run,
           Options Opts);

  /// Returns the initial state, or Cut if all paths are already verified.
  State initial() const { return Initial; }

  /// The product nodes of one function for one entry state.
  struct Instance {
    std::map<LocationId, std::set<State>> At;
    std::set<State> Exits;
  };
  /// Returns the instances of function I, keyed by entry state.
  const std::map<State, Instance> &instances(unsigned I) const {
    return Functions[I];
  }

  /// Returns the state after the steps of an edge, without merging it with
  /// other states.
  State after(State From, const EdgeSteps &Edge) {
    return States.after(From, Edge);
  }
  State after(State From, unsigned I, EdgeId E);
  /// Normalizes the state S at location L of function I, which was entered in
  /// Entry. Between full expressions, S is merged with other states as the
  /// reducer requires, and becomes 0 if no path from there can be cut off.
  /// Within a full expression it is unchanged.
  State at(unsigned I, State Entry, LocationId L, State S);
  /// Like at(), for the target of edge E. With Options::Dynamic, S is
  /// unchanged.
  State afterEdge(unsigned I, State Entry, EdgeId E, State S);
  /// Returns the entry state of the instance of function I that a call in state
  /// S enters. The residual state selects the original function.
  State entry(unsigned I, State S);
  /// Returns the caller's state after a call that was made in Calling and
  /// returned in Exit.
  State resume(State Calling, State Exit);
  /// Returns the exit states of function I when it is entered in Entry.
  const std::set<State> &exits(unsigned I, State Entry) const;
  /// Returns the states in which external code may run.
  const std::set<State> &outside() const { return Outside; }
  /// Returns the calls, as (function, edge), after which the state is reset to
  /// the residual state because they may call back and no variable holds the
  /// state.
  const std::set<std::pair<unsigned, EdgeId>> &callsThatResetState() const {
    return ResettingCalls;
  }
  /// Returns true if some path from the node is cut off as already verified.
  /// Entry is ignored with Options::Dynamic.
  bool isLive(unsigned I, LocationId L, State S, State Entry = 0) const {
    return !Live || Live->count({I, Opts.Dynamic ? 0 : Entry, L, S});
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

  UnitCFAs &Unit;
  ProgramSteps &Steps;
  const Options Opts;
  MergedStates States;
  Folder Folds;
  State Initial = 0;

  std::vector<std::map<State, Instance>> Functions;
  std::set<std::pair<unsigned, EdgeId>> ResettingCalls;
  std::set<State> Outside;
  /// The nodes for which isLive() holds, once they are known.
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
