//===- ModRef.h - Interprocedural mod/ref analysis --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes for a function, including its transitive callees, the globals that
// it may read and write by name, and whether it may read or write memory
// (Banning, 1979). The analysis is flow- and context-insensitive: it joins the
// facts of all CFA edges (DefUse.h) over the call graph.
//
// The result over-approximates, apart from *hidden effects*: operations such as
// assembly or a call of an unknown function, which may change state that the
// analysis does not see. Clients must handle those.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_MODREF_H
#define TRANSVER_ANALYSIS_EFFECTS_MODREF_H

#include "analysis/effects/CallGraph.h"
#include "analysis/effects/DefUse.h"
#include "analysis/effects/LibraryCalls.h"
#include "product/Product.h"
#include "llvm/ADT/BitVector.h"

namespace transver {

/// An operation that may change or observe state outside the analysis.
struct HiddenEffect {
  enum class Kind {
    None,
    Assembly,
    Literal,  ///< Stores the address of a compound literal.
    Cleanup,  ///< Declares a variable with a cleanup attribute.
    Atomic,   ///< Like Volatile, but not by `*`, `->` or `[]`.
    Volatile, ///< Reads memory that may change asynchronously.
    Jump,     ///< Calls setjmp or longjmp.
    UnknownPointer,
    LargeCallee,  ///< Calls more functions than are analyzed.
    ArgumentList, ///< Uses a va_list that may belong to an older activation.
    Resize,
    Stateful, ///< Calls a function that may keep state, block or call back.
    Input,    ///< Consumes a value of the verifier's finite input.
    Read,     ///< Consumes input, unless it is at the end of its file.
    EndOfFileTest, ///< Observes whether a read has failed.
    /// Calls a function that is a barrier unless its own unit says otherwise
    /// (weave/shadow/WriteSummary.h).
    OtherUnit,
  };
  Kind K = Kind::None;
  const clang::FunctionDecl *Callee = nullptr; ///< Null if there is none.

  explicit operator bool() const { return K != Kind::None; }
  /// True for the constructs before which no code can be inserted in general.
  bool isConstruct() const { return K != Kind::None && K < Kind::Volatile; }
};

/// A mod/ref summary: the side effects and reads of a piece of code.
struct Effect {
  /// The file-scope variables that may be written (Mods) and read (Refs),
  /// indexed like UnitEffects::variables().
  llvm::BitVector Mods, Refs;
  /// One example of each kind of hidden effect, ordered by kind.
  llvm::SmallVector<HiddenEffect, 2> Hidden;
  /// The function behind errno, if the code uses errno.
  const clang::FunctionDecl *Errno = nullptr;
  bool ReadsMemory = false, WritesMemory = false;
  bool Allocates = false, Frees = false;

  void add(HiddenEffect H);
  bool has(HiddenEffect::Kind K) const;
  void join(const Effect &Other);
};

struct EffectOptions {
  /// Assume that stateful library functions may return the same results
  /// forever.
  bool Repeats = false;
  /// Do not assume fairness: other threads and signal handlers may never run.
  bool Unfair = false;
  /// The output is executed. A file may then grow after a read found its end.
  bool IsExecuted = false;
  /// If set, selects the calls of the kind HiddenEffect::Kind::OtherUnit.
  bool (*MayHaveSummary)(const clang::CallExpr &) = nullptr;
};

/// The mod/ref summaries of the functions of a unit, by function index. They
/// are computed on demand.
class UnitEffects {
public:
  UnitEffects(UnitCFAs &Unit, const EffectOptions &Opts);

  UnitCFAs &unit() const { return Unit; }
  const CallGraph &graph() const { return Graph; }

  /// True if Call may run code outside the unit that the library table does
  /// not describe.
  bool callsOut(const clang::CallExpr *Call) const;
  /// True if the library table, and not a body, gives the effect of \p F.
  bool isLibrary(const clang::FunctionDecl *F) const;

  const FunctionFacts &facts(unsigned I) const;

  /// Returns the effect of a call of \p N, which must not be isLarge().
  const Effect &of(CallGraph::Node N) const;
  /// Returns the effect of function \p I without its callees.
  const Effect &ofBody(unsigned I) const;
  /// Returns the effect of edge \p E of function \p I, including its callees.
  Effect ofEdge(unsigned I, EdgeId E) const;
  /// Returns the functions whose effects of() joins.
  std::vector<unsigned> calleesOf(CallGraph::Node N) const;
  /// True if \p N reaches too many functions to be summarized. This limits the
  /// cost in a large library, and is false in a whole program.
  bool isLarge(CallGraph::Node N) const;

