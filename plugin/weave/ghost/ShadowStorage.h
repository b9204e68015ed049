//===- ShadowStorage.h - Storage for recorded states ------------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_GHOST_SHADOWSTORAGE_H
#define TRANSVER_WEAVE_GHOST_SHADOWSTORAGE_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Settings shared by the shadow copies, the memory log and the save schedule.
struct ShadowStorage {
  /// The ghost variable that is nonzero once some loop or recursive function
  /// has saved its state. Empty if it is not needed.
  Code Saving;
  /// The definition of Saving, unless the program-wide log provides it.
  Code SavingLine;
  /// The storage class of ghosts that outlive a function call.
  Code StorageClass = "static";
  bool WholeProgram = false; ///< All units of the program share one log.

  /// Returns \p Declaration as a line with the storage class StorageClass.
  Code declarePersistent(const Code &Declaration) const {
    return c::list({StorageClass, c::statement(Declaration)}, " ");
  }
};

/// The lines that declare and reset the ghost variables with which one function
/// and its loops record their state.
struct GhostLines {
  Codes AtEntry; ///< Inserted at the start of the function.
  /// Inserted before a loop, before a statement that enters a loop, and at the
  /// start of a body, respectively.
  llvm::DenseMap<const clang::Stmt *, Codes> BeforeLoop, AtEntries, AtBody;
  llvm::DenseMap<const clang::VarDecl *, Codes> AfterDeclaration;
};

} // namespace transver

#endif
