//===- Outline.h - What two versions of a program share ---------*- C++ -*-===//
//
// Difference verification (Beyer, Jakobs, Lemberger, SEFM 2020): if an earlier
// version is right, a run of the new one that is also a run of the old one need
// not be looked at. The two automata of each function are walked side by side,
// and an edge of the new one *differs* if the old one has no edge like it there.
//
// Edges are alike if they do the same, not if they read the same. Their prints
// are made of the syntax tree, so layout, comments and macros play no part. What
// an operation depends on does: the layout of its types, the first values of
// lasting variables and of all that these point to, the variables that are alive.
// The body of a callee is no part of a call; it is compared by itself.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_OUTLINE_H
#define TRANSVER_REDUCE_PRODUCE_OUTLINE_H

#include "product/Product.h"
#include "llvm/ADT/Hashing.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// The automata of a unit with a print for each edge; it outlives the syntax
/// tree. Prints can be compared within one process only.
struct Outline {
  struct Arc {
    llvm::hash_code Print;
    LocationId To;
    EdgeId Id;
  };
  struct Function {
    LocationId Entry = 0;
    /// By location. What only blank edges lead to is left at once.
    std::vector<llvm::SmallVector<Arc, 2>> Out;
  };
  llvm::StringMap<Function> Functions;
  /// Not empty: what lets code run that no edge leads to.
  std::string Unseen;
};

/// Gives the automata of Unit, of which none is built yet, an edge for all that
/// can differ.
Outline outlineOf(UnitCFAs &Unit);

/// The edges of the function Name of New at which a run leaves those of Old.
std::vector<EdgeId> differingEdges(const Outline &Old, const Outline &New,
                                   llvm::StringRef Name);

} // namespace transver

#endif
