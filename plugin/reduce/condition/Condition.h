//===- Condition.h - What an earlier verifier has done ----------*- C++ -*-===//
//
// A condition automaton (Reducers, Definition 2.1) is (Q, Sigma, delta, q0, F):
// its transitions carry sets of edges of the program and an assumption, and a
// path is covered (Definition 2.2) once a run over it enters an accepting state
// by transitions whose assumption is the constant true. An assumption speaks of
// the state after the edge and is never evaluated.
//
// The automaton steps on *program steps*: a declaration, an assignment, a call,
// a return, one outcome of an atomic condition. A step that no transition
// matches leads to the residual state, which is never left: nothing behind it
// is covered. What is no step for a reader (sub-expressions, ends of scopes,
// constant conditions) is stuttered over.
//
// Three forms are read into the same model: our own (docs/reducers.md),
// CPAchecker's AssumptionAutomaton.txt, and violation witnesses of SV-COMP.
//
// A file that CPAchecker wrote lists *its* edges, and it has many that are no
// step: temporaries, constant conditions, ends of scopes. Only where it
// branches does it matter which way a path goes. So the straight parts between
// its branches are contracted (Contract.cpp), and a path is followed from
// branch to branch (Follow.cpp).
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

/// The text of an edge that a transition waits for, canonical. Of `[!(x > 0)]`
/// the condition without brackets and negations, and the outcome that is left.
struct EdgeLabel {
  std::string Text;
  bool IsBranch = false, Outcome = true;
};
EdgeLabel readLabel(llvm::StringRef Text);

/// One transition, as the residual program needs it.
struct ConditionTransition {
  const Trigger *When = nullptr;
  TextRange Range;
  /// The assumption is the constant true; of others only what they do not cover
  /// is known.
  bool IsTrue = true;
  unsigned To = ResidualState; ///< a state, or ResidualState
  /// CPAchecker's `TRUE -> GOTO __TRUE`: what it has not listed was verified. A
  /// foreign front end can believe that of a branch whose sibling is listed.
  bool IsCatchAll = false;
  enum class Count { Keep, Reset, Increment } Counter = Count::Keep;
  EdgeLabel Label; ///< if it waits for one text
  /// In a condition that IsContracted: Label's text in its table, as CPAchecker
  /// wrote it, with negations.
  unsigned Text = 0;
};

/// Numbers texts; 0 is none.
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
  /// `ARGnMk`: within a multi-edge of CPAchecker; its catch-all is no branch.
  bool IsInner = false;
  /// Contracted: no path stops here any more.
  bool IsStraight = false;
  std::vector<ConditionTransition> Transitions;
  /// Of a state with many transitions: their indices by the line that a step must
  /// stand on, 0 if on none.
  std::unique_ptr<std::map<unsigned, std::vector<unsigned>>> ByLine;
};

/// What `PLACE` names; 0 for a number that it leaves out.
struct NamedPlace {
  llvm::StringRef File;
  unsigned Line = 0, Column = 0;
};
NamedPlace readPlace(llvm::StringRef Text);

/// A condition automaton. Owns the text that it was read from.
class Condition {
public:
  std::vector<ConditionState> States;
  unsigned Initial = ResidualState; ///< ResidualState: nothing is covered
  /// CPAchecker's conventions hold.
  bool IsForeign = false;
  /// CPAchecker wrote it of a whole program: it begins with the declarations at
  /// file scope, its other edges are CPAchecker's, too, and all transitions lead
  /// to the next state in which it matters what happens.
  bool IsContracted = false;
  TextTable Texts; ///< of the labels of such a condition
  /// What such a condition passes on the way to a state: (state, text).
  llvm::DenseSet<std::pair<unsigned, unsigned>> Passed;
  /// It was made of a violation witness, and the residual program has the
  /// witness' paths; or what it covers was executed and not verified. Only the
  /// verdict false carries over.
  bool ProvesNothing = false;
  /// The number of branches after which its maker gave up; 0 if it counts none.
  unsigned Threshold = 0;
  std::string Program; ///< `sha256:…` of the file that it is about, or empty

  SourceText Source;
  ParsedAutomata Parsed; ///< what Triggers point into

  /// Whether accepting states can be reached from State.
  bool canAccept(unsigned State) const {
    return State < CanAccept.size() && CanAccept[State];
  }
  /// Whether from State on it counts that every step was listed.
  bool asksForListing(unsigned State) const { return Asks[State]; }
  /// To be called when all transitions are there.
  void finish();

private:
  /// The states from which one of Goals can be reached.
  std::vector<bool> reaching(const std::vector<bool> &Goals) const;
  std::vector<bool> CanAccept, Asks;
};

/// Text of C without the white space and the comments that mean nothing, and
/// without a final `;`.
std::string canonicalText(llvm::StringRef Text);

/// The same for an expression, without redundant parentheses if it can be read.
std::string canonicalExpression(llvm::StringRef Text);

/// Reads the condition in Buffer, in whichever form it is. What is wrong with
/// it is in Parsed.Diagnostics of the result. Declared has the declarations of
/// the program whose life is that of the program, in canonical form:
/// CPAchecker's conditions begin with them.
std::unique_ptr<Condition> readCondition(std::unique_ptr<llvm::MemoryBuffer>,
                                         const llvm::StringSet<> &Declared);

/// Contracts C, which CPAchecker wrote of a whole program. False if it begins with what is not Declared:
/// then it was made for another program, and nothing of it is left.
bool contract(Condition &C, const llvm::StringSet<> &Declared);

/// Reads a violation witness (SV-COMP, format 2.0) as an automaton of
/// Into.Parsed; see Witness.cpp for what becomes of its waypoints.
void readWitness(Condition &Into);

} // namespace transver

#endif
