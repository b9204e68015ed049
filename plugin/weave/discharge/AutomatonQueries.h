//===- AutomatonQueries.h - What an automaton can detect --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Static queries that relate an automaton to the program. They recognize
// automata that a static analysis can replace, and operations that an automaton
// cannot observe.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_AUTOMATONQUERIES_H
#define TRANSVER_WEAVE_DISCHARGE_AUTOMATONQUERIES_H

#include "automaton/Automaton.h"
#include "support/Fits.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/SetVector.h"
#include <memory>
#include <string>

namespace transver {

/// Returns true if \p A reacts to the end of the program.
bool matchesExit(const Automaton &A);

/// Like matchesExit(), but a state `AT EXIT` counts too.
bool reactsAtEnd(const Automaton &A);

/// Returns true if the static race analysis decides the property of \p A.
bool onlyChecksRaces(const Automaton *A);

/// Returns true if automaton \p A checks only for memory leaks, that is, all
/// its assertions have the form `!LOST(set)`.
bool onlyChecksLeaks(const Automaton &A);

/// Returns true if the program calls none of the allocation functions whose
/// results \p A tracks, so that nothing can leak.
bool neverAddsBlocks(const Automaton &A, clang::ASTContext &Context,
                     const KnownValues &Known);

/// Returns a copy of \p A with its name and property but no transitions.
std::unique_ptr<Automaton> cloneWithoutTransitions(const Automaton &A);

/// Returns true if \p A matches memory accesses.
bool matchesAccesses(const Automaton &A);

/// Returns a soundness caveat if the unit accesses memory in a way that has no
/// CFA edge, such as an atomic builtin or `va_arg`. Otherwise returns an empty
/// string.
std::string findUnobservedAccess(clang::ASTContext &Context);

/// Returns the uses of `va_arg` outside library models.
llvm::SetVector<const clang::VAArgExpr *>
collectVAArgs(clang::ASTContext &Context);

/// Returns true if the user should be warned when no pattern of automaton \p A
/// matches any operation of the program. Patterns for functions that end the
/// program, such as `abort`, are not expected to match.
bool expectsOperations(const Automaton &A);

/// Returns true if \p A matches accesses to shared memory and the unit uses an
/// atomic builtin, which has no CFA edge.
bool missesAtomics(const Automaton &A, clang::ASTContext &Context);

/// Returns true if \p A matches integer operations and the unit has operations
/// on complex integers, which no pattern matches.
bool missesComplex(const Automaton &A, clang::ASTContext &Context);

} // namespace transver

#endif
