//===- Product.h - The product of program and automata ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Implements the sequentialization operator of the TransVer paper (section 4,
// Algorithm 1), with the automaton as an observer of executions. For each edge
// of the program's control-flow automata (CFAs), the product determines the
// automaton states in which the edge can be reached, across calls, recursion
// and function pointers, and the transitions that match in each of these
// states.
//
// The result is a list of Sites at which code is to be woven. A site is static
// if all states that reach it react alike. Otherwise it is dynamic: the
// generated code must test the automaton's state, which is then kept in a ghost
// variable.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_PRODUCT_H
#define TRANSVER_PRODUCT_PRODUCT_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "cfa/Flow.h"
#include "product/Match.h"
#include "product/TypePunning.h"
#include "shared/code/Code.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringMap.h"
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// A transition that matches an edge, with its captures and run-time guards.
struct Alternative {
  const Transition *T = nullptr;
  Bindings Bound;
  /// If not empty, the match holds only if the pointer that GuardedCall goes
  /// through equals one of these functions. The strings are owned by the
  /// automaton, the library table or the AST.
  llvm::SmallVector<llvm::StringRef, 1> Guards;
  const clang::CallExpr *GuardedCall = nullptr;
  /// True if the match holds only in the initial call of main, not in a
  /// recursive one.
  bool OutermostOnly = false;
  /// The match holds only if each of these tests of the automaton's variables
  /// (Trigger::Kind::Test) has this outcome.
  llvm::SmallVector<std::pair<const Trigger *, bool>, 1> Tests;
  bool isGuarded() const {
    return !Guards.empty() || OutermostOnly || !Tests.empty();
  }
  /// True if the trigger `cond` matched at the head of a loop that has no
  /// condition there, such as a `do` loop.
  bool AtLoopEntry = false;
};

/// True if \p A and \p B take the same transitions after the same tests.
bool sameAlternatives(llvm::ArrayRef<Alternative> A,
                      llvm::ArrayRef<Alternative> B);

/// What an automaton does at an edge when it is in one of States.
struct Reaction {
  llvm::SmallVector<unsigned, 2> States;
  /// The matching transitions, in the order of their declaration; never empty.
  /// If several have no run-time guard, which `USEALL` states allow, one of
  /// them is chosen nondeterministically.
  std::vector<Alternative> Alternatives;
};

struct Instance; // weave/unit/Instance.h
class CallGraph; // analysis/effects/CallGraph.h
class CallTargets;
class UnitListener;

/// An automaton that observes the program.
struct Observation {
  const Automaton *A;
  /// An automaton declared `FOR EACH ALLOCATION` has one instance per
  /// allocating call. This is the call that the instance tracks, or null for
  /// other automata.
  const clang::CallExpr *OwnAllocation = nullptr;
};

/// A location ID that denotes no loop.
constexpr LocationId NoLoop = ~LocationId(0);

/// A callback that returns the C code with which instrumentation refers to an
/// operand of the instrumented operation.
using OperandText = std::function<Code(const clang::Expr *)>;

/// A point in the program at which code is to be inserted, with the transitions
/// that one automaton may take there.
struct Site {
  unsigned Automaton = 0; ///< Index into the list of automata.
  const Edge *E = nullptr;
  bool Before = false; ///< Before the edge, rather than after it.
  /// The code goes at the label where the edge starts.
  bool AtLabel = false;
  /// The code goes at the loop head where the edge starts.
  bool AtLoopEntry = false;
  /// True if the program ends at this edge. The code for this site then runs
  /// last among the sites that precede the edge.
  bool AtProgramEnd = false;
  /// True if the generated code must test the automaton's state to choose among
  /// Reactions.
  bool Dynamic = false;
  /// For an automaton FOR EACH LOOP, the head of the loop whose instance
  /// reacts.
  LocationId Loop = NoLoop;
  /// For a transition triggered by `MATCH STATEMENT`, the statement that begins
  /// here; E is then the first edge of that statement. Otherwise null.
  const clang::Stmt *Statement = nullptr;
  std::vector<Reaction> Reactions;
  /// For an automaton FOR EACH LOOP or FUNCTION, the instance that owns the
  /// ghost variables; otherwise null.
  Instance *Inst = nullptr;
  /// If set, the site updates ghost variables instead of taking a transition.
  /// The callback returns the C expression to insert; its argument \p Text
  /// returns the code for an operand.
  std::function<Code(const OperandText &Text)> Upkeep;
  /// An optional second form of the update in Upkeep, which wraps the assigned
  /// lvalue, as in `(*log(&x))`. The callback returns empty code if this form
  /// cannot be used.
  std::function<Code(const Code &LValue)> Wrap;
  /// The number of the GOAL (a coverage target) that this site marks, if any.
  unsigned Goal = 0;
  /// True if the update in Upkeep uses the value of the edge's expression.
  bool NeedsValue = false;
  /// True if the update in Upkeep may also run before the operands are evaluated.
  bool MayPrecedeOperands = false;

