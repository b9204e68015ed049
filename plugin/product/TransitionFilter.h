//===- TransitionFilter.h - A prefilter for transitions ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Determines from the kind of an edge (an addition, a call of a particular
// function, a load) which transitions of an automaton could match it. Most
// edges have no candidate transition and skip pattern matching altogether.
// Results are cached for the whole unit.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_TRANSITIONFILTER_H
#define TRANSVER_PRODUCT_TRANSITIONFILTER_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringSet.h"
#include <deque>
#include <memory>
#include <vector>

namespace transver {

/// True if a call of F may terminate the program, as exit and abort do.
bool mayEndProgram(const clang::FunctionDecl &F);

/// A code for the kind of operation on an edge, such as an addition, a load or
/// a call. It is used to rule out patterns without matching them.
using EdgeKind = uint16_t;
constexpr EdgeKind CallKind = 0x300;
/// Returns the kind of each edge of C. The result is shared by all automata.
std::vector<EdgeKind> kindsOf(const CFA &C);

class Candidates {
public:
  explicit Candidates(const Automaton &A);

  /// For each automaton state, the indices of its transitions that could match
  /// an edge. The outer vector is empty if no transition of any state could.
  using ByState = std::vector<std::vector<unsigned>>;
  struct EdgeCandidates {
    /// The transitions that could fire before and after the edge.
    ByState Before, After;
    bool empty() const { return Before.empty() && After.empty(); }
  };

  /// Records which extra information the automaton's transitions need besides
  /// the operation of an edge: the values of the automaton's variables (Tests),
  /// whether an expression's value is used (Use), where statements start
  /// (Statements), and where the program ends (End).
  struct Requirements {
    bool Tests = false, Use = false, Statements = false, End = false;
  };
  const Requirements &requirements() const { return Required; }

  /// Returns true if an earlier query has shown that no transition can match an
  /// edge of kind \p Kind.
  bool isNone(EdgeKind Kind) const { return IsNone[Kind]; }

  /// Returns the transitions that could match the edge \p E, whose kind is \p
  /// Kind. The result lives as long as this object.
  const EdgeCandidates &of(const Edge &E, EdgeKind Kind) {
    // The candidates of a call also depend on the callee.
    const std::unique_ptr<EdgeCandidates> &Found = OfKind[Kind];
    return Found && Kind != CallKind ? *Found : find(E, Kind);
  }

private:
  const EdgeCandidates &find(const Edge &E, EdgeKind Kind);
  EdgeCandidates compute(EdgeKind Kind,
                         const clang::FunctionDecl *Callee) const;
  /// True if F is a definition that no call pattern names. All such functions
  /// share one cache entry.
  bool isUnmatchedDefinition(const clang::FunctionDecl &F) const;
  const Automaton &A;
  Requirements Required;
  /// The cached results for edges other than direct calls, indexed by EdgeKind.
  std::vector<std::unique_ptr<EdgeCandidates>> OfKind;
  /// For each EdgeKind, true if it is known that no transition can match.
  std::vector<char> IsNone;
  llvm::DenseMap<const clang::FunctionDecl *, const EdgeCandidates *> OfCallee;
  std::deque<EdgeCandidates> OfCalls; ///< Storage for OfCallee.
  /// The candidates shared by all callees that no pattern names.
  const EdgeCandidates *OfOther = nullptr;
  llvm::StringSet<> CalleeNames; ///< The callees named in patterns.
};

} // namespace transver

#endif
