//===- Steps.h - The program steps that a condition reads -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A CFA has an edge for each operation, but a condition observes only some of
// them, the *steps*: declarations, assignments, calls, returns, and outcomes of
// atomic conditions. A call whose result directly initializes or is assigned to
// a variable forms one step with that assignment, at the time of the call.
// Constant conditions are not steps.
//
// CPAchecker compares a switch value with one label after another, so for its
// conditions a switch edge is a sequence of steps. For contracted conditions,
// steps correspond to the edges of CPAchecker's CFA (CPAcheckerCFA.h) and are
// described by Step::Move.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_CONDITION_STEPS_H
#define TRANSVER_REDUCE_CONDITION_STEPS_H

#include "cfa/CFA.h"
#include "product/Product.h"
#include "reduce/condition/CPAcheckerCFA.h"
#include "reduce/condition/Condition.h"
#include "support/source/Ranges.h"
#include "support/source/TokenBuffer.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <optional>

namespace transver {

struct Step {
  explicit Step(const Edge &E, bool IsBranch = false)
      : IsBranch(IsBranch), Edges{&E} {}

  /// True if the step is one outcome of a branch.
  bool IsBranch;
  /// True if the automaton ignores this step, staying in its state, unless a
  /// transition matches the step explicitly. Set for function entries, labels
  /// and returns to the caller.
  bool IsOptional = false;
  /// The normalized spellings of the step as C source. A transition refers to
  /// the step by quoting one, as in `MATCH "x = 1;"`. For a branch, each is
  /// paired with its truth value on this outcome. For other steps, the flag is
  /// always true.
  llvm::SmallVector<std::pair<std::string, bool>, 2> Texts;
  /// The edges of the step. For a call, this includes the assignment of its
  /// result.
  llvm::SmallVector<const Edge *, 2> Edges;

  /// The kind of edge in CPAchecker's CFA that this step corresponds to. Used
  /// only for automata that CPAchecker generated for a whole program, which are
  /// matched from branch to branch (Contraction.cpp).
  enum class Move {
    None,
    /// A non-branching edge. The member In holds its possible labels.
    Passes,
    /// A branch outcome. The member Outcome holds its possible labels.
    Branches,
    /// A switch value is compared with Value, with the result IsEqual.
    Equals,
    OutOfRange, ///< A switch value is not in `case Value ... Last`.
    InRange,    ///< A switch value is in `case Value ... Last`.
    Calls,      ///< A call that may enter an address-taken function.
    /// The entry of the address-taken function in the member Callee.
    Enters,
    /// The return from an indirect call, which may have entered no defined
    /// function.
    Returns,
    /// An edge for which the corresponding branches of CPAchecker are unknown.
    Unknown
  };
  Move M = Move::None;
  const CPAcheckerCFA::EnclosingText *In = nullptr;
  CPAcheckerCFA::Outcome Outcome = {nullptr, nullptr};
  /// True for a branch whose two outcomes lead to the same location, so that
  /// CPAchecker may have omitted it.
  bool HasNoEffect = false;
  bool IsEqual = false, IsByPointer = false;
  std::string Value, Last;
  const clang::FunctionDecl *Callee = nullptr;
};

/// The steps that a condition automaton observes when one CFA edge is taken.
struct EdgeSteps {
  const Edge *E;
  const CFA *C;
  llvm::SmallVector<Step, 1> Steps = {};
  /// True if the automaton moves after the operation, as for a branch outcome,
  /// rather than before it.
  bool After = false;
};

/// Computes on demand which operations of a translation unit a condition
/// automaton observes (its steps), and matches automaton transitions against
/// them.
class ProgramSteps {
public:
  /// \p For is the condition automaton that the steps will be matched against;
  /// its format determines what counts as a step. Null selects our own format.
  ProgramSteps(UnitCFAs &Unit, const TokenBuffer &Tokens, Ranges &RangeOf,
               const Condition *For)
      : Unit(Unit), Context(Unit.Context), Tokens(Tokens), RangeOf(RangeOf),
        ForCPAchecker(For && For->IsCPAchecker),
        Texts(For && For->IsContracted ? &For->Texts : nullptr) {}

