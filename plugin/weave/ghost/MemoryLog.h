//===- MemoryLog.h - Undo log for the recorded state ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Memory reachable through pointers is part of the recorded state, but it
// cannot be copied as a whole. Instead, the first write to each cell after a
// save logs the address and the old value. Memory is unchanged if every logged
// cell holds its old value again.
//
// Verifiers handle typed accesses best, so there is one log per written type
// (runtime/memory-log.c).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_MEMORYLOG_H
#define TRANSVER_WEAVE_GHOST_MEMORYLOG_H

#include "shared/code/Fixed.h"
#include "weave/ghost/Summaries.h"

namespace transver {

/// Generates the log that records the old values of memory written since the
/// program state was last saved, and the calls that add entries to it.
class MemoryLog {
public:
  /// Sizes the log for the writes in \p Plan. \p Functions is the number of
  /// functions in the unit.
  MemoryLog(UnitWeave &Unit, const ShadowStorage &Storage, ShadowPlan &Plan,
            unsigned Functions);

  /// Declares the log, unless it is already declared.
  void use();
  /// Returns the code that records the operation \p N in the log. The operation
  /// is a write, an allocation or a `free`. \p Text returns the C code for its
  /// operands.
  Code note(const NoteAt &N, const OperandText &Text);
  /// Returns an lvalue that denotes the same object as \p LValue, but first
  /// records the object's address and old value in the log. \p Text is the C
  /// code of \p LValue. Returns empty code if the type of \p LValue cannot be
  /// named at file scope.
  Code wrap(const clang::Expr &LValue, const Code &Text);
  /// Returns the code that removes the variable \p Name from the log at the end
  /// of its lifetime.
  Code forget(const Code &Name);

  /// Returns the definitions, if any, for the end of the output.
  Codes epilogue(Equality &Compare) const;

private:
  /// Returns the name of the C function that logs the old value of a memory
  /// location of type \p T, and defines the function on first use.
  Code functionFor(clang::QualType T);
  /// Returns the call that logs \p LValue, which has type \p T.
  Code logCell(clang::QualType T, const Code &LValue);
  Code bytesFunction();
  /// Returns the name of the C function that logs an allocation, if \p
  /// Operation is "born", or a deallocation, if it is "free".
  Code blockFunction(llvm::StringRef Operation);
  void useForget();
  llvm::SmallVector<c::Substitution, 12> holes() const;

  UnitWeave &Unit;
  clang::ASTContext &Context;
  const ShadowStorage &Storage;
  SummaryImporter Imports{Unit};
  unsigned Capacity = 0; ///< The number of log entries per type.
  bool IsDeclared = false, HasBlocks = false, Forgets = false;
  /// True if writes of several types are logged, so that entries may overlap.
  bool HasMixedCells = false;
  struct OfType {
    clang::QualType Type;
    /// Parameter declares the pointer parameter of the logging function for
    /// this type. Stem is the name of that function and the prefix of the log's
    /// variables.
    std::string Parameter, Stem;
  };
  std::vector<OfType> Logs;
};

} // namespace transver

#endif
