//===- Dataflow.h - Forward dataflow analysis over a CFA --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A worklist solver for forward, intraprocedural dataflow problems (Kildall,
// 1973), with optional widening and narrowing (Cousot and Cousot, 1977). It
// computes one abstract state per location of a control-flow automaton. The
// state over-approximates all executions that reach the location, provided
// that the analysis's own operations over-approximate.
//
// An analysis is a class with these public members:
//
//   using State = ...;
//     An element of a join-semilattice; copyable. The solver represents bottom
//     (an unreachable location) itself, as std::nullopt.
//
//   bool transfer(const Edge &E, State &S);
//     Applies the operation of E to S. Returns false if no execution in S can
//     take E.
//
//   bool join(State &Into, const State &From);
//     Replaces Into by an upper bound of both. Returns true if Into changed.
//
//   void print(llvm::raw_ostream &OS, const State &S) const;
//     Prints S on one line, without a newline.
//
// Two more members are optional:
//
//   bool widen(State &Into, const State &From, const MergePoint &At);
//     Required if the lattice has infinite (or very long) ascending chains. If
//     it exists, solve() calls it instead of join(). It must return an upper
//     bound like join(), and must change the state of each location only a
//     finite number of times.
//
//   void narrow(State &Into, const State &From);
//     Required by dataflow::narrow(). From is another sound state for the same
//     location; Into may adopt the parts of it that are more precise.
//
// Unlike in Clang's FlowSensitive framework and in IKOS, the lattice operations
// are members of the analysis and not of the state, because they need
// per-function data such as variable types and widening thresholds.
//
// To add an analysis, write such a class, call solve(), and add a row to the
// table in plugin/frontend/Dump.cpp so that `dump-analysis=NAME` prints its
// states. test/unit/plugin/DataflowTest.cpp has small examples.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_DATAFLOW_DATAFLOW_H
#define TRANSVER_ANALYSIS_DATAFLOW_DATAFLOW_H

#include "cfa/CFA.h"
#include "llvm/ADT/STLExtras.h"
#include <cassert>
#include <optional>
#include <type_traits>

namespace transver::dataflow {

/// The result of a dataflow analysis: the abstract state at each location,
/// indexed by LocationId. It is std::nullopt for an unreachable location.
template <typename State> using Solution = std::vector<std::optional<State>>;

/// The location at which widen() merges two states.
struct MergePoint {
  LocationId Id;
  bool IsLoopHead;
  /// The number of merges at this location so far, including this one.
  unsigned Visits;
};

/// The locations whose state has changed since they were last processed.
class Worklist {
public:
  explicit Worklist(size_t NumLocations) : Pending(NumLocations) {}

  void push(LocationId L);
  /// Removes and returns the lowest location, if there is one. Locations are
  /// numbered in source order, so a loop stabilizes before the code after it is
  /// analyzed, which suits analyses that widen.
  std::optional<LocationId> pop();

private:
  llvm::BitVector Pending;
  LocationId Cursor = 0; ///< No lower location is pending.
};

namespace detail {
template <typename Analysis, typename = void> constexpr bool HasWiden = false;
template <typename Analysis>
constexpr bool HasWiden<Analysis, std::void_t<decltype(&Analysis::widen)>> =
    true;

void printSolution(llvm::raw_ostream &OS, const CFA &C,
                   llvm::function_ref<void(LocationId)> PrintState);
} // namespace detail

/// Computes a fixpoint of \p A over \p C, starting from the state \p Entry at
/// the entry location.
template <typename Analysis>
Solution<typename Analysis::State> solve(const CFA &C, Analysis &A,
                                         typename Analysis::State Entry) {
  using State = typename Analysis::State;
  Solution<State> States(C.Locations.size());
  std::vector<unsigned> Visits(C.Locations.size());
  Worklist Work(C.Locations.size());
  States[C.Entry] = std::move(Entry);
  Work.push(C.Entry);
  while (const std::optional<LocationId> L = Work.pop())
    for (EdgeId Id : C.Locations[*L].Out) {
      const Edge &E = C.Edges[Id];
      State S = *States[*L];
      if (!A.transfer(E, S))
        continue;
      std::optional<State> &Target = States[E.To];
      bool Changed = true;
      if (!Target)
        Target = std::move(S);
      else if constexpr (detail::HasWiden<Analysis>)
        Changed = A.widen(*Target, S,
                          {E.To, C.Locations[E.To].IsLoopHead, ++Visits[E.To]});
      else
        Changed = A.join(*Target, S);
      if (Changed)
        Work.push(E.To);
    }
  return States;
}

/// Recovers precision that widening lost: recomputes each state of the fixpoint
/// \p States from its predecessors, \p Passes times. No location becomes
/// unreachable.
template <typename Analysis>
void narrow(const CFA &C, Analysis &A,
            Solution<typename Analysis::State> &States, unsigned Passes) {
  using State = typename Analysis::State;
  assert(States.size() == C.Locations.size() && "solution of another CFA");
  while (Passes--)
    for (LocationId L = 0; L < States.size(); ++L) {
      if (!States[L])
        continue;
      std::optional<State> Incoming;
      for (EdgeId Id : C.Locations[L].In) {
        const Edge &E = C.Edges[Id];
        std::optional<State> S = States[E.From];
        if (!S || !A.transfer(E, *S))
          continue;
        if (Incoming)
          A.join(*S, *Incoming);
        Incoming = std::move(S);
      }
      if (Incoming)
        A.narrow(*States[L], *Incoming);
    }
}

/// Prints each location of \p C with its state and its outgoing edges.
template <typename Analysis>
void print(llvm::raw_ostream &OS, const CFA &C, const Analysis &A,
           const Solution<typename Analysis::State> &States) {
  assert(States.size() == C.Locations.size() && "solution of another CFA");
  detail::printSolution(OS, C, [&](LocationId L) {
    if (States[L])
      A.print(OS, *States[L]);
    else
      OS << "unreachable";
  });
}

/// Returns true if `dump-analysis` shows \p F: it is defined neither in a
/// system header nor in a library model.
bool shouldPrint(const clang::FunctionDecl &F);

} // namespace transver::dataflow

#endif
