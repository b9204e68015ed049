//===- Admissibility.cpp - Preconditions of public functions --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/prove/Admissibility.h"
#include "engines/precond/prove/SimplifyPreconditions.h"

using namespace llvm;

namespace transver::precond {

static Ref isNonNull(const Object &O) { return negate(isZero(O.Address)); }

/// Returns the condition that \p O has at least \p Count elements.
static Ref hasElements(const Object &O, Ref Count) {
  return atMost(times(Count, std::max<Int>(sizeOf(O.Type), 1)), O.Capacity);
}

/// Returns true if \p N requires a constant size of \p O, whatever O contains.
static bool isFixedSize(const Precondition &N, const Object &O) {
  bool DependsOnContents = false;
  visit(all(N.If), [&](Ref T) {
    DependsOnContents |=
        (hasRole(T, Meaning::Cell) || hasRole(T, Meaning::Length)) &&
        T->Means->Of == &O;
  });
  // A bound just above the least capacity is normalized to a disequality.
  return !DependsOnContents &&
         (N.Holds == less(number(O.Capacity->Low), O.Capacity) ||
          (N.Holds->Kind == Op::AtMost &&
           add((*N.Holds)[0], O.Capacity)->isConstant()));
}

Admissibility::Admissibility(const SymbolicExecutor &M,
                             ArrayRef<Precondition> Inferred, Deadline Until)
    : M(M), Until(Until) {
  for (const SymValue &A : M.Arguments)
    if (A.Number && hasRole(A.Number, Meaning::Named))
      Integers[A.Number->Means->Name] = A.Number;
    else if (!A.Targets.empty() && A.Targets[0].Of->K == Object::Foreign)
      Pointers.push_back(A.Targets[0].Of);
  for (const Step &Each :
       ArrayRef<Step>(M.Done.Steps).take_front(M.NumStatedSteps))
    if (Each.K == Step::Fact)
      Stated = all({Stated, implies(Each.Where->Condition, Each.Condition)});
  for (const Precondition &N : Inferred)
    if (isPointerConvention(N.Holds))
      Conventions.push_back(N);
  for (const Object *O : Pointers)
    addSizeConventions(*O, Inferred);
}

bool Admissibility::isPointerConvention(Ref Holds) const {
  if (Holds->Kind == Op::Any)
    return any_of(Holds->Operands,
                  [&](Ref C) { return isPointerConvention(C); });
  return any_of(Pointers, [&](const Object *O) {
    return Holds == isNonNull(*O) ||
           (hasRole(Holds, Meaning::IsBlock) && Holds->Means->Of == O &&
            Holds->Means->Offset == number(0));
  });
}

/// Returns true if \p T is a length that is passed by value or by pointer.
bool Admissibility::isLength(Ref T) const {
  if (hasRole(T, Meaning::Cell))
    return is_contained(Pointers, T->Means->Of) &&
           T->Means->Offset == number(0) &&
           M.Q.Lengths.count(T->Means->Of->Name);
  return hasRole(T, Meaning::Named) && M.Q.Lengths.count(T->Means->Name);
}

/// Returns the argument that \p Demands treat as the length of \p O, or null.
Ref Admissibility::findLength(const Object &O,
                              ArrayRef<Precondition> Demands) const {
  Ref Length = nullptr;
  for (const Precondition &N : Demands)
    visit(N.Holds, [&](Ref T) {
      if (!Length && (isLength(T) ||
                      (T->Kind == Op::Symbol && hasRole(T, Meaning::Named) &&
                       N.Holds == hasElements(O, T))))
        Length = T;
    });
  return Length;
}

void Admissibility::addConvention(Ref Holds, Ref Exists,
                                  const Precondition &Cause) {
  if (!isTrue(Holds))
    Conventions.push_back({{},
                           Holds,
                           {},
                           Cause.At,
                           Cause.CheckId,
                           Cause.Message,
                           truth(true),
                           Exists});
}

/// Adds the convention for \p O, which has neither a length nor an end.
void Admissibility::addUnsized(const Object &O,
                               ArrayRef<Precondition> Demands) {
  const size_t Before = Conventions.size();
  if (!shareSymbols(allOf(Demands), O.Length))
    copy_if(Demands, std::back_inserter(Conventions),
            [&](const Precondition &N) { return isFixedSize(N, O); });
  if (Conventions.size() == Before && sizeOf(O.Type) <= 1)
    addConvention(less(O.Length, O.Capacity), isNonNull(O), Demands[0]);
}

void Admissibility::addSizeConventions(const Object &O,
                                       ArrayRef<Precondition> Inferred) {
  const std::string Bound = M.Q.Bounds.lookup(O.Name);
  const auto End = find_if(Pointers, [&](const Object *P) {
    return !Bound.empty() && P->Name == Bound;
  });
  const bool HasEnd = End != Pointers.end();
  std::vector<Precondition> Demands;
  copy_if(Inferred, std::back_inserter(Demands), [&](const Precondition &N) {
    return shareSymbols(N.Holds, O.Capacity) ||
           (HasEnd && shareSymbols(N.Holds, (*End)->Before));
  });
  // A stated size replaces the convention, and nothing lies at an end pointer.
  if (Demands.empty() || shareSymbols(Stated, O.Capacity) ||
      any_of(M.Q.Bounds, [&](const auto &B) { return B.second == O.Name; }))
    return;
  if (HasEnd) {
    const auto StartOf = [](const Object *Of) {
      return Target{truth(true), const_cast<Object *>(Of), number(0)};
    };
    const Ref Size = distance(StartOf(*End), StartOf(&O));
    addConvention(atMost(number(0), Size), truth(true), Demands[0]);
    addConvention(atMost(Size, O.Capacity), isNonNull(O), Demands[0]);
    addConvention(atMost(Size, (*End)->Before), isNonNull(**End), Demands[0]);
    return;
  }
  Ref Length = Bound.empty() ? nullptr : Integers.lookup(Bound);
  // A struct that precedes a length is usually a handle and not an array.
  if (!Length || (isRecord(O.Type) && !shareSymbols(allOf(Demands), Length)))
    Length = findLength(O, Demands);
  if (!Length)
    return addUnsized(O, Demands);
  addConvention(atMost(number(0), Length), truth(true), Demands[0]);
  addConvention(hasElements(O, Length), isNonNull(O), Demands[0]);
}

bool Admissibility::admits(const Precondition &N) {
  if (any_of(Conventions, [&](const Precondition &C) {
        return C.condition() == N.condition() ||
               (C.Holds == N.Holds && C.If.empty());
      }))
    return true;
  if (!S) {
    S.emplace(Until);
    S->assume(all({Stated, allOf(Conventions)}));
  }
  return S->excludes({negate(N.condition())});
}

bool Admissibility::admitsDisjoint(const Object &A, const Object &B) const {
  const auto RootOf = [](const Object *O) {
    while (O->Parent || O->First)
      O = O->Parent ? O->Parent : O->First;
    return O;
  };
  // Sharing within one data structure is not up to the caller.
  return RootOf(&A) != RootOf(&B) && (is_contained(Pointers, RootOf(&A)) ||
                                      is_contained(Pointers, RootOf(&B)));
}

} // namespace transver::precond
