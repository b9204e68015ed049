//===- Havoc.cpp - Abstracting untracked objects --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/Havoc.h"
#include "cfa/EvaluationOrder.h"
#include "output/Boilerplate.h"
#include "shared/ModelLimits.h"
#include "shared/Profile.h"
#include "support/Compat.h"
#include "support/Convert.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "weave/discharge/UnsafeConversions.h"
#include "clang/AST/Attr.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

//===----------------------------------------------------------------------===//
// ExprEditor: editing individual expressions.
//===----------------------------------------------------------------------===//

void ExprEditor::problem(const std::string &Description, SourceLocation At) {
  if (!Problem.empty())
    return;
  Problem = Description;
  ProblemAt = At;
}

void ExprEditor::replace(const Expr *E, const Code &New) {
  TokenRange R = RangeOf.of(E);
  if (R.empty())
    return problem("an expression without source tokens", E->getExprLoc());
  Edits.replace(R, New);
}

bool ExprEditor::isAny(const Expr *E) {
  return Known.isUntracked(E) && !(Emitter.KeepsMemory && !variableOf(E) &&
                                   !E->getType().isVolatileQualified());
}

Code ExprEditor::simple(const Expr *LValue) {
  const Expr *E = stripMembers(LValue);
  const VarDecl *P = LoopModSet::pointerOfCell(E);
  return !isa<DeclRefExpr>(E) && (!P || Known.isUntracked(P)) ? Code()
                                                              : written(LValue);
}

bool ExprEditor::takesInput(const FunctionDecl &F) const {
  // In a library model, a nondeterministic value need not be input, so models
  // signal input by calling InputTaken.
  return Emitter.HasFiniteInput && F.getIdentifier() &&
         (F.getName() == InputTaken || scansInput(F.getName()) ||
          (compat::startsWith(F.getName(), "__VERIFIER_nondet") &&
           !isModelCode(*Current)));
}

Code ExprEditor::nondetLike(const Expr *Like) {
  QualType T = Like->getType();
  if (T->isVoidType())
    return "(void)0";
  if (const QualType Promoted =
          Context.isPromotableBitField(const_cast<Expr *>(Like));
      !Promoted.isNull())
    T = Promoted;
  Code Any = Emitter.any(T, Context);
  if (!Any.empty() && !T->isPointerType())
    return Any;
  // The operand of __typeof__ is not evaluated.
  return c::quote(Any.empty()
                      ? "({ __typeof__($0) __transver_v; __transver_v; })"
                      : "(__typeof__($0))$1",
                  written(Like), Any);
}

//===----------------------------------------------------------------------===//
// HavocRewriter: traversing function bodies.
//===----------------------------------------------------------------------===//

/// Returns true if \p E must be evaluated. Calls must be preserved even if they
/// have no side effects, because a `pure` function may still not terminate.
static bool hasEffects(const Expr *E, const ASTContext &Context) {
  return E->HasSideEffects(Context) || containsNode<CallExpr>(E);
}

Code HavocRewriter::effect(const Expr *E) {
  if (!hasEffects(E, Context) && !Emitter.ForRecurrentSet)
    return {};
  value(E);
  return c::quote("(void)($0)", Text.of(E));
}

Code HavocRewriter::effectsOf(const Expr *E) {
  E = E->IgnoreParens();
  if (const auto *M = dyn_cast<MemberExpr>(E))
    return !M->isArrow() && M->getBase()->isLValue() ? effectsOf(M->getBase())
                                                     : effect(M->getBase());
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return effect(U->getSubExpr());
  const auto *S = dyn_cast<ArraySubscriptExpr>(E);
  if (!S) {
    if (hasEffects(E, Context))
      Text.problem("an lvalue whose evaluation has side effects",
                   E->getExprLoc());
    return {};
  }
  const auto *Decay = dyn_cast<ImplicitCastExpr>(S->getLHS());
  Codes Out = {Decay && Decay->getCastKind() == CK_ArrayToPointerDecay
                   ? effectsOf(Decay->getSubExpr())
                   : effect(S->getLHS()),
               effect(S->getRHS())};
  // Assume that the array index is at most the maximum object size. Objects
  // are finite, and out-of-bounds accesses violate a different property
  // than the one being proved.
  const auto *Index = dyn_cast<DeclRefExpr>(S->getIdx()->IgnoreParenImpCasts());
  if (Emitter.ForSearch && !Emitter.ForSafety && !Emitter.ForRecurrentSet &&
      Index && !Text.isAny(Index))
    Out.push_back(Emitter.assume(
        c::quote("$0 <= $1", Text.written(Index), Emitter.maxOffset())));
  return c::list(Out);
}

