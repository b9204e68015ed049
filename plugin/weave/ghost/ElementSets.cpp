//===- ElementSets.cpp - Set variables of automata ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/ElementSets.h"
#include "support/Compat.h"

using namespace clang;

namespace transver {

std::string ElementSets::element(const Binding &B, bool HoldsStrings) {
  if (HoldsStrings)
    return B.Variable ? Text.of(B.Variable) : B.E ? Text.of(B.E) : "";
  llvm::APSInt Value;
  if (!B.E || B.E->isValueDependent() ||
      !B.E->getType()->isIntegralOrEnumerationType() ||
      !compat::evaluateInt(*B.E, Unit.Context, Value))
    return {};
  constexpr unsigned MaxBits = 64;
  if (Value.isUnsigned() ? Value.getActiveBits() >= MaxBits
                         : Value.getSignificantBits() > MaxBits)
    return {};
  return std::to_string(Value.getExtValue());
}

ElementSets::Set &ElementSets::get(unsigned Automaton, StringRef Name) {
  for (const std::unique_ptr<Set> &S : Sets)
    if (S->Automaton == Automaton && S->Declared->Name == Name)
      return *S;
  auto S = std::make_unique<Set>();
  S->Automaton = Automaton;
  const transver::Automaton &A = *Unit.Automata[Automaton];
  for (const ElementSet &Declared : A.ElementSets)
    if (Declared.Name == Name)
      S->Declared = &Declared;
  S->Name = Unit.Fresh.fresh(A.Name + "_" + Name.str());
  Sets.push_back(std::move(S));
  for (const std::string &Element : Sets.back()->Declared->Init)
    indexIn(*Sets.back(), Element);
  return *Sets.back();
}

unsigned ElementSets::indexIn(Set &S, StringRef Element) {
  auto Inserted = S.IndexOf.try_emplace(Element, S.Elements.size());
  if (Inserted.second)
    S.Elements.push_back(Element.str());
  return Inserted.first->second;
}

Code ElementSets::flag(unsigned Automaton, StringRef Name, StringRef Element) {
  Set &S = get(Automaton, Name);
  return c::quote("$0[$1]", S.Name, indexIn(S, Element));
}

std::string ElementSets::function(unsigned Automaton, StringRef Name,
                                  StringRef OpName, StringRef Type) {
  Set &S = get(Automaton, Name);
  std::string &Function = S.Functions[{OpName.str(), Type.str()}];
  if (Function.empty())
    Function = Unit.Fresh.fresh(Unit.Automata[Automaton]->Name + "_" +
                                Name.str() + "_" + OpName.str());
  return Function;
}

Code ElementSets::bodyOf(const Set &S, StringRef OpName, StringRef Type) {
  const bool IsUnsigned = Type.contains("unsigned");
  Codes Each;
  for (size_t I = 0; I < S.Elements.size(); ++I) {
    const Code Flag = c::quote("$0[$1]", S.Name, I);
    if (OpName == "empty") {
      Each.push_back(c::quote("!$0", Flag));
      continue;
    }
    const std::string &Element = S.Elements[I];
    if (IsUnsigned && Element[0] == '-')
      continue;
    // The minimum value cannot be written as a literal.
    const Code Is =
        Element == "-9223372036854775808"
            ? "v == -9223372036854775807LL - 1"
            : c::quote(IsUnsigned ? "v == $0ULL" : "v == $0LL", Element);
    Each.push_back(OpName == "has" ? c::quote("($0 && $1)", Is, Flag)
                                   : c::when(Is, c::assign(Flag, 0)));
  }
  if (Each.empty())
    return c::statements(OpName == "empty" ? "return 1;"
                                           : "(void)v; return 0;");
  return OpName == "remove"
             ? c::sequence({c::sequence(Each), "return 0"})
             : c::quote("return $0",
                        c::list(Each, OpName == "has" ? " || " : " && "));
}

Codes ElementSets::prologue() const {
  Codes Lines;
  for (const std::unique_ptr<Set> &S : Sets) {
    const Codes Ones(S->Declared->Init.size(), "1");
    // C has no zero-length arrays, so allocate at least one flag.
    Lines.push_back(c::statements(
        Ones.empty() ? "static _Bool $0[$1];" : "static _Bool $0[$1] = {$2};",
        S->Name, std::max<size_t>(1, S->Elements.size()), c::list(Ones)));
    for (const auto &[Key, Function] : S->Functions) {
      const auto &[OpName, Type] = Key;
      Lines.push_back(
          c::statements(OpName == "empty" ? "static int $0(void) $2"
                                          : "static int $0($1 v) $2",
                        Function, Type, c::braces(bodyOf(*S, OpName, Type))));
    }
  }
  return Lines;
}

} // namespace transver
