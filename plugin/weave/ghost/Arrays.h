//===- Arrays.h - Arrays that are reached through pointers ------*- C++ -*-===//
//
// A verifier that knows no objects cannot be asked whether `p[i]` is inside of the array
// that p leads to. So where a set of blocks stands for the program's memory (`NATIVE
// "monitor heap"`), the first few arrays that become pointers note where they are, and
// WITHIN looks at them, too.
//
// Unlike blocks, variables lie next to each other: the end of one is the beginning of
// another, and who counts from 1 has a pointer into the neighbour. So an access is wrong
// only if it leaves the array that its pointer is plainly in, and arrives in no other.
// That finds violations and proves nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_ARRAYS_H
#define TRANSVER_WEAVE_GHOST_ARRAYS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

class Arrays {
public:
  Arrays(UnitWeave &Unit, UnitCFAs &CFAs);

  bool empty() const { return Slots.empty(); }
  /// Whether function I has something to note.
  bool concerns(unsigned I) const { return !OfFunction[I].empty(); }
  /// Notes the arrays of function I: edits, and sites.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// The name of a function that asks what Within asks of blocks of the arrays, too.
  Code beside(const Code &Within);

private:
  void find(const clang::Stmt *S, unsigned I, const clang::FunctionDecl &F);
  /// Defines the variables of the slots, and gives their common beginning.
  const std::string &stem();

  UnitWeave &Unit;
  /// A canonical variable, or a call of alloca().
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
