//===- Condition.h - Condition automata -------------------------*- C++ -*-===//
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
// Three formats are read into this representation: our own (docs/how-to/reducers.md),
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

/// The canonical edge text that a transition matches. For a branch such as
/// `[!(x > 0)]`, Text omits the brackets and negations, and Outcome accounts
/// for the negations.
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
  /// our CFA differs, it is trusted only for a branch whose opposite outcome
  /// has a transition.
  bool IsCatchAll = false;
  enum class Count { Keep, Reset, Increment } Counter = Count::Keep;
  /// The edge text to match, if the trigger consists of just that.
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
  /// A state named `ARGnMk`, inside a CPAchecker multi-edge. Its catch-all
  /// transition is not a branch.
  bool IsInner = false;
  /// True if the state does not branch and transitions now skip over it (see
  /// Contraction.cpp).
  bool IsStraight = false;
  std::vector<ConditionTransition> Transitions;
  /// For a state with many transitions: their indices, keyed by the source line
  /// that they require, or 0 if they require none.
  std::unique_ptr<std::map<unsigned, std::vector<unsigned>>> ByLine;
};

/// The operand of a `PLACE` trigger. An omitted line or column is 0.
struct NamedPlace {
  llvm::StringRef File;
  unsigned Line = 0, Column = 0;
};
NamedPlace readPlace(llvm::StringRef Text);

/// A condition automaton. Owns the source text that it was parsed from.
class Condition {
public:
  std::vector<ConditionState> States;
  /// If this is ResidualState, nothing is covered.
  unsigned Initial = ResidualState;
  /// The condition follows CPAchecker's conventions.
  bool IsCPAchecker = false;
  /// True if CPAchecker generated the automaton for a whole program and its
  /// straight-line parts were collapsed (Contraction.cpp), so that every
  /// transition leads directly to the next branching state.
  bool IsContracted = false;
  TextTable Texts; ///< The edge labels; filled only if IsContracted.
  /// Pairs of a state and the label id of a non-branching edge that was skipped
  /// on the way to that state.
  llvm::DenseSet<std::pair<unsigned, unsigned>> Passed;
  /// The covered paths were not verified: the condition comes from a violation
  /// witness or from test executions. Only the verdict false carries over from
  /// the residual program to the original.
  bool ProvesNothing = false;
  /// The number of branches after which CPAchecker gave up, or 0 for no limit.
  unsigned Threshold = 0;
  std::string Program; ///< The `sha256:…` hash of the program, if given.

  SourceText Source;
  ParsedAutomata Parsed; ///< Owns the triggers.

  /// Returns true if an accepting state is reachable from State.
  bool canAccept(unsigned State) const {
    return State < CanAccept.size() && CanAccept[State];
  }
  /// Returns true if one of CPAchecker's default transitions (IsCatchAll) is
  /// reachable from State. It then matters whether every step so far had a
  /// transition of its own.
  bool reachesCatchAll(unsigned State) const { return ReachesCatchAll[State]; }
  /// Computes the derived data. Call this after all transitions have been
  /// added.
  void finish();

private:
  /// Returns the states from which one of Goals is reachable.
  std::vector<bool> reaching(const std::vector<bool> &Goals) const;
  std::vector<bool> CanAccept, ReachesCatchAll;
};

/// Removes comments, insignificant white space and trailing semicolons from C
/// source text.
std::string canonicalText(llvm::StringRef Text);

/// Like canonicalText(), but also removes redundant parentheses if Text parses
/// as an expression.
std::string canonicalExpression(llvm::StringRef Text);

/// Parses a condition in any of the supported formats. Errors are in
/// Parsed.Diagnostics of the result. Declared is the program's
/// staticDeclarations(), which CPAchecker's conditions begin with.
std::unique_ptr<Condition> readCondition(std::unique_ptr<llvm::MemoryBuffer>,
                                         const llvm::StringSet<> &Declared);

/// Collapses the straight-line parts of C, which CPAchecker generated for a
/// whole program, so that only branches remain. If C begins with a declaration
/// that is not in Declared, it belongs to another program: makes it cover
/// nothing and returns false.
bool contract(Condition &C, const llvm::StringSet<> &Declared);

/// Translates a violation witness (SV-COMP format 2.0) into an automaton in
/// Into.Parsed. See Witness.cpp for the treatment of waypoints.
void readWitness(Condition &Into);

} // namespace transver

#endif
