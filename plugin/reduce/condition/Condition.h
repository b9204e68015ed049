//===- Condition.h - Condition automata -------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A condition describes the paths that an earlier verifier has already verified
// (Beyer, Jakobs, Lemberger and Wehrheim, "Reducer-Based Construction of
// Conditional Verifiers", ICSE 2018; cited as "Reducers"). It is an automaton
// whose transitions carry a set of program edges and an assumption (Definition
// 2.1). A path is *covered* (Definition 2.2) once the automaton reaches an
// accepting state on it, using only transitions whose assumption is the
// constant true. Assumptions refer to the state after the edge and are never
// evaluated.
//
// The automaton reads program *steps* (Steps.h) and stutters on all other
// edges. A step that matches no transition leads to the *residual state*, a
// sink in which nothing is covered.
//
// Three formats are read into this representation: our own (docs/reducers.md),
// CPAchecker's AssumptionAutomaton.txt, and SV-COMP violation witnesses.
//
// CPAchecker's files list the edges of its own CFA, many of which are not
// steps: temporaries, constant conditions, ends of scopes. Since only branches
// distinguish paths, the straight-line parts of such a condition are contracted
// (Contraction.cpp), and paths are matched from branch to branch
// (residual/ContractedRun.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_CONDITION_CONDITION_H
#define TRANSVER_REDUCE_CONDITION_CONDITION_H

#include "automaton/Parser.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/Error.h"
#include <map>
#include <string>
#include <vector>

namespace transver {

/// The normalized text of the CFA edge that a transition matches. For a branch
/// label such as `[!(x > 0)]`, Text omits the brackets and negations, and
/// Outcome is the truth value that Text has on the edge.
struct EdgeLabel {
  std::string Text;
  bool IsBranch = false, Outcome = true;
};
EdgeLabel readLabel(llvm::StringRef Text);

/// A transition of a condition automaton.
struct ConditionTransition {
  const Trigger *When = nullptr;
  TextRange Range;
  /// True if the transition's assumption is the constant true. Otherwise, paths
  /// that take the transition do not count as verified.
  bool IsTrue = true;
  unsigned To = ResidualState; ///< A state index, or ResidualState.
  /// True for CPAchecker's default transition `TRUE -> GOTO __TRUE`, which
  /// declares all edges without a transition of their own as verified. Since
  /// TransVer's CFA differs from CPAchecker's, the default transition is
  /// trusted only for a branch outcome whose opposite outcome has a transition.
  bool IsCatchAll = false;
  enum class Count { Keep, Reset, Increment } Counter = Count::Keep;
  /// The text of the CFA edge that the transition matches. Set only if the
  /// trigger When is a plain text match.
  EdgeLabel Label;
  /// The id in Condition::Texts of the label as CPAchecker wrote it, including
  /// negations. Set only if Condition::IsContracted.
  unsigned Text = 0;
};

/// Interns strings. The id 0 means "not found".
class TextTable {
public:
  unsigned add(llvm::StringRef Text) {
    auto [Found, New] = Ids.try_emplace(Text, Texts.size());
    if (New)
      Texts.push_back(Found->first());
    return Found->second;
  }
  unsigned find(llvm::StringRef Text) const { return Ids.lookup(Text); }
  llvm::StringRef operator[](unsigned Id) const { return Texts[Id]; }

private:
  llvm::StringMap<unsigned> Ids;
  std::vector<llvm::StringRef> Texts = {"<none>"};
};

struct ConditionState {
  std::string Name;
  TextRange Range;
  bool IsAccepting = false;
  bool UseFirst = false;
  /// True for a state named `ARGnMk`, which CPAchecker creates inside a
  /// sequence of non-branching edges (a multi-edge). The default transition of
  /// such a state does not stand for a branch outcome.
  bool IsInner = false;
  /// True if the state does not branch and has been bypassed, so that no
  /// transition leads to it (see Contraction.cpp).
  bool IsStraight = false;
  std::vector<ConditionTransition> Transitions;
  /// An index for states with many transitions, and null for others. Maps each
  /// source line to the indices of the transitions that match only on that
  /// line. The key 0 holds the transitions that require no particular line.
  std::unique_ptr<std::map<unsigned, std::vector<unsigned>>> ByLine;
};

/// The source location that a `PLACE` trigger names. A line or column that the
/// trigger omits is 0.
struct NamedPlace {
  llvm::StringRef File;
  unsigned Line = 0, Column = 0;
};
NamedPlace readPlace(llvm::StringRef Text);

/// A condition automaton. Owns the source text that it was parsed from.
class Condition {
public:
  std::vector<ConditionState> States;
  /// The index of the initial state. If it is ResidualState, the automaton
  /// accepts no path.
  unsigned Initial = ResidualState;
  /// True if the automaton is in CPAchecker's format, with the special states
  /// `__TRUE` and `__FALSE`.
  bool IsCPAchecker = false;
  /// True if CPAchecker generated the automaton for a whole program and its
  /// straight-line parts were collapsed (Contraction.cpp), so that every
  /// transition leads directly to the next branching state.
  bool IsContracted = false;
  TextTable Texts; ///< The edge labels; filled only if IsContracted.
  /// Records the non-branching edges that were removed when straight-line parts
  /// were collapsed. Each pair consists of the branching state that such an
  /// edge led to and the id of the edge's label in Texts.
  llvm::DenseSet<std::pair<unsigned, unsigned>> Passed;
  /// True if the paths that the automaton accepts were not verified, because
  /// the automaton comes from a violation witness or from test executions. A
  /// violation in the residual program then carries over to the original, but a
  /// proof does not.
  bool ProvesNothing = false;
  /// The number of branches on a path after which CPAchecker stopped exploring
  /// the path, or 0 if there was no limit.
  unsigned Threshold = 0;
  std::string Program; ///< The `sha256:…` hash of the program, if given.

