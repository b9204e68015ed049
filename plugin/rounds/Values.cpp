//===- Values.cpp - What is not followed has any value --------------------===//

#include "rounds/Values.h"
#include "Compat.h"
#include "shared/Beyond.h"
#include "shared/Profile.h"
#include "support/Children.h"
#include "support/Inputs.h"
#include "support/OfWorld.h"
#include "support/Types.h"
#include "clang/AST/Attr.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

void Values::problem(const std::string &What, SourceLocation At) {
  if (!Problem.empty())
    return;
  Problem = What;
  ProblemAt = At;
}

void Values::replace(const Expr *E, Pieces New) {
  TokenRange R = RangeOf.of(E);
  if (R.empty())
    return problem("an expression without tokens of its own", E->getExprLoc());
  Edits.replace(R, std::move(New));
}

bool Values::isAny(const Expr *E) {
  return Known.isAny(E) && !(Says.KeepsMemory && !Changes::named(E) &&
                             !E->getType().isVolatileQualified());
}

/// An expression of any value, of the type of Like.
std::string Values::anyText(const Expr *Like) {
  QualType T = Like->getType();
  if (T->isVoidType())
    return "(void)0";
  if (const QualType Promoted =
          Context.isPromotableBitField(const_cast<Expr *>(Like));
      !Promoted.isNull())
    T = Promoted;
  std::string Any = Says.any(T, Context);
  if (!Any.empty() && !T->isPointerType())
    return Any;
  // The tokens are not evaluated there.
  TokenRange R = RangeOf.of(Like);
  std::string Type = "__typeof__(" + Tokens.text(R) + ")";
  return Any.empty() ? "({ " + Type + " __transver_v; __transver_v; })"
                     : "(" + Type + ")" + Any;
}

/// Even a function that is called `pure` may never return.
static bool hasCall(const Stmt *S) {
  return S && (isa<CallExpr>(S) || llvm::any_of(S->children(), hasCall));
}

void Values::addEffect(const Expr *E, Pieces &Into) {
  if (!E->HasSideEffects(Context) && !hasCall(E) && !Says.ForClosed)
    return;
  value(E);
  Into.push_back(Piece::text("(void)("));
  Into.push_back(Piece::tokens(RangeOf.of(E)));
  Into.push_back(Piece::text("), "));
}

Pieces Values::effectsOf(const Expr *E) {
  Pieces Out;
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *M = dyn_cast<MemberExpr>(E)) {
      E = M->getBase();
      if (!M->isArrow() && E->isLValue())
        continue;
      addEffect(E, Out);
    } else if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
      addEffect(S->getRHS(), Out);
      // An object has an end, and who looks behind it has another problem.
      const auto *Index =
          dyn_cast<DeclRefExpr>(S->getIdx()->IgnoreParenImpCasts());
      if (seesOverflow() && !Says.ForClosed && Index && !isAny(Index))
        Out.push_back(Piece::text(Says.assume(Tokens.text(RangeOf.of(Index)) +
                                              " <= " + Says.farthest()) +
                                  ", "));
      const auto *Decay = dyn_cast<ImplicitCastExpr>(S->getLHS());
      if (Decay && Decay->getCastKind() == CK_ArrayToPointerDecay) {
        E = Decay->getSubExpr();
        continue;
      }
      addEffect(S->getLHS(), Out);
    } else if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      addEffect(U->getSubExpr(), Out);
    } else if (E->HasSideEffects(Context) || hasCall(E)) {
      problem("an object whose making has effects", E->getExprLoc());
    }
    return Out;
  }
}

Pieces Values::linkOf(const Expr *E, const char *Stem) {
  const int Number = Says.Links ? Order.memberOf(E) : -1;
  if (Number < 0)
    return {};
  const auto *M = cast<MemberExpr>(E->IgnoreParens());
  const Expr *Base = M->getBase();
  if (!M->isArrow() && !Base->isLValue())
    return {};
  M->isArrow() ? value(Base) : place(Base);
  return {Piece::text("((__typeof__(" + Tokens.text(RangeOf.of(E)) +
                      "))__transver_" + Stem + std::to_string(Number) +
                      (M->isArrow() ? "(" : "(&")),
          Piece::tokens(RangeOf.of(Base))};
}

