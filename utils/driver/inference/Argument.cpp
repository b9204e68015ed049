//===- Argument.cpp - A proof, for people and for validators --------------===//

#include "driver/inference/Argument.h"
#include "driver/program/InstrumentedProgram.h"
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

static std::string inEarlierRound(StringRef Variable) {
  return c::quote("\\at($0, AnyPrev)", Variable).str();
}

std::string sourceOf(const CutPoint &P, const Formula &F, bool Earlier) {
  bool Exists = true;
  const Code Text = F.code([&](const Formula &Leaf, bool IsOperand) {
    const Term &T = P.Terms[Leaf.number()];
    Exists &= Leaf.op() == Op::Now && !T.Source.empty();
    Code Value = T.source([&](StringRef V) {
      return Earlier && T.Changes ? inEarlierRound(V) : V.str();
    });
    if (T.Is != Term::Role::Variable)
      Value = c::parens(Value);
    return !IsOperand || T.Bits == 1
               ? Value
               : c::cast(T.Bits > 32 ? "__int128" : "long long", Value);
  });
  return Exists ? Text.str() : "";
}

/// That the order has fallen since any earlier visit of the head, unless the loop ends
/// now; empty if that cannot be said.
static std::string transitionInvariant(const CutPoint &P, const Guess &G) {
  if (P.Guard.empty() || G.Span > 1 || !P.Recurs.empty() ||
      P.find(Term::Role::Waits) >= 0)
    return "";
  Code Falls;
  for (const Measure &M : reverse(*G.Order)) {
    const auto Both = [&](StringRef Relation) {
      return c::quote("($0) $1 ($2)", sourceOf(P, M.Of), Relation,
                      sourceOf(P, M.Of, /*Earlier=*/true));
    };
    if (sourceOf(P, M.Of).empty())
      return "";
    if (G.Order->size() == 1) {
      Falls = Both("<");
      break;
    }
    // All that is below the floor is one; said without `?:`, at which
    // CPAchecker's validator ends.
    const Formula Above(Op::AtLeast, M.Of, M.Floor);
    Falls = c::quote(Falls.empty() ? "($0 && $1)"
                                   : "($0 && $1) || (($2 || !($3)) && ($4))",
                     Both("<"), sourceOf(P, Above, /*Earlier=*/true),
                     Both("<="), sourceOf(P, Above), Falls);
  }
  if (Falls.empty())
    Falls = 0;
  if (P.Guard == "1")
    return Falls.str();
  Term Guard;
  Guard.Source = P.Guard;
  // Without its first part a state that leaves the loop would follow itself,
  // and the relation would not be well-founded.
  return c::quote("($0) && (!($1) || $2)", Guard.source(inEarlierRound),
                  Guard.source(), Falls)
      .str();
}

static std::string whyItEnds(const CutPoint &P, const Guess &G) {
  std::vector<std::string> Words;
  for (const Measure &M : *G.Order)
    Words.push_back(P.words(M.Of));
  if (Words.empty())
    return P.Recurs.empty() ? "no round follows another" : "no state recurs";
  return join(Words, ", then ") + " falls " +
         (P.Is == CutPoint::Kind::Function
              ? "in each call of '" + P.Function + "'"
          : G.Span > 1 ? "in any two rounds"
                       : "in each round");
}

static std::string whatHolds(const CutPoint &P, const Guess &G) {
  // More says nothing to a person.
  constexpr size_t Longest = 160;
  std::vector<std::string> Words;
  bool HasMore = false;
  for (const Formula &F : G.Facts)
    if (std::string Text = P.words(F);
        join(Words, "; ").size() + Text.size() > Longest)
      HasMore = true;
    else if (!is_contained(Words, Text))
      Words.push_back(F.is(0) ? "no run comes here" : Text);
  if (HasMore)
    Words.push_back("...");
  return (P.Is == CutPoint::Kind::Result
              ? "where '" + P.Function + "' returns: "
          : P.Is == CutPoint::Kind::Function
              ? "in each call of '" + P.Function + "': "
              : "in each round: ") +
         join(Words, "; ");
}

static void addInvariants(const CutPoint &P, const Guess &G, Answer &A) {
  const auto Add = [&](std::string Value) {
    if (!Value.empty())
      A.Invariants.push_back(
          {P.File, unsigned(P.Line), 0, P.Function, std::move(Value)});
  };
  for (const Formula &F : G.Facts)
    Add(F.op() == Op::Now && P.Terms[F.number()].IsGiven
            ? P.Terms[F.number()].Words
            : sourceOf(P, F));
  if (G.Order && !G.Order->empty())
    Add(transitionInvariant(P, G));
}

Answer argumentOf(const Sketch &K, const Filling &Proved) {
  Answer A = Answer::proof();
  A.Unproved = K.Unused;
  for (size_t I = 0; I < K.Places.size(); ++I) {
    const CutPoint &P = K.Places[I];
    const Guess &G = Proved.Guesses[I];
    if (isModelCode(P.File))
      continue;
    if (G.Order)
      A.Notes.push_back(
          (P.find(Term::Role::Waits) < 0 ? "ends: " : "while it waits: ") +
          whyItEnds(P, G) + " (" + P.where() + ")");
    if (!G.Facts.empty())
      A.Notes.push_back(whatHolds(P, G) + " (" + P.where() + ")");
    if (isAloneOnLine(K, P))
      addInvariants(P, G, A);
    for (unsigned T = 0; T < P.Terms.size(); ++T) {
      const auto IsIt = [&](const Formula &F) {
        return F.op() == Op::Now && F.number() == T;
      };
      if (P.Terms[T].IsGiven && none_of(G.Facts, IsIt) &&
          !(G.Order &&
            any_of(*G.Order, [&](const Measure &M) { return IsIt(M.Of); })))
        A.Unproved.push_back("'" + P.Terms[T].Words + "' (" + P.where() + ")");
    }
  }
  for (const std::string &Each : A.Unproved)
    A.Notes.push_back("not shown, and not needed: " + Each);
  if (Proved.Overflows == Overflow::EndsPath)
    A.Notes.push_back("taken for granted: no signed operation overflows");
  if (K.ChecksTermination && !K.Trusted.empty())
    A.Notes.push_back("taken for granted: these return: " +
                      join(K.Trusted, ", "));
  return A;
}

} // namespace transver