  SourceText Source;
  /// The parsed automaton, which owns the triggers that the transitions point
  /// to.
  ParsedAutomata Parsed;

  /// These two add a diagnostic to Parsed.
  void error(TextRange Range, const llvm::Twine &Text) {
    Parsed.Diagnostics.push_back(
        {AutomatonDiagnostic::Level::Error, Range, Text.str(), ""});
  }
  void warning(TextRange Range, const llvm::Twine &Text) {
    Parsed.Diagnostics.push_back(
        {AutomatonDiagnostic::Level::Warning, Range, Text.str(), ""});
  }

  /// Returns true if an accepting state is reachable from \p State.
  bool canAccept(unsigned State) const {
    return State < CanAccept.size() && CanAccept[State];
  }
  /// Returns true if one of CPAchecker's default transitions (IsCatchAll) is
  /// reachable from \p State. Such a transition is trusted only if every
  /// earlier program step matched an explicit transition, so the caller must
  /// track that.
  bool reachesCatchAll(unsigned State) const { return ReachesCatchAll[State]; }
  /// Computes ConditionState::ByLine and the reachability information for
  /// canAccept() and reachesCatchAll(). Call this after all transitions have
  /// been added.
  void finish();

private:
  /// Returns the states from which one that satisfies \p IsGoal is reachable.
  std::vector<bool>
  reaching(llvm::function_ref<bool(const ConditionState &)> IsGoal) const;
  std::vector<bool> CanAccept, ReachesCatchAll;
};

/// Removes comments, insignificant white space and trailing semicolons from C
/// source text.
std::string canonicalText(llvm::StringRef Text);

/// Like canonicalText(), but also removes redundant parentheses if \p Text
/// parses as an expression.
std::string canonicalExpression(llvm::StringRef Text);

/// Parses a condition automaton in any of the supported formats. Errors are
/// stored in Parsed.Diagnostics of the result. \p Declared is the result of
/// staticDeclarations() for the program; an automaton from CPAchecker begins
/// with these declarations.
std::unique_ptr<Condition> readCondition(std::unique_ptr<llvm::MemoryBuffer>,
                                         const llvm::StringSet<> &Declared);

/// Collapses the straight-line parts of the automaton \p C, which CPAchecker
/// generated for a whole program, so that only branches remain. If \p C begins
/// with a declaration that is not in \p Declared, it belongs to another
/// program. In that case, changes \p C to accept no path and returns false.
bool contract(Condition &C, const llvm::StringSet<> &Declared);

/// Translates a violation witness (SV-COMP format 2.0) into an automaton in
/// Into.Parsed. See Witness.cpp for the treatment of waypoints.
void readWitness(Condition &Into);

} // namespace transver

#endif
