//===- Traps.cpp - What may end a run in the middle of a round ------------===//
//
// A round that ends in exit(), in an assumption that fails or in a trap never
// comes to the assertion that it is in the closed set again, and would "prove" a
// loop that ends. So from the beginning of such a round each operation is
// asserted to be harmless; where that cannot be said, not to happen.
//
//===----------------------------------------------------------------------===//

#include "Compat.h"
#include "rounds/Values.h"
#include "shadow/Literals.h"
#include "shared/Beyond.h"
#include "support/OfWorld.h"

using namespace clang;

namespace transver {

static Pieces never() { return {Piece::text("0")}; }

/// Whether Call is given nothing but numbers and literals.
static bool passesNoMemory(const CallExpr &Call) {
  return llvm::all_of(Call.arguments(), [](const Expr *E) {
    return E->getType()->isArithmeticType() ||
           isa<StringLiteral>(E->IgnoreParenImpCasts());
  });
}

static bool releasesMemory(const DeclContext &Scope) {
  return llvm::any_of(Scope.decls(), [](const Decl *D) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    return F && ((F->isReferenced() && (externalOf(*F) == External::Frees ||
                                        externalOf(*F) == External::Resizes)) ||
                 releasesMemory(*F));
  });
}

Pieces Values::harmlessCall(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F || takesInput(*F) || !whatIsBeyond(F->getNameAsString()).empty())
    return never();
  if (hasOwnBody(*F))
    return {};
  if (!passesNoMemory(Call) || has(*F, Trait::Assumes))
    return never();
  const External What = effectOutside(*F);
  if (!F->hasBody())
    return (What == External::Pure || What == External::Fresh ||
            What == External::Output) &&
                   !F->getName().contains("assume")
               ? Pieces()
               : never();
  if (isGuessed(*F->getDefinition()))
    return never();
  if (What == External::Output) { // its body has nothing to add
    Pieces New = {Piece::text("(__transver_inside ? (")};
    for (const Expr *Argument : Call.arguments())
      append(New, {Piece::text("(void)("), Piece::tokens(RangeOf.of(Argument)),
                   Piece::text("), ")});
    append(New, {Piece::text(anyText(&Call) + ") : "),
                 Piece::tokens(RangeOf.of(&Call)), Piece::text(")")});
    replace(&Call, std::move(New));
  }
  return {};
}

Pieces Values::harmlessAccess(const Expr *LValue) {
  const Expr *E = LValue->IgnoreParens();
  for (const MemberExpr *M; (M = dyn_cast<MemberExpr>(E)) && !M->isArrow();)
    E = M->getBase()->IgnoreParens();
  if (isa<DeclRefExpr>(E))
    return {};
  if (LValue->HasSideEffects(Context))
    return never();
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
    const Expr *Base = S->getBase()->IgnoreParenImpCasts();
    const auto *Array = Context.getAsConstantArrayType(Base->getType());
    if (!Array || !isa<DeclRefExpr>(Base))
      return never();
    return {Piece::text("(unsigned long long)("),
            Piece::tokens(RangeOf.of(S->getIdx())),
            Piece::text(") < " +
                        std::to_string(Array->getSize().getLimitedValue()))};
  }
  if (!KnowsValid)
    KnowsValid = !releasesMemory(*Context.getTranslationUnitDecl()) &&
                 !findWrittenLiteral(Unit);
  const std::string Text = simple(LValue);
  if (!*KnowsValid || Text.empty() || isAny(LValue) ||
      LValue->refersToBitField())
    return never();
  return {Piece::text("__CPROVER_rw_ok(&" + Text + ", sizeof(" + Text + "))")};
}

Pieces Values::harmless(const Expr *E) {
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return harmlessCall(*Call);
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return Cast->getCastKind() == CK_LValueToRValue
               ? harmlessAccess(Cast->getSubExpr())
           : Cast->getCastKind() == CK_FloatingToIntegral ? never()
                                                          : Pieces();
  // (Overflows are seen in what has a simple text only.)
  const auto Updates = [&](const Expr *LValue) {
    return LValue->getType()->isPointerType() ||
                   (!isAny(LValue) && simple(LValue).empty())
               ? never()
               : harmlessAccess(LValue);
  };
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->isIncrementDecrementOp() ? Updates(U->getSubExpr()) : Pieces();
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B)
    return isa<VAArgExpr>(E) ? never() : Pieces();
  BinaryOperatorKind K = B->getOpcode();
  Pieces Access = K == BO_Assign        ? harmlessAccess(B->getLHS())
                  : B->isAssignmentOp() ? Updates(B->getLHS())
                                        : Pieces();
  if (!Access.empty() && B->getRHS()->HasSideEffects(Context))
    return never();
  if (B->isCompoundAssignmentOp())
    K = BinaryOperator::getOpForCompoundAssignment(K);
  const bool Divides =
      (K == BO_Div || K == BO_Rem) && B->getRHS()->getType()->isIntegerType();
  if (!Divides && !BinaryOperator::isShiftOp(K))
    return Access;
  if (!Access.empty() || B->getLHS()->HasSideEffects(Context) ||
      B->getRHS()->HasSideEffects(Context) || !B->getType()->isIntegerType() ||
      (K == BO_Shl && B->getType()->isSignedIntegerType() &&
       !B->isIntegerConstantExpr(Context)))
    return never();
  return {Piece::text(Divides ? "(" : "(unsigned long long)("),
          Piece::tokens(RangeOf.of(B->getRHS())),
          Piece::text(Divides ? ") > 0"
                              : ") < " + std::to_string(Context.getIntWidth(
                                             B->getType())))};
}

void Values::assertHarmless(const Expr *E) {
  Pieces Condition = harmless(E);
  if (Condition.empty())
    return;
  Pieces New = {Piece::text("(__CPROVER_assert(!__transver_inside || ")};
  append(New, std::move(Condition));
  append(New, {Piece::text(", \"w\"), "), Piece::tokens(RangeOf.of(E)),
               Piece::text(")")});
  replace(E, std::move(New));
}

} // namespace transver
