//===- Trace.cpp - The result of symbolic execution -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/term/Trace.h"
#include "llvm/ADT/DenseMap.h"

using namespace llvm;

namespace transver::precond {

const Path *Path::start() {
  static const Path Start;
  return &Start;
}

const Path *Path::then(Ref Next) const {
  static std::deque<Path> All;
  static DenseMap<std::pair<const Path *, Ref>, const Path *> Known;
  const Path *Longer = this;
  for (Ref Literal : conjuncts(Next)) {
    if (Literal->Kind == Op::Any) {
      std::vector<Ref> Left = Literal->Operands;
      if (any_of(Left, [&](Ref Each) { return Longer->has(Each); }))
        continue;
      erase_if(Left, [&](Ref Each) { return Longer->has(negate(Each)); });
      Literal = any(Left);
      if (Literal->Kind == Op::All) {
        if (!(Longer = Longer->then(Literal)))
          return nullptr;
        continue;
      }
    }
    if (isFalse(Literal) || Longer->has(negate(Literal)))
      return nullptr;
    if (Longer->has(Literal))
      continue;
    const Path *&Own = Known[{Longer, Literal}];
    if (!Own)
      Own = &All.emplace_back(Path{Longer, Literal,
                                   all({Longer->Condition, Literal}),
                                   Longer->Depth + 1});
    Longer = Own;
  }
  return Longer;
}

bool Path::has(Ref Literal) const {
  // `x == a` implies `x != b` for a different constant b, as in a switch.
  const Ref Differs =
      Literal->Kind == Op::Not && (*Literal)[0]->Kind == Op::Zero
          ? (*(*Literal)[0])[0]
          : nullptr;
  for (const Path *P = this; P; P = P->Before)
    if (P->Last == Literal ||
        (Differs && P->Last->Kind == Op::Zero && (*P->Last)[0] != Differs &&
         partsOf((*P->Last)[0]) == partsOf(Differs)))
      return true;
  return false;
}

bool Path::beginsWith(const Path *Other) const {
  return commonStart(this, Other) == Other;
}

Ref Path::given(const Path *Known) const {
  const Path *Common = commonStart(this, Known);
  if (Common == this)
    return truth(true);
  static DenseMap<std::pair<const Path *, const Path *>, Ref> Answers;
  Ref &Answer = Answers[{this, Known}];
  if (Answer)
    return Answer;
  for (const Path *P = Known; P != Common; P = P->Before)
    if (P->Last->Kind == Op::Any && !then(P->Last))
      return Answer = truth(false);
  std::vector<Ref> Rest;
  for (const Path *P = this; P != Common; P = P->Before)
    if (P->Last->Kind == Op::Any ? !Known->then(P->Last)
                                 : Known->has(negate(P->Last)))
      return Answer = truth(false);
    else if (!Known->has(P->Last))
      Rest.push_back(P->Last);
  std::reverse(Rest.begin(), Rest.end());
  return Answer = all(Rest);
}

std::vector<Ref> Path::literals() const {
  std::vector<Ref> All(Depth);
  for (const Path *P = this; P->Depth; P = P->Before)
    All[P->Depth - 1] = P->Last;
  return All;
}

const Path *commonStart(const Path *A, const Path *B) {
  while (A != B)
    A->Depth > B->Depth ? A = A->Before : B = B->Before;
  return A;
}

} // namespace transver::precond
