//===- MemoryLog.h - Undo log for the recorded state ------------*- C++ -*-===//
//
// Memory reachable through pointers is part of the recorded state, but it
// cannot be copied as a whole. Instead, the first write to each cell after a
// save logs the address and the old value. Memory is unchanged if every logged
// cell holds its old value again.
//
// Verifiers handle typed accesses best, so there is one log per written type
// (runtime/memory-log.c). Separately compiled units share a single log of bytes
// (runtime/ProgramLog.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_MEMORYLOG_H
#define TRANSVER_WEAVE_GHOST_MEMORYLOG_H

#include "code/Fixed.h"
#include "shadow/Plan.h"
#include "weave/ghost/Equality.h"

namespace transver {

/// Generates the undo log of a unit and the calls that write to it.
class MemoryLog {
public:
  /// Sizes the log for the writes in \p Plan. \p Functions is the number of
  /// functions in the unit.
  MemoryLog(UnitWeave &Unit, const ShadowStorage &Storage, ShadowPlan &Plan,
            unsigned Functions);

  /// Declares the log, unless it is already declared.
  void use();
  /// Returns the code that logs \p N: a write, an allocation or a `free`. \p
  /// Text spells the operands.
  Code note(const NoteAt &N, const OperandText &Text);
  /// Wraps \p Text, the code of \p LValue, in an lvalue that logs the cell.
  /// Returns empty code if its type cannot be spelled.
  Code wrap(const clang::Expr &LValue, const Code &Text);
  /// Returns the code that removes the variable \p Name from the log at the end
  /// of its lifetime.
  Code forget(const Code &Name);

  /// Return the definitions, if any, for the top and the end of the output.
  Code prologue(bool StartsAsyncCode) const;
  Codes epilogue(Equality &Compare) const;

private:
  /// Returns the function that logs a cell of type \p T.
  Code functionFor(clang::QualType T);
  Code bytesFunction();
  /// Returns the function that logs an allocation (`born`) or a `free`.
  Code blockFunction(llvm::StringRef Operation);
  void useForget();
  llvm::SmallVector<c::Substitution, 12> holes() const;

  UnitWeave &Unit;
  clang::ASTContext &Context;
  const ShadowStorage &Storage;
  unsigned Capacity = 0; ///< The number of log entries per type.
  bool IsDeclared = false, HasBlocks = false, Forgets = false;
  /// True if writes of several types are logged, so that entries may overlap.
  bool HasMixedCells = false;
  struct OfType {
    clang::QualType Type;
    /// The declaration of a pointer to a cell, and the prefix of this log's
    /// names.
    std::string Parameter, Stem;
  };
  std::vector<OfType> Logs;
};

} // namespace transver

#endif
