//===- SymbolicExecutor.h - State of symbolic execution ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// SymbolicExecutor holds the current path and the memory, implements the memory
// operations with their safety checks, and records the trace. Frame (Frame.h)
// interprets the instructions of one call in terms of these operations.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_EXEC_SYMBOLICEXECUTOR_H
#define TRANSVER_ENGINES_PRECOND_EXEC_SYMBOLICEXECUTOR_H

#include "engines/precond/memory/Memory.h"
#include "engines/precond/term/Solver.h"
#include "llvm/ADT/StringSet.h"

namespace transver::precond {

/// The options of the analysis.
struct AnalysisOptions {
  llvm::StringSet<> Checks; ///< The enabled checks (Checks.def).
  bool MallocMayFail = false;
  /// The names of the library functions. A call of a library function that has
  /// no contract is not assumed to be safe.
  llvm::StringSet<> Library;
  /// For each function, the checks that the user suppressed, as pairs of a line
  /// number and a check name. Line 0 stands for all lines of the function.
  std::multimap<const llvm::Function *, std::pair<unsigned, std::string>>
      Ignored;
  /// For each function, the checks that cannot be performed on its LLVM IR, as
  /// pairs of a check name and the reason.
  std::multimap<const llvm::Function *, std::pair<std::string, std::string>>
      BlindSpots;
  /// The analyzed function if its preconditions must be admissible
  /// (prove/Admissibility.h); otherwise null.
  const llvm::Function *Public = nullptr;
  /// The parameters of Public that look like a length or a pointer to one.
  llvm::StringSet<> Lengths;
  /// Maps a pointer parameter of Public to its length or end parameter.
  llvm::StringMap<std::string> Bounds;
};

enum class ExecutionMode {
  Proof, ///< Used for proofs. Inlines all calls.
  /// Used to search for bugs. Inlines only small callees and those whose
  /// arguments may expose a bug, such as a null pointer.
  Faults,
  /// Inlines the same calls as Faults, but ends a path at any call that is not
  /// inlined, and executes only the first few iterations of each loop.
  ShortRuns,
  /// Executes only the first few iterations of each loop, like ShortRuns, but
  /// inlines as many calls as possible.
  LongRuns
};

/// The settings that vary between proof attempts for one function.
struct Strategy {
  Disjointness Taken = Disjointness::All;
  /// Whether to spend more effort on the proof. If set, loops are also unrolled
  /// when only the solver can show that they have few iterations, and a
  /// recursive function is inlined until it passes a pointer loaded from memory
  /// to the recursive call.
  bool IsThorough = false;
  /// Whether a recursive call that is summarized instead of inlined
  /// (Recursion.h) is assumed to write and free memory.
  bool RecursionWrites = false;
  /// Whether such a call may also free the very objects that it is passed.
  bool RecursionFreesArguments = false;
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
  /// Records a check of \p Condition like check(), but marks a failure as a bug
  /// in the analyzed function itself. No precondition is inferred for such a
  /// check.
  void checkOwn(llvm::StringRef CheckId, Ref Condition,
                const llvm::Twine &Message);
  void fact(Ref Condition);
  /// Records that an unsupported construct is executed if \p When holds.
  void markUnsupported(const llvm::Twine &Reason, Ref When = truth(true));
  /// Records that the proof relies on \p Message, which \p Subject completes,
  /// if \p When may hold. This is for what neither the function determines nor
  /// a precondition can express.
  void assume(Ref When, const llvm::Twine &Message,
              const llvm::Twine &Subject = "");
  /// Records that a branch with the condition \p If is taken, if execution is
  /// inside a call that was passed no length argument (see UnsizedCall).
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
  /// Frees the object that \p Pointer points to. \p IsBlock is true for free(),
  /// and false for library functions that release their own objects, such as
  /// fclose().
  void release(const SymValue &Pointer, bool IsBlock);
  /// Models passing \p Pointer to a function that is not inlined.
  void escape(const SymValue &Pointer, bool MayWrite);
  /// If an unknown function produced the pointer to \p O, which is relied on if
  /// \p When holds, assumes that it leads into no escaped object that has died.
  void assumeNotIntoDead(const Object &O, Ref When);
  /// Checks for leaks among the allocations in Blocks from index \p First on.
  /// Each must be freed, or be reachable from the return value \p Result or
  /// from memory that callers can access. \p Result is null at the end of a
  /// loop iteration; an allocation that has neither been freed nor escaped is
  /// then reported as unsupported.
  void checkLeaks(size_t First, const SymValue *Result);

  Project &Units;
  const AnalysisOptions &Q;
  const llvm::Function &Entry;
  std::vector<SymValue> Arguments; ///< The arguments of Entry.
  const llvm::DataLayout &Layout;
  Memory Store;
  Trace Done;
  std::vector<Object *> Blocks;
  /// The pairs of a possible cursor and the limit that it is compared with.
  llvm::SetVector<std::pair<Object *, Object *>> Limits;
  /// The current path condition; null in unreachable code.
  const Path *Where = Path::start();
  const Site *At = nullptr;
  /// The text of the user-stated precondition that is being evaluated, or empty
  /// if there is none. StatedFor is the call at which that precondition is
  /// checked. If StatedFor is null, the precondition belongs to the analyzed
  /// function itself and is assumed instead.
  llvm::StringRef Stated;
  const Site *StatedFor = nullptr;
  /// The number of steps at the start of the trace that assume the stated
  /// preconditions of Entry.
  size_t NumStatedSteps = 0;
  /// The remaining instruction budget for inlining.
  int64_t Left = 0;
  const Deadline Until;
  const ExecutionMode For;
  const Strategy How;
  /// The loops that could not be unrolled completely, each paired with the
  /// instruction that called the function containing the loop.
  std::set<std::pair<const llvm::Loop *, const llvm::Instruction *>> LongLoops;

private:
  /// Returns the record of the enclosing call from the analyzed function if
  /// that call was passed no length argument, and null otherwise.
  UnsizedCall *getUnsizedCall();
  Ref isReachable(Object *Block, const SymValue &Result,
                  std::vector<const Object *> &Visited);
  std::optional<Solver> Pruner;
  /// The objects that have been passed to unknown functions.
  llvm::SetVector<Object *> Escaped;
};

/// Returns false if \p O is a local variable that is not alive at \p At.
bool isInScope(const Object &O, const Site *At);

/// Executes M.Entry on symbolic arguments and records the trace in M.Done.
void execute(SymbolicExecutor &M);

} // namespace transver::precond

#endif
