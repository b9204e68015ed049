//===- AutomatonQueries.h - What an automaton can detect --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Static queries that relate an automaton to the program. They find vacuous
// properties: a pattern with a misspelled function name matches nothing, so the
// program would be proved correct trivially. They also recognize automata that
// a static analysis can replace, and operations that an automaton cannot
// observe.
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

/// Explains why automaton \p A can never report a violation in this program, if
/// the cause is a pattern that names an undeclared function. The result is a
/// message such as "there is no function 'lokc'; did you mean 'lock'?". Returns
/// an empty string if \p A can reach an error, or if it cannot for a reason
/// that is independent of the program.
std::string explainVacuity(const Automaton &A,
                           const clang::ASTContext &Context);

/// Like explainVacuity(), for a unit that need not declare every function of the
/// program. Returns a message only if a pattern names an undeclared function, and
/// the unit uses one with nearly that name which is not in \p Observed.
std::string findMisspelledCallee(const Automaton &A,
                                 const clang::ASTContext &Context,
                                 const llvm::StringSet<> &Observed);

/// Returns true if automaton \p A checks only for memory leaks, that is, all
/// its assertions have the form `!LOST(set)`.
bool onlyChecksLeaks(const Automaton &A);

/// Returns true if automaton \p A checks only that valid pointers are passed to
/// deallocation and reallocation functions. To qualify, \p A must insert the
/// results of all allocation functions into its set of live blocks, and remove
/// only blocks that are freed.
bool onlyChecksFrees(const Automaton &A);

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
