//===- Reachability.h - Backward reachability of open edges -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Given a set of *open* edges, computes for each location whether an execution
// from there may reach one. Calls are summarized, so control returns to the
// matching call site. The caller of the starting function is unknown, so its
// exit is assumed to continue after any of its calls. The result
// over-approximates.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_REACHABILITY_H
#define TRANSVER_REDUCE_PRODUCE_REACHABILITY_H

#include "product/Product.h"
#include "llvm/ADT/STLFunctionalExtras.h"

namespace transver {

/// The indices of the defined functions that a CFA edge may call. If Unknown is
/// set, the edge may run external code, which may call these functions any
/// number of times.
struct Targets {
  llvm::ArrayRef<unsigned> Defined;
  bool Unknown = false;
};
Targets targetsOf(UnitCFAs &Unit, const Edge &E);

/// Returns why a call may enter or leave a function in a way that the CFAs do
/// not show, or an empty string.
std::string explainIrregularCalls(UnitCFAs &Unit);

class OpenEdgeReachability {
public:
  /// A predicate on the edges of function I.
  using EdgeTest = llvm::function_ref<bool(unsigned I, EdgeId)>;

  /// Computes from which locations an edge that satisfies \p IsOpen is
  /// reachable. Edges that satisfy \p IsDead are treated as never taken. Code
  /// that runs without being called (threads, handlers, constructors and
  /// destructors) is not considered.
  OpenEdgeReachability(UnitCFAs &Unit, EdgeTest IsOpen, EdgeTest IsDead);

  /// Returns true if one of the edges searched for (those that satisfy IsOpen)
  /// may be reached from location \p L of the function with index \p I.
  bool reachesFrom(unsigned I, LocationId L) const;
  /// Returns true if the edge \p E of the function with index \p I is one of
  /// the edges searched for, or may lead to one.
  bool reachesThrough(unsigned I, EdgeId E) const;

private:
  struct PerFunction {
    /// For each location, whether one of the edges searched for is reachable
    /// before the function returns.
    std::vector<bool> Open;
    /// For each location, whether the function's exit is reachable.
    std::vector<bool> Ends;
    /// True if one of the edges searched for is reachable after some call of
    /// the function has returned.
    bool IsOpenAfterReturn = false;
    std::vector<unsigned> Callers;
  };
  bool propagate(unsigned I);
  bool markOpenAfterReturn(unsigned I);
  bool isOpenCall(const Edge &E) const;
  bool mayReturn(const Edge &E) const;

  UnitCFAs &Unit;
  EdgeTest IsOpen, IsDead;
  std::vector<PerFunction> Functions;
};

} // namespace transver

#endif
