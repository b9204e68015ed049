//===- Plan.h - Where context switches are needed ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A context switch is needed only after an operation that another thread can
// observe; each one that is omitted makes verification cheaper. The plan
// over-approximates
//
//   - the statements that can run while another thread exists,
//   - the objects that two threads can access, with at least one write,
//   - the functions that must be resumable, and reports those that cannot be,
//   - the number of threads that each call of pthread_create can start.
//
// A library function is atomic, with or without a model, unless it blocks or
// calls into the program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_THREADS_PLAN_H
#define TRANSVER_PASSES_THREADS_PLAN_H

#include "analysis/effects/CallGraph.h"
#include "passes/lower/Pass.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include <map>
#include <memory>
#include <optional>

namespace transver::threads {

/// Returns the source of the thread runtime, turns.c.
llvm::StringRef runtimeText();

/// Returns the name of \p F; empty if \p F is null or unnamed.
llvm::StringRef nameOf(const clang::FunctionDecl *F);
/// Returns the function that \p E names, looking through casts and `&`, or
/// null.
const clang::FunctionDecl *functionIn(const clang::Expr *E);
/// Returns x if \p E is `&x` or the decayed array x; otherwise null.
const clang::Expr *pointeeOf(const clang::Expr *E);
/// Returns the variable or literal that contains \p LValue, as an opaque key
/// for Plan::escapes(). Returns null if \p LValue is accessed through a
/// pointer.
const void *objectOf(const clang::Expr *LValue);

/// Returns true if \p F is a thread primitive, such as pthread_mutex_lock, that
/// the thread runtime turns.c implements.
bool isPrimitive(const clang::FunctionDecl &F);
/// Returns the name of \p Call's callee if turns.c implements it, or an empty
/// string.
llvm::StringRef primitiveOf(const clang::CallExpr &Call);

/// If \p S is code inserted for a property automaton, returns the marker string
/// that describes its effect, such as StepWrites. Otherwise returns an empty
/// string.
llvm::StringRef markOf(const clang::Stmt *S);

/// Returns the length of \p V if it is a variable-length array, or null.
const clang::Expr *lengthOf(const clang::VarDecl &V);

/// Returns a bound on the iterations of `do ... while (0)` or of a loop such
/// as `for (i = 0; i < 4; i++)` in \p F; Plan::Many for other loops.
unsigned iterationBoundOf(const clang::Stmt &Loop,
                          const clang::FunctionDecl &F);

/// How an operation is visible to other threads. By Lipton's reduction (1975),
/// no context switch is needed after an Acquire (a lock or a join), which is a
/// right mover, or before a Release, which is a left mover.
enum class StepKind { Invisible, Acquire, Release, Visible };

class Plan {
public:
  /// Analyzes \p Unit, and reports an error for each unsupported construct.
  explicit Plan(LoweredUnit &Unit);

  static constexpr unsigned Many = ~0u;

  struct Function;
  struct Call {
    const clang::CallExpr *E;
    /// The index of the top-level statement of the caller that contains the
    /// call.
    unsigned Top;
    /// The maximum number of times that one run of the caller executes the
    /// call.
    unsigned Times;
    /// True if the call is in code inserted for a property automaton.
    bool InAction;
    std::vector<Function *> Targets = {};
  };
  struct Access {
    /// The accessed lvalue. Null for an atomic builtin, and for a write by code
    /// inserted for a property automaton.
    const clang::Expr *E;
    unsigned Top;
    bool Writes, InAction;
  };
  struct Function {
    const clang::FunctionDecl *Decl = nullptr;
    std::vector<Call> Calls;
    /// The functions that this function calls through cleanup attributes or
    /// inline assembly.
    std::vector<Function *> ImplicitCallees;
    std::vector<Access> Accesses;
    /// Indices into the top-level statements of the function's body. Begin is
    /// the first statement during which other threads may exist, and FirstLabel
    /// the first that contains a label. Each is Many if there is no such
    /// statement.
    unsigned Begin = Many, FirstLabel = Many;
    /// The function or a callee may call pthread_create (Starts) or
    /// pthread_exit (Exits).
    bool Starts = false, Exits = false;
    /// The function may be entered while other threads exist.
    bool IsConcurrent = false;
    /// The function may run in a thread other than the main thread.
    bool InOtherThreads = false;
    /// The function has operations that other threads can observe.
    bool IsVisible = false;
    /// The function runs without context switches even if IsVisible is set.
    bool IsAtomic = false;
    bool Resumes = false; ///< The function can be suspended and resumed.
    /// The function is called, not only used as a thread's start routine.
    bool IsCalled = false;
    clang::SourceLocation ObstacleAt;
    /// Why the function cannot be made resumable, or null.
    const char *Obstacle = nullptr;
  };
  /// A call of pthread_create, and the thread numbers reserved for it.
  struct Start {
    const clang::CallExpr *E;
    std::vector<Function *> Targets;
    /// True if the call of pthread_create names the start routine directly
    /// instead of passing a function pointer variable.
    bool IsNamed;
    unsigned First = 0, Count = 0;
  };

