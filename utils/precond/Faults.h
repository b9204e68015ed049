//===- Faults.h - What no caller is to blame for ----------------*- C++ -*-===//
//
// Most failing checks are the fault of whoever calls the function so. Its own are those
//
//   - that fail whenever control comes there, as where a callee is passed `NULL` or 0;
//   - where a number that it has chosen itself is too large for an object of its own;
//   - where it uses or frees what it has freed, or loses what it has allocated.
//
// But how far a callee goes in such an object, where it is told no length, may be up to
// what callers give, as in `char s[2] = {c}; print_utf8(s)`. That is for them to avoid.
//
// These show within a few calls, so the others are not followed. What is found so is a
// suspect only, with a call that may show it: a run has the last word.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_FAULTS_H
#define TRANSVER_PRECOND_FAULTS_H

#include "Knowledge.h"
#include "SymbolicExecutor.h"
#include "llvm/Support/JSON.h"

namespace transver::precond {

/// Tells Found of each suspect in F, as utils/driver/project/Modular.h describes them.
void findSuspects(Project &Units, const Question &Q, const llvm::Function &F,
                  Deadline Until,
                  llvm::function_ref<void(llvm::json::Object)> Found);

/// The condition under which a constant, one of several sizes, is too large for an object of the
/// function's own at Check; null if there is none.
Ref passesTooMuch(Knowledge &K, const Step &Check);

/// If a callee comes to Check only because a pointer is null that the function has merely passed on:
/// the check that it is not. Whatever goes wrong there is for callers to avoid.
std::optional<Step> nullPassedOn(const Step &Check);

/// If a callee goes too far in an object of the function's own only on a branch that it takes for
/// what callers give, and has a use for the object on the other: the check that it takes that one.
std::optional<Step> branchOfCallee(Knowledge &K, const Trace &Whole,
                                   const Step &Check);

/// A check, what is wrong there, and the places from the function itself down to At.
llvm::json::Object told(const Site *At, llvm::StringRef Word,
                        llvm::StringRef What);

} // namespace transver::precond

#endif