void Values::replaceByAny(const Expr *E) {
  if (Pieces Link = linkOf(E, "get"); !Link.empty()) {
    Link.push_back(Piece::text("))"));
    return replace(E, std::move(Link));
  }
  Pieces New = {Piece::text("(")};
  append(New, effectsOf(E));
  New.push_back(Piece::text(anyText(E) + ")"));
  replace(E, std::move(New));
}

void Values::place(const Expr *E) {
  E = E->IgnoreParens();
  if (const auto *M = dyn_cast<MemberExpr>(E))
    return !M->isArrow() && M->getBase()->isLValue() ? place(M->getBase())
                                                     : value(M->getBase());
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
    value(S->getLHS());
    return value(S->getRHS());
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->getOpcode() == UO_Deref ? value(U->getSubExpr())
                                      : place(U->getSubExpr());
  if (const auto *L = dyn_cast<CompoundLiteralExpr>(E))
    return value(L->getInitializer());
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return place(Cast->getSubExpr());
  if (const auto *G = dyn_cast<GenericSelectionExpr>(E))
    return place(G->getResultExpr());
  if (!isa<DeclRefExpr>(E) && !isa<StringLiteral>(E) && !isa<PredefinedExpr>(E))
    value(E);
}

std::string Values::simple(const Expr *LValue) {
  const Expr *E = LValue->IgnoreParens();
  while (const auto *M = dyn_cast<MemberExpr>(E)) {
    if (M->isArrow())
      break;
    E = M->getBase()->IgnoreParens();
  }
  const VarDecl *P = Changes::pointerOfCell(E);
  if (!isa<DeclRefExpr>(E) && (!P || Known.isAny(P)))
    return "";
  return Tokens.text(RangeOf.of(LValue));
}

static const char *checkedBuiltin(BinaryOperatorKind K) {
  switch (K) {
  case BO_Add:
  case BO_AddAssign:
    return "__builtin_add_overflow";
  case BO_Sub:
  case BO_SubAssign:
    return "__builtin_sub_overflow";
  case BO_Mul:
  case BO_MulAssign:
    return "__builtin_mul_overflow";
  default:
    return nullptr;
  }
}

Pieces Values::checked(const char *Builtin, QualType T, Piece Left,
                       Piece Right) {
  const std::string Any = Says.ForClosed ? Says.any(T, Context) : "";
  // (CBMC takes no `_Bool` as an operand.)
  return {Piece::text("({ " + typeName(T, Context) +
                      " __transver_v; _Bool __transver_o = " + Builtin + "(+("),
          std::move(Left), Piece::text("), +("), std::move(Right),
          Piece::text(
              "), &__transver_v); " +
              Says.assume("__transver_overflows || !__transver_o") + "; " +
              (Any.empty() ? ""
                           : "__transver_overflows == 2 && __transver_o ? " +
                                 Any + " : ") +
              "__transver_v; })")};
}

void Values::arithmetic(const BinaryOperator *B) {
  value(B->getLHS());
  value(B->getRHS());
  const char *Builtin = checkedBuiltin(B->getOpcode());
  if (!Builtin || !seesOverflow() || !B->getType()->isSignedIntegerType() ||
      !B->getLHS()->getType()->isIntegerType() ||
      B->isIntegerConstantExpr(Context))
    return;
  replace(B,
          checked(Builtin, B->getType(), Piece::tokens(RangeOf.of(B->getLHS())),
                  Piece::tokens(RangeOf.of(B->getRHS()))));
}

