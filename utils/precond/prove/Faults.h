//===- Faults.h - Search for bugs that no caller causes ---------*- C++ -*-===//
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

#ifndef TRANSVER_PRECOND_PROVE_FAULTS_H
#define TRANSVER_PRECOND_PROVE_FAULTS_H

#include "precond/exec/SymbolicExecutor.h"
#include "precond/prove/ProofContext.h"
#include "llvm/Support/JSON.h"

namespace transver::precond {

/// Calls \p Found for each candidate violation in \p F, in the format described
/// in utils/driver/project/Modular.h.
void findCandidateViolations(
    Project &Units, const AnalysisOptions &Q, const llvm::Function &F,
    Deadline Until, llvm::function_ref<void(llvm::json::Object)> Found);

/// Returns the condition under which \p Check accesses an object created by the
/// function with a constant size, possibly one of several, that is too large.
/// Returns null if there is no such condition.
Ref findOversizedConstant(ProofContext &K, const Step &Check);

/// If a callee reaches \p Check on a path where a forwarded input pointer is
/// null, returns a check that the pointer is not null. Such a failure is the
/// responsibility of the callers.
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
