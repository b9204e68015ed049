//===- Conventions.h - What functions rely on without saying ----*- C++ -*-===//
//
// The proof of a function assumes that each non-null pointer that it receives
// points to a live, initialized object. That is justified only if the other
// functions establish it, so a function that returns or leaves behind any other
// pointer is not proved. Neither is one that needs the assumption where it is
// known to fail, such as for a cursor that has reached its end.
//
// These are not violations: no execution of the function alone goes wrong. They
// are also not turned into preconditions, which would blame the caller.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_EXEC_CONVENTIONS_H
#define TRANSVER_PRECOND_EXEC_CONVENTIONS_H

#include "precond/exec/SymbolicExecutor.h"

namespace transver::precond {

/// Checks the pointers that the entry function hands to its caller, in
/// \p Result or in memory. Arrays and lists that a loop frees are not examined.
void checkStateOnReturn(SymbolicExecutor &M, const SymValue &Result);

/// Checks that an access of \p Size bytes at \p T may rely on the convention.
void checkConventionalAccess(SymbolicExecutor &M, const Target &T, Ref Size);

/// Records that one of the compared pointers may be the limit of the other.
void noteComparison(SymbolicExecutor &M, const SymValue &A, const SymValue &B,
                    bool IsRelational);
/// Completes the assumptions about accessed cursors, once all limits are known.
void resolveCursors(SymbolicExecutor &M);

/// Requires that the distinct objects \p To and \p From of a copy do not overlap.
/// For two parameters, the author must have declared this with `restrict` if
/// \p NeedsRestrict is set.
void requireDisjoint(SymbolicExecutor &M, const Target &To, const Target &From,
                     bool NeedsRestrict = true);

} // namespace transver::precond

#endif
