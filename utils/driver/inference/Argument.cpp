//===- Argument.cpp - Explaining a proof ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/inference/Argument.h"
#include "driver/program/InstrumentedProgram.h"
#include "shared/LibraryTable.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

using Op = Formula::Op;

bool isAloneOnLine(const Sketch &K, const CutPoint &P) {
  return P.Is == CutPoint::Kind::Loop && !isModelCode(P.File) &&
         none_of(K.Places, [&](const CutPoint &Other) {
           return &Other != &P && Other.Function == P.Function &&
                  Other.Line == P.Line;
         });
}

static std::string inEarlierIteration(StringRef Variable) {
  return c::quote("\\at($0, AnyPrev)", Variable).str();
}

std::string sourceOf(const CutPoint &P, const Formula &F, bool Earlier) {
  bool Exists = true;
  const Code Text = F.code([&](const Formula &Leaf, bool IsOperand) {
    const Term &T = P.Terms[Leaf.number()];
    Exists &= Leaf.op() == Op::Now && !T.Source.empty();
    Code Value = T.source([&](StringRef V) {
      return Earlier && T.Changes ? inEarlierIteration(V) : V.str();
    });
    if (T.Is != Term::Role::Variable)
      Value = c::parens(Value);
    return !IsOperand || T.Bits == 1
               ? Value
               : c::cast(T.Bits > 32 ? "__int128" : "long long", Value);
  });
  return Exists ? Text.str() : "";
}

/// Returns a C expression stating that the ranking function has decreased since
/// every earlier visit of the loop head, unless the loop exits now. Returns an
/// empty string if this is not expressible.
static std::string transitionInvariant(const CutPoint &P, const Guess &G) {
  if (P.Guard.empty() || G.Span > 1 || !P.Recurs.empty() ||
      P.find(Term::Role::Waits) >= 0)
    return "";
  Code Decreases;
  for (const Measure &M : reverse(*G.Ranking)) {
    const auto Both = [&](StringRef Relation) {
      return c::quote("($0) $1 ($2)", sourceOf(P, M.Of), Relation,
                      sourceOf(P, M.Of, /*Earlier=*/true));
    };
    if (sourceOf(P, M.Of).empty())
      return "";
    if (G.Ranking->size() == 1) {
      Decreases = Both("<");
      break;
    }
    // All values below the lower bound count as equal. Avoid `?:`, on which
    // CPAchecker's validator aborts.
    const Formula Above(Op::AtLeast, M.Of, M.Floor);
    Decreases =
        c::quote(Decreases.empty() ? "($0 && $1)"
                                   : "($0 && $1) || (($2 || !($3)) && ($4))",
                 Both("<"), sourceOf(P, Above, /*Earlier=*/true), Both("<="),
                 sourceOf(P, Above), Decreases);
  }
  if (Decreases.empty())
    Decreases = 0;
  if (P.Guard == "1")
    return Decreases.str();
  Term Guard;
  Guard.Source = P.Guard;
  // The first conjunct requires that the loop condition held at the earlier
  // visit. Without it, a state that exits the loop would be related to itself,
  // and the relation would not be well-founded.
  return c::quote("($0) && (!($1) || $2)", Guard.source(inEarlierIteration),
                  Guard.source(), Decreases)
      .str();
}

static std::string describeRanking(const CutPoint &P, const Guess &G) {
  std::vector<std::string> Parts;
  for (const Measure &M : *G.Ranking)
    Parts.push_back(P.toSource(M.Of));
  if (Parts.empty())
    return P.Recurs.empty() ? "the loop has no second iteration"
                            : "no state repeats";
  return join(Parts, ", then ") + " decreases " +
         (P.Is == CutPoint::Kind::Function
              ? "in each call of '" + P.Function + "'"
          : G.Span > 1 ? "over any two iterations"
                       : "in each iteration");
}

static std::string describeInvariants(const CutPoint &P, const Guess &G) {
  // The maximum length, in characters, of the printed list of invariants.
  constexpr size_t Longest = 160;
  std::vector<std::string> Parts;
  bool HasMore = false;
  for (const Formula &F : G.Facts)
    if (std::string Text = P.toSource(F);
        join(Parts, "; ").size() + Text.size() > Longest)
      HasMore = true;
    else if (!is_contained(Parts, Text))
      Parts.push_back(F.is(0) ? "unreachable" : Text);
  if (HasMore)
    Parts.push_back("...");
  return (P.Is == CutPoint::Kind::Result
              ? "where '" + P.Function + "' returns: "
          : P.Is == CutPoint::Kind::Function
              ? "in each call of '" + P.Function + "': "
              : "in each iteration: ") +
         join(Parts, "; ");
}

static void addInvariants(const CutPoint &P, const Guess &G, EngineProof &A) {
  const auto Add = [&](std::string Value) {
    if (!Value.empty())
      A.Invariants.push_back(
          {P.File, unsigned(P.Line), 0, P.Function, std::move(Value)});
  };
  for (const Formula &F : G.Facts)
    Add(F.op() == Op::Now && P.Terms[F.number()].IsGiven
            ? P.Terms[F.number()].Spelling
            : sourceOf(P, F));
  if (G.Ranking && !G.Ranking->empty())
    Add(transitionInvariant(P, G));
}

EngineProof argumentOf(const Sketch &K, const Filling &Proved) {
  EngineProof A;
  A.Unproved = K.Unused;
  for (size_t I = 0; I < K.Places.size(); ++I) {
    const CutPoint &P = K.Places[I];
    const Guess &G = Proved.Guesses[I];
    if (isModelCode(P.File))
      continue;
    if (G.Ranking)
      A.Notes.push_back((P.find(Term::Role::Waits) < 0
                             ? "terminates: "
                             : "progress in a pending state: ") +
                        describeRanking(P, G) + " (" + P.where() + ")");
    if (!G.Facts.empty())
      A.Notes.push_back(describeInvariants(P, G) + " (" + P.where() + ")");
    if (isAloneOnLine(K, P))
      addInvariants(P, G, A);
    for (unsigned T = 0; T < P.Terms.size(); ++T) {
      const auto IsIt = [&](const Formula &F) {
        return F.op() == Op::Now && F.number() == T;
      };
      if (P.Terms[T].IsGiven && none_of(G.Facts, IsIt) &&
          !(G.Ranking &&
            any_of(*G.Ranking, [&](const Measure &M) { return IsIt(M.Of); })))
        A.Unproved.push_back("'" + P.Terms[T].Spelling + "' (" + P.where() +
                             ")");
    }
  }
  for (const std::string &Each : A.Unproved)
    A.Notes.push_back("candidate not proved and not needed: " + Each);
  for (const std::string &Name : K.Trusted) {
    if (!K.ChecksTermination)
      break;
    if (const std::string Clause = "calls of " + Name + "() return";
        isInTable(Name))
      A.Assumes.push_back("assuming that " + Clause);
    else
      A.Conditions.push_back(Clause);
  }
  return A;
}

} // namespace transver
