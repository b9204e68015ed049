//===- Rewrite.h - Printing a slice -----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The slice is the program with parts deleted, so it keeps its names, structure
// and line numbers. An irrelevant argument, initializer or return value becomes
// zero. Declarations stay until removeUnusedDeclarations() sees the result.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_SLICE_REWRITE_H
#define TRANSVER_PASSES_SLICE_REWRITE_H

#include "passes/lower/Pass.h"
#include "passes/slice/Relevance.h"

namespace transver::slice {

/// Edits the reachable functions so that only \p Slice remains.
void rewriteAsSlice(LoweredUnit &Unit, Program &P, const Relevance &Slice);

/// Edits the whole program so that it can run on the inputs of the exact slice
/// \p Slice. The calls that the slice lacks tell the runtime library to supply
/// zeros. The runtime's log is then a counterexample for the original program.
void rewriteAsGuide(LoweredUnit &Unit, Program &P, const Relevance &Slice);

/// Deletes the top-level declarations that \p Roots do not need, and unused
/// local variables (Prune.cpp). Returns the remaining top-level declarations.
std::vector<clang::Decl *>
removeUnusedDeclarations(LoweredUnit &Unit,
                         llvm::ArrayRef<clang::Decl *> Roots);

} // namespace transver::slice

#endif