  /// Returns true if another thread may observe an access to \p LValue or may
  /// modify \p LValue.
  bool isShared(const clang::Expr *LValue) const;
  /// Like isShared(), but false if locks or the creation and joining of threads
  /// order the load or store of \p LValue with all conflicting accesses. Such
  /// an access commutes with the steps of other threads.
  bool mayConflict(const clang::Expr *LValue) const;
  /// Returns true if the address of \p Object escapes. \p Object is the
  /// canonical declaration of a variable or a compound literal (see
  /// objectOf()).
  bool escapes(const void *Object) const { return Escaping.count(Object); }
  StepKind stepKindOf(const clang::CallExpr &E) const;
  /// resumes() is true if the thread may be suspended inside the call \p E.
  /// isAtomic() is true if context switches must be disabled during the call.
  bool resumes(const clang::CallExpr &E) const;
  bool isAtomic(const clang::CallExpr &E) const;

  llvm::MapVector<const clang::FunctionDecl *, std::unique_ptr<Function>>
      Functions;
  Function *Main = nullptr;
  std::vector<Start> Starts;
  /// The maximum number of threads, including the main thread.
  unsigned Threads = 1;
  std::vector<const clang::CallExpr *> Primitives;
  bool ObservesLocks =
      false; ///< The program can observe whether a lock is held.

  /// Returns the functions whose address is taken.
  llvm::ArrayRef<const clang::FunctionDecl *> takenFunctions() const {
    return Taken.getArrayRef();
  }

private:
  class Walker;
  /// Records the calls and accesses of \p F's body, or of a file-scope
  /// initializer.
  void walk(Function &F, const clang::Expr *Initializer = nullptr);
  CallGraph::Node nodeOf(const Function &F) const {
    return Graph->nodeOf(*F.Decl);
  }
  /// Returns the functions that a call of \p N enters.
  std::vector<Function *> functionsAt(CallGraph::Node N) const;
  std::vector<Function *> targetsOf(const clang::Expr *Callee,
                                    unsigned Arguments) const;
  void findConcurrentCode();
  void findResumableFunctions();
  unsigned count(Function &F, llvm::DenseMap<Function *, unsigned> &Known);
  void numberThreads();

  LoweredUnit &Unit;
  UnitCFAs Definitions;
  /// The call graph. It is built after all function bodies have been walked,
  /// when the functions whose address escapes are known.
  std::optional<CallGraph> Graph;
  llvm::DenseSet<const void *> Escaping, Written, InOtherThreads;
  /// The accesses that may race, if they are known.
  std::optional<llvm::DenseSet<const clang::Stmt *>> Racy;
  /// The functions whose address escapes.
  llvm::SetVector<const clang::FunctionDecl *> Taken;
  llvm::DenseMap<const clang::CallExpr *, const Call *> CallOf;
};

/// Reports an error at \p Loc that the threads cannot be sequentialized, giving
/// \p Reason.
void refuse(LoweredUnit &Unit, clang::SourceLocation Loc,
            const llvm::Twine &Reason);

} // namespace transver::threads

#endif
