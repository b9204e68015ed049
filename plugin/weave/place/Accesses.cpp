//===- Accesses.cpp - Checks of accesses, loads and conversions -----------===//
// SPDX-License-Identifier: Apache-2.0
//
// These checks wrap a subexpression rather than the whole operation: the
// pointer or index of an lvalue, the object being loaded, or the value being
// converted. The enclosing expression keeps its form, so an lvalue remains an
// lvalue and an implicit conversion remains implicit.
//
//===----------------------------------------------------------------------===//

#include "weave/place/FunctionWeave.h"

using namespace clang;

namespace transver {
namespace {

StringRef getTemporaryFailure(Use U) {
  return U.hasBlock() ? "the type of an operand cannot be spelled here"
                      : "the operand has side effects, and no temporary can be "
                        "declared here";
}

bool isSameValue(const Expr *A, const Expr *B) {
  return A->IgnoreParenImpCasts() == B->IgnoreParenImpCasts();
}

/// Returns the pointer operand of `*p` or `p->m`, or the index of `a[i]`.
/// Returns null for other lvalues.
const Expr *pointerOrIndex(const Expr *E) {
  if (const auto *Unary = dyn_cast<UnaryOperator>(E))
    return Unary->getSubExpr();
  if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(E))
    return Subscript->getIdx();
  const auto *Member = dyn_cast<MemberExpr>(E);
  return Member && Member->isArrow() ? Member->getBase() : nullptr;
}

} // namespace

void writeBefore(FunctionWeave &W, const SiteList &Sites, Frame &F) {
  for (const Site *S : Sites)
    for (const Code &Line : W.Write.statements(S)) {
      // Drop duplicate checks, so that `p` is checked only once in `p->a +
      // p->b`. Keep them if the automaton has variables or a state variable,
      // because it could then observe how often it runs.
      const bool Counts = !W.Unit.Automata[S->Automaton]->Locals.empty() ||
                          !W.Unit.GhostsOf[S->Automaton].State.empty();
      if (Counts || F.Before.empty()) {
        F.Before.push_back(Line);
        continue;
      }
      for (; F.NumEmitted < F.Before.size(); ++F.NumEmitted)
        F.Emitted.insert(F.Before[F.NumEmitted].str());
      if (F.Emitted.insert(Line.str()).second) {
        F.Before.push_back(Line);
        ++F.NumEmitted;
      }
    }
}

void weaveConversion(FunctionWeave &W, const Expr *E, const Expr *Operand,
                     Use U, const SiteList &Sites, ExprInfo &I) {
  const bool IsRepeatable = W.Program.isRepeatable(Operand);
  if (IsRepeatable && U.isFirst()) {
    I.Woven = true;
    return writeBefore(W, Sites, *U.F);
  }
  const TokenRange R = W.Unit.RangeOf.of(Operand);
  if (R.empty() || U.MustHoist ||
      isa<OpaqueValueExpr>(Operand->IgnoreImplicit()))
    return W.Outcomes.refuse(
        Sites, "no code can be inserted around the converted value");
  if (!IsRepeatable && !W.Temps.canDeclare(Operand->getType(), U))
    return W.Outcomes.refuse(Sites, getTemporaryFailure(U));
  // Insert the checks around the operand rather than around the conversion, so
  // that the conversion is still applied to the operand's value afterwards.
  Form F;
  F.Value = W.FormBuilder.hold(Operand, U, !IsRepeatable, F.Steps);
  F.Steps.append(
      W.Write.calls(Sites, IsRepeatable ? "C" : "T", [&](const Expr *X) {
        return isSameValue(X, Operand) ? F.Value : W.Program.textOf(X);
      }));
  if (F.Steps.empty())
    return;
  W.Unit.Edits.replace(R, c::parens(F.whole()));
  W.FormBuilder.seal(E);
  W.FormBuilder.seal(E->IgnoreParenImpCasts());
  I.Woven = I.Replaced = true;
  ++I.Depth;
}

void weaveElvisConversion(FunctionWeave &W, const BinaryConditionalOperator &E,
                          Use U, const SiteList &Sites, ExprInfo &I) {
  const Expr *Common = E.getCommon();
  const TokenRange R = W.Unit.RangeOf.of(Common);
  if (R.empty() || U.MustHoist || !W.Temps.canDeclare(Common->getType(), U))
    return W.Outcomes.refuse(
        Sites, "the converted value cannot be stored in a temporary");
  const HeldValue K = W.Temps.keep(Common, Common->getType(), U);
  const Codes Checks =
      W.Write.calls(Sites, "T", [&](const Expr *) { return K.Value; });
  if (Checks.empty())
    return;
  W.Unit.Edits.replace(R, c::quote("($0, $1 ? ($2) : (void)0, $1)",
                                   K.store(c::tokens(R)), K.Value,
                                   c::block(Checks)));
  I.Woven = I.Replaced = true;
  ++I.Depth;
}

