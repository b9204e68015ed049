//===- Inviolable.h - Automata that speak of nothing here -------*- C++ -*-===//
//
// A misspelled function in a pattern matches nothing, and a program that cannot
// violate an automaton is proved right at once. So it is asked beforehand
// whether an error can be reached in the automaton at all, by the transitions
// that name what the program has.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_INVIOLABLE_H
#define TRANSVER_WEAVE_DISCHARGE_INVIOLABLE_H

#include "automaton/Automaton.h"
#include "support/Fits.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/SetVector.h"
#include <memory>
#include <string>

namespace transver {

/// Which name, that A has in a pattern and the program has not, keeps A from
/// ever reporting an error: "there is no function 'lokc'; did you mean 'lock'?".
/// Empty if A may report one, or could not in any program.
std::string whyInviolable(const Automaton &A, const clang::ASTContext &Context);

/// Whether all that A finds fault with are blocks that are lost (`!LOST(live)`).
bool onlyAsksForLost(const Automaton &A);

/// Whether all that A finds fault with are blocks that are freed or resized, and are none
/// then: of all functions that allocate it adds what they return, and removes what is
/// freed.
bool onlyAsksForFreed(const Automaton &A);

/// Whether no run of the program calls a function whose blocks A puts into its sets:
/// then these stay empty.
bool neverAdds(const Automaton &A, clang::ASTContext &Context,
               const KnownValues &Known);

/// What is left of A where it can find no fault: its names, and no transition.
std::unique_ptr<Automaton> idle(const Automaton &A);

/// Whether A asks which memory is accessed.
bool asksForAccess(const Automaton &A);

/// Where the unit accesses memory of no variable in a way that A does not see, as an
/// atomic operation: "… is not looked at". Empty if it does not.
std::string unseenAccess(clang::ASTContext &Context);

/// The program's own uses of `va_arg`.
llvm::SetVector<const clang::VAArgExpr *>
argumentsTakenIn(clang::ASTContext &Context);

/// Whether A has a pattern of an operation whose absence is suspicious. That of
/// `abort` or of a failing assertion is not.
bool expectsOperations(const Automaton &A);

/// Whether A asks what threads share, and the unit has an atomic builtin: that is no edge.
bool missesAtomics(const Automaton &A, clang::ASTContext &Context);

/// Whether A asks for operations on integers, and the program has some on complex ones,
/// which no pattern matches.
bool missesComplex(const Automaton &A, clang::ASTContext &Context);

} // namespace transver

#endif
