//===- Faults.h - Search for bugs that no caller causes ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Most checks fail only if the caller violates a precondition. A failure is
// attributed to the function itself if
//
//   - the check fails whenever it is reached, e.g. because a callee is passed
//     `NULL` or 0;
//   - a size chosen by the function is too large for one of its own objects; or
//   - the function uses or frees memory that it has freed, or leaks memory.
//
// One exception: a callee that is passed no length may access an amount of
// memory that depends on the inputs, as in `char s[2] = {c}; print_utf8(s)`.
// Avoiding that overflow is a precondition.
//
// Such bugs usually involve few calls, so the search skips large callees. It is
// neither sound nor complete: each result is a candidate violation with an
// example call, which the driver must confirm by running it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_FAULTS_H
#define TRANSVER_ENGINES_PRECOND_PROVE_FAULTS_H

#include "engines/precond/exec/SymbolicExecutor.h"
#include "engines/precond/prove/ProofContext.h"
#include "llvm/Support/JSON.h"

namespace transver::precond {

/// Calls \p Found for each candidate violation in \p F, in the format described
/// in utils/driver/check/Modular.h.
void findCandidateViolations(
    Project &Units, const AnalysisOptions &Q, const llvm::Function &F,
    Deadline Until, llvm::function_ref<void(llvm::json::Object)> Found);

/// Returns the condition under which the access in \p Check exceeds, by a
/// constant number of bytes, an object whose size the function knows. The
/// constant may be one of several alternatives. Returns null if this cannot
/// happen.
Ref findOversizedConstant(ProofContext &K, const Step &Check);

/// Handles a \p Check that a callee reaches only after finding that a pointer
/// is null, where the pointer is an input that the analyzed function passed on.
/// Returns a replacement check that the pointer is not null, which can become a
/// precondition. Returns std::nullopt for any other check.
std::optional<Step> findForwardedNull(const Step &Check);

/// If a callee overflows one of the function's objects only on a branch that
/// depends on the inputs, and also uses the object on the other branch, returns
/// a check that the other branch is taken.
std::optional<Step> findAvoidableBranch(ProofContext &K, const Trace &Whole,
                                        const Step &Check);

/// Returns the JSON form of a finding: the check, the message, and the call
/// stack from the analyzed function down to \p At.
llvm::json::Object makeFinding(const Site *At, llvm::StringRef CheckId,
                               llvm::StringRef Description);

} // namespace transver::precond

#endif