void Values::assignment(const BinaryOperator *B) {
  const Expr *Left = B->getLHS(), *Right = B->getRHS();
  if (Known.isAny(Left) && !Says.KeepsMemory) {
    value(Right);
    if (Pieces Link = linkOf(Left, "set"); !Link.empty()) {
      Link.push_back(Piece::text(", (void *)("));
      Link.push_back(Piece::tokens(RangeOf.of(Right)));
      Link.push_back(Piece::text(")))"));
      return replace(B, std::move(Link));
    }
    Pieces New = {Piece::text("(")};
    append(New, effectsOf(Left));
    if (B->isCompoundAssignmentOp() || Left->refersToBitField()) {
      New.push_back(Piece::text("(void)("));
      New.push_back(Piece::tokens(RangeOf.of(Right)));
      New.push_back(Piece::text("), " + anyText(Left) + ")"));
    } else {
      // What the assignment gives is converted as if it had been stored.
      bool Casts = Left->getType()->isScalarType();
      New.push_back(Piece::text(
          Casts ? "(__typeof__(" + Tokens.text(RangeOf.of(Left)) + "))("
                : "("));
      New.push_back(Piece::tokens(RangeOf.of(Right)));
      New.push_back(Piece::text("))"));
    }
    return replace(B, std::move(New));
  }
  place(Left);
  value(Right);
  const auto *C = dyn_cast<CompoundAssignOperator>(B);
  const char *Builtin = C ? checkedBuiltin(B->getOpcode()) : nullptr;
  if (!Builtin || !seesOverflow() ||
      !C->getComputationResultType()->isSignedIntegerType())
    return;
  std::string Text = simple(Left);
  if (Text.empty())
    return;
  Pieces New = {Piece::text("(" + Text + " = ")};
  append(New, checked(Builtin, C->getComputationResultType(), Piece::text(Text),
                      Piece::tokens(RangeOf.of(Right))));
  New.push_back(Piece::text(")"));
  replace(B, std::move(New));
}

void Values::step(const UnaryOperator *U) {
  const Expr *Sub = U->getSubExpr();
  if (Known.isAny(Sub) && !Says.KeepsMemory) {
    Pieces New = {Piece::text("(")};
    append(New, effectsOf(Sub));
    New.push_back(Piece::text(anyText(Sub) + ")"));
    return replace(U, std::move(New));
  }
  place(Sub);
  QualType T = Sub->getType();
  if (!seesOverflow() || !T->isSignedIntegerType() ||
      Context.getIntWidth(T) < Context.getIntWidth(Context.IntTy))
    return;
  std::string Text = simple(Sub);
  if (Text.empty())
    return;
  // CBMC takes no `x++` as the value of a statement expression.
  Pieces New = {Piece::text("({ " + typeName(T, Context) +
                            " __transver_w = " + Text + "; " + Text + " = ")};
  append(New, checked(checkedBuiltin(U->isIncrementOp() ? BO_Add : BO_Sub), T,
                      Piece::text("__transver_w"), Piece::text("1")));
  New.push_back(
      Piece::text("; +" + (U->isPostfix() ? "__transver_w" : Text) + "; })"));
  replace(U, std::move(New));
}

void Values::rewriteBody(const FunctionDecl &F) {
  Current = &F;
  IsInWorld = isOfWorld(F);
  rewrite(F.getBody());
}

bool Values::takesInput(const FunctionDecl &F) const {
  // (The world's functions ask for results, too, and say what is read.)
  return Says.InputsEnd && F.getIdentifier() &&
         (F.getName() == InputTaken ||
          llvm::is_contained(FormattedInput, F.getName()) ||
          (!IsInWorld && compat::startsWith(F.getName(), "__VERIFIER_nondet")));
}

/// `n` of `malloc(n * sizeof *p)`; null if it is written otherwise.
static const Expr *countOf(const CallExpr &Call) {
  const auto *Size =
      Call.getNumArgs() == 1
          ? dyn_cast<BinaryOperator>(Call.getArg(0)->IgnoreParenImpCasts())
          : nullptr;
  if (!Size || Size->getOpcode() != BO_Mul)
    return nullptr;
  return isa<UnaryExprOrTypeTraitExpr>(Size->getLHS())   ? Size->getRHS()
         : isa<UnaryExprOrTypeTraitExpr>(Size->getRHS()) ? Size->getLHS()
                                                         : nullptr;
}

