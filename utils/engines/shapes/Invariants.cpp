//===- Invariants.cpp - Export of loop invariants as C --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/Invariants.h"
#include "shared/code/Code.h"
#include "clang/Basic/TargetInfo.h"
#include "llvm/ADT/StringExtras.h"
#include <set>

using namespace clang;

namespace transver::shape {

/// The maximum number of disjuncts in an exported invariant. If a loop has
/// more, only one interval per variable is exported.
constexpr size_t MaxCases = 16;

/// Prints the comparison `Sum Relation Limit` as a C expression, with casts to
/// a type in which the sum cannot overflow. Returns an empty string if the
/// target has no such type.
static std::string
printComparison(ArrayRef<std::pair<const VarDecl *, int64_t>> Sum,
                StringRef Relation, Int Limit) {
  const ASTContext &Context = Sum[0].first->getASTContext();
  const QualType First = Sum[0].first->getType();
  const bool IsPlain =
      Sum.size() == 2 && !Limit && Sum[0].second == 1 && Sum[1].second == -1 &&
      Context.hasSameUnqualifiedType(First, Sum[1].first->getType());
  const bool IsWide = llvm::any_of(Sum, [&](const auto &Each) {
    return Context.getIntWidth(Each.first->getType()) > 32;
  });
  if (magnitude(Limit) > INT64_MAX ||
      (IsWide && !IsPlain && !Context.getTargetInfo().hasInt128Type()))
    return "";
  Codes Sides[2];
  for (const auto &[V, Factor] : Sum)
    Sides[Factor < 0].push_back(
        c::quote(magnitude(Factor) == 1 ? "$1$2" : "$0 * $1$2",
                 int64_t(magnitude(Factor)),
                 IsPlain  ? ""
                 : IsWide ? "(__int128)"
                          : "(long long)",
                 V->getName()));
  if (Limit || Sides[1].empty())
    Sides[Limit >= 0].push_back(int64_t(magnitude(Limit)));
  return c::paste({c::list(Sides[0], " + "), Relation,
                   Sides[1].empty() ? "0" : c::list(Sides[1], " + ")})
      .str();
}

bool Invariants::Case::implies(const Case &Other) const {
  const auto Has = [&](const std::pair<Sum, Interval> &Bound) {
    Interval Is = {0, 0};
    for (const auto &[V, Factor] : Bound.first) {
      const Interval Its = Bounds.lookup(V);
      Is.Lo += Factor * (Factor > 0 ? Its.Lo : Its.Hi);
      Is.Hi += Factor * (Factor > 0 ? Its.Hi : Its.Lo);
    }
    for (const auto &[Own, Its] : Sums)
      if (Own == Bound.first)
        Is = Is.meet(Its);
    return Bound.second.contains(Is);
  };
  return llvm::all_of(Other.Bounds,
                      [&](const auto &Each) {
                        return Each.second.contains(Bounds.lookup(Each.first));
                      }) &&
         llvm::all_of(Other.Sums, Has);
}

Invariants::Case Invariants::caseOf(const Stmt *Loop, const State &S) const {
  Polyhedron Known = S.numbers();
  Case New;
  llvm::DenseMap<Symbol, const VarDecl *> Named;
  const auto Add = [&](const VarDecl *V, const Value &Where) {
    if (!V || !V->getType()->isIntegerType() || !Heads.names(Loop, *V) ||
        Ctx.AST.getIntWidth(V->getType()) > 64)
      return;
    const Node &Obj = S[S.resolved(Where).To];
    if (Obj.K != Node::Cell || Obj.V.K != Value::Number)
      return;
    const Interval Bounds = New.Bounds[V] = S.numbers().bounds(Obj.V.N).meet(
        Ctx.rangeOf(canonicalType(V->getType())));
    if (Bounds.Lo >= Bounds.Hi)
      return;
    const Symbol Its = newSymbol();
    Known.declare(Its, Bounds);
    Known.addConstraint(LinearExpr::symbol(Its) - Obj.V.N, {0, 0});
    Named[Its] = V;
  };
  for (const auto &[Slot, V] : S.top().Slots)
    Add(S.top().Func->variableAt(Slot), V);
  for (const auto &[Slot, V] : S.frame(0).Slots)
    Add(Ctx.Statics.All[Slot], V);
  Known.project([&](Symbol Each) { return Named.count(Each) != 0; });
  for (const Constraint &R : Known.constraints()) {
    auto &[Terms, Bounds] = New.Sums.emplace_back(Sum(), R.Bounds);
    for (const Term &T : R.Terms)
      Terms.emplace_back(Named[T.S], T.Coeff);
    const Interval Anyway = Known.evalInterval({R.Terms, 0});
    if (Bounds.Lo < Bounds.Hi)
      Bounds = {Bounds.Lo > Anyway.Lo ? Bounds.Lo : -Infinite,
                Bounds.Hi < Anyway.Hi ? Bounds.Hi : Infinite};
  }
  return New;
}

void Invariants::add(const Stmt *Loop, const State &S) {
  // Skip `do` loops: exported invariants are attached to the loop condition,
  // and in a `do` loop the condition is not at the loop head.
  if (!Loop || isa<DoStmt>(Loop))
    return;
  const Case New = caseOf(Loop, S);
  LoopCases &Own = All.insert({Loop, {{New.Bounds, {}}, {}}}).first->second;
  Own.All.Bounds.remove_if([&](auto &Each) {
    Each.second = Each.second.join(New.Bounds.lookup(Each.first));
    return !New.Bounds.count(Each.first);
  });
  if (Own.Cases.size() > MaxCases ||
      llvm::any_of(Own.Cases,
                   [&](const Case &Old) { return New.implies(Old); }))
    return;
  llvm::erase_if(Own.Cases, [&](const Case &Old) { return Old.implies(New); });
  Own.Cases.push_back(New);
}

void Invariants::exportInvariant(const Stmt *Loop, const LoopCases &Own,
                                 bool IsSupport) {
  const auto Matters = [&](const auto &Term) {
    return !IsSupport || Heads.transitionDependsOn(Loop, *Term.first);
  };
  // Omit variables that are uninitialized in any disjunct, because evaluating
  // the invariant could then read an uninitialized value.
  const auto HasValue = [&](const auto &Term) {
    return Own.All.Bounds.count(Term.first) != 0;
  };
  std::set<std::string> Cases;
  for (const Case &Each : Own.Cases.size() > MaxCases
                              ? ArrayRef<Case>(Own.All)
                              : ArrayRef<Case>(Own.Cases)) {
    Codes Texts;
    for (const auto &Bound : Each.Bounds)
      if (Matters(Bound) && HasValue(Bound))
        Texts.push_back(
            boundsOf(*Bound.first, Bound.second.Lo, Bound.second.Hi));
    for (const auto &[Terms, Bounds] : Each.Sums) {
      if (llvm::none_of(Terms, Matters) || !llvm::all_of(Terms, HasValue))
        continue;
      Texts.push_back(printComparison(
          Terms, Bounds.Lo == Bounds.Hi ? " == " : " >= ", Bounds.Lo));
      if (Bounds.Lo != Bounds.Hi)
        Texts.push_back(printComparison(Terms, " <= ", Bounds.Hi));
    }
    Cases.insert(c::list(Texts, " && ").str());
  }
  Codes Any;
  for (const std::string &Each : Cases)
    Any.push_back(Cases.size() == 1 ? Each : c::parens(Each));
  if (!Cases.count(""))
    Heads.addInvariant(Loop, c::list(Any, " || ").str(), IsSupport);
}

std::vector<reported::Loop> Invariants::conclude() {
  for (const auto &[Loop, Own] : All)
    for (const bool IsSupport : {false, true})
      exportInvariant(Loop, Own, IsSupport);
  return Heads.toReport();
}

} // namespace transver::shape
