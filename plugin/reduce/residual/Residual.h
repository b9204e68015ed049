//===- Residual.h - Program times condition ---------------------*- C++ -*-===//
//
// The product of a program and a condition (Reducers, Algorithm 1), without
// what is covered. The condition is determinised: its states here are sets of
// the condition's states, the empty set is the residual state, and a set with
// an accepting member is a cut. Calls are not inlined: a function is analysed
// once for each state in which it is entered, and callers get the states in
// which it returns.
//
// A folding reducer (the follow-up paper FRed) unites states at some places. A
// node's state is therefore a set of determinised states; a step is cut only if
// it is for each of them. The residual state is never cut, so it absorbs the
// sets that it is in.
//
// From nodes behind which nothing is cut any more the state does not matter;
// they are those of the residual state, which keeps the residual program small.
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

/// The condition, determinised, as it runs over the steps of a program.
class ConditionRun {
public:
  using Id = unsigned;
  static constexpr Id Residual = 0;
  static constexpr Id Cut = ~0u;

  ConditionRun(const Condition &C, ProgramSteps &Steps);

  Id initial() const { return Initial; }
  /// The state behind the steps of one edge. If they are several, a path is in
  /// one of them, and nobody knows in which.
  void after(Id From, const EdgeSteps &Edge, llvm::SmallVectorImpl<Id> &Into);
  unsigned size() const { return Sets.size(); }
  /// The names of the condition's states in a state.
  std::string describe(Id State) const;
  const Condition &condition() const { return C; }

  /// Which transitions matched an edge of the program, and the first step that
  /// a state had not listed.
  llvm::DenseSet<const ConditionTransition *> Used;
  std::map<unsigned, const EdgeSteps *> Unlisted; ///< by state
  bool TooMany = false; ///< the sets outgrew all bounds; the rest is residual

private:
  /// One member: a state of the condition with CPAchecker's counter. Matched:
  /// every step to here was listed. Call: of a contracted condition, whether a
  /// function that pointers may hold is being called.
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
  /// Adds what becomes of M to Into; true if it is covered.
  bool step(const Member &M, const Step &S, const EdgeSteps &In, Set &Into);
  Id after(Id From, const EdgeSteps &Edge);

  // Follow.cpp: the same for a contracted condition, whose sets have one member.
  static constexpr Id None = ~0u - 1; ///< no transition speaks of the step
  void follow(Id From, const EdgeSteps &Edge, llvm::SmallVectorImpl<Id> &Into);
  void move(const Member &M, const Step &S, const EdgeSteps &In,
            llvm::SmallVectorImpl<Id> &Into);
  Id take(const ConditionTransition &T, Member M);
  Id choose(const Member &M,
            llvm::function_ref<bool(const ConditionTransition &)> Is,
            llvm::function_ref<bool(const ConditionTransition &)> Other);
  Id branch(const Member &M, const Step &S);
  void range(const Member &M, const Step &S, llvm::SmallVectorImpl<Id> &Into);
  Id pointerHolds(Member M, const clang::FunctionDecl *Callee);
  bool passes(const Member &M, const Mirror::Around *In) const;
  Id Moving = Residual; ///< the state that is being left

  const Condition &C;
  ProgramSteps &Steps;
  std::vector<Set> Sets;
  std::map<Set, Id> Index;
  Id Initial = Residual;
};

/// Which states are united.
enum class Fold {
  None,
  Location,    ///< all of one location
  Loops,       ///< all of one loop head
  Bound,       ///< of one loop head all from the k-th on
  Context,     ///< of one loop head, those that were in the loop since it was
               ///< entered in the same state
  ExceptLoops, ///< all of one location that lies in no loop
};

/// The states of the residual program, by their numbers: sets of the condition's
/// determinised states. 0 is the residual state.
class UnitedStates {
public:
  using State = unsigned;
  static constexpr State Cut = ~0u;
  using Members = std::vector<ConditionRun::Id>; ///< sorted
  /// Of Fold::Context: in which state each loop around was entered.
  using Context = std::vector<std::pair<LocationId, State>>;

  explicit UnitedStates(ConditionRun &Run);

  State intern(Members M, Context Around = {});
  const Members &members(State S) const { return Sets[S].first; }
  const Context &context(State S) const { return Sets[S].second; }
  /// The state behind the steps of an edge.
  State after(State From, const EdgeSteps &Edge);
  std::string describe(State S) const;

private:
  ConditionRun &Run;
  std::vector<std::pair<Members, Context>> Sets;
  std::map<std::pair<Members, Context>, State> Index;
};

/// Unites the states that come to the same place, as far as a Fold says so.
class Folder {
public:
  using State = UnitedStates::State;

  Folder(UnitCFAs &Unit, UnitedStates &States, Fold Folding, unsigned Bound);