void Values::callOutside(const CallExpr *Call, const FunctionDecl &F) {
  StringRef Name = F.getIdentifier() ? F.getName() : "";
  StringRef Plain = Name;
  Plain.consume_front("__builtin_");
  const External What = effectOutside(F);
  Pieces New = {Piece::text("(")};
  auto End = [&](const std::string &Text) {
    New.push_back(Piece::text(Text + ")"));
    replace(Call, std::move(New));
  };
  if (Says.ForSafety && Name == "reach_error")
    return End(Says.check(Says.HasIndex ? "__transver_other" : "0", "e") +
               ", " + Says.assume("0"));
  // (Who looks for one run without end needs none that gets there.)
  if (compat::startsWith(Name, BeyondPrefix))
    return End((Says.ForClosed ? "" : Says.check("0", "e") + ", ") +
               Says.assume("0"));
  if (Says.ForSafety && Name == ValidMemory) {
    for (const Expr *Argument : Call->arguments())
      value(Argument);
    return replace(Call->getCallee(),
                   {Piece::text(tableRow(Profile::CBMC).Says.Valid)});
  }
  if (Says.KeepsMemory && Name == AnyMemory) {
    for (const Expr *Argument : Call->arguments())
      value(Argument);
    return replace(Call->getCallee(), {Piece::text("__transver_any_memory")});
  }
  if (has(F, Trait::StartsOthers) || has(F, Trait::ReturnsAnywhere) ||
      What == External::Jumps || has(F, Trait::RegistersExitHandler))
    return problem("a call of '" + Name.str() + "'", Call->getExprLoc());
  if (Says.ForEnd && has(F, Trait::Waits))
    return problem("a call of '" + Name.str() + "', which may wait for ever",
                   Call->getExprLoc());
  if (What == External::Ends || isProgramEnd(Name)) {
    for (const Expr *Argument : Call->arguments())
      addEffect(Argument, New);
    New.push_back(Piece::text(Says.assume("0")));
    return Call->getType()->isVoidType() ? End("") : End(", " + anyText(Call));
  }
  if (Call->getNumArgs() == 1 &&
      (Plain == "__VERIFIER_assume" || Plain == "assume" ||
       Plain == "__CPROVER_assume")) {
    value(Call->getArg(0));
    New.push_back(Piece::text(Says.assume("0 != (")));
    New.back().Text.pop_back();
    New.push_back(Piece::tokens(RangeOf.of(Call->getArg(0))));
    return End("))");
  }
  if ((Plain == "expect" || Plain == "expect_with_probability") &&
      F.getBuiltinID()) {
    value(Call->getArg(0));
    addEffect(Call->getArg(1), New);
    New.push_back(Piece::text("(long)("));
    New.push_back(Piece::tokens(RangeOf.of(Call->getArg(0))));
    return End(")");
  }
  if (Plain == "constant_p" || Plain == "object_size")
    return;
  if (Plain == "unreachable" || Plain == "trap")
    return End(Says.assume("0"));
  if (Says.Links && What == External::Allocates && Known.isAnyBlock(Call)) {
    for (const Expr *Argument : Call->arguments())
      addEffect(Argument, New);
    return End("__transver_new()");
  }
  if (Says.AsksValid && What == External::Resizes)
    return problem("a block that may move", Call->getExprLoc());
  if (Says.AsksValid && What == External::Frees) {
    for (const Expr *Argument : Call->arguments())
      value(Argument);
    return;
  }
  if (Plain == "abs" || Plain == "labs" || Plain == "llabs" ||
      (What == External::Allocates && Changes::keepsCall(F))) {
    for (const Expr *Argument : Call->arguments())
      value(Argument);
    if (const Expr *Count =
            Says.ForSearch && !Says.AsksValid && What == External::Allocates
                ? countOf(*Call)
                : nullptr)
      replace(Count, {Piece::text("__transver_some("),
                      Piece::tokens(RangeOf.of(Count)), Piece::text(")")});
    return;
  }
  if (What == External::Stateful && CallTargets::mayCallBack(F) &&
      !Unit.calls().calledBack().empty())
    return problem("a call of '" + Name.str() + "', which may call back",
                   Call->getExprLoc());
  if (What == External::Stateful && !has(F, Trait::Forgets) &&
      !compat::startsWith(Name, "__VERIFIER_nondet") &&
      !llvm::is_contained(Trusted, Name.str()))
    Trusted.push_back(Name.str());
  const bool Writes = What == External::Stateful || What == External::Fills ||
                      What == External::CopiesText;
  for (const Expr *Argument : Call->arguments()) {
    addEffect(Argument, New);
    const Expr *Given = Writes ? Changes::givenAway(Argument) : nullptr;
    if (Given && !Known.isAny(Given))
      New.push_back(Piece::text(Says.setAny(Tokens.text(RangeOf.of(Given)),
                                            Given->getType(), Context)));
  }
  if (!takesInput(F))
    return End(anyText(Call));
  // What does not fit to a format stays, and is read again for ever.
  if (llvm::is_contained(FormattedInput, Name))
    return End("({ int __transver_v = " + anyText(Call) +
               "; if (__transver_v > 0) " + InputsLeft +
               "--; __transver_v; })");
  New.push_back(Piece::text(std::string(InputsLeft) + "--, "));
  End(anyText(Call));
}

