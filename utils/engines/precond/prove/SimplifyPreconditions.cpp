//===- SimplifyPreconditions.cpp - Weakening and cleanup ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/prove/SimplifyPreconditions.h"
#include "engines/precond/memory/Object.h"
#include "llvm/ADT/DenseSet.h"
#include <map>

using namespace llvm;

namespace transver::precond {

/// The maximum number of term nodes in the premises of a precondition that is
/// still considered readable.
constexpr unsigned MaxPrintedSize = 100;

bool shareSymbols(Ref A, Ref B) {
  DenseSet<Ref> Own;
  bool Do = false;
  visit(A, [&](Ref T) { T->Means ? void(Own.insert(T)) : void(); });
  visit(B, [&](Ref T) { Do |= Own.count(T); });
  return Do;
}

SetVector<Ref> indicesIn(Ref T) {
  SetVector<Ref> Indices;
  const auto Note = [&](Ref Offset) {
    if (Offset && !Offset->IsInput)
      Indices.insert(
          add(Offset, -modulo(constantOf(Offset), strideOf(Offset))));
  };
  visit(T, [&](Ref Each) {
    Note(hasRole(Each, Meaning::Cell) ? Each->Means->Offset : nullptr);
    for (const Object *O = Each->Means ? Each->Means->Of : nullptr; O;
         O = O->Parent)
      Note(O->Offset);
  });
  return Indices;
}

static size_t countNodes(Ref T) {
  DenseSet<const Object *> Nodes;
  visit(T, [&](Ref Each) {
    for (const Object *O = Each->Means ? Each->Means->Of : nullptr; O;
         O = O->Parent)
      if (O->IsNode)
        Nodes.insert(O);
  });
  return Nodes.size();
}

bool variesWith(Ref Premise, Ref Holds) {
  if (!Premise->Birth || Premise->Birth > Holds->Birth)
    return !Premise->Birth;
  const Ref Both = implies(Premise, Holds);
  return indicesIn(Both).size() == indicesIn(Holds).size() &&
         countNodes(Both) == countNodes(Holds);
}

Ref allOf(ArrayRef<Precondition> Preconditions) {
  std::vector<Ref> Each;
  for (const Precondition &N : Preconditions)
    Each.push_back(N.condition());
  return all(Each);
}

bool dropOvergeneralized(std::vector<Precondition> &Preconditions,
                         Deadline Until) {
  Solver S(Until);
  bool IsWeaker = false;
  for (size_t I = 0; I < Preconditions.size();) {
    std::vector<Ref> Against = {
        negate(Preconditions[I].Holds),
        all({Preconditions[I].Exists, all(Preconditions[I].If)})};
    for (const Precondition &N : Preconditions)
      if (&N != &Preconditions[I] &&
          shareSymbols(N.Holds, Preconditions[I].Holds))
        Against.push_back(N.condition());
    Against.push_back(Preconditions[I].Context);
    if (Against.size() == 3 || !S.excludes(Against)) {
      ++I;
      continue;
    }
    IsWeaker |= !S.excludes(ArrayRef<Ref>(Against).drop_back());
    Preconditions.erase(Preconditions.begin() + I);
  }
  return IsWeaker;
}

/// Returns \p C without redundant operands of `&&` and `||`.
static Ref trimmed(Solver &S, Ref C) {
  if (C->Kind < Op::All)
    return C;
  const bool IsAll = C->Kind == Op::All;
  std::vector<Ref> Parts;
  for (Ref Each : C->Operands)
    Parts.push_back(trimmed(S, Each));
  for (size_t I = Parts.size(); I-- > 0;) {
    const Ref One = std::exchange(Parts[I], truth(IsAll));
    if (!(IsAll ? S.excludes({all(Parts), negate(One)})
                : S.excludes({One, negate(any(Parts))})))
      Parts[I] = One;
  }
  return IsAll ? all(Parts) : any(Parts);
}

void simplify(std::vector<Precondition> &Preconditions, Deadline Until) {
  if (Preconditions.empty())
    return;
  Solver S(Until);
  const auto Follows = [&](const Precondition *Except,
                           std::vector<Ref> Against) {
    for (const Precondition &N : Preconditions)
      if (&N != Except)
        Against.push_back(N.condition());
    return S.excludes(Against);
  };
  for (size_t I = 0; I < Preconditions.size();) {
    Precondition &N = Preconditions[I];
    if (Follows(&N, {negate(N.condition())})) {
      Preconditions.erase(Preconditions.begin() + I);
      continue;
    }
    N.If = conjuncts(trimmed(S, all(N.If)));
    for (size_t J = 0; J < N.If.size();) {
      std::vector<Ref> Against = N.If;
      Against[J] = negate(Against[J]);
      Against.push_back(all({N.Exists, negate(N.Holds)}));
      Follows(&N, Against) ? void(N.If.erase(N.If.begin() + J)) : void(++J);
    }
    for (size_t J = 0; J < N.If.size(); ++J) {
      const Ref T = N.If[J]->Kind == Op::AtMost ? (*N.If[J])[0] : nullptr;
      if (const auto Other = T ? find(N.If, atMost(number(0), T)) : N.If.end();
          Other != N.If.end()) {
        N.If[J] = isZero(T);
        N.If.erase(Other);
      }
    }
    ++I;
  }
}

/// Merges preconditions that have the same conclusion.
static void mergeAlternatives(std::vector<Precondition> &Preconditions) {
  for (size_t I = 0; I < Preconditions.size(); ++I) {
    const Ref Holds = Preconditions[I].Holds;
    const auto IsAlike = [&](const Precondition &N) {
      return N.Holds == Holds;
    };
    std::vector<Ref> Common = Preconditions[I].If, Cases;
    for (const Precondition &N : make_filter_range(Preconditions, IsAlike))
      erase_if(Common, [&](Ref C) { return !is_contained(N.If, C); });
    for (Precondition &N : make_filter_range(Preconditions, IsAlike)) {
      erase_if(N.If, [&](Ref C) { return is_contained(Common, C); });
      Cases.push_back(all(N.If));
      Preconditions[I].Exists = any({Preconditions[I].Exists, N.Exists});
    }
    append_range(Common, conjuncts(any(Cases)));
    Preconditions[I].If = std::move(Common);
    Preconditions.erase(std::remove_if(Preconditions.begin() + I + 1,
                                       Preconditions.end(), IsAlike),
                        Preconditions.end());
  }
}

std::optional<std::vector<Precondition>>
combinePreconditions(ArrayRef<Precondition> Rough,
                     std::vector<Precondition> Exact, bool HasLoops,
                     Deadline Until) {
  Solver S(Until);
  const auto Follows = [&](Ref Goal, ArrayRef<Precondition> From) {
    return S.excludes({allOf(From), negate(Goal)});
  };
  if (Follows(allOf(Rough), Exact))
    return std::nullopt;
  simplify(Exact, Until);
  mergeAlternatives(Exact);
  const auto Like = [&](const Precondition &N) {
    return find_if(Rough,
                   [&](const Precondition &R) { return R.Holds == N.Holds; });
  };
  std::vector<Precondition> Both = Exact;
  for (const Precondition &R : Rough)
    if (Follows(R.condition(), Exact) ||
        any_of(Exact, [&](const Precondition &N) {
          return N.Holds == R.Holds && all(N.If)->Size > MaxPrintedSize;
        }))
      Both.push_back(R);
  simplify(Both, Until);
  std::multimap<const Precondition *, Precondition> InOrder;
  for (Precondition &N : std::exchange(Both, {}))
    InOrder.insert({Like(N), N});
  append_range(Both, make_second_range(InOrder));
  // A precondition on `p->next` applies only if p is not null, so compare the
  // two sets of preconditions only for calls in which such pointers are not
  // null.
  std::vector<Ref> Forbidden = {allOf(Rough), negate(allOf(Both))};
  visit(allOf(Both), [&](Ref T) {
    if (T->Means && T->Means->Of && !hasRole(T, Meaning::Address))
      Forbidden.push_back(negate(isZero(T->Means->Of->Address)));
  });
  if ((HasLoops && !S.excludes(Forbidden)) || Follows(allOf(Rough), Both) ||
      S.isPastDeadline())
    return std::nullopt;
  return Both;
}

} // namespace transver::precond
