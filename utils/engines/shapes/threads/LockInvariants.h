//===- LockInvariants.h - Candidates for lock invariants --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A lock guards a global variable if every access holds it, unless no other thread
// is running. A lock invariant is a condition on guarded variables that holds
// whenever there are threads and the lock is free (Owicki and Gries, 1976).
//
// This file finds the guards and guesses invariants. Modular.h asserts them where
// a lock is released or a thread starts or ends, and assumes them where it is
// acquired. It drops those that fail until the rest is inductive (Houdini).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_THREADS_LOCKINVARIANTS_H
#define TRANSVER_ENGINES_SHAPES_THREADS_LOCKINVARIANTS_H

#include "analysis/races/LockSets.h"
#include "shared/code/Code.h"

namespace transver::threads {

/// The lock that guards a variable, and the threads that access the variable.
struct Guard {
  races::Address Lock;
  std::set<races::ThreadId> Threads;
};

/// Returns the outermost lock that guards \p V, if any.
std::optional<Guard> findGuard(races::LockSets &Sets, const clang::VarDecl &V);

struct LockInvariant {
  Code Condition;
  llvm::SmallVector<const clang::VarDecl *, 2> Variables;
  Guard By; ///< Guards all Variables.
};

using GuardMap = llvm::MapVector<const clang::VarDecl *, Guard>;

/// Guesses bounds for the integers in \p Guards, and when its pointers are not null.
std::vector<LockInvariant> guessLockInvariants(const races::LockSets &Sets,
                                               const GuardMap &Guards);

} // namespace transver::threads

#endif