void Values::callThroughPointer(const CallExpr *Call) {
  bool Outside = false;
  Pieces New = {Piece::text("(")};
  addEffect(Call->getCallee(), New);
  for (const Expr *Argument : Call->arguments())
    value(Argument);
  auto Targets = Unit.calls().targets(Call, Outside);
  const bool IsVoid = Call->getType()->isVoidType();
  if (!Unit.calls().takenExternals().empty())
    return problem("a call through a pointer that may leave the program",
                   Call->getExprLoc());
  unsigned Open = 0;
  for (unsigned I : Targets) {
    const FunctionDecl *F = Unit.Functions[I].Decl;
    if (!Context.typesAreCompatible(
            Context.getCanonicalType(F->getReturnType()).getUnqualifiedType(),
            Context.getCanonicalType(Call->getType()).getUnqualifiedType()))
      continue;
    for (const Decl *D : Current->decls())
      if (isa<VarDecl>(D) &&
          cast<VarDecl>(D)->getDeclName() == F->getDeclName())
        return problem("a variable hides a function that a pointer leads to",
                       D->getLocation());
    Pieces One = {Piece::text(Says.any(Context.IntTy, Context) + " ? " +
                              F->getNameAsString() + "(")};
    for (unsigned A = 0; A < Call->getNumArgs(); ++A) {
      if (A)
        One.push_back(Piece::text(", "));
      One.push_back(Piece::tokens(RangeOf.of(Call->getArg(A))));
    }
    One.push_back(Piece::text(") : ("));
    append(New, std::move(One));
    ++Open;
  }
  // It is one of them.
  New.push_back(Piece::text(Says.assume("0") +
                            (IsVoid ? "" : ", " + anyText(Call)) +
                            std::string(Open + 1, ')')));
  replace(Call, std::move(New));
}

void Values::call(const CallExpr *Call) {
  const FunctionDecl *F = Call->getDirectCallee();
  if (!F)
    return callThroughPointer(Call);
  if (!F->hasBody())
    return callOutside(Call, *F);
  if (F->getIdentifier() && F->getName() == InputTaken && takesInput(*F))
    return replace(Call,
                   {Piece::text(std::string("(void)") + InputsLeft + "--")});
  for (const Expr *Argument : Call->arguments())
    value(Argument);
}

void Values::value(const Expr *E) {
  if (!E || isa<UnaryExprOrTypeTraitExpr>(E) || isa<OffsetOfExpr>(E))
    return;
  operation(E);
  if (Says.ForClosed)
    assertHarmless(E);
}

