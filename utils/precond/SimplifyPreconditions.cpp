//===- SimplifyPreconditions.cpp - Needs, as few and as weak as they can be told -===//

#include "SimplifyPreconditions.h"
#include "Object.h"
#include "llvm/ADT/DenseSet.h"
#include <map>

using namespace llvm;

namespace transver::precond {

/// Nobody reads premises that are larger than this, as a tree.
constexpr unsigned MaxTold = 100;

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
    if (Offset && !Offset->IsGiven)
      Indices.insert(
          add(Offset, -modulo(constantOf(Offset), strideOf(Offset))));
  };
  visit(T, [&](Ref Each) {
    Note(plays(Each, Meaning::Cell) ? Each->Means->Offset : nullptr);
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

Ref allOf(ArrayRef<Need> Needs) {
  std::vector<Ref> Each;
  for (const Need &N : Needs)
    Each.push_back(N.condition());
  return all(Each);
}

bool dropHasty(std::vector<Need> &Needs, Deadline Until) {
  Solver S(Until);
  bool AsksLess = false;
  for (size_t I = 0; I < Needs.size();) {
    std::vector<Ref> Against = {negate(Needs[I].Holds), all(Needs[I].If)};
    for (const Need &N : Needs)
      if (&N != &Needs[I] && shareSymbols(N.Holds, Needs[I].Holds))
        Against.push_back(N.condition());
    Against.push_back(Needs[I].Occasion);
    if (Against.size() == 3 || !S.excludes(Against)) {
      ++I;
      continue;
    }
    AsksLess |= !S.excludes(ArrayRef<Ref>(Against).drop_back());
    Needs.erase(Needs.begin() + I);
  }
  return AsksLess;
}

/// C, less the operands of `&&` and `||` that the others make idle.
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

void simplify(std::vector<Need> &Needs, Deadline Until) {
  if (Needs.empty())
    return;
  Solver S(Until);
  const auto Follows = [&](const Need *Except, std::vector<Ref> Against) {
    for (const Need &N : Needs)
      if (&N != Except)
        Against.push_back(N.condition());
    return S.excludes(Against);
  };
  for (size_t I = 0; I < Needs.size();) {
    Need &N = Needs[I];
    if (Follows(&N, {negate(N.condition())})) {
      Needs.erase(Needs.begin() + I);
      continue;
    }
    N.If = conjuncts(trimmed(S, all(N.If)));
    for (size_t J = 0; J < N.If.size();) {
      std::vector<Ref> Against = N.If;
      Against[J] = negate(Against[J]);
      Against.push_back(negate(N.Holds));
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

/// Makes one of all that ask for the same.
static void mergeAlternatives(std::vector<Need> &Needs) {
  for (size_t I = 0; I < Needs.size(); ++I) {
    const Ref Holds = Needs[I].Holds;
    const auto IsAlike = [&](const Need &N) { return N.Holds == Holds; };
    std::vector<Ref> Common = Needs[I].If, Cases;
    for (const Need &N : make_filter_range(Needs, IsAlike))
      erase_if(Common, [&](Ref C) { return !is_contained(N.If, C); });
    for (Need &N : make_filter_range(Needs, IsAlike)) {
      erase_if(N.If, [&](Ref C) { return is_contained(Common, C); });
      Cases.push_back(all(N.If));
    }
    append_range(Common, conjuncts(any(Cases)));
    Needs[I].If = std::move(Common);
    Needs.erase(std::remove_if(Needs.begin() + I + 1, Needs.end(), IsAlike),
                Needs.end());
  }
}

std::optional<std::vector<Need>> between(ArrayRef<Need> Rough,
                                         std::vector<Need> Exact, bool HasLoops,
                                         Deadline Until) {
  Solver S(Until);
  const auto Follows = [&](Ref Goal, ArrayRef<Need> From) {
    return S.excludes({allOf(From), negate(Goal)});
  };
  if (Follows(allOf(Rough), Exact))
    return std::nullopt;
  simplify(Exact, Until);
  mergeAlternatives(Exact);
  const auto Like = [&](const Need &N) {
    return find_if(Rough, [&](const Need &R) { return R.Holds == N.Holds; });
  };
  std::vector<Need> Both = Exact;
  for (const Need &R : Rough)
    if (Follows(R.condition(), Exact) || any_of(Exact, [&](const Need &N) {
          return N.Holds == R.Holds && all(N.If)->Size > MaxTold;
        }))
      Both.push_back(R);
  simplify(Both, Until);
  std::multimap<const Need *, Need> InOrder;
  for (Need &N : std::exchange(Both, {}))
    InOrder.insert({Like(N), N});
  append_range(Both, make_second_range(InOrder));
  // (What is said of `p->next` is not said of a null pointer.)
  std::vector<Ref> Forbidden = {allOf(Rough), negate(allOf(Both))};
  visit(allOf(Both), [&](Ref T) {
    if (T->Means && T->Means->Of && !plays(T, Meaning::Address))
      Forbidden.push_back(negate(isZero(T->Means->Of->Address)));
  });
  if ((HasLoops && !S.excludes(Forbidden)) || Follows(allOf(Rough), Both) ||
      S.isLate())
    return std::nullopt;
  return Both;
}

} // namespace transver::precond
