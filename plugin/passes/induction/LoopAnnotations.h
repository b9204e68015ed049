//===- LoopAnnotations.h - User-supplied loop annotations -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A user, a witness or another engine can suggest ranking functions and
// invariants:
//
//     list.c:9: ranking-function n - i
//     9: invariant i <= n
//     invariant i > \at(i, AnyPrev)
//
// Each becomes a term of the matching cut points and is verified like any other
// candidate. The last example is a transition invariant (Podelski and
// Rybalchenko, 2004): it relates the current state to any earlier iteration,
// whose values are saved nondeterministically in ghosts. If it rules out that
// these values repeat, the loop terminates, since their domain is finite.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_LOOPANNOTATIONS_H
#define TRANSVER_PASSES_INDUCTION_LOOPANNOTATIONS_H

#include "automaton/CExpr.h"
#include "passes/induction/Havoc.h"
#include "shared/sketch/Sketch.h"

namespace transver {

/// `[FILE:]LINE: ranking-function TEXT` or `[FILE:]LINE: invariant TEXT`.
struct Candidate {
  llvm::StringRef File, Line;
  bool IsRanking;
  llvm::StringRef Text;

  bool appliesAt(llvm::StringRef InFile, unsigned AtLine) const;
};
llvm::Expected<Candidate> parseCandidate(llvm::StringRef Written);
llvm::Expected<std::unique_ptr<CExpr>>
parseCandidateExpression(llvm::StringRef Text);
constexpr char NoPlaceForCandidate[] =
    "no loop or recursive function starts at that location";

/// Parses the invariant or ranking function \p Written and adds it to each
/// matching loop head or recursive function in \p Places. \p Regions has, for
/// each element of \p Places, the loop or function body that it belongs to, or
/// null. Returns an error if the candidate is malformed or applies nowhere.
llvm::Error addCandidate(llvm::StringRef Written,
                         llvm::ArrayRef<const Region *> Regions,
                         llvm::MutableArrayRef<CutPoint> Places,
                         LoopModSet &Known, SketchEmitter &Emitter,
                         const clang::ASTContext &Context);

} // namespace transver

#endif
