//===- Arrays.h - Bounds of arrays accessed via pointers --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A verifier without a notion of objects cannot check whether `p[i]` stays
// inside the array that `p` points to. If a block set models the program's
// memory (`NATIVE "monitor heap"`), the first few arrays that decay to pointers
// therefore record their address and size in ghosts, and WITHIN checks them in
// addition to heap blocks.
//
// Unlike heap blocks, variables are adjacent: the end of one is the start of
// the next, and code that indexes from 1 holds a pointer into the neighbor. An
// access is reported only if its base pointer is unambiguously in a tracked
// array and the accessed bytes are in none. This finds violations but cannot
// prove their absence.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_ARRAYS_H
#define TRANSVER_WEAVE_GHOST_ARRAYS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Selects the arrays whose bounds are checked on accesses through pointers,
/// and generates the ghost variables that record their addresses and sizes.
class Arrays {
public:
  Arrays(UnitWeave &Unit, UnitCFAs &CFAs);

  bool empty() const { return Slots.empty(); }
  /// Returns true if function \p I uses a tracked array.
  bool concerns(unsigned I) const { return !OfFunction[I].empty(); }
  /// Instruments the function with index \p I, whose CFA is \p C, so that it
  /// records the address and size of each tracked array that it uses. Adds
  /// token edits and entries of \p Sites for this.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Defines a C function that checks an access against the bounds of the
  /// tracked arrays and then calls \p Within, the function that checks it
  /// against heap blocks. Returns the name of the new function.
  Code extendWithin(const Code &Within);

private:
  void find(const clang::Stmt *S, unsigned I, const clang::FunctionDecl &F);
  /// Defines the ghost variables of all tracked arrays on first use, and
  /// returns their name prefix.
  const std::string &stem();

  UnitWeave &Unit;
  /// A tracked array: either a variable, identified by its canonical
  /// declaration, or the result of a call of alloca().
  struct Slot {
    const clang::VarDecl *V;
    const clang::CallExpr *Call;
    bool operator==(const Slot &Other) const {
      return V == Other.V && Call == Other.Call;
    }
  };
  std::vector<Slot> Slots;
  std::vector<llvm::SmallVector<unsigned, 2>> OfFunction;
  std::string Stem;
};

} // namespace transver

#endif