Code HavocRewriter::linkOf(const Expr *E, const Code &To) {
  const int Number = Emitter.Links ? Order.memberOf(E) : -1;
  if (Number < 0)
    return {};
  const auto *M = cast<MemberExpr>(E->IgnoreParens());
  const Expr *Base = M->getBase();
  if (!M->isArrow() && !Base->isLValue())
    return {};
  M->isArrow() ? value(Base) : place(Base);
  return c::quote(To.empty()
                      ? "((__typeof__($0))__transver_get$1($2))"
                      : "((__typeof__($0))__transver_set$1($2, (void *)($3)))",
                  Text.written(E), Number,
                  c::quote(M->isArrow() ? "$0" : "&$0", Text.of(Base)), To);
}

Code HavocRewriter::nondetFor(const Expr *E) {
  return c::parens(c::list({effectsOf(E), Text.nondetLike(E)}));
}

void HavocRewriter::place(const Expr *E) {
  E = E->IgnoreParens();
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
    value(S->getLHS());
    return value(S->getRHS());
  }
  if (const Selection Part = selectionOf(E))
    return Part.Whole && Part.Whole->isLValue()
               ? place(Part.Whole)
               : value(Part.Whole ? Part.Whole : Part.Pointer);
  if (const auto *L = dyn_cast<CompoundLiteralExpr>(E))
    return value(L->getInitializer());
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return place(Cast->getSubExpr());
  if (const auto *G = dyn_cast<GenericSelectionExpr>(E))
    return place(G->getResultExpr());
  if (!isa<DeclRefExpr>(E) && !isa<StringLiteral>(E) && !isa<PredefinedExpr>(E))
    value(E);
}

static const char *checkedBuiltin(BinaryOperatorKind K) {
  return K == BO_Add   ? "__builtin_add_overflow"
         : K == BO_Sub ? "__builtin_sub_overflow"
         : K == BO_Mul ? "__builtin_mul_overflow"
                       : nullptr;
}

Code HavocRewriter::checked(const char *Builtin, QualType T, const Code &Left,
                            const Code &Right) {
  const Code Any = Emitter.any(T, Context);
  // Unary `+` promotes a `_Bool` operand, which CBMC rejects.
  return c::quote(
      "({ $0 __transver_v; _Bool __transver_o = $1(+($2), +($3), "
      "&__transver_v); $4; $5; })",
      typeName(T, Context), Builtin, Left, Right,
      Emitter.assume("__transver_overflows || !__transver_o"),
      Any.empty()
          ? "__transver_v"
          : c::quote(
                "__transver_overflows == 2 && __transver_o ? $0 : __transver_v",
                Any));
}

void HavocRewriter::arithmetic(const BinaryOperator *B) {
  value(B->getLHS());
  value(B->getRHS());
  const char *Builtin = checkedBuiltin(B->getOpcode());
  if (!Builtin || !detectsOverflow() || !B->getType()->isSignedIntegerType() ||
      !B->getLHS()->getType()->isIntegerType() ||
      B->isIntegerConstantExpr(Context))
    return;
  Text.replace(B, checked(Builtin, B->getType(), Text.of(B->getLHS()),
                          Text.of(B->getRHS())));
}

