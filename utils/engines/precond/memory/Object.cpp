//===- Object.cpp - Memory objects and symbolic values --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/memory/Object.h"

using namespace llvm;

namespace transver::precond {

constexpr size_t MaxTargets = 66;

static bool isNothing(const SymValue &D) {
  return !D.Number && D.Targets.empty() && D.Members.empty();
}

SymValue choose(Ref If, const SymValue &Then, const SymValue &Else,
                unsigned Bits) {
  if (isTrue(If) || isFalse(If))
    return isTrue(If) ? Then : Else;
  SymValue Both = isNothing(Then) ? Else : Then;
  Both.Uninit = choice(If, Then.Uninit, Else.Uninit);
  if (isNothing(Then) || isNothing(Else))
    return Both;
  for (size_t I = 0; I < Both.Members.size(); ++I)
    Both.Members[I] = choose(If, Then.Members[I], Else.Members[I], 0);
  if (Then.Number && Else.Number) {
    const IntType Signed = {Bits, true};
    const auto IsExact = [&](const SymValue &D) {
      return D.IsExact || D.Number->isConstant() ||
             isTrue(fits(D.Number, Signed));
    };
    Both.IsExact = Bits > 1 && IsExact(Then) && IsExact(Else) &&
                   (Then.IsExact || Else.IsExact);
    Both.Number = Both.IsExact ? choice(If, Then.as(Signed), Else.as(Signed))
                               : choice(If, Then.Number, Else.Number);
  }
  if (Then.Targets.empty() || Else.Targets.empty()) {
    Both.Targets.clear();
    return Both;
  }
  const auto In = [](const SymValue &D, const Object *Of) {
    const auto At = find_if(D.Targets, [&](auto &T) { return T.Of == Of; });
    return At == D.Targets.end() ? nullptr : &*At;
  };
  for (Target &T : Both.Targets) {
    const Target *Other = In(Else, T.Of);
    T.If = choice(If, T.If, Other ? Other->If : truth(false));
    T.IsUnknown |= Other && Other->IsUnknown;
    T.Offset = Other ? choice(If, T.Offset, Other->Offset) : T.Offset;
  }
  for (const Target &T : Else.Targets)
    if (!In(Then, T.Of))
      Both.Targets.push_back(
          {all({negate(If), T.If}), T.Of, T.Offset, T.IsUnknown});
  // Treat a pointer with too many targets as unknown.
  if (Both.Targets.size() > MaxTargets)
    Both.Targets = SymValue::at(symbol(0, powerOfTwo(64) - 1)).Targets;
  return Both;
}

static Ref narrowed(Ref Number, const Path *Where) {
  Ref Result = Number;
  for (const auto &[Part, Factor] : partsOf(Number)) {
    if (Part->Kind != Op::Choice)
      continue;
    const Path *Then = Where->then((*Part)[0]);
    if (!Then || Then == Where)
      Result = add(Result,
                   times(subtract(narrowed((*Part)[Then ? 1 : 2], Where), Part),
                         Factor));
  }
  return Result;
}

SymValue narrowed(SymValue D, const Path *Where) {
  if (D.Number)
    D.Number = narrowed(D.Number, Where);
  if (D.Targets.size() > 1) {
    std::vector<Target> Left = D.Targets;
    erase_if(Left, [&](const Target &T) { return !Where->then(T.If); });
    if (Left.size() == 1)
      Left[0].If = truth(true);
    if (!Left.empty())
      D.Targets = std::move(Left);
  }
  for (Target &T : D.Targets)
    T.Offset = narrowed(T.Offset, Where);
  return D;
}

Ref forTargets(const SymValue &Pointer, function_ref<Ref(const Target &)> Of) {
  Ref Result = Of(Pointer.Targets.back());
  for (const Target &T : drop_begin(reverse(Pointer.Targets)))
    Result = choice(T.If, Of(T), Result);
  return Result;
}

static Ref addressOf(const Target &T) {
  return T.Of ? add(T.Of->Address, T.Offset) : T.Offset;
}

Ref addressOf(const SymValue &Pointer) {
  return forTargets(Pointer, [](const Target &T) { return addressOf(T); });
}

Ref distance(const Target &A, const Target &B) {
  // Pointers into one array differ by a whole number of elements.
  if (A.Of && B.Of && A.Of->Index && B.Of->Index &&
      isSame(A.Of->Type, B.Of->Type) &&
      sizeOf(A.Of->Type) == sizeOf(B.Of->Type))
    return add(times(subtract(A.Of->Index, B.Of->Index), sizeOf(A.Of->Type)),
               subtract(A.Offset, B.Offset));
  return subtract(addressOf(A), addressOf(B));
}

const std::pair<CType, Int> *viewUpTo(const Object &O, Int End) {
  const auto EndOf = [](const auto &V) { return V.second + sizeOf(V.first); };
  const std::pair<CType, Int> *Found = nullptr;
  for (const auto &View : O.Views) {
    if (End <= View.second || End > EndOf(View))
      continue;
    if (Found && EndOf(*Found) != EndOf(View))
      return nullptr;
    Found = Found ? Found : &View;
  }
  return Found;
}

Member memberAt(const Object &O, Ref Offset, Int Size, bool IsPointer,
                std::pair<CType, Int> *View) {
  // Address arithmetic is modular anyway, so 64-bit wraps are redundant.
  for (const auto &[Part, Factor] : partsOf(Offset))
    if (Part->Kind == Op::Wrap && Part->Type.Bits == 64)
      Offset = add(Offset, times(subtract((*Part)[0], Part), Factor));
  const bool IsArray = O.K == Object::Foreign || O.K == Object::Block;
  const bool IsInFirst = constantOf(Offset) >= 0 &&
                         constantOf(Offset) < sizeOf(O.Type) &&
                         isRecord(O.Type);
  const Member Own = memberAt(O.Type, IsArray, Offset, Size, IsPointer, O.Used);
  if (Own.IsFound && (IsInFirst || !IsArray) && !O.IsOpaque)
    return Own;
  for (const auto &[Type, Begin] : reverse(O.Views)) {
    Member Seen = memberAt(Type, false, add(Offset, -Begin), Size, IsPointer);
    if (!Seen.IsFound && !Own.IsFound)
      Seen = memberAt(Type, true, add(Offset, -Begin), Size, IsPointer);
    else if (Seen.IsFound)
      Seen.Way.insert(Seen.Way.begin(), {"", number(0)});
    if (!Seen.IsFound)
      continue;
    if (Seen.ArrayBegin || Seen.ArrayEnd) {
      Seen.ArrayBegin += Begin;
      Seen.ArrayEnd += Seen.ArrayEnd ? Begin : 0;
    }
    if (View)
      *View = {Type, Begin};
    return Seen;
  }
  return Own;
}

} // namespace transver::precond