  /// Returns the steps of the CFA \p C, indexed by edge. The result is valid
  /// until forget() is called for \p C.
  const std::vector<EdgeSteps> &getSteps(const CFA &C);
  /// Drops the cached steps of the CFA \p C. Must be called before \p C is
  /// destroyed.
  void forget(const CFA &C) { Known.erase(&C); }

  /// Returns true if the trigger of the transition \p T matches the step \p S,
  /// which is one of the steps in \p In.
  bool matches(const ConditionTransition &T, const Step &S,
               const EdgeSteps &In) const;
  /// Visits each source location by which a `PLACE` trigger may refer to the
  /// steps of \p In.
  static void forEachPlace(const EdgeSteps &In,
                           llvm::function_ref<void(clang::SourceLocation)>);
  /// Returns true if \p T matches the opposite outcome of the branch \p S.
  static bool isSibling(const ConditionTransition &T, const Step &S);

private:
  EdgeSteps make(const CFA &C, const Edge &E);
  void addTexts(const Edge &E, Step &S) const;
  void addBranchTexts(const clang::Expr *Atom, bool Truth, Step &S) const;
  void addSwitch(const CFA &C, const Edge &E, EdgeSteps &Into) const;
  /// Returns the text of \p R, which may be empty.
  std::string source(TokenRange R) const {
    return R.empty() ? "" : Tokens.text(R);
  }
  bool hasLabel(const EdgeLabel &L, const Step &S, const EdgeSteps &In) const;
  bool holds(const Trigger &T, const Step &S, const EdgeSteps &In) const;
  bool isAt(llvm::StringRef Place, const EdgeSteps &In) const;

  /// Describes how CPAchecker represents one function in its own CFA
  /// (CPAcheckerSteps.cpp).
  struct CPAcheckerInfo {
    CPAcheckerCFA Model;
    /// The atomic conditions whose two outcomes lead to the same location.
    llvm::DenseSet<const clang::Stmt *> WithoutEffect;
  };
  const CPAcheckerInfo &getCPAcheckerInfo(const clang::FunctionDecl &F);
  EdgeSteps makeCPAcheckerSteps(const CFA &C, const Edge &E);
  void addCPAcheckerSwitch(const CFA &C, const Edge &E, EdgeSteps &Into) const;

  UnitCFAs &Unit;
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  bool ForCPAchecker;
  /// The edge labels that occur in the condition automaton. Null unless
  /// CPAchecker generated the automaton for a whole program
  /// (Condition::IsContracted).
  const TextTable *Texts;
  llvm::DenseMap<const clang::FunctionDecl *, std::unique_ptr<CPAcheckerInfo>>
      CPAcheckerInfos;
  llvm::DenseMap<const CFA *, std::unique_ptr<std::vector<EdgeSteps>>> Known;
  /// Maps each call in the current function to the assignment or declaration
  /// that directly stores its result.
  llvm::DenseMap<const clang::Expr *, const Edge *> ResultStores;
};

/// Returns the source location by which generated condition automata identify
/// the CFA edge of \p In.
clang::PresumedLoc placeOfStep(const EdgeSteps &In);

/// Returns the source text of an automaton trigger that matches the CFA edge of
/// \p In, and possibly other edges at the same source location. Returns an
/// empty string if the edge has no location.
std::string triggerOf(const EdgeSteps &In);

/// Returns a message that explains why the CFAs of \p Unit do not determine the
/// order of execution, for example because of threads. Returns an empty string
/// if the order is known.
std::string explainUnknownOrder(UnitCFAs &Unit);

/// Returns true for assignments, increments, decrements and asm statements.
bool isAssignment(const clang::Stmt *S);

/// Returns the case labels with which CPAchecker compares the value of a switch
/// on the edge \p E: all in source order, up to the one that \p E selects.
llvm::SmallVector<const clang::CaseStmt *> comparedCases(const CFA &C,
                                                         const Edge &E);
/// Returns the value of \p Bound, a constant in a case label.
std::string valueText(const clang::Expr *Bound,
                      const clang::ASTContext &Context);

/// Returns the text of \p Range before macro expansion.
llvm::StringRef writtenText(clang::SourceRange Range,
                            const clang::ASTContext &Context);

/// Returns the canonical spellings of all file-scope declarations, and of
/// block-scope declarations of functions and static variables.
llvm::StringSet<> staticDeclarations(clang::ASTContext &Context,
                                     const TokenBuffer &Tokens);

} // namespace transver

#endif