void HavocRewriter::assignment(const BinaryOperator *B) {
  const Expr *Left = B->getLHS(), *Right = B->getRHS();
  if (Known.isUntracked(Left) && !Emitter.KeepsMemory) {
    value(Right);
    if (const Code Link = linkOf(Left, Text.of(Right)); !Link.empty())
      return Text.replace(B, Link);
    // Clang evaluates the right operand first, unless it is a struct.
    const Code Effects = effectsOf(Left);
    if (B->isCompoundAssignmentOp() || Left->refersToBitField())
      return Text.replace(
          B, c::parens(c::list({c::quote("(void)($0)", Text.of(Right)), Effects,
                                Text.nondetLike(Left)})));
    // The store is dropped, but the value of the assignment must still be
    // converted to the type of the left operand.
    if (!Effects.empty() && takesRightFirst(*B) && hasEffects(Right, Context))
      return Text.replace(
          B, c::quote(
                 "({ __typeof__($0) __transver_r = ($1); $2; __transver_r; })",
                 Text.written(Left), Text.of(Right), Effects));
    const Code Value = c::quote(
        Left->getType()->isScalarType() ? "(__typeof__($0))($1)" : "($1)",
        Text.written(Left), Text.of(Right));
    return Text.replace(B, c::parens(c::list({Effects, Value})));
  }
  place(Left);
  value(Right);
  const auto *C = dyn_cast<CompoundAssignOperator>(B);
  const char *Builtin = C ? checkedBuiltin(plainOpcode(*B)) : nullptr;
  if (!Builtin || !detectsOverflow() ||
      !C->getComputationResultType()->isSignedIntegerType())
    return;
  if (const Code Object = Text.simple(Left); !Object.empty())
    Text.replace(B, c::quote("($0 = $1)", Object,
                             checked(Builtin, C->getComputationResultType(),
                                     Object, Text.of(Right))));
}

void HavocRewriter::step(const UnaryOperator *U) {
  const Expr *Sub = U->getSubExpr();
  if (Known.isUntracked(Sub) && !Emitter.KeepsMemory)
    return Text.replace(U, nondetFor(Sub));
  place(Sub);
  QualType T = Sub->getType();
  if (!detectsOverflow() || !T->isSignedIntegerType() ||
      Context.getIntWidth(T) < Context.getIntWidth(Context.IntTy))
    return;
  const Code Object = Text.simple(Sub), Old = "__transver_w";
  // CBMC rejects `x++` as the value of a statement expression.
  if (!Object.empty())
    Text.replace(
        U,
        c::quote("({ $0 $1 = $2; $2 = $3; +$4; })", typeName(T, Context), Old,
                 Object,
                 checked(checkedBuiltin(U->isIncrementOp() ? BO_Add : BO_Sub),
                         T, Old, 1),
                 U->isPostfix() ? Old : Object));
}

void HavocRewriter::rewriteBody(const FunctionDecl &F) {
  Text.Current = &F;
  rewrite(F.getBody());
}

/// Returns `n` if \p Call has the form `malloc(n * sizeof *p)`, and null
/// otherwise.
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

