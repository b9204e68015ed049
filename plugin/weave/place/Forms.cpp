//===- Forms.cpp - Evaluating operands once for two uses ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/place/Forms.h"

using namespace clang;

namespace transver {

Code Forms::hold(const Expr *E, Use U, bool MustHold, Codes &Steps) {
  if ((Program.isRepeatable(E) && !MustHold) || isLiteralConstant(E)) {
    Steps.append(ChecksIn.lookup(E));
    return Program.textOf(E);
  }
  Code Value = c::tokens(Unit.RangeOf.of(E));
  // If E is the first operand and was itself rewritten to a comma expression,
  // move the steps of that expression into Steps, so that the output for `((a +
  // b) + c) + ...` does not nest deeply.
  if (const auto Found = Placed.find(stripWithoutTokens(E));
      Steps.empty() && Found != Placed.end() &&
      Unit.Edits.take(Unit.RangeOf.of(Found->first), Found->second.Edit)) {
    Steps.push_back(Found->second.Steps);
    Value = Found->second.Value;
    Placed.erase(Found);
  }
  const HeldValue K = Temps.keep(E, decayed(E->getType(), Unit.Context), U);
  Steps.push_back(K.store(Value));
  return Program.HeldParts[E->IgnoreParenImpCasts()] = K.Value;
}

Code Forms::holdLValue(const Expr *E, Use U, bool MustHold, Codes &Steps) {
  if (Program.isRepeatable(E) && !MustHold) {
    Steps.append(ChecksIn.lookup(E));
    return Program.textOf(E);
  }
  const Expr *Bare = E->IgnoreParens();
  // If instrumentation already surrounds a whole array element or array, saving
  // its pointer and index separately would lose that instrumentation. Save the
  // address of the lvalue instead.
  const auto IsWrapped = [&](const Expr *X) {
    return Unit.Edits.isReplaced(Unit.RangeOf.of(X));
  };
  if ((isa<ArraySubscriptExpr>(Bare) && IsWrapped(Bare) &&
       E->getObjectKind() == OK_Ordinary) ||
      (!Temps.canHoldParts(E, U) && Temps.hasHoldableAddress(E, U)))
    return holdAddress(E, U, Steps);
  if (const auto *Unary = dyn_cast<UnaryOperator>(Bare)) {
    if (Unary->getOpcode() == UO_Deref)
      return c::quote("(*$0)", hold(Unary->getSubExpr(), U, MustHold, Steps));
    if (Unary->getOpcode() == UO_Real || Unary->getOpcode() == UO_Imag)
      return c::quote("($0 $1)",
                      UnaryOperator::getOpcodeStr(Unary->getOpcode()),
                      holdLValue(Unary->getSubExpr(), U, MustHold, Steps));
  }
  if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(Bare)) {
    const Expr *Base = Subscript->getBase(), *Index = Subscript->getIdx();
    // Evaluate the array and the index in source order, which puts the index
    // first in `i[a]`.
    bool BaseFirst = Subscript->getLHS() == Base;
    Code BaseText, IndexText;
    auto HoldBase = [&] {
      const Expr *Array = stripWithoutTokens(Base);
      bool IsArray = Array->getType()->isArrayType() && Array->isLValue();
      BaseText = IsArray && !IsWrapped(Array)
                     ? holdLValue(Array, U, MustHold, Steps)
                     : hold(Base, U, MustHold, Steps);
    };
    if (BaseFirst)
      HoldBase();
    IndexText = hold(Index, U, MustHold, Steps);
    if (!BaseFirst)
      HoldBase();
    return c::quote("$0[$1]", BaseText, IndexText);
  }
  if (const auto *Member = dyn_cast<MemberExpr>(Bare)) {
    // Skip anonymous struct and union members, which have no tokens.
    const MemberExpr *First = Member;
    while (const auto *Inner =
               dyn_cast<MemberExpr>(First->getBase()->IgnoreParenImpCasts())) {
      if (Inner->getMemberDecl()->getDeclName())
        break;
      First = Inner;
    }
    Code Base = First->isArrow()
                    ? hold(First->getBase(), U, MustHold, Steps)
                    : holdLValue(First->getBase(), U, MustHold, Steps);
    return c::quote(
        First->isArrow() ? "$0->$1" : "$0.$1", Base,
        Unit.Fresh.renamed(Member->getMemberDecl()->getNameAsString()));
  }
  if (isa<DeclRefExpr>(Bare))
    return Program.textOf(Bare);
  // For a compound literal or statement expression, store the address in a
  // temporary. It stays valid for the rest of the full expression.
  return holdAddress(E, U, Steps);
}

Code Forms::holdAddress(const Expr *E, Use U, Codes &Steps) {
  const Code Name =
      Temps.temporary(Unit.Context.getPointerType(E->getType()), U, "address");
  Steps.push_back(
      c::assign(Name, c::quote("&$0", c::tokens(Unit.RangeOf.of(E)))));
  return c::quote("(*$0)", Name);
}

void Forms::place(const Expr *E, const Form &F) {
  const Code Steps = c::sequence(F.Steps),
             Whole = c::sequence({Steps, F.Value});
  // Reuse the parentheses around E if the source has them, unless the assignment
  // that captures E will come between.
  const Code Edit = (InParens.count(E) && !Program.Captured.count(E)) ||
                            (Steps.empty() && isa<CallExpr>(E))
                        ? Whole
                        : c::parens(Whole);
  Unit.Edits.replace(Unit.RangeOf.of(E), Edit);
  Placed[E] = {Steps, F.Value, Edit};
}

void Forms::passChecks(const Expr *E, ArrayRef<const Expr *> Parts) {
  if (ChecksIn.empty())
    return;
  Codes All;
  for (const Expr *Part : Parts)
    All.append(ChecksIn.lookup(Part));
  if (!All.empty())
    ChecksIn[E] = std::move(All);
}

} // namespace transver
