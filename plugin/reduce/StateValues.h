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
#include <map>

namespace transver {

/// What the edges of the program do to the state variable.
struct StateValues {
  unsigned Initial; ///< The value at program start.
  /// For each function and each of its edges that has steps, maps the values
  /// before the edge to those after it, or to Residual::Cut.
  std::vector<std::map<EdgeId, std::map<unsigned, unsigned>>> Moves;
};

/// Computes the values for the product in \p R, which must have been built for
/// ReducerKind::Ghost.
StateValues assignStateValues(Reduction &R);

} // namespace transver

#endif
