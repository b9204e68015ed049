//===- Outline.h - Differences between program versions ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Implements the analysis for difference verification (Beyer, Jakobs and
// Lemberger, SEFM 2020): if an earlier version is correct, the executions that
// the new version shares with it need not be verified. The two CFAs of each
// function are traversed in lockstep. An edge of the new version *differs* if
// the corresponding old location has no equivalent edge.
//
// Edges are compared by fingerprints of their AST, so formatting, comments and
// macros do not matter. A fingerprint includes everything that the operation
// depends on: the layout of its types, the initial values of static variables
// and of the objects they point to, and the variables in scope. It excludes the
// bodies of callees, which are compared separately.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_OUTLINE_H
#define TRANSVER_REDUCE_PRODUCE_OUTLINE_H

#include "product/Product.h"
#include "llvm/ADT/Hashing.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// The CFAs of a translation unit, reduced to their graph structure and a hash
/// (fingerprint) of each edge's operation. An Outline remains valid after the
/// AST is destroyed. Hashes are comparable only within one process.
struct Outline {
  struct Arc {
    llvm::hash_code Hash;
    LocationId To;
    EdgeId Id;
  };
  struct Function {
    LocationId Entry = 0;
    /// The outgoing edges of each location. The target of each edge is advanced
    /// past any no-op edges that follow it.
    std::vector<llvm::SmallVector<Arc, 2>> Out;
  };
  llvm::StringMap<Function> Functions;
  /// If not empty, explains why the program may execute code that has no CFA
  /// edge.
  std::string IncompleteReason;
};

/// Computes the hashed CFAs of \p Unit. Must be called before any CFA of
/// \p Unit is built, because it configures the CFA builder to create additional
/// edges.
Outline outlineOf(UnitCFAs &Unit);

/// Returns the edges of the function \p Name in the program version \p New at
/// which an execution may first diverge from all executions of the version
/// \p Old.
std::vector<EdgeId> differingEdges(const Outline &Old, const Outline &New,
                                   llvm::StringRef Name);

} // namespace transver

#endif
