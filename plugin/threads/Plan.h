//===- Plan.h - Who runs beside whom, and what they share -------*- C++ -*-===//
//
// A thread may be put off behind each step that another one can notice. All else that
// it does it might as well do at once, and every place less is cheaper for a verifier.
// So the plan finds out
//
//   - which statements can run while there is another thread,
//   - which objects two threads can reach, one of them writing,
//   - which functions can be left in the middle, and which would have to be and cannot,
//   - how many threads each call of pthread_create can start.
//
// A function of the library is one step, with a body of the world as without, unless
// it waits or calls the program.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_THREADS_PLAN_H
#define TRANSVER_THREADS_PLAN_H

#include "analysis/effects/CallGraph.h"
#include "lower/Pass.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include <map>
#include <memory>
#include <optional>

namespace transver::threads {

/// The text of turns.c.
llvm::StringRef runtimeText();

/// Empty if F is null.
llvm::StringRef nameOf(const clang::FunctionDecl *F);
/// The function that E names, also behind casts and `&`; else null.
const clang::FunctionDecl *functionIn(const clang::Expr *E);
/// What E is the address of, as it is written; else null.
const clang::Expr *pointeeOf(const clang::Expr *E);
/// The root of LValue (below) as escapes() knows it.
const void *objectOf(const clang::Expr *LValue);

/// Whether turns.c stands for F.
bool isPrimitive(const clang::FunctionDecl &F);
/// The name of what Call calls, if turns.c stands for it; else empty.
llvm::StringRef primitiveOf(const clang::CallExpr &Call);

/// StepChanges or its like, if S is the reaction of an automaton; else empty.
llvm::StringRef markOf(const clang::Stmt *S);

/// The length of V, if that is an array whose length is not constant; else null.
const clang::Expr *lengthOf(const clang::VarDecl &V);

/// The variable, or the literal, that the lvalue E is a part of; null if a pointer leads
/// to it.
const clang::Expr *rootOf(const clang::Expr *E);

/// What a call, or anything else, is to other threads. Of two steps in a row that
/// are noticed, no turn needs to come behind one that Takes (a lock, the end of a thread),
/// nor before one that Gives: others cannot tell (Lipton, 1975).
enum class Notice { None, Takes, Gives, Both };

class Plan {
public:
  /// Reports what makes it impossible.
  explicit Plan(LoweredUnit &Unit);

  static constexpr unsigned Many = ~0u;

  struct Function;
  struct Call {
    const clang::CallExpr *E;
    unsigned Top;   ///< the statement of the body in which it stands
    unsigned Times; ///< at most, in one activation
    bool InStep;    ///< of an automaton
    std::vector<Function *> Targets = {};
  };
  struct Access {
    const clang::Expr *E; ///< null: one of an automaton's steps
    unsigned Top;
    bool Writes, InStep;
  };
  struct Function {
    const clang::FunctionDecl *Decl = nullptr;
    std::vector<Call> Calls;
    /// The functions that cleanup attributes and assembly call.
    std::vector<Function *> ImplicitCallees;
    std::vector<Access> Accesses;
    /// From this statement of its body on there may be other threads.
    unsigned Begin = Many, FirstLabel = Many;
    bool Starts = false, Exits = false; ///< a thread, also by a callee
    bool IsBusy = false;                ///< entered beside other threads
    bool OfOthers = false;              ///< than main
    bool IsNoticed = false;             ///< it has steps
    bool IsWhole = false;  ///< it has, and runs as one all the same
    bool Resumes = false;  ///< it can be left, and entered there again
    bool IsCalled = false; ///< and not only started
    clang::SourceLocation ObstacleAt;
    const char *Obstacle = nullptr; ///< why it cannot be left
  };
  /// A call of pthread_create, and the numbers of its threads.
  struct Start {
    const clang::CallExpr *E;
    std::vector<Function *> Targets;
    bool IsNamed; ///< its function is
    unsigned First = 0, Count = 0;
  };

  /// Whether another thread can notice that LValue is accessed, or change it.
  bool isShared(const clang::Expr *LValue) const;
  /// Whether pointers may lead to a variable (canonical) or a compound literal.
  bool escapes(const void *Object) const { return Escaping.count(Object); }
  Notice noticeOf(const clang::CallExpr &E) const;
  /// Whether a thread may be put off in the call; whether that has to be kept from it.
  bool resumes(const clang::CallExpr &E) const;
  bool isWhole(const clang::CallExpr &E) const;

  llvm::MapVector<const clang::FunctionDecl *, std::unique_ptr<Function>>
      Functions;
  Function *Main = nullptr;
  std::vector<Start> Starts;
  unsigned Threads = 1; ///< with main
  std::vector<const clang::CallExpr *> Primitives;
  bool Tries = false; ///< somebody may see that a lock is taken

private:
  class Walker;
  /// Notes what the body of F does, or an initialiser outside of functions (Facts.cpp).
  void walk(Function &F, const clang::Expr *Initialiser = nullptr);
  CallGraph::Node nodeOf(const Function &F) const {
    return Graph->nodeOf(*F.Decl);
  }
  /// Returns the functions that a call of N enters.
  std::vector<Function *> functionsAt(CallGraph::Node N) const;
  std::vector<Function *> targetsOf(const clang::Expr *Callee,
                                    unsigned Arguments) const;
  void spread();
  void decide();
  unsigned count(Function &F, llvm::DenseMap<Function *, unsigned> &Known);
  void number();
  void tell(clang::SourceLocation At, const llvm::Twine &What,
            const llvm::Twine &Why, bool IsRefused);

  LoweredUnit &Unit;
  UnitCFAs Definitions;
  /// Built once the functions whose address escapes are known.
  std::optional<CallGraph> Graph;
  llvm::DenseSet<const void *> Escaping, Written, OfOthers;
  llvm::SetVector<const clang::FunctionDecl *> Taken; ///< by address
  llvm::DenseMap<const clang::CallExpr *, const Call *> CallOf;
};

/// Reports an error at Loc.
void refuse(LoweredUnit &Unit, clang::SourceLocation Loc,
            const llvm::Twine &Why);

} // namespace transver::threads

#endif