void weaveAccess(FunctionWeave &W, const Expr *E, Use U, const SiteList &Sites,
                 bool MayHoist, ExprInfo &I) {
  // Insert the checks around the pointer or the index rather than around the
  // whole access, so that the access is still an lvalue.
  const Expr *Pointer = pointerOrIndex(E);
  const auto *Subscript = dyn_cast<ArraySubscriptExpr>(E);
  const Expr *Base = Subscript ? Subscript->getBase() : nullptr;
  I.Woven = true;
  if (MayHoist && U.isFirst() && Pointer && W.Program.isRepeatable(Pointer) &&
      (!Base || W.Program.isRepeatable(Base)))
    return writeBefore(W, Sites, *U.F);
  I.Replaced = true;
  if (!Pointer || U.MustHoist)
    return W.Outcomes.refuse(
        Sites, Pointer ? U.getHoistingFailure()
                       : "this kind of lvalue cannot be instrumented");
  const auto Uses = [&](const Expr *Part) {
    return llvm::any_of(Sites, [&](const Site *S) {
      return namesCapture(W.Unit, *S, [&](unsigned, const Expr *X) {
        return X && isSameValue(X, Part);
      });
    });
  };
  // The operands of `p[i]` are unsequenced. If the check uses `p`, insert it
  // around `p`. If the check also uses `i`, or `i` has side effects, insert it
  // around the whole access.
  bool UsesBase = Base && Uses(Base);
  bool IsWhole =
      UsesBase && (Uses(Pointer) || W.Program.InfoOf.lookup(Pointer).Writes);
  if (UsesBase && !IsWhole)
    Pointer = Base;
  llvm::SmallVector<const Expr *, 2> Parts = {Pointer};
  if (IsWhole) {
    bool IsReversed = Subscript->getLHS() != Base;
    Parts.insert(IsReversed ? Parts.end() : Parts.begin(), Base);
  }
  for (const Expr *Part : Parts)
    if ((IsWhole || !W.Program.isRepeatable(Part)) &&
        !W.Temps.canDeclare(Part->getType(), U))
      return W.Outcomes.refuse(Sites, getTemporaryFailure(U));
  Form F;
  Codes Held;
  for (const Expr *Part : Parts)
    Held.push_back(W.FormBuilder.hold(Part, U, IsWhole, F.Steps));
  const OperandText TextOf = [&](const Expr *X) {
    for (size_t N = 0; N < Parts.size(); ++N)
      if (isSameValue(X, Parts[N]))
        return Held[N];
    return W.Program.textOf(X);
  };
  for (const Site *S : Sites)
    F.Steps.append(W.Write.calls(S, F.Steps.empty() ? "C" : "T", TextOf));
  if (F.Steps.empty())
    return;
  F.Value = c::list(Held, " + ");
  // An enclosing operation may evaluate the parts of this lvalue separately. It
  // must then use the instrumented pointer, not its original tokens.
  ExprInfo &OfPointer = W.Program.InfoOf[Pointer];
  OfPointer.Woven = OfPointer.Replaced = true;
  for (const Expr *Inner :
       {Pointer, stripWithoutTokens(Pointer), Pointer->IgnoreParenImpCasts()})
    W.FormBuilder.seal(Inner);
  W.Unit.Edits.replace(W.Unit.RangeOf.of(IsWhole ? E : Pointer),
                       c::quote(IsWhole ? "(*($0))" : "($0)", F.whole()));
}

void weaveLoad(FunctionWeave &W, const Expr *LValue, Use U,
               const SiteList &Sites, ExprInfo &I) {
  if (W.Unit.RangeOf.of(LValue).empty() || U.MustHoist)
    return W.Outcomes.refuse(
        Sites, "no code can be inserted around the object that is read");
  const bool Pure = W.Program.isRepeatable(LValue);
  if (Pure && U.isFirst()) {
    writeBefore(W, Sites, *U.F);
    I.Woven = true;
    W.Program.InfoOf[LValue] = I;
    return;
  }
  if (!Pure && (!U.hasBlock() || !W.Temps.canHold(LValue, U)))
    return W.Outcomes.refuse(
        Sites, U.hasBlock() ? "the address of the object that is read cannot "
                              "be stored in a temporary"
                            : "the lvalue that is read has side effects, and "
                              "no temporary can be declared here");
  Form F;
  F.Value = W.FormBuilder.holdLValue(LValue, U, false, F.Steps);
  F.Steps.append(W.Write.calls(Sites, Pure ? "C" : "T", [&](const Expr *X) {
    return X->IgnoreParens() == LValue->IgnoreParens() ? F.Value
                                                       : W.Program.textOf(X);
  }));
  if (F.Steps.empty())
    return;
  I.Woven = true;
  I.Replaced |= !Pure;
  ++I.Depth;
  if (Pure)
    W.FormBuilder.ChecksIn[LValue] = F.Steps;
  else
    W.FormBuilder.ChecksIn.erase(LValue);
  W.Program.InfoOf[LValue] = I;
  W.FormBuilder.place(LValue, F);
}

} // namespace transver
