//===- Expressions.cpp - Weaving expressions ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "cfa/EvaluationOrder.h"
#include "weave/place/Walk.h"

using namespace clang;

namespace transver {
namespace {

bool isAtomicOrVolatile(QualType T) {
  return T.isVolatileQualified() || T->isAtomicType();
}

} // namespace

/// Returns true if \p T is spelled as a typedef name. Some Clang versions wrap
/// such a type in sugar nodes.
static bool isTypedef(QualType T, const ASTContext &Context) {
  for (QualType Next; !isa<TypedefType>(T); T = Next) {
    Next = T.getSingleStepDesugaredType(Context);
    if (Next == T || isa<TypeOfExprType>(T))
      return false;
  }
  return true;
}

ExprInfo ExpressionWalk::visitType(QualType T, Use U) {
  ExprInfo I;
  // Stop at a typedef name: the array sizes in a typedef were evaluated where
  // the typedef is declared.
  for (;;) {
    if (isTypedef(T, W.Context))
      return I;
    if (const clang::ArrayType *Array = W.Context.getAsArrayType(T)) {
      if (const auto *Varying = dyn_cast<VariableArrayType>(Array);
          Varying && Varying->getSizeExpr())
        I.join(visit(Varying->getSizeExpr(), U.used(true)));
      T = Array->getElementType();
    } else if (const auto *Pointer = T->getAs<clang::PointerType>()) {
      T = Pointer->getPointeeType();
    } else if (const auto *Function = T->getAs<clang::FunctionType>()) {
      T = Function->getReturnType();
    } else if (const auto *TypeOf = dyn_cast<TypeOfExprType>(T.getTypePtr())) {
      if (TypeOf->getUnderlyingExpr()->getType()->isVariablyModifiedType())
        I.join(visit(TypeOf->getUnderlyingExpr(), U.used(true)));
      return I;
    } else {
      return I;
    }
  }
}

ExprInfo ExpressionWalk::visitThrough(const Expr *E, const Expr *Inner, Use U) {
  if (isa<ParenExpr>(E))
    W.FormBuilder.InParens.insert(Inner->IgnoreImplicit());
  const auto *Cast = dyn_cast<ImplicitCastExpr>(E);
  auto Sites = W.Sites.BeforeNode.find(E);
  bool IsWoven = Sites != W.Sites.BeforeNode.end() && Done.insert(E).second;
  bool IsLoad = IsWoven && Cast && Cast->getCastKind() == CK_LValueToRValue;
  // If the loaded value must also be saved in a temporary for an automaton's
  // action, postpone that until the load has been instrumented, because
  // instrumenting the load replaces the tokens of the lvalue.
  const Expr *Bare = IsLoad ? Inner->IgnoreParenImpCasts() : nullptr;
  std::optional<Operands::Capture> Later;
  if (auto Found =
          Bare ? W.Program.Captured.find(Bare) : W.Program.Captured.end();
      Found != W.Program.Captured.end()) {
    Later = std::move(Found->second);
    W.Program.Captured.erase(Found);
  }
  ExprInfo I = visit(Inner, U);
  I.Depth += isa<ParenExpr>(E);
  if (IsLoad)
    weaveLoad(W, Inner, U, Sites->second, I);
  if (Later) {
    W.Program.Captured[Inner] = std::move(*Later);
    holdCapture(W, Inner, U, I);
    W.Program.InfoOf[Inner] = W.Program.InfoOf[Bare] = I;
    Operands::Capture Held = W.Program.Captured[Inner];
    W.Program.Captured[Bare] = std::move(Held);
  }
  if (Cast &&
      (Cast->getCastKind() == CK_LValueToRValue ||
       Cast->getCastKind() == CK_AtomicToNonAtomic) &&
      (isAtomicOrVolatile(Inner->getType()) ||
       W.Program.mayChangeConcurrently(Inner))) {
    I.Volatile = true;
    if (U.F)
      U.F->ImpureSeen = true;
  }
  W.FormBuilder.passChecks(E, {Inner});
  if (IsWoven && !IsLoad)
    weaveConversion(W, E, Inner, U, Sites->second, I);
  return W.Program.InfoOf[E] = I;
}

ExprInfo ExpressionWalk::visit(const Expr *E, Use U) {
  if (const auto *Cast = dyn_cast<ImplicitCastExpr>(E))
    return visitThrough(E, Cast->getSubExpr(), U);
  if (const auto *Paren = dyn_cast<ParenExpr>(E))
    return visitThrough(E, Paren->getSubExpr(), U);
  if (const auto *Full = dyn_cast<FullExpr>(E))
    return visitThrough(E, Full->getSubExpr(), U);
  if (const auto *Opaque = dyn_cast<OpaqueValueExpr>(E)) {
    ExprInfo I;
    if (Opaque->getSourceExpr())
      I = W.Program.InfoOf.lookup(Opaque->getSourceExpr());
    return W.Program.InfoOf[E] = I;
  }
  if (auto [Known, IsNew] = W.Program.InfoOf.try_emplace(E); !IsNew)
    return Known->second;

  bool Effect = false;
  ExprInfo I = visitParts(E, U, Effect);
  I.Writes |= Effect;

  const SiteList Before = W.Sites.BeforeNode.lookup(E),
                 After = W.Sites.AfterNode.lookup(E),
                 Outcomes = W.Sites.OnCondition.lookup(E);
  if (!Before.empty() || !After.empty() || !Outcomes.empty() ||
      W.Program.Captured.count(E))
    W.Program.InfoOf[E] = I;
  if (const auto *Cast = dyn_cast<ExplicitCastExpr>(E);
      Cast && !Before.empty()) {
    weaveConversion(W, E, Cast->getSubExpr(), U, Before, I);
    if (!I.Replaced)
      W.FormBuilder.passChecks(E, {Cast->getSubExpr()});
  } else if (!Before.empty() || !After.empty()) {
    weaveOperation(W, E, U, Before, After, I);
  } else if (I.Woven && !I.Replaced) {
    llvm::SmallVector<const Expr *, 4> Parts;
    for (const Stmt *Child : E->children())
      if (const auto *Sub = dyn_cast_or_null<Expr>(Child))
        Parts.push_back(Sub);
    W.FormBuilder.passChecks(E, Parts);
  }
  if (!Outcomes.empty()) {
    weaveCondition(W, E, U, Outcomes, IsValueNeeded.count(E));
    I.Woven = I.Replaced = true;
  }
  holdCapture(W, E, U, I);
  if (Effect && U.F)
    U.F->ImpureSeen = true;
  return W.Program.InfoOf[E] = I;
}

/// Returns true if the tokens in \p R define a struct, union or enum.
static bool definesType(TokenRange R, const TokenBuffer &Tokens) {
  for (TokenIndex I = R.Begin; I < R.End; ++I)
    if (Tokens[I].isOneOf(tok::kw_struct, tok::kw_union, tok::kw_enum))
      for (unsigned Depth = 0; ++I < R.End;) {
        if (Tokens[I].is(tok::l_brace))
          return true;
        Depth += Tokens[I].is(tok::l_paren);
        // Skip attributes and the tag name.
        if (!Depth && !Tokens[I].isOneOf(tok::kw___attribute, tok::identifier))
          break;
        Depth -= Tokens[I].is(tok::r_paren);
      }
  return false;
}

ExprInfo ExpressionWalk::visitInitList(const InitListExpr *List, Use U) {
  ExprInfo I;
  const InitListExpr *Semantic =
      List->isSemanticForm() ? List : List->getSemanticForm();
  if (!Semantic)
    Semantic = List;
  const InitListExpr *Written =
      Semantic->isSyntacticForm() ? Semantic : Semantic->getSyntacticForm();
  for (const Expr *Init : (Written ? Written : Semantic)->inits())
    if (const auto *D = dyn_cast_or_null<DesignatedInitExpr>(Init))
      if (llvm::any_of(D->designators(), [](const auto &Designator) {
            return Designator.isArrayRangeDesignator();
          }))
        RangeInits.insert(D->getInit()->IgnoreImplicit());
  auto IsInRange = [&](const Expr *Init) {
    Init = Init->IgnoreImplicit();
    if (const auto *Inner = dyn_cast<InitListExpr>(Init))
      if (Inner->isSemanticForm() && Inner->getSyntacticForm())
        Init = Inner->getSyntacticForm();
    return RangeInits.count(Init) != 0;
  };
  for (const Expr *Init : Semantic->inits())
    if (Init)
      I.join(visit(Init, !RangeInits.empty() && IsInRange(Init)
                             ? U.used(true).mustHoist()
                             : U.used(true)));
  if (Semantic->hasArrayFiller())
    I.join(visit(Semantic->getArrayFiller(), U.used(true)));
  I.Replaced |= I.Woven;
  return I;
}

ExprInfo ExpressionWalk::visitParts(const Expr *E, Use U, bool &Effect) {
  ExprInfo I;
  if (isa<DeclRefExpr, IntegerLiteral, clang::StringLiteral>(E))
    return I; // Fast path for the most common leaves.
  // Treat a type definition as a side effect: it must not be duplicated, and
  // checks that use the type must not be hoisted before it.
  if (const auto *Cast = dyn_cast<CStyleCastExpr>(E))
    Effect = definesType(
        W.Unit.Tokens.rangeOf({Cast->getLParenLoc(), Cast->getRParenLoc()}),
        W.Unit.Tokens);
  else if (isa<UnaryExprOrTypeTraitExpr, CompoundLiteralExpr, OffsetOfExpr>(E))
    Effect = definesType(W.Unit.RangeOf.of(E), W.Unit.Tokens);
  if (const auto *Member = dyn_cast<MemberExpr>(E)) {
    I = visit(Member->getBase(), U.used(true));
  } else if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->getOpcode() == BO_Comma) {
      I = visit(B->getLHS(), U.used(false));
      I.join(visit(B->getRHS(), U));
    } else if (B->isLogicalOp()) {
      I = visit(B->getLHS(), U.used(true));
      I.joinConditional(visit(B->getRHS(), U.used(true).conditional()));
    } else {
      const bool RightFirst = takesRightFirst(*B);
      I = visit(RightFirst ? B->getRHS() : B->getLHS(), U.used(true));
      I.join(visit(RightFirst ? B->getLHS() : B->getRHS(), U.used(true)));
      Effect = B->isAssignmentOp();
    }
  } else if (const auto *Cond = dyn_cast<ConditionalOperator>(E)) {
    I = visit(Cond->getCond(), U.used(true));
    I.joinConditional(visit(Cond->getTrueExpr(), U.conditional()));
    I.joinConditional(visit(Cond->getFalseExpr(), U.conditional()));
  } else if (const auto *Cond = dyn_cast<BinaryConditionalOperator>(E)) {
    IsValueNeeded.insert(Cond->getCommon()->IgnoreParenImpCasts());
    I = visit(Cond->getCommon(), U.used(true));
    if (auto Found = W.Sites.BeforeNode.find(Cond->getTrueExpr());
        Found != W.Sites.BeforeNode.end())
      weaveElvisConversion(W, *Cond, U, Found->second, I);
    I.joinConditional(visit(Cond->getFalseExpr(), U.conditional()));
    I.Replaced |= I.Woven; // Checks cannot be hoisted out of `a ?: b`.
  } else if (const auto *Unary = dyn_cast<UnaryOperator>(E)) {
    bool Passes = Unary->getOpcode() == UO_Extension;
    I = visit(Unary->getSubExpr(), Passes ? U : U.used(true));
    Effect = Unary->isIncrementDecrementOp();
  } else if (const auto *Cast = dyn_cast<CStyleCastExpr>(E)) {
    I = visitType(Cast->getTypeAsWritten(), U);
    I.Replaced |= I.Woven;
    I.join(visit(Cast->getSubExpr(), U.used(!Cast->getType()->isVoidType())));
  } else if (const auto *Trait = dyn_cast<UnaryExprOrTypeTraitExpr>(E)) {
    if (Trait->getTypeOfArgument()->isVariablyModifiedType()) {
      if (Trait->isArgumentType())
        I = visitType(Trait->getArgumentType(), U);
      else
        I = visit(Trait->getArgumentExpr(), U.used(true));
      I.Replaced |= I.Woven;
    }
  } else if (const auto *Generic = dyn_cast<GenericSelectionExpr>(E)) {
    I = visit(Generic->getResultExpr(), U);
    I.Replaced |= I.Woven;
  } else if (const auto *Choose = dyn_cast<ChooseExpr>(E)) {
    I = visit(Choose->getChosenSubExpr(), U);
    I.Replaced |= I.Woven;
  } else if (const auto *Statement = dyn_cast<StmtExpr>(E)) {
    // The inner statements are instrumented on their own. The rest of the full
    // expression must assume that they have side effects.
    Statements.visitCompound(Statement->getSubStmt(),
                             /*IsStatementExpression=*/true);
    Effect = true;
  } else if (const auto *List = dyn_cast<InitListExpr>(E)) {
    I = visitInitList(List, U);
  } else if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(E)) {
    I = visitType(Literal->getType(), U);
    I.join(visit(Literal->getInitializer(), U.used(true)));
    I.Writes = true; // Each evaluation creates a new object.
  } else if (const auto *Pseudo = dyn_cast<PseudoObjectExpr>(E)) {
    I = visit(Pseudo->getSyntacticForm(), U);
  } else {
    for (const Stmt *Child : E->children())
      if (const auto *Sub = dyn_cast_or_null<Expr>(Child))
        I.join(visit(Sub, U.used(true)));
    I.Depth += isa<CallExpr>(E);
    Effect |= isa<CallExpr, VAArgExpr, AtomicExpr>(E);
  }
  return I;
}

} // namespace transver
