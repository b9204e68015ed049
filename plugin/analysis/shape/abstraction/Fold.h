//===- Fold.h - From nodes back to patterns ---------------------*- C++ -*-===//
//
// A loop that takes one more node apart in each round never comes to a state that it has
// had. So at its head whatever no pointer singles out is described by a pattern again:
// records that link to their own type become chains, chains that follow each other become
// one, elements of rows become runs, and runs that are alike become one.
//
// Each step only forgets. Which steps are taken is a matter of taste, and decides how
// much is proved.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_FOLD_H
#define TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_FOLD_H

#include "analysis/shape/domain/ShapeContext.h"

namespace transver::shape {

/// S is tidy, and stays so. For: variables of the innermost function, by their slots, that
/// are about to be used; what they point to stays as it is. With null all is folded.
void fold(State &S, Program &P, const llvm::BitVector *For);

/// Makes one run of those from Begin up to End; false if they have no pattern. Nodes
/// that it stands for are gone.
bool foldRuns(State &S, Program &P, NodeId Row, size_t Begin, size_t End);

} // namespace transver::shape

#endif
