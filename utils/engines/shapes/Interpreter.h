//===- Interpreter.h - Fixpoint iteration over sets of states ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Propagates sets of states along the edges of a function's CFA. Where many
// states meet, those of the same shape are joined. At a loop head, states are
// also folded and widened, and only new ones are propagated. An inner loop is
// stabilized anew in each iteration of the outer loop (the recursive strategy
// of Bourdoncle, 1993). A callee is analyzed anew at each call, unless it is
// recursive (LocalHeap.h). Since that takes exponential time in a deep call graph,
// the results of costly calls are reused if the state consists of scalars.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_INTERPRETER_H
#define TRANSVER_ENGINES_SHAPES_INTERPRETER_H

#include "engines/shapes/Invariants.h"
#include "engines/shapes/Ranking.h"
#include "engines/shapes/abstraction/StateSet.h"
#include "engines/shapes/domain/Path.h"
#include <deque>
#include <map>
#include <optional>

namespace transver::shape {

/// Pushes a frame for the definition F and binds its parameters to Arguments,
/// which have the given Types.
void enter(Path &Exec, const clang::FunctionDecl &F,
           llvm::ArrayRef<Value> Arguments,
           llvm::ArrayRef<clang::QualType> Types);

class Interpreter {
public:
  /// Creates an interpreter. \p Ranks collects the information for termination
  /// proofs, and is null if termination is not checked. \p Seen collects the
  /// states at loop heads, and is null if invariants are not exported.
  Interpreter(ShapeContext &Ctx, Ranking *Ranks, Invariants *Seen)
      : Ctx(Ctx), Ranks(Ranks), Seen(Seen) {}

  /// Analyzes \p Func starting from the states \p Entries, whose innermost
  /// frame must belong to \p Func. Returns the states at the function's exit,
  /// in which that frame holds only the return value.
  std::vector<State> run(const FunctionInfo &Func, std::vector<State> Entries);

private:
  /// The summaries of a recursive function, each of which maps an entry state
  /// to its exit states. The summaries are kept until the outermost call of the
  /// function returns.
  struct Summaries {
    const FunctionInfo &Func;
    StateSet Entries;
    /// The exit states for each state in Entries.
    std::deque<std::optional<StateSet>> Exits;
    bool HasChanged = false;
  };

  /// The results of earlier calls of a function that is not recursive.
  struct CallCache {
    explicit CallCache(ShapeContext &Ctx) : Entries(Ctx, /*Widens=*/false) {}

    StateSet Entries;
    std::map<size_t, std::vector<State>> Exits; ///< By index in Entries.
    size_t Calls = 0, Steps = 0; ///< The cost of the uncached calls.
    /// False while a result is computed, and after one has depended on an
    /// unfinished summary.
    bool IsUsable = true;
  };

  /// Like run(), but may reuse the results of earlier calls.
  std::vector<State> runCached(const FunctionInfo &Func,
                               std::vector<State> Entries);
  /// Appends the exit states for \p Caller to \p After. Returns false if
  /// \p Cache does not apply.
  bool callThrough(CallCache &Cache, State Caller, std::vector<State> &After);
  std::vector<State> step(const FunctionInfo &Func, const Edge &E,
                          std::vector<State> From);
  std::vector<State> call(const clang::CallExpr &Call, bool Returns,
                          const std::vector<State> &From);
  std::vector<State> recurse(const FunctionInfo &Func, State Caller);
  void computeSummaries(Summaries &Known);
  std::string tagOf(const State &S) const;
  std::vector<State> merge(std::vector<State> All);
  std::vector<State> widenAtHead(const FunctionInfo &Func, LocationId Head,
                                 std::vector<State> All, StateSet &Known);
  /// Updates the termination analysis (Ranking.h) for the states \p After that
  /// result from the edge \p E. If \p E is a back edge, records how the
  /// candidate ranking functions changed. Then drops their saved values for
  /// each iteration that \p E ends.
  void endIterations(const FunctionInfo &Func, const Edge &E,
                     std::vector<State> &After);

  ShapeContext &Ctx;
  Ranking *const Ranks;
  Invariants *const Seen;
  std::vector<const FunctionInfo *> Running;
  std::vector<Summaries *> Solving;
  std::map<const FunctionInfo *, CallCache> Caches;
  size_t InnerCalls = 0; ///< Counts the uses of the summaries in Solving.
};

} // namespace transver::shape

#endif
