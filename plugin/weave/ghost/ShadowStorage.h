//===- ShadowStorage.h - Storage for recorded states ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_GHOST_SHADOWSTORAGE_H
#define TRANSVER_WEAVE_GHOST_SHADOWSTORAGE_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Describes how the ghost variables that detect a repeated program state are
/// stored. The copies of variables (Copies.h), the log of memory writes
/// (MemoryLog.h) and the code that schedules saves (Schedule.cpp) all use these
/// settings.
struct ShadowStorage {
  /// The ghost variable that is nonzero once some loop or recursive function
  /// has saved its state. Empty if it is not needed.
  Code Saving;
  /// The definition of the ghost variable Saving. Empty if Saving is not
  /// needed.
  Code SavingLine;
  /// The storage class of ghosts that outlive a function call.
  Code StorageClass = "static";

  /// Returns \p Declaration as a line with the storage class StorageClass.
  Code declarePersistent(const Code &Declaration) const {
    return c::list({StorageClass, c::statement(Declaration)}, " ");
  }
};

/// The lines that declare and reset the ghost variables with which one function
/// and its loops record their state.
struct GhostLines {
  Codes AtEntry; ///< Inserted at the start of the function.
  /// Lines to insert, keyed by statement: BeforeLoop before a loop, AtEntries
  /// before a statement that enters a loop, and AtBody at the start of a
  /// statement's body.
  llvm::DenseMap<const clang::Stmt *, Codes> BeforeLoop, AtEntries, AtBody;
  llvm::DenseMap<const clang::VarDecl *, Codes> AfterDeclaration;
};

} // namespace transver

#endif
