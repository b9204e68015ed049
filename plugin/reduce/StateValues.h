//===- StateValues.h - Encoding states as variable values -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The ghost reducer keeps the condition's state in a variable. The variable
// only has to distinguish the states that reach the same location, so the value
// for a state may vary between locations. A transition between states with the
// same value needs no assignment. A condition that describes a single path
// therefore needs assignments only where other paths leave or join it.
//
// Values are assigned as in register coalescing. Product nodes (location,
// state) must share a value if they are connected by an edge without steps, by
// a call, or by a return. The remaining edges are then coalesced greedily,
// unless that would give two states at one location the same value. States from
// which no cut is reachable need not be distinguished from each other.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_STATEVALUES_H
#define TRANSVER_REDUCE_STATEVALUES_H

#include "reduce/Reduce.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

class StateValues {
public:
  using State = Residual::State;

  /// Computes the values for the product in \p R, which must have been built
  /// with Residual::Options::Dynamic and without merging states.
  explicit StateValues(Reduction &R);

  /// Returns the value of the state variable that represents the automaton
  /// state \p S at location \p L of the function with index \p I.
  unsigned at(unsigned I, LocationId L, State S) const {
    return value({Place::Location, I, L}, S);
  }
  /// Returns the value of the state variable that represents the automaton
  /// state \p S during the call at edge \p E of the function with index \p I.
  unsigned during(unsigned I, EdgeId E, State S) const {
    return value({Place::Call, I, E}, S);
  }
  /// Returns the value of the state variable at program start.
  unsigned initial() const { return Initial; }

private:
  /// A program point at which the state variable has a value.
  struct Place {
    enum Kind { Location, Call, Outside } K;
    unsigned Function, Id;
    bool operator<(const Place &O) const {
      return std::tie(K, Function, Id) < std::tie(O.K, O.Function, O.Id);
    }
  };
  unsigned node(const Place &P, State S, bool IsLive = true);
  unsigned value(const Place &P, State S) const;
  unsigned find(unsigned Node);
  void unite(unsigned A, unsigned B);
  bool conflict(unsigned A, unsigned B);
  void connect(Reduction &R);
  void coalesce();
  unsigned coalesce(llvm::ArrayRef<unsigned> Order);
  void number();

  std::map<Place, unsigned> Places;
  /// The index of the node for each pair of program point and state.
  std::map<std::pair<unsigned, State>, unsigned> Nodes;
  std::vector<unsigned> PlaceOf; ///< The program point of each node.
  /// Union-find forest of the nodes that share a value.
  std::vector<unsigned> Parent;
  /// The program points at which an equivalence class has nodes. Stored at the
  /// representative of the class.
  struct Extent {
    /// All has the program points of all nodes in the class. Live omits the
    /// nodes from which the condition automaton cannot accept any path, since
    /// the value of the state variable does not matter at those nodes.
    llvm::DenseSet<unsigned> All, Live;
  };
  std::vector<Extent> In;
  /// For each CFA edge that the condition automaton observes, the pairs of
  /// product nodes before and after the edge. If the path is cut off on the
  /// edge, both nodes of the pair are the same.
  std::vector<std::vector<std::pair<unsigned, unsigned>>> Moves;
  std::vector<unsigned> Values; ///< The value assigned to each node.
  unsigned Start = 0, Initial = 0;
};

} // namespace transver

#endif
