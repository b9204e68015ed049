//===- Saves.h - How a unit keeps the states that it saves ------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_GHOST_SAVES_H
#define TRANSVER_WEAVE_GHOST_SAVES_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// What copies, log and schedule have to agree on.
struct Saves {
  /// The variable that tells that some instance has saved; nothing if none needs to know.
  Code Saving;
  Code SavingLine;         ///< its definition, unless the program's log has it
  Code Storage = "static"; ///< of ghosts that outlive an activation
  bool WholeProgram = false; ///< the log is that of all units of the program

  /// Such a ghost, as a line.
  Code lasting(const Code &Declaration) const {
    return c::list({Storage, c::statement(Declaration)}, " ");
  }
};

/// What is declared and reset for the instances of one function, as whole lines.
struct GhostLines {
  Codes AtEntry; ///< at the beginning of the function
  /// Right before a loop; where one is entered; at the beginning of its body.
  llvm::DenseMap<const clang::Stmt *, Codes> BeforeLoop, AtEntries, AtBody;
  llvm::DenseMap<const clang::VarDecl *, Codes> BehindDeclaration;
};

} // namespace transver

#endif
