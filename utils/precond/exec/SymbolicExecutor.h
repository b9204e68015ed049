//===- SymbolicExecutor.h - State of symbolic execution ---------*- C++ -*-===//
//
// SymbolicExecutor holds the current path and the memory, implements the memory
// operations with their safety checks, and records the trace. Frame (Frame.h)
// interprets the instructions of one call in terms of these operations.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_EXEC_SYMBOLICEXECUTOR_H
#define TRANSVER_PRECOND_EXEC_SYMBOLICEXECUTOR_H

#include "precond/memory/Memory.h"
#include "precond/term/Solver.h"
#include "llvm/ADT/StringSet.h"

namespace transver::precond {

/// The options that apply to all analyzed functions.
struct AnalysisOptions {
  llvm::StringSet<> Checks; ///< The enabled checks (Checks.def).
  bool MallocMayFail = false;
  /// The names of library functions. One that has no contract is not assumed to
  /// be safe.
  llvm::StringSet<> Library;
  /// The suppressions of each function: a line (0 for all lines) and a check.
  std::multimap<const llvm::Function *, std::pair<unsigned, std::string>>
      Ignored;
  /// For each function, the checks that its IR cannot express, with the reason.
  std::multimap<const llvm::Function *, std::pair<std::string, std::string>>
      BlindSpots;
};

enum class ExecutionMode {
  Proof,  ///< Inlines all calls.
  Faults, ///< Inlines small callees and those with suspicious arguments.
  /// Like Faults, but cuts off paths at other calls, and executes only the
  /// first iterations of each loop.
  ShortRuns,
  LongRuns ///< Unrolls like ShortRuns; inlines as many calls as possible.
};

/// The settings that vary between proof attempts for one function.
struct Strategy {
  Disjointness Taken = Disjointness::All;
  /// Also unrolls loops whose small bound only the solver can establish, and
  /// inlines a recursive function until it passes on a pointer loaded from
  /// memory.
  bool IsThorough = false;
  /// Summarized recursive calls may write and free memory.
  bool RecursionWrites = false;
};

class SymbolicExecutor {
public:
  SymbolicExecutor(Project &Units, const AnalysisOptions &Q,
                   const llvm::Function &Entry, Strategy How, Deadline Until,
                   ExecutionMode For)
      : Units(Units), Q(Q), Entry(Entry),
        Layout(Entry.getParent()->getDataLayout()),
        Store(Units, Layout, How.Taken), Until(Until), For(For), How(How) {}

  /// Returns true if the check is enabled and not suppressed at the current
  /// site.
  bool isCheckEnabled(llvm::StringRef CheckId) const;
  void check(llvm::StringRef CheckId, Ref Condition,
             const llvm::Twine &Message);
  /// Like check(), for failures that cannot be blamed on a caller.
  void checkOwn(llvm::StringRef CheckId, Ref Condition,
                const llvm::Twine &Message);
  void fact(Ref Condition);
  /// Records that an unsupported construct is executed if \p When holds.
  void markUnsupported(const llvm::Twine &Reason, Ref When = truth(true));
  /// Records a branch on \p If within an UnsizedCall.
  void branch(Ref If);
  /// Ends the current path.
  void stop();
  /// Returns true if the current path may be feasible, ignoring loop
  /// invariants.
  bool isPossible();
  /// Aborts the whole execution.
  void abandon(const llvm::Twine &Reason);
  /// Calls \p Body for each object that \p Pointer may point to, with the
  /// current path restricted to that case.
  void forEachTarget(const SymValue &Pointer,
                     llvm::function_ref<void(const Target &)> Body);

  /// Checks that \p Size bytes at \p Pointer are accessible. A size of 0 is
  /// always valid.
  void use(const SymValue &Pointer, Ref Size, bool Writes);
  SymValue load(const SymValue &Pointer, Scalar S);
  /// Checks a write of \p Size bytes at \p Pointer, and records \p E with that
  /// location.
  void write(const SymValue &Pointer, Ref Size, Event E);
  void copy(const SymValue &To, const SymValue &From, Ref Size);
  /// Checks that \p Size bytes at \p Pointer are initialized.
  void checkInitialized(const SymValue &Pointer, Ref Size);
  /// Checks the string at \p Pointer and returns its length, limited to \p Max
  /// unless that is null.
  Ref length(const SymValue &Pointer, Ref Max);

  SymValue allocate(Object::Kind Category, Ref Size);
  /// Frees the pointee. \p IsBlock distinguishes free() from library functions
  /// such as fclose().
  void release(const SymValue &Pointer, bool IsBlock);
  /// Models passing \p Pointer to a function that is not inlined.
  void escape(const SymValue &Pointer, bool MayWrite);
  /// Checks that the allocations from index \p First on are freed, or reachable
  /// from shared memory or \p Result. If Result is null, as at the end of a
  /// loop iteration, an allocation that is neither freed nor escaped is
  /// unsupported.
  void checkLeaks(size_t First, const SymValue *Result);

  Project &Units;
  const AnalysisOptions &Q;
  const llvm::Function &Entry;
  std::vector<SymValue> Arguments; ///< The arguments of Entry.
  const llvm::DataLayout &Layout;
  Memory Store;
  Trace Done;
  std::vector<Object *> Blocks;
  const Path *Where = Path::start(); ///< Null in unreachable code.
  const Site *At = nullptr;
  /// If nonempty, the text of the user-stated precondition being evaluated. It
  /// is checked at the call StatedFor, or assumed if StatedFor is null, which
  /// denotes the precondition of Entry itself.
  llvm::StringRef Stated;
  const Site *StatedFor = nullptr;
  /// The remaining instruction budget for inlining.
  int64_t Left = 0;
  const Deadline Until;
  const ExecutionMode For;
  const Strategy How;
  /// The loops that could not be unrolled, each with its function's call site.
  std::set<std::pair<const llvm::Loop *, const llvm::Instruction *>> LongLoops;

private:
  /// Returns the UnsizedCall being executed, or null.
  UnsizedCall *getUnsizedCall();
  Ref isReachable(Object *Block, const SymValue &Result,
                  std::vector<const Object *> &Visited);
  std::optional<Solver> Pruner;
};

/// Executes M.Entry on symbolic arguments and records the trace in M.Done.
void execute(SymbolicExecutor &M);

} // namespace transver::precond

#endif
