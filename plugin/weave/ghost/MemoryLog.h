//===- MemoryLog.h - What memory held when a state was saved ----*- C++ -*-===//
//
// Memory behind pointers belongs to the state, and nobody can copy all of it. So each first
// write since the save notes the address and the old value; the state has recurred if each of
// these cells holds its old value again. Cells keep their types, which verifiers follow best:
// there is a log for each type that is written (runtime/memory-log.c). Units that are compiled
// apart share one of bytes (runtime/ProgramLog.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_MEMORYLOG_H
#define TRANSVER_WEAVE_GHOST_MEMORYLOG_H

#include "code/Fixed.h"
#include "shadow/Plan.h"
#include "weave/ghost/Equality.h"

namespace transver {

class MemoryLog {
public:
  /// Makes room for the writes of Plan, of which the unit has Functions.
  MemoryLog(UnitWeave &Unit, const Saves &Kept, ShadowPlan &Plan,
            unsigned Functions);

  /// Declares the log, where it is used first.
  void use();
  /// What notes N, a write, an allocation or a `free`; Text writes its operands.
  Code note(const NoteAt &N, const OperandText &Text);
  /// Text, which is LValue, so that it is logged in place; nothing if its type cannot be
  /// written.
  Code wrap(const clang::Expr &LValue, const Code &Text);
  /// What makes it forget the variable Name, which dies.
  Code forget(const Code &Name);

  /// Definitions for the top of the output, which may be nothing, and for its end.
  Code prologue(bool StartsOthers) const;
  Codes epilogue(Equality &Compare) const;

private:
  /// The function that logs a cell of type T.
  Code functionFor(clang::QualType T);
  Code bytesFunction();
  /// What the log does with a block: `born` or `free`.
  Code blockFunction(llvm::StringRef What);
  void useForget();
  llvm::SmallVector<c::Word, 12> holes() const;

  UnitWeave &Unit;
  clang::ASTContext &Context;
  const Saves &Kept;
  unsigned Capacity = 0; ///< for each type
  bool IsDeclared = false, HasBlocks = false, Forgets = false;
  bool HasMixedCells = false; ///< cells of several types, which may overlap
  struct OfType {
    clang::QualType Type;
    std::string Parameter, Stem; ///< a pointer to a cell; what begins its names
  };
  std::vector<OfType> Logs;
};

} // namespace transver

#endif