  /// Returns the hidden effect of the operation itself, without its callees.
  HiddenEffect hiddenAt(unsigned I, EdgeId E) const;
  HiddenEffect hiddenAt(const clang::CallExpr &Call) const;
  /// True if the body of function \p I has a hidden effect before which no code
  /// can be inserted. Entering the function then counts as a barrier.
  bool hasHiddenConstruct(unsigned I) const {
    return !ofBody(I).Hidden.empty() && ofBody(I).Hidden[0].isConstruct();
  }
  /// True if code with the effect \p Its may pass a barrier.
  bool hasBarrier(const Effect &Its) const {
    return !Its.Hidden.empty() &&
           (isBarrier(Its.Hidden[0]) || Its.has(HiddenEffect::Kind::OtherUnit));
  }
  /// True if no state can be known to repeat across an execution of \p H.
  bool isBarrier(HiddenEffect H) const;
  /// True if every execution of edge \p E of function \p I that continues after
  /// the edge passes a barrier.
  bool isBarrier(unsigned I, EdgeId E) const;
  /// Returns the locations of function \p I that can be reached from \p Start
  /// without passing a barrier or leaving \p Within, if that is not null.
  llvm::BitVector reachedBeforeBarrier(unsigned I,
                                       llvm::ArrayRef<LocationId> Start,
                                       const llvm::BitVector *Within) const;

  /// Returns the locations among \p Within from which a nonempty path leads to
  /// one of \p Goals without passing a barrier or leaving \p Within.
  llvm::BitVector leadingTo(unsigned I, llvm::ArrayRef<LocationId> Goals,
                            const llvm::BitVector &Within) const;
  /// Returns the locations of function \p I on the paths from its entry to its exit
  /// or a recursive call that pass no barrier.
  const llvm::BitVector &clearPaths(unsigned I) const;

  /// Returns true if the body of the function with index \p I casts, compares
  /// or subtracts addresses of its local variables.
  bool usesOwnAddresses(unsigned I) const;

  /// Maps the bits of Mods and Refs to variables.
  const std::vector<const clang::VarDecl *> &variables() const {
    return Variables;
  }

  /// True if a pointer may point into \p V.
  bool isAddressTaken(const clang::VarDecl *V) const {
    return AddressTaken.count(V->getCanonicalDecl());
  }
  /// The file-scope variables for which isAddressTaken() holds.
  llvm::ArrayRef<const clang::VarDecl *> addressTakenGlobals() const {
    return TakenGlobals;
  }
  /// True if threads or signal handlers may run concurrently.
  bool hasConcurrency() const { return Targets.startsThreadsOrHandlers(); }
  /// True if some variable has an alias, a weakref or an asm label.
  bool hasAliases() const { return Aliases; }

private:
  const clang::FunctionDecl *takenExternal(const clang::CallExpr &Call) const;
  /// Adds the effect of an edge without its callees and its named reads.
  void addOwnEffect(unsigned I, EdgeId E, Effect &Into) const;
  void setBit(llvm::BitVector &Bits, const clang::VarDecl *V) const;
  void summarizeAll() const;
  bool mayReenter(unsigned I, EdgeId E) const;

  UnitCFAs &Unit;
  const EffectOptions Opts;
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  const CallTargets &Targets;
  const CallGraph &Graph;
  /// True if indirect calls and callbacks are followed, without a size limit.
  const bool FollowsAllCalls;
  std::vector<const clang::VarDecl *> TakenGlobals;
  bool Aliases = false;
  bool HasMemoryStreams =
      false; ///< Output may then change the program's state.

  struct FunctionCache {
    std::optional<FunctionFacts> Facts;
    std::optional<Effect> Body, Whole;
    std::optional<llvm::BitVector> ClearPaths;
    std::optional<bool> IsLarge, IsBarrier, UsesOwnAddresses;
  };
  mutable std::vector<FunctionCache> Cache; ///< By call graph node.
  mutable std::vector<Effect> ByComponent;  ///< Only if FollowsAllCalls.
  mutable std::vector<const clang::VarDecl *> Variables;
  mutable llvm::DenseMap<const clang::Decl *, unsigned> BitOf;
  mutable llvm::DenseMap<const clang::CallExpr *, HiddenEffect> OfCall;
};

} // namespace transver

#endif