  /// Returns a site that runs \p Upkeep before or after \p E.
  static Site upkeep(const Edge &E, bool Before,
                     std::function<Code(const OperandText &)> Upkeep);
  static Site upkeep(const Edge &E, bool Before, const Code &Update) {
    return upkeep(E, Before, [Update](const OperandText &) { return Update; });
  }

  /// These test the alternatives of all reactions.
  bool anyAlternative(llvm::function_ref<bool(const Alternative &)> Is) const;
  bool allAlternatives(llvm::function_ref<bool(const Alternative &)> Is) const {
    return !anyAlternative([&](const Alternative &Alt) { return !Is(Alt); });
  }
};

/// The function definitions of a translation unit, their CFAs, and cached facts
/// about the whole unit.
class UnitCFAs {
public:
  explicit UnitCFAs(clang::ASTContext &Context);
  ~UnitCFAs();
  struct Function {
    const clang::FunctionDecl *Decl; ///< The definition.
    std::unique_ptr<CFA> Automaton;  ///< Built on demand.
    bool HasNoLoop = false;          ///< Valid once the CFA has been built.
    /// The cached summary of Clang's CFG; valid once the CFA has been built.
    Flow Control = Flow();
  };
  clang::ASTContext &Context;
  std::vector<Function> Functions; ///< In source order.
  /// The level of detail with which CFAs are built.
  CFADetail Wanted;
  bool HasMain = false;
  /// True if the unit has a main function and is not compiled in parts.
  bool isWholeProgram() const { return HasMain && !IsPart; }
  /// main may be entered again before it returns.
  bool CallsMain = false;
  /// True if calls of abort(), failed assertions and calls of error functions
  /// do not count as the end of the program.
  bool AbortIgnored = false;
  /// True if the program consists of several separately compiled units. Other
  /// units may call this unit's functions and change the state of the automata
  /// at any time.
  bool IsPart = false;
  /// Functions may run after main returns or exit is called.
  bool HasExitHandlers = false;
  /// True if the unit takes the address of V or of a part of it.
  bool isAddressTaken(const clang::VarDecl *V);
  /// Returns the analysis of which non-pointer accesses may overlap a pointer.
  const TypePunning &typePunning();
  const CFA &get(unsigned I);
  /// Returns the index of the definition F in Functions.
  unsigned indexOf(const clang::FunctionDecl &F) const;
  /// Discards the CFA of function I; get() rebuilds it if needed.
  void release(unsigned I) { Spare = std::move(Functions[I].Automaton); }

  /// Returns the call targets, computed on first use. If Listener is not null,
  /// it is notified of every node of the unit.
  const CallTargets &calls(UnitListener *Listener = nullptr);
  /// True if the indirect Call may invoke the library function Name.
  bool mayHold(const clang::CallExpr *Call, llvm::StringRef Name);

private:
  friend class CallGraph;

  /// Set by CallGraph::get. Unlike unique_ptr, shared_ptr can destroy a type
  /// that is incomplete in this layer.
  std::shared_ptr<const CallGraph> Graph;
  std::unique_ptr<CFA> Spare; ///< A released CFA, to reuse its memory.
  bool KnowsAddresses = false;
  /// Valid if KnowsAddresses is set.
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  std::unique_ptr<CallTargets> Calls; ///< Built on demand.
  std::optional<TypePunning> Punning; ///< Built on demand.
  llvm::DenseMap<const clang::FunctionDecl *, unsigned> Index;
  /// Caches the results of mayHold(), by function pointer type and function
  /// name.
  llvm::DenseMap<const clang::Type *, llvm::StringMap<bool>> MayHold;
};

/// Returns the calls that may allocate memory, in source order. An automaton
/// FOR EACH ALLOCATION has one instance per call.
std::vector<const clang::CallExpr *> allocationsOf(UnitCFAs &Unit);

/// Returns the transitions that \p A takes at the end of the program, grouped
/// by automaton state. Their actions use no captures.
std::vector<Reaction> reactionsAtEnd(const Automaton &A);

/// Matches \p Automata against all functions of \p Unit to find the sites to
/// instrument. First calls \p Known with one flag per automaton, which is true
/// if the automaton needs a state variable. Then calls \p Visit with the sites
/// of each function, in edge order; the CFA that the sites point into is valid
/// only during that call. If all automata are declared `FOR EACH LOOP` or `FOR
/// EACH FUNCTION`, a function without loops may be skipped unless \p MustVisit
/// returns true for it.
void buildProduct(
    UnitCFAs &Unit, llvm::ArrayRef<Observation> Automata,
    llvm::function_ref<void(const std::vector<bool> &NeedsState)> Known,
    llvm::function_ref<bool(unsigned Function)> MustVisit,
    llvm::function_ref<void(const CFA &, std::vector<Site> &)> Visit);

} // namespace transver

#endif