void Values::operation(const Expr *E) {
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    if (Cast->getCastKind() != CK_LValueToRValue)
      return Sub->isLValue() ? place(Sub) : value(Sub);
    if (isAny(Sub))
      return replaceByAny(Sub);
    place(Sub);
    if (const auto *S = dyn_cast<ArraySubscriptExpr>(Sub->IgnoreParens());
        S && Says.HasIndex)
      replace(S->getIdx(),
              {Piece::text("__transver_element(("),
               Piece::tokens(RangeOf.of(S->getIdx())), Piece::text("))")});
    return;
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return B->isAssignmentOp() ? assignment(B) : arithmetic(B);
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    if (U->isIncrementDecrementOp())
      return step(U);
    U->getOpcode() == UO_AddrOf ? place(U->getSubExpr())
                                : value(U->getSubExpr());
    if (U->getOpcode() == UO_Minus && seesOverflow() &&
        U->getType()->isSignedIntegerType() &&
        !U->isIntegerConstantExpr(Context))
      replace(U, checked(checkedBuiltin(BO_Sub), U->getType(), Piece::text("0"),
                         Piece::tokens(RangeOf.of(U->getSubExpr()))));
    return;
  }
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return call(Call);
  // The arguments that a round began with are those of another call.
  if (isa<VAArgExpr>(E))
    return replace(
        E, {Piece::text("({ " + declare(E->getType(), "__transver_v", Context) +
                        "; __transver_v; })")});
  if (isa<AtomicExpr>(E) || isa<AddrLabelExpr>(E))
    return problem("an expression of a rare kind", E->getExprLoc());
  if (const auto *G = dyn_cast<GenericSelectionExpr>(E))
    return value(G->getResultExpr());
  if (const auto *S = dyn_cast<StmtExpr>(E))
    return rewrite(S->getSubStmt());
  if (const auto *O = dyn_cast<OpaqueValueExpr>(E))
    return value(O->getSourceExpr());
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(E)) {
    value(C->getCommon());
    return value(C->getFalseExpr());
  }
  if (const auto *List = dyn_cast<InitListExpr>(E)) {
    const InitListExpr *Written =
        List->isSemanticForm() && List->getSyntacticForm()
            ? List->getSyntacticForm()
            : List;
    // Both forms share the expressions that are evaluated.
    const InitListExpr *Meant =
        Written->getSemanticForm() ? Written->getSemanticForm() : List;
    for (const Expr *Init : Meant->inits())
      if (Init && !isa<ImplicitValueInitExpr>(Init) && !isa<NoInitExpr>(Init))
        value(Init);
    return;
  }
  if (E->isLValue())
    return place(E);
  forEachChild(E, [&](const Stmt *Child) {
    if (Child)
      rewrite(Child);
    return true;
  });
}

void Values::rewrite(const Stmt *S) {
  if (!S)
    return;
  if (const auto *E = dyn_cast<Expr>(S))
    return value(E);
  if (isa<AsmStmt>(S))
    return problem("assembly code", S->getBeginLoc());
  if (isa<IndirectGotoStmt>(S))
    return problem("a computed goto", S->getBeginLoc());
  if (const auto *Case = dyn_cast<SwitchCase>(S))
    return rewrite(Case->getSubStmt());
  if (const auto *D = dyn_cast<DeclStmt>(S)) {
    for (const Decl *Each : D->decls()) {
      if (Each->hasAttr<CleanupAttr>())
        return problem("a function that is called at the end of a scope",
                       Each->getLocation());
      const auto *V = dyn_cast<VarDecl>(Each);
      if (!V || !V->hasLocalStorage())
        continue;
      for (QualType T = V->getType(); const auto *A = dyn_cast<ArrayType>(T);
           T = A->getElementType())
        if (const auto *Variable = dyn_cast<VariableArrayType>(A))
          value(Variable->getSizeExpr());
      value(V->getInit());
    }
    return;
  }
  forEachChild(S, [&](const Stmt *Child) {
    rewrite(Child);
    return true;
  });
}

} // namespace transver