  /// S united with what came before to location L of function I, entered in Entry.
  State folded(unsigned I, State Entry, LocationId L, State S);
  /// Ends an exploration; whether a union has grown in it, so that another is needed.
  bool hasGrown();

private:
  /// Of each place where states are united: those that stay apart, and the
  /// union of the others (0 if there is none yet).
  struct Union {
    std::vector<State> Apart;
    State United = 0;
    unsigned Growths = 0;
    /// Of the union, and of what is to join it before the next exploration.
    std::set<ConditionRun::Id> Members;
  };
  void complete(Union &U);
  bool isFolded(unsigned I, LocationId L) const;

  UnitCFAs &Unit;
  UnitedStates &States;
  const Fold Folding;
  const unsigned Bound;
  std::map<std::tuple<unsigned, State, LocationId>, Union> Unions;
  bool Grown = false;
  /// By function: the loops, by their heads, with their locations.
  std::vector<std::vector<std::pair<LocationId, llvm::BitVector>>> LoopsOf;
};

/// The functions that a call can enter, and whether it can come back in the
/// same state without having entered one, and whether code outside the unit
/// may call back.
struct CallWays {
  llvm::ArrayRef<unsigned> Defined;
  bool PassesThrough = false, CallsBack = false;
};
CallWays waysOf(UnitCFAs &Unit, const clang::CallExpr *Call);
/// Whether other code goes on where function I returns.
bool leavesToOutside(UnitCFAs &Unit, unsigned I);

/// The residual program as a graph. Its states are numbers; 0 is the residual
/// state.
class Residual {
public:
  using State = UnitedStates::State;
  static constexpr State Cut = UnitedStates::Cut;

  struct Options {
    Fold Folding = Fold::None;
    unsigned Bound = 2;
    /// The state is kept while the program runs, so what code outside the unit
    /// calls is known; else that is in the residual state.
    bool Dynamic = false;
  };

  Residual(UnitCFAs &Unit, ProgramSteps &Steps, ConditionRun &Run,
           Options Opts);

  /// Cut if everything is covered.
  State initial() const { return Initial; }

  /// One function entered in one state.
  struct Instance {
    std::map<LocationId, std::set<State>> At;
    std::set<State> Exits;
  };
  /// Of function I, by the state at the entry.
  const std::map<State, Instance> &instances(unsigned I) const {
    return Functions[I];
  }

  /// The state behind the steps of an edge, before it is folded.
  State after(State From, const EdgeSteps &Edge) {
    return States.after(From, Edge);
  }
  State after(State From, unsigned I, EdgeId E);
  /// What a state is at location L of function I that was entered in Entry. At
  /// a place between two evaluations it is united with others, and residual if
  /// nothing is cut from there on; within an evaluation nothing happens to it.
  State at(unsigned I, State Entry, LocationId L, State S);
  /// The same behind an edge, by which control left with S. A state that is a
  /// variable stays what it is.
  State behind(unsigned I, State Entry, EdgeId E, State S);
  /// The state in which function I runs if it is entered in S; residual for the
  /// original function.
  State entry(unsigned I, State S);
  /// A caller's state behind a call that was made in Calling and came back in
  /// Exit.
  State resume(State Calling, State Exit);
  /// The states in which function I returns that was entered in Entry.
  const std::set<State> &exits(unsigned I, State Entry) const;
  /// The states that the program's other code may run in.
  const std::set<State> &outside() const { return Outside; }
  /// The calls, by function and edge, behind which the state is residual because
  /// they may call back, and no variable keeps it.
  const std::set<std::pair<unsigned, EdgeId>> &callsThatForget() const {
    return Forgetting;
  }
  /// Whether something is cut behind a place. Entry does not matter if the state is
  /// kept while the program runs.
  bool isLive(unsigned I, LocationId L, State S, State Entry = 0) const {
    return !Live || Live->count({I, Opts.Dynamic ? 0 : Entry, L, S});
  }

  std::string describe(State S) const { return States.describe(S); }

  struct Size {
    unsigned Locations = 0, Edges = 0, Cuts = 0;
  };
  Size size() const { return Measured; }

  /// Calls Visit with each node and edge, for pictures.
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
  UnitedStates States;
  Folder Folds;
  State Initial = 0;

  std::vector<std::map<State, Instance>> Functions;
  std::set<std::pair<unsigned, EdgeId>> Forgetting;
  std::set<State> Outside;
  /// From these something is cut; nothing as long as that is not known.
  std::optional<std::set<Node>> Live;
  Size Measured;
  std::vector<llvm::BitVector> IsPlace; ///< by function and location
};

/// How many locations of the program are reached in some state.
unsigned distinctLocations(UnitCFAs &Unit, const Residual &Product);
/// The size of the program alone, as far as it can be reached.
Residual::Size programSize(UnitCFAs &Unit);

} // namespace transver

#endif