void HavocRewriter::rewriteExternalCall(const CallExpr *Call,
                                        const FunctionDecl &F) {
  StringRef Name = F.getIdentifier() ? F.getName() : "";
  StringRef Plain = Name;
  Plain.consume_front("__builtin_");
  const External Effect = externalEffectOf(F);
  Codes New;
  auto End = [&](const Code &Last) {
    Text.replace(Call, c::parens(c::list({c::list(New), Last})));
  };
  const Code Stop = Emitter.assume(0);
  if (Emitter.ForSafety && Name == "reach_error")
    return End(c::list(
        {Emitter.check(Emitter.HasIndex ? "__transver_other" : "0", "e"),
         Stop}));
  if (Name == ViolationMacro)
    return End(c::list({c::call(Name, Text.of(Call->getArg(0))), Stop}));
  // A function with this prefix is called when a library model exceeds one of
  // its bounds. A proof must show that the call is unreachable. When searching
  // for a non-terminating execution, paths that reach the call can simply be
  // discarded.
  if (compat::startsWith(Name, ModelLimitPrefix))
    return End(c::list(
        {Emitter.ForRecurrentSet ? Code() : Emitter.check(0, "e"), Stop}));
  if (Emitter.ForSafety && Name == ValidMemory) {
    arguments(Call);
    return Text.replace(Call->getCallee(),
                        getProfileInfo(Profile::CBMC).Syntax.Valid);
  }
  if (Emitter.KeepsMemory && Name == AnyMemory) {
    arguments(Call);
    return Text.replace(Call->getCallee(), "__transver_any_memory");
  }
  if (has(F, Trait::StartsAsyncCode) || has(F, Trait::ReturnsTwice) ||
      Effect == External::Jumps || has(F, Trait::RegistersExitHandler) ||
      has(F, Trait::ChangesRoundingMode))
    return Text.problem("a call of '" + Name.str() + "'", Call->getExprLoc());
  if (Emitter.ForTermination && has(F, Trait::Waits))
    return Text.problem("a call of '" + Name.str() +
                            "', which may block forever",
                        Call->getExprLoc());
  if (Effect == External::NoReturn || isProgramEnd(Name)) {
    for (const Expr *Argument : Call->arguments())
      New.push_back(effect(Argument));
    New.push_back(Stop);
    return End(Call->getType()->isVoidType() ? Code() : Text.nondetLike(Call));
  }
  if (Call->getNumArgs() == 1 &&
      (Plain == "__VERIFIER_assume" || Plain == "assume" ||
       Plain == "__CPROVER_assume")) {
    value(Call->getArg(0));
    return End(Emitter.assume(c::quote("0 != ($0)", Text.of(Call->getArg(0)))));
  }
  if ((Plain == "expect" || Plain == "expect_with_probability") &&
      F.getBuiltinID()) {
    value(Call->getArg(0));
    New.push_back(effect(Call->getArg(1)));
    return End(c::quote("(long)($0)", Text.of(Call->getArg(0))));
  }
  if ((Plain == "constant_p" || Plain == "object_size") && F.getBuiltinID())
    return;
  if ((Plain == "unreachable" || Plain == "trap") && F.getBuiltinID())
    return End(Stop);
  if (Emitter.Links && Effect == External::Allocates &&
      Known.allocatesUntracked(Call)) {
    for (const Expr *Argument : Call->arguments())
      New.push_back(effect(Argument));
    return End("__transver_new()");
  }
  if (Emitter.TestsValidity && Effect == External::Resizes)
    return Text.problem("a reallocation", Call->getExprLoc());
  if (Emitter.TestsValidity && Effect == External::Frees)
    return arguments(Call);
  if (has(F, Trait::ReturnsAbsoluteValue) ||
      (Effect == External::Allocates && LoopModSet::keepsCall(F))) {
    arguments(Call);
    if (const Expr *Count = Emitter.ForSearch && !Emitter.TestsValidity &&
                                    Effect == External::Allocates
                                ? countOf(*Call)
                                : nullptr)
      Text.replace(Count, c::call("__transver_some", Text.of(Count)));
    return;
  }
  if (Effect == External::Stateful && CallTargets::mayCallBack(F) &&
      !Unit.calls().calledBack().empty())
    return Text.problem("a call of '" + Name.str() + "', which may call back",
                        Call->getExprLoc());
  if (Effect == External::Stateful && !has(F, Trait::NoCapture) &&
      !compat::startsWith(Name, "__VERIFIER_nondet") &&
      !llvm::is_contained(Trusted, Name.str()))
    Trusted.push_back(Name.str());
  const bool Writes = Effect == External::Stateful ||
                      Effect == External::Fills ||
                      Effect == External::CopiesString;
  for (const Expr *Argument : Call->arguments()) {
    New.push_back(effect(Argument));
    const Expr *Given =
        Writes ? LoopModSet::variablePassedByAddress(Argument) : nullptr;
    if (Given && !Known.isUntracked(Given))
      New.push_back(
          Emitter.havoc(Text.written(Given), Given->getType(), Context));
  }
  if (!Text.takesInput(F))
    return End(Text.nondetLike(Call));
  // Count input as consumed only if the call converts at least one item. Input
  // that does not match the format stays in the stream and could be read
  // forever.
  if (scansInput(Name))
    return End(c::quote("({ int __transver_v = $0; if (__transver_v > 0) $1--; "
                        "__transver_v; })",
                        Text.nondetLike(Call), InputsLeft));
  End(c::quote("$0--, $1", InputsLeft, Text.nondetLike(Call)));
}

