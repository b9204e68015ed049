//===- Trace.h - The result of symbolic execution ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The function is executed once along all branches, and values are merged into
// `?:` terms at join points. The result is a list of assumptions and
// assertions, each guarded by its path condition. A loop that is not unrolled
// contributes one iteration from a havocked state.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_TERM_TRACE_H
#define TRANSVER_ENGINES_PRECOND_TERM_TRACE_H

#include "engines/precond/term/Term.h"
#include "llvm/ADT/StringRef.h"
#include <deque>
#include <map>
#include <optional>
#include <set>

namespace llvm {
class Function;
class Instruction;
} // namespace llvm

namespace transver::precond {

/// A path condition, as a list of branch conditions in execution order. Paths
/// are uniqued and share prefixes. A null pointer denotes an infeasible path.
struct Path {
  const Path *Before = nullptr;
  Ref Last = truth(true);
  Ref Condition = truth(true); ///< The conjunction of the whole list.
  unsigned Depth = 0;

  static const Path *start();
  const Path *then(Ref Next) const;
  bool has(Ref Literal) const;
  bool beginsWith(const Path *Other) const;
  /// Returns the condition of this path, simplified under the assumption \p
  /// Known.
  Ref given(const Path *Known) const;
  std::vector<Ref> literals() const;
};
const Path *commonStart(const Path *A, const Path *B);

/// An instruction together with its call stack.
struct Site {
  const llvm::Instruction *At = nullptr;
  const Site *Caller = nullptr;
  const Path *On = nullptr; ///< The path before the instruction executes.

  /// Returns the outermost entry of this call stack, which is an instruction of
  /// the function under analysis.
  const Site *outermost() const { return Caller ? Caller->outermost() : this; }
};

#define CHECK(NAME, WORD) inline constexpr llvm::StringLiteral NAME = WORD;
#include "shared/Checks.def"

/// Messages for the failures of MayAccessInvalid that the driver must
/// distinguish. A finding with one of them has a "fault" field (see
/// makeFinding() in Faults.h).
inline constexpr llvm::StringLiteral NullUse = "a null pointer is used",
                                     NullCall =
                                         "a null function pointer is called",
                                     FreedUse = "freed memory is used",
                                     FreedArgument =
                                         "freed memory is passed to a function",
                                     DoubleFree = "memory is freed twice";

/// An integer quantity that a loop modifies.
struct LoopVariable {
  /// The symbol for the value at the loop header in the current iteration.
  Ref Head;
  /// The value on loop entry, and the value at the start of the next iteration.
  Ref Entry, Next;
  /// The variable counts the steps of a pointer, so no C type bounds it.
  bool IsOffset = false;
  /// Whether the variable is the address of the current list node. For such a
  /// variable, the only meaningful fact is whether it is null.
  bool IsAddress = false;
  /// If IsOffset is set, the number of array elements by which the pointer
  /// moves in one step.
  Int Unit = 1;
};

struct Iteration {
  unsigned Birth = 0; ///< Terms with a smaller Birth are loop-invariant.
  std::vector<LoopVariable> Numbers;
  const Path *Back = nullptr; ///< The path of the back edge, if feasible.
  /// For a list traversal, a condition that implies termination; otherwise
  /// null.
  Ref ListEnds = nullptr;
  bool MustTerminate = true;
  /// The number of trace steps from the loop's Step::Begin up to its Step::End.
  size_t Length = 0;
};

struct Step {
  enum Kind {
    Fact,
    Check, ///< Condition must hold, and is assumed afterward.
    /// An unsupported construct, which is executed unless Condition holds.
    Unsupported,
    /// Unless Condition is shown to hold, the proof reports that it assumes
    /// Message, followed by Subject.
    Assumption,
    Begin, ///< Begin and End enclose the steps of Loop.
    End
  } K;
  const Path *Where;
  Ref Condition = truth(true);
  const Site *At = nullptr;
  std::string CheckId = {}; ///< The kind of a Check (Checks.def).
  /// Describes the failure of a check, or the unsupported construct.
  std::string Message = {};
  const Iteration *Loop = nullptr;
  /// Whether a failure of this check is a bug in the analyzed function that no
  /// precondition can prevent, such as a double free.
  bool IsOwn = false;
  /// For the bounds check of an object that does not come from outside the
  /// function, the number of bytes by which the access exceeds the object. A
  /// positive value is an overflow. Null for other steps.
  Ref Bound = nullptr;
  /// The object that Bound, or an Assumption about a cursor, refers to.
  const Object *Into = nullptr;
  /// For a memory access, the path before the case split on the pointer's
  /// targets; otherwise null.
  const Path *Whole = nullptr;
  /// For an Assumption, the name that completes Message. The names for one
  /// message are printed as a list.
  std::string Subject = {};
};

/// A call from the analyzed function that passes no length argument, so that
/// the callee decides how much memory it accesses.
struct UnsizedCall {
  /// For each branch taken inside the callee, other than loop exit tests, the
  /// path condition just after the branch.
  std::vector<const Path *> Branches;
  /// The callee's accesses to objects that do not come from outside the
  /// analyzed function, each with its path condition.
  std::vector<std::pair<const Object *, const Path *>> Uses;
};

struct Trace {
  std::vector<Step> Steps;
  std::deque<Iteration> Iterations;
  std::deque<Site> Sites;
  std::map<const Site *, UnsizedCall> UnsizedCalls;
  const Path *Returns = nullptr;
  /// The reason why execution was aborted, if it was.
  std::optional<Step> Abandoned;
  bool SkipsCall = false;
  /// Whether some step concerns a convention of Conventions.h.
  bool MayBreakConvention = false;
  /// The callee and precondition of each summarized recursive call
  /// (Recursion.h).
  std::vector<std::pair<const llvm::Function *, Ref>> RecursiveCalls;
  /// The assumptions that the trace relies on, as text for the report.
  std::set<std::string> Assumes;
  /// Whether one of the assumptions in Assumes is a guess about the behavior of
  /// a callee, as opposed to a restriction of the environment. The --strict
  /// option rejects proofs that rely on such a guess.
  bool GuessesCallee = false;
  /// For each callback that is modeled as free() or realloc(), the argument
  /// that it frees, given as an index among the callback's pointer arguments.
  std::map<const Object *, size_t> BlockOfHook;
  /// The called functions that no module defines.
  std::set<std::string> Unknown;
  /// The instructions at which a check was suppressed.
  std::set<const llvm::Instruction *> Ignored;
};

} // namespace transver::precond

#endif
