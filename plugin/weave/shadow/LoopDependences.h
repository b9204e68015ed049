//===- LoopDependences.h - Data and control flow in a loop ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Builds a flow-insensitive dependence graph (Ferrante, Ottenstein and Warren,
// 1987) of a loop with its callees inlined. A node is a value that may or may
// not be needed: what an assignment stores, or the condition of an `if`. The node
// Decides is always needed. It depends on all jumps and inner loops, on most
// library calls, and on the addresses and operands that can make an operation
// undefined.
//
// The graph over-approximates: the operands of any other kind of expression
// decide, too. Dependences through memory are left to LoopSlice.h. Indirect
// calls, recursion, variable-length arrays and vectors are not supported.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_SHADOW_LOOPDEPENDENCES_H
#define TRANSVER_WEAVE_SHADOW_LOOPDEPENDENCES_H

#include "weave/shadow/LoopCycles.h"
#include "weave/shadow/ObjectPath.h"

namespace transver {

/// A read or write in the loop or in one of its callees.
struct LoopAccess {
  ObjectPath Object;
  /// The node that receives the value of a read, or that a write stores.
  unsigned Value;
  /// The node that determines whether the access executes.
  unsigned Control;
  unsigned Function;
  /// The lvalue, or the call of a library function. Null for an initialization.
  const clang::Expr *Where;
  /// The assignment or call in the loop's own function that causes the access.
  const clang::Expr *Cause;
  std::optional<LibraryAccess> ByLibrary;
};

struct LoopDependences {
  /// Nodes that are always and never needed, and that of variadic arguments.
  enum : unsigned { Decides, Unused, Variadic };
  /// For each node, those that are needed if it is.
  std::vector<llvm::SmallVector<unsigned, 2>> Needs{Variadic + 1};
  std::vector<LoopAccess> Reads, Writes;
};

/// Returns the graph of \p Loop, unless that is unsupported or too large.
std::optional<LoopDependences> findDependences(const LoopCycles &Loop,
                                               const UnitEffects &Effects,
                                               bool UsesErrno);

} // namespace transver

#endif