/// Returns true if the program converts a function pointer, even if only for a
/// library model to call it.
static bool castsFunction(const UnitCFAs &Unit) {
  const auto Casts = [](const Stmt *S) {
    const Expr *Operand = operandOf(S, CK_BitCast);
    return Operand && Operand->getType()->isFunctionPointerType();
  };
  return llvm::any_of(Unit.Functions, [&](const UnitCFAs::Function &F) {
    return !isModelCode(*F.Decl) && anyIn(F.Decl->getBody(), Casts);
  });
}

void HavocRewriter::rewriteIndirectCall(const CallExpr *Call) {
  bool Outside = false;
  const Code First = effect(Call->getCallee());
  arguments(Call);
  auto Targets = Unit.calls().targets(Call, Outside);
  const bool IsVoid = Call->getType()->isVoidType();
  if (!Unit.calls().takenExternals().empty())
    return Text.problem("an indirect call that may target an external function",
                        Call->getExprLoc());
  Codes Arguments, Calls;
  for (const Expr *Argument : Call->arguments())
    Arguments.push_back(Text.of(Argument));
  for (unsigned I : Targets) {
    const FunctionDecl *F = Unit.Functions[I].Decl;
    if (!Context.typesAreCompatible(
            Context.getCanonicalType(F->getReturnType()).getUnqualifiedType(),
            Context.getCanonicalType(Call->getType()).getUnqualifiedType()))
      continue;
    // Without a declaration, the verifier takes the result for an int.
    if (!IsVoid && !Call->getType()->isSpecificBuiltinType(BuiltinType::Int) &&
        Context.getSourceManager().isBeforeInTranslationUnit(
            Call->getExprLoc(), F->getFirstDecl()->getLocation()))
      return Text.problem(
          "an indirect call of a function that is declared later",
          Call->getExprLoc());
    for (const Decl *D : Text.Current->decls())
      if (isa<VarDecl>(D) &&
          cast<VarDecl>(D)->getDeclName() == F->getDeclName())
        return Text.problem("a variable shadows the target of an indirect call",
                            D->getLocation());
    Calls.push_back(c::call(F->getName(), Arguments));
  }
  // Types exclude the other functions only if no conversion disregards them.
  if (Calls.size() < Unit.calls().takenFunctions().size()) {
    if (!ConvertsFunctions)
      ConvertsFunctions =
          findFunctionConversion(Context) || castsFunction(Unit);
    if (*ConvertsFunctions ||
        Call->getCallee()->getType()->getPointeeType()->isFunctionNoProtoType())
      return Text.problem(
          "an indirect call that may target a function of another type",
          Call->getExprLoc());
  }
  // Choose one of the possible targets nondeterministically.
  Code Rest =
      c::list({Emitter.assume(0), IsVoid ? Code() : Text.nondetLike(Call)});
  for (const Code &One : llvm::reverse(Calls))
    Rest = c::quote("$0 ? $1 : ($2)", Emitter.any(Context.IntTy, Context), One,
                    Rest);
  Text.replace(Call, c::parens(c::list({First, Rest})));
}

void HavocRewriter::call(const CallExpr *Call) {
  const FunctionDecl *F = Call->getDirectCallee();
  if (!F)
    return rewriteIndirectCall(Call);
  if (!F->hasBody())
    return rewriteExternalCall(Call, *F);
  if (F->getIdentifier() && F->getName() == InputTaken && Text.takesInput(*F))
    return Text.replace(Call, c::quote("(void)$0--", InputsLeft));
  arguments(Call);
}

