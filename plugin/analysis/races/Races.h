//===- Races.h - The operations that may race -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Over-approximates the operations of a whole program that take part in a data
// race: two threads may perform them at the same time without a common lock
// (LockSets.h), they may access the same memory (Footprints.h), and one writes.
// The program is assumed to be memory safe up to its first race.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_RACES_RACES_H
#define TRANSVER_ANALYSIS_RACES_RACES_H

#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseSet.h"
#include <optional>

namespace transver {

/// Returns the loads, assignments and calls that may race, together with the
/// lvalues that they access, without parentheses. Returns nothing if the
/// program is not supported. Unless \p UsesPointsTo is set, a pointer may point
/// anywhere, so that the result does not depend on the library models.
std::optional<llvm::DenseSet<const clang::Stmt *>>
findRacyOperations(clang::ASTContext &Unit, bool UsesPointsTo = true);

/// Returns true if a write in an atomic section may be simultaneous with a read
/// of the same memory outside of one.
bool mayRaceWithAtomicWrite(clang::ASTContext &Unit);

/// Returns true if an atomic section may change a pointer that threads share.
bool mayWritePointerAtomically(clang::ASTContext &Unit);

/// Returns true if the program is found to overwrite or reinitialize memory
/// that may be a lock, while there are threads.
bool mayOverwriteLock(clang::ASTContext &Unit);

/// Returns true if an access to a lock may race with the thread library.
bool mayRaceOnLock(clang::ASTContext &Unit);

/// Prints the lines of \p Unit that may race, or why it is not supported.
void dumpRaces(llvm::raw_ostream &OS, clang::ASTContext &Unit);

} // namespace transver

#endif
