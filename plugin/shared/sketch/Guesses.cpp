//===- Guesses.cpp - Carrying guesses to another sketch -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/sketch/Guesses.h"
#include "shared/Serialize.h"

using namespace llvm;

namespace transver {
namespace {

/// A formula in prefix order. A leaf has its number or its term as the text.
using Prefix = std::vector<std::pair<Formula::Op, std::string>>;

struct WrittenGuess {
  std::string Place;
  std::vector<Prefix> Facts;
  std::optional<std::vector<std::pair<Prefix, Prefix>>>
      Ranking; ///< With the floors.
  unsigned Span = 1;
  TRANSVER_FIELDS(Place, Facts, Ranking, Span)
};

std::string keyOf(const CutPoint &P) {
  return P.Function + ":" + std::to_string(P.Line) + ":" +
         std::to_string(int(P.Is));
}

std::string keyOf(const Term &T) {
  return std::to_string(int(T.Is)) + T.Spelling;
}

bool isLeaf(Formula::Op Op) { return Op <= Formula::Op::AtEntry; }

Prefix flatten(const Formula &F, const CutPoint &P) {
  if (isLeaf(F.op()))
    return {{F.op(), F.op() == Formula::Op::Constant
                         ? decimal(F.number())
                         : keyOf(P.Terms[F.number()])}};
  Prefix All = {{F.op(), ""}};
  append_range(All, flatten(F.left(), P));
  append_range(All, flatten(F.right(), P));
  return All;
}

std::optional<Formula> consume(ArrayRef<Prefix::value_type> &Rest,
                               const CutPoint &P) {
  if (Rest.empty())
    return std::nullopt;
  const Formula::Op Op = Rest[0].first;
  StringRef Text = Rest[0].second;
  Rest = Rest.drop_front();
  if (!isLeaf(Op)) {
    const std::optional<Formula> Left = consume(Rest, P),
                                 Right = consume(Rest, P);
    return Left && Right ? std::optional(Formula(Op, *Left, *Right))
                         : std::nullopt;
  }
  if (Op == Formula::Op::Constant) {
    const int Sign = Text.consume_front("-") ? -1 : 1;
    Number N = 0;
    for (const char Digit : Text)
      N = 10 * N + (Digit - '0');
    return Sign * N;
  }
  for (unsigned I = 0; I < P.Terms.size(); ++I)
    if (keyOf(P.Terms[I]) == Text)
      return Op == Formula::Op::Now ? Formula::now(I) : Formula::atEntry(I);
  return std::nullopt;
}

std::optional<Formula> unflatten(ArrayRef<Prefix::value_type> Nodes,
                                 const CutPoint &P) {
  return consume(Nodes, P);
}

void adopt(const WrittenGuess &From, const CutPoint &P, Guess &To) {
  for (const Prefix &Fact : From.Facts)
    if (const std::optional<Formula> Own = unflatten(Fact, P))
      To.Facts.push_back(*Own);
  if (!From.Ranking || !To.Ranking)
    return;
  std::vector<Measure> Ranking;
  for (const auto &[Of, Floor] : *From.Ranking) {
    const std::optional<Formula> Own = unflatten(Of, P);
    if (!Own)
      return;
    Ranking.push_back({*Own, unflatten(Floor, P).value_or(0).number()});
  }
  To.Ranking = std::move(Ranking);
  To.Span = From.Span;
}

} // namespace

std::string writeGuesses(const Sketch &K, const Filling &With) {
  std::vector<WrittenGuess> All;
  for (const auto &[P, G] : zip(K.Places, With.Guesses)) {
    WrittenGuess Own{keyOf(P), {}, std::nullopt, G.Span};
    for (const Formula &Fact : G.Facts)
      Own.Facts.push_back(flatten(Fact, P));
    if (G.Ranking) {
      Own.Ranking.emplace();
      for (const Measure &M : *G.Ranking)
        Own.Ranking->emplace_back(flatten(M.Of, P), flatten(M.Floor, P));
    }
    All.push_back(std::move(Own));
  }
  return serialize(All);
}

void readGuesses(StringRef Written, const Sketch &K, Filling &With) {
  auto All = deserialize<std::vector<WrittenGuess>>(Written).value_or(
      std::vector<WrittenGuess>());
  for (size_t I = 0; I < K.Places.size(); ++I)
    if (const auto Own = find_if(All,
                                 [&](const WrittenGuess &G) {
                                   return G.Place == keyOf(K.Places[I]);
                                 });
        Own != All.end()) {
      adopt(*Own, K.Places[I], With.Guesses[I]);
      // Another loop may be on the same line.
      Own->Place.clear();
    }
}

} // namespace transver