void HavocRewriter::value(const Expr *E) {
  if (!E || isa<UnaryExprOrTypeTraitExpr>(E) || isa<OffsetOfExpr>(E))
    return;
  operation(E);
  if (Emitter.ForRecurrentSet)
    Ends.assertHarmless(E);
}

void HavocRewriter::arguments(const CallExpr *Call) {
  for (const Expr *Argument : Call->arguments())
    value(Argument);
}

void HavocRewriter::operation(const Expr *E) {
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    if (Conversion C; Cast->getCastKind() == CK_FloatingToIntegral &&
                      !Sub->isEvaluatable(Context) &&
                      getConversion(Cast, Context, C)) {
      value(Sub);
      return Text.replace(
          Sub, convertOrHavoc(C, Text.of(Sub), Text.nondetLike(Cast), Context));
    }
    if (Cast->getCastKind() != CK_LValueToRValue)
      return Sub->isLValue() ? place(Sub) : value(Sub);
    if (Text.isAny(Sub)) {
      const Code Link = linkOf(Sub);
      return Text.replace(Sub, Link.empty() ? nondetFor(Sub) : Link);
    }
    place(Sub);
    if (const auto *S = dyn_cast<ArraySubscriptExpr>(Sub->IgnoreParens());
        S && Emitter.HasIndex)
      Text.replace(S->getIdx(),
                   c::quote("__transver_element(($0))", Text.of(S->getIdx())));
    return;
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return B->isAssignmentOp() ? assignment(B) : arithmetic(B);
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    if (U->isIncrementDecrementOp())
      return step(U);
    U->getOpcode() == UO_AddrOf ? place(U->getSubExpr())
                                : value(U->getSubExpr());
    if (U->getOpcode() == UO_Minus && detectsOverflow() &&
        U->getType()->isSignedIntegerType() &&
        !U->isIntegerConstantExpr(Context))
      Text.replace(U, checked(checkedBuiltin(BO_Sub), U->getType(), 0,
                              Text.of(U->getSubExpr())));
    return;
  }
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return call(Call);
  // Havoc the result of va_arg: the abstraction does not track which argument
  // comes next.
  if (isa<VAArgExpr>(E))
    return Text.replace(
        E, c::quote("({ $0; __transver_v; })",
                    declare(E->getType(), "__transver_v", Context)));
  if (isa<AtomicExpr>(E) || isa<AddrLabelExpr>(E))
    return Text.problem("an atomic builtin or label address", E->getExprLoc());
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
    // The syntactic and semantic forms share the evaluated expressions.
    const InitListExpr *Meant =
        List->isSemanticForm() ? List : List->getSemanticForm();
    for (const Expr *Init : Meant->inits())
      if (Init && !isa<ImplicitValueInitExpr>(Init) && !isa<NoInitExpr>(Init))
        value(Init);
    return;
  }
  if (E->isLValue())
    return place(E);
  for (const Stmt *Child : E->children())
    rewrite(Child);
}

void HavocRewriter::rewrite(const Stmt *S) {
  if (!S)
    return;
  if (const auto *E = dyn_cast<Expr>(S))
    return value(E);
  if (isa<AsmStmt>(S))
    return Text.problem("assembly code", S->getBeginLoc());
  if (isa<IndirectGotoStmt>(S))
    return Text.problem("a computed goto", S->getBeginLoc());
  if (const auto *Case = dyn_cast<SwitchCase>(S))
    return rewrite(Case->getSubStmt());
  if (const auto *D = dyn_cast<DeclStmt>(S)) {
    for (const Decl *Each : D->decls()) {
      if (Each->hasAttr<CleanupAttr>())
        return Text.problem("a cleanup attribute", Each->getLocation());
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
  for (const Stmt *Child : S->children())
    rewrite(Child);
}

} // namespace transver
