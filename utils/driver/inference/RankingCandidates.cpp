//===- RankingCandidates.cpp - Guessing ranking functions -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/inference/RankingCandidates.h"
#include "shared/LexicographicOrder.h"

using namespace llvm;

namespace transver {
namespace {

using Op = Formula::Op;
using Role = Term::Role;
using Ranking = std::vector<Measure>;

/// The candidate ranking functions of a cut point, simplest first.
struct Candidates {
  const CutPoint &P;
  std::vector<Formula> Distances = {}, Variables = {}, Conditions = {};
  Ranking All = {};

  void add(const Formula &F, Number Floor = 0) {
    bool Changes = false;
    F.forEachTerm([&](const Formula &Leaf) {
      Changes |= P.Terms[Leaf.number()].Changes;
    });
    if (Changes)
      All.push_back({F, Floor});
  }

  void addPlain() {
    for (const Comparison &C : P.Comparisons)
      if (C.IsOwn) {
        Distances.insert(Distances.end(), {P.now(C.Right) - P.now(C.Left),
                                           P.now(C.Left) - P.now(C.Right)});
        Conditions.insert(Conditions.end(),
                          {P.formula(C), negation(P.formula(C))});
      }
    for (const Formula &D : Distances)
      add(D);
    for (unsigned I = 0; I < P.Terms.size(); ++I)
      if (P.Terms[I].Is == Role::Measure)
        add(P.now(I));
      else if (P.Terms[I].Is == Role::Condition)
        Conditions.insert(Conditions.end(), {P.now(I), negation(P.now(I))});
      else if (P.Terms[I].Is == Role::Variable || P.Terms[I].Is == Role::Offset)
        Variables.push_back(P.now(I));
    const size_t Others = All.size();
    for (const Formula &V : Variables)
      add(V), add(Formula() - V);
    // The distance of two sides that both wrap around would jump.
    if (testsOnlyEquations(P) && P.find(Role::Measure) < 0)
      std::rotate(All.begin(), All.begin() + Others, All.end());
  }

  void addPairs() {
    Variables.resize(std::min<size_t>(Variables.size(), 8));
    Distances.resize(std::min<size_t>(Distances.size(), 12));
    for (size_t I = 1; I < Distances.size(); I += 2)
      add({Op::Abs, Distances[I]});
    for (const Formula &C : Conditions)
      add(C);
    for (size_t I = 0; I < Variables.size(); ++I) {
      const Formula &V = Variables[I];
      add({Op::Abs, V});
      for (const Formula &U : ArrayRef<Formula>(Variables).take_front(I))
        for (const Formula &F : {U + V,
                                 U - V,
                                 V - U,
                                 Formula() - U - V,
                                 {Op::Max, U, V},
                                 {Op::Min, U, V},
                                 {Op::Abs, U - V}})
          add(F);
      // Unsigned and narrow types may wrap around without undefined behavior,
      // so also try distances modulo the size of the type.
      if (const Term &T = P.Terms[V.number()];
          T.Is == Role::Variable && (T.IsUnsigned || T.Bits < 32)) {
        const Number Largest = (Number(1) << T.Bits) - 1;
        add(Largest - V);
        for (const Formula &D : Distances) {
          bool IsOfIt = false, AllWrap = true;
          D.forEachTerm([&](const Formula &Leaf) {
            IsOfIt |= Leaf.number() == V.number();
            AllWrap &=
                Leaf.number() == V.number() || !P.Terms[Leaf.number()].Changes;
          });
          if (IsOfIt && AllWrap)
            add({Op::Mask, D, Largest});
        }
      }
    }
    for (size_t I = 0; I < Distances.size(); ++I)
      for (size_t J = 0; J < (I & ~1); ++J)
        add(Distances[J] + Distances[I]);
  }

  void addRest() {
    constexpr Number Below = -1024;
    for (const Measure &M : Ranking(All))
      add(M.Of, Below);
    Variables.resize(std::min<size_t>(Variables.size(), 5));
    for (size_t I = 0; I < Variables.size(); ++I)
      for (size_t J = 0; J < I; ++J)
        for (Number A : {1, -1, 2, -2, 3, -3})
          for (Number B : {1, -1, 2, -2, 3, -3}) {
            const Formula Two = A * Variables[J] + B * Variables[I];
            add(Two, Below);
            for (size_t K = 0; K < J && A * A * B * B <= 4; ++K)
              add(Two + Variables[K], Below), add(Two - Variables[K], Below);
          }
    // Different expressions may decrease in different phases of the loop.
    for (const Formula &V : Variables)
      Conditions.insert(Conditions.end(), {{Op::Less, V, 0}, {Op::Less, 0, V}});
    for (const Formula &C : Conditions)
      for (const Formula &D : Distances)
        add(C * (D + 1));
  }
};

struct Iteration {
  Sample Before, After;
};

std::optional<Ranking> fitTo(ArrayRef<Iteration> Iterations,
                             ArrayRef<Measure> From) {
  constexpr size_t Longest = 6;
  const auto Order = findLexicographicOrder(
      From.size(), Iterations.size(), [&](size_t C, size_t I) {
        const Number By =
            From[C].in(Iterations[I].Before) - From[C].in(Iterations[I].After);
        return By > 0   ? MeasureDecreases
               : By < 0 ? MeasureIncreases
                        : MeasureStays;
      });
  if (!Order || Order->size() > Longest)
    return std::nullopt;
  Ranking Found;
  for (const size_t C : *Order)
    Found.push_back(From[C]);
  return Found;
}

} // namespace

bool testsOnlyEquations(const CutPoint &P) {
  const auto Own = make_filter_range(
      P.Comparisons, [](const Comparison &C) { return C.IsOwn; });
  return !Own.empty() && all_of(Own, [&](const Comparison &C) {
    return (C.Op == Op::Equal || C.Op == Op::Unequal) &&
           P.Terms[C.Left].Changes && P.Terms[C.Right].Changes;
  });
}

std::optional<Ranking> findRanking(const CutPoint &P, ArrayRef<Sample> Seen,
                                   Effort Most) {
  std::vector<Iteration> Iterations;
  // Start with the latest samples, which are the most useful.
  for (const Sample &S : reverse(Seen))
    Iterations.push_back({{S.AtEntry, {}}, {S.Now, {}}});
  Candidates From{P};
  std::optional<Ranking> Best;
  for (Effort E : {Effort::Plain, Effort::Pairs, Effort::All}) {
    if (E > Most || (Best && Best->size() <= 2))
      break;
    E == Effort::Plain   ? From.addPlain()
    : E == Effort::Pairs ? From.addPairs()
                         : From.addRest();
    if (std::optional<Ranking> Found = fitTo(Iterations, From.All);
        Found && (!Best || Found->size() < Best->size()))
      Best = std::move(Found);
  }
  return Best;
}

} // namespace transver
