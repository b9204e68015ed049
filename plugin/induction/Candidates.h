//===- Candidates.h - What somebody says of a loop --------------*- C++ -*-===//
//
// A user, a witness or another engine may know what falls or holds:
//
//     list.c:9: ranking-function n - i
//     9: invariant i <= n
//     holds i > \at(i, AnyPrev)
//
// Each becomes a term of the places that it names, and is asserted like any guess.
// The last is a transition invariant (Podelski and Rybalchenko, 2004): it compares
// with any earlier round, whose values are in copies that may be saved in each. If
// it excludes that they recur, the loop ends: they have finitely many values.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_CANDIDATES_H
#define TRANSVER_INDUCTION_CANDIDATES_H

#include "induction/Havoc.h"
#include "sketch/Sketch.h"

namespace transver {

/// Adds Candidate to those of Places that it is meant for; Regions has theirs, or
/// null. An error says why there is none.
llvm::Error addCandidate(llvm::StringRef Candidate,
                         llvm::ArrayRef<const Region *> Regions,
                         llvm::MutableArrayRef<CutPoint> Places, Changes &Known,
                         Speech &Says, const clang::ASTContext &Context);

} // namespace transver

#endif
