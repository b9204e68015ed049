//===- Recursion.h - Inductive summaries of recursive calls -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A function that frees a tree has the same precondition at every node:
// `drop(t)` requires an allocation at t and, on disjoint memory, the
// precondition of `drop(t->left)`. This is an inductive predicate as in
// separation logic, and the proof is by induction too. The recursive call is
// not inlined. Instead it checks an uninterpreted flag that stands for the
// callee's precondition, and may free everything reachable from its arguments.
// This is sound if
//
//   - the memory reachable from the arguments is unmodified, because
//     preconditions describe the state at function entry;
//   - the callee is proved in the same way;
//   - the callee depends only on memory reachable from its arguments; and
//   - there is a base case, without which the precondition is unsatisfiable.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_EXEC_RECURSION_H
#define TRANSVER_ENGINES_PRECOND_EXEC_RECURSION_H

#include "engines/precond/exec/SymbolicExecutor.h"

namespace transver::precond {

/// Replaces a call of the recursive function \p F with a check of its
/// precondition. Returns false if F is not recursive or the arguments do not
/// allow a summary.
bool summarizeRecursiveCall(SymbolicExecutor &M, const llvm::Function &F,
                            llvm::ArrayRef<SymValue> Arguments);

/// Returns true if the executed function modifies memory visible to its
/// callers, not counting summarized recursive calls.
bool changesMemory(const SymbolicExecutor &M);
/// Returns true if the executed function itself frees memory of its callers.
/// With \p OnlyArguments, the objects that members point to do not count.
bool freesInput(const SymbolicExecutor &M, bool OnlyArguments);
/// Returns the reason why recursive calls of the function that \p M executed
/// cannot be replaced with a check of its precondition, even if the function is
/// proved. Returns an empty string if they can be replaced.
llvm::StringRef getReasonNotToSummarize(const SymbolicExecutor &M);

} // namespace transver::precond

#endif
