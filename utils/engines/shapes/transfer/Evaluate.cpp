//===- Evaluate.cpp - Transfer functions for CFA edges --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/Evaluate.h"
#include "cfa/EvaluationOrder.h"
#include "engines/shapes/transfer/Alignment.h"
#include "engines/shapes/transfer/Arithmetic.h"
#include "engines/shapes/transfer/MemoryAccess.h"
#include "engines/shapes/transfer/Objects.h"
#include "engines/shapes/transfer/Primitives.h"
#include "support/Compat.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver::shape {
namespace {

Value unsupported(Path &Exec, const Stmt &S) {
  Exec.giveUp(llvm::Twine("unsupported expression: ") + S.getStmtClassName());
  return Value::any();
}

Value constant(Path &Exec, const Expr &E) {
  const std::optional<Int> N = constantOf(E, Exec.Ctx.AST);
  return N ? Value::number(*N) : unsupported(Exec, E);
}

const Type *pointee(const Expr *E) {
  return canonicalType(E->getType()->getPointeeType());
}

bool isDecayedArray(const Expr *E) {
  return E->IgnoreParenImpCasts()->getType()->isArrayType();
}

bool decideTrue(Path &Exec, const Value &V, QualType T) {
  if (T->isPointerType())
    return !decideSame(Exec, V, Value::null());
  return V.K == Value::Number ? !Exec.decideZero(V.N) : Exec.choose(2);
}

/// Converts the scalar V from type From to type To.
Value convert(Path &Exec, Value V, QualType From, QualType To) {
  if (To->isVoidPointerType() && From->isPointerType())
    checkAligned(Exec, V, From->getPointeeType());
  if (To->isBooleanType())
    return Value::number(decideTrue(Exec, V, From));
  if (To->isPointerType() && From->isPointerType())
    return assignType(Exec, std::move(V), canonicalType(To->getPointeeType()));
  if (To->isPointerType() || From->isPointerType())
    return Exec.S.resolved(V).isNull() ? Value::null()
                                       : anyOf(Exec, canonicalType(To));
  if (To->isIntegerType() && V.K == Value::Number)
    return Value::number(wrap(Exec, V.N, Exec.Ctx.rangeOf(canonicalType(To))));
  return anyOf(Exec, canonicalType(To));
}

Value read(Path &Exec, const Value &At, QualType T) {
  Value V = load(Exec, At, canonicalType(T));
  if (!T.isVolatileQualified())
    return V;
  Exec.require(!T->isRecordType(),
               "unsupported: copy of a volatile struct or member");
  return anyOf(Exec, canonicalType(T));
}

/// Returns the truth value of the condition \p E, as determined by the branches
/// that this path has already taken. Decomposes \p E in the same way as the CFA
/// builder.
bool outcomeOf(Path &Exec, const Expr *E) {
  E = stripConditionCasts(E);
  if (const Expr *Negated = operandOf(E, UO_LNot))
    return !outcomeOf(Exec, Negated);
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->isCommaOp())
      return outcomeOf(Exec, B->getRHS());
    if (B->isLogicalOp())
      return B->getOpcode() == BO_LAnd
                 ? outcomeOf(Exec, B->getLHS()) && outcomeOf(Exec, B->getRHS())
                 : outcomeOf(Exec, B->getLHS()) || outcomeOf(Exec, B->getRHS());
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(E))
    return outcomeOf(Exec, outcomeOf(Exec, C->getCond()) ? C->getTrueExpr()
                                                         : C->getFalseExpr());
  const FunctionInfo *const Func = Exec.S.top().Func;
  if (!Func)
    return decideTrue(Exec, consumeValue(Exec, E), E->getType());
  const std::optional<Value> Was = Exec.S.editTop().take(Func->slotOf(E, true));
  if (!Was)
    unsupported(Exec, *E);
  return Was && Was->N != 0;
}

Value evaluateCast(Path &Exec, const CastExpr &E) {
  const Expr *const Inner = E.getSubExpr();
  const QualType From = Inner->getType(), To = E.getType();
  if (To->isVariablyModifiedType() && isa<ExplicitCastExpr>(E))
    return unsupported(Exec, E);
  switch (E.getCastKind()) {
  case CK_ToVoid:
    return Value();
  case CK_NullToPointer:
    return Value::null();
  case CK_LValueToRValue: {
    const Value At = consumeValue(Exec, Inner);
    // `(void)*(char *)p` only tests that p points to valid memory of any type.
    if (const FunctionInfo *Func = Exec.S.top().Func;
        To->isCharType() && Func && !Func->Uses.isUsed(&E)) {
      requireBytes(Exec, At, 1, /*IsRead=*/false);
      return Value();
    }
    return read(Exec, At, From);
  }
  case CK_ArrayToPointerDecay: {
    if (!Inner->isLValue())
      return unsupported(Exec, E);
    const auto *Array = cast<ArrayType>(canonicalType(From));
    // The length in a variable-length array type is known to be that of the
    // object only if the expression names a variable.
    if (isa<VariableArrayType>(Array) && !isa<DeclRefExpr>(stripParens(Inner)))
      return unsupported(Exec, E);
    return Value::pointer(arrayAt(Exec, consumeValue(Exec, Inner), Array));
  }
  case CK_NoOp:
  case CK_FunctionToPointerDecay:
  case CK_BuiltinFnToFnPtr:
    return consumeValue(Exec, Inner);
  default:
    if (!(isNumeric(canonicalType(From)) || From->isPointerType()) ||
        !(isNumeric(canonicalType(To)) || To->isPointerType()))
      return unsupported(Exec, E);
    return convert(Exec, consumeValue(Exec, Inner), From, To);
  }
}

bool decideOrder(Path &Exec, BinaryOperatorKind Op, const Value &A,
                 const Value &B, const Expr *Left) {
  if (!Left->getType()->isPointerType())
    return A.K == Value::Number && B.K == A.K
               ? decideComparison(Exec, Op, A.N - B.N)
               : Exec.choose(2);
  if (Op == BO_EQ || Op == BO_NE)
    return decideSame(Exec, A, B) == (Op == BO_EQ);
  const std::optional<LinearExpr> Apart = distance(Exec, A, B, nullptr);
  return Apart ? decideComparison(Exec, Op, *Apart) : Exec.choose(2);
}

/// Evaluates `A Op B`. The result has the type of the pointer operand if there
/// is one, and otherwise that of A.
Value operate(Path &Exec, BinaryOperatorKind Op, const Value &A, QualType OfA,
              const Value &B, QualType OfB) {
  if (OfB->isPointerType())
    return operate(Exec, Op, B, OfB, A, OfA);
  if (OfA->isPointerType())
    return advance(Exec, A, canonicalType(OfA->getPointeeType()),
                   Op == BO_Sub ? -B.N : B.N);
  if (!OfA->isIntegerType())
    return Value::any();
  return Value::number(compute(Exec, Op, A.N, B.N, canonicalType(OfA)));
}

/// Executes `Target Op= By`, computing in the type In. Returns the old and the
/// new value.
std::pair<Value, Value> update(Path &Exec, const Expr *Target,
                               BinaryOperatorKind Op, const Value &By,
                               QualType OfBy, QualType In) {
  const QualType T = Target->getType();
  const Value At = consumeValue(Exec, Target), Old = read(Exec, At, T);
  if (Exec.isOver())
    return {};
  const Value New = operate(Exec, Op, convert(Exec, Old, T, In), In, By, OfBy);
  if (T->isPointerType())
    checkComputedPointer(Exec, New, /*IsFromArray=*/false);
  return {Old, store(Exec, At, canonicalType(T), convert(Exec, New, In, T))};
}

Value evaluateBinary(Path &Exec, const BinaryOperator &E) {
  const Expr *const Left = E.getLHS(), *const Right = E.getRHS();
  if (E.isLogicalOp())
    return Value::number(outcomeOf(Exec, &E));
  Value B = consumeValue(Exec, Right);
  if (E.isCommaOp())
    return B;
  if (const auto *Both = dyn_cast<CompoundAssignOperator>(&E))
    return update(Exec, Left,
                  BinaryOperator::getOpForCompoundAssignment(E.getOpcode()), B,
                  Right->getType(), Both->getComputationLHSType())
        .second;
  const Value A = consumeValue(Exec, Left);
  if (Exec.isOver())
    return Value::any();
  if (E.isAssignmentOp()) {
    const Value Stored = store(Exec, A, canonicalType(Left->getType()), B);
    return E.getType()->isRecordType() && Exec.S.top().Func->Uses.isUsed(&E)
               ? load(Exec, A, canonicalType(E.getType()))
               : Stored;
  }
  if (E.isComparisonOp())
    return Value::number(decideOrder(Exec, E.getOpcode(), A, B, Left));
  if (!Left->getType()->isPointerType() || !Right->getType()->isPointerType()) {
    Value Result =
        operate(Exec, E.getOpcode(), A, Left->getType(), B, Right->getType());
    if (E.getType()->isPointerType())
      checkComputedPointer(Exec, Result,
                           isDecayedArray(Left) || isDecayedArray(Right));
    return Result;
  }
  const std::optional<LinearExpr> Apart = distance(Exec, A, B, pointee(Left));
  return Apart
             ? Value::number(wrap(Exec, *Apart,
                                  Exec.Ctx.rangeOf(canonicalType(E.getType()))))
             : anyOf(Exec, canonicalType(E.getType()));
}

Value evaluateUnary(Path &Exec, const UnaryOperator &E) {
  const Expr *const Inner = E.getSubExpr();
  const ASTContext &Context = Exec.Ctx.AST;
  if (E.isIncrementDecrementOp()) {
    QualType In = Inner->getType();
    if (const QualType Wide =
            Context.isPromotableBitField(const_cast<Expr *>(Inner));
        !Wide.isNull())
      In = Wide;
    else if (compat::isPromotable(In, Context))
      In = Context.getPromotedIntegerType(In);
    const auto [Old, New] =
        update(Exec, Inner, E.isIncrementOp() ? BO_Add : BO_Sub,
               Value::number(1), Context.IntTy, In);
    return E.isPostfix() ? Old : New;
  }
  Value V = consumeValue(Exec, Inner);
  switch (E.getOpcode()) {
  case UO_AddrOf:
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(stripParens(Inner)))
      checkComputedPointer(Exec, V, isDecayedArray(Element->getBase()));
    return V;
  case UO_Deref:
  case UO_Plus:
    return V;
  case UO_LNot:
    return Value::number(!decideTrue(Exec, V, Inner->getType()));
  case UO_Minus:
    return operate(Exec, BO_Sub, Value::number(0), E.getType(), V, E.getType());
  case UO_Not: {
    const Interval All = Exec.Ctx.rangeOf(canonicalType(E.getType()));
    return Value::number(LinearExpr(All.Lo + All.Hi) - V.N);
  }
  default:
    return unsupported(Exec, E);
  }
}

Value evaluateMember(Path &Exec, const MemberExpr &E) {
  const Expr *const Base = E.getBase();
  const auto *Field = dyn_cast<FieldDecl>(E.getMemberDecl());
  if (!Field)
    return unsupported(Exec, E);
  const Value Whole =
      objectAt(Exec, consumeValue(Exec, Base),
               E.isArrow() ? pointee(Base) : canonicalType(Base->getType()));
  if (Exec.isOver())
    return Value::any();
  const Value At =
      Value::pointer(Exec.S[Whole.To].Members[Field->getFieldIndex()]);
  // A member of an rvalue is an rvalue.
  return E.isLValue() || E.getType()->isArrayType()
             ? At
             : read(Exec, At, E.getType());
}

Value evaluateSize(Path &Exec, const UnaryExprOrTypeTraitExpr &E) {
  if (!compat::evaluatesOperand(E, Exec.Ctx.AST))
    return constant(Exec, E);
  if (E.isArgumentType() || E.getKind() != UETT_SizeOf ||
      !isa<DeclRefExpr>(stripParens(E.getArgumentExpr())))
    return unsupported(Exec, E);
  const Value At = dereference(Exec, consumeValue(Exec, E.getArgumentExpr()));
  const Node &Array = Exec.S[At.To];
  return Exec.isOver() ? Value::any()
                       : Value::number(Array.Length * Exec.Ctx.sizeOf(Array.T));
}

bool isSupportedType(QualType T, const ShapeContext &Ctx) {
  const Type *const Plain = canonicalType(T);
  return Plain->isIntegerType()
             ? Ctx.sizeOf(Plain) <= 8
             : Plain->isRealFloatingType() ||
                   isa<clang::PointerType, RecordType, ArrayType, FunctionType>(
                       Plain) ||
                   Plain->isVoidType() || Plain->isPlaceholderType();
}

Value evaluate(Path &Exec, const Expr *E) {
  if (!Exec.require(isSupportedType(E->getType(), Exec.Ctx),
                    "unsupported: value of this type"))
    return Value::any();
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return evaluateCast(Exec, *Cast);
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return evaluateBinary(Exec, *B);
  switch (E->getStmtClass()) {
  case Stmt::IntegerLiteralClass:
  case Stmt::CharacterLiteralClass:
  case Stmt::CXXBoolLiteralExprClass:
  case Stmt::TypeTraitExprClass:
  case Stmt::OffsetOfExprClass:
    return constant(Exec, *E);
  case Stmt::FloatingLiteralClass:
    return Value::any();
  case Stmt::StringLiteralClass:
    return objectOf(Exec, *cast<StringLiteral>(E));
  case Stmt::PredefinedExprClass:
    return objectOf(Exec, *cast<PredefinedExpr>(E)->getFunctionName());
  case Stmt::CompoundLiteralExprClass:
    return objectOf(Exec, *cast<CompoundLiteralExpr>(E));
  case Stmt::DeclRefExprClass: {
    const ValueDecl *Named = cast<DeclRefExpr>(E)->getDecl();
    if (const auto *F = dyn_cast<FunctionDecl>(Named))
      return {Value::Function, 0, F->getCanonicalDecl(), 0};
    const auto *V = dyn_cast<VarDecl>(Named);
    return V ? objectOf(Exec, *V) : constant(Exec, *E);
  }
  case Stmt::UnaryOperatorClass:
    return evaluateUnary(Exec, *cast<UnaryOperator>(E));
  case Stmt::MemberExprClass:
    return evaluateMember(Exec, *cast<MemberExpr>(E));
  case Stmt::ArraySubscriptExprClass: {
    const auto *S = cast<ArraySubscriptExpr>(E);
    const Value Base = consumeValue(Exec, S->getBase()),
                Index = consumeValue(Exec, S->getIdx());
    return advance(Exec, Base, canonicalType(E->getType()), Index.N);
  }
  case Stmt::UnaryExprOrTypeTraitExprClass:
    return evaluateSize(Exec, *cast<UnaryExprOrTypeTraitExpr>(E));
  case Stmt::ConditionalOperatorClass: {
    const auto *C = cast<ConditionalOperator>(E);
    const Expr *Chosen =
        outcomeOf(Exec, C->getCond()) ? C->getTrueExpr() : C->getFalseExpr();
    return E->getType()->isVoidType() ? Value() : consumeValue(Exec, Chosen);
  }
  case Stmt::StmtExprClass: {
    const auto *Last =
        dyn_cast_or_null<Expr>(cast<StmtExpr>(E)->getSubStmt()->body_back());
    // A statement expression that yields a struct is unsupported. Its result
    // has no CFA edge of its own, and so would be evaluated after the variables
    // of the statement expression have gone out of scope.
    return Last && !E->getType()->isRecordType() ? consumeValue(Exec, Last)
                                                 : unsupported(Exec, *E);
  }
  case Stmt::VAArgExprClass:
    return nextArgument(Exec,
                        consumeValue(Exec, cast<VAArgExpr>(E)->getSubExpr()),
                        canonicalType(E->getType()));
  default:
    return unsupported(Exec, *E);
  }
}

void assumeCase(Path &Exec, const SwitchStmt &Switch,
                const SwitchCase *Chosen) {
  const Expr *const Condition = Switch.getCond();
  const LinearExpr N = consumeValue(Exec, Condition).N;
  const auto ValueOf = [&](const Expr *E) {
    return wrap(Exec, constant(Exec, *E).N,
                Exec.Ctx.rangeOf(canonicalType(Condition->getType())))
        .Constant;
  };
  const auto RangeOf = [&](const CaseStmt &Case) {
    return Interval{ValueOf(Case.getLHS()),
                    ValueOf(Case.getRHS() ? Case.getRHS() : Case.getLHS())};
  };
  if (const auto *Case = dyn_cast_or_null<CaseStmt>(Chosen)) {
    const Interval Bounds = RangeOf(*Case);
    if (Bounds == Interval{0, 0} && Exec.numbers().isNotZero(N))
      return Exec.end();
    return Exec.S.editNumbers().assume(N, Bounds);
  }
  llvm::SmallVector<Interval, 16> Others;
  for (const SwitchCase *C = Switch.getSwitchCaseList(); C;
       C = C->getNextSwitchCase())
    if (const auto *Case = dyn_cast<CaseStmt>(C))
      Others.push_back(RangeOf(*Case));
  Interval Left = Exec.numbers().bounds(N);
  llvm::sort(Others, [](Interval A, Interval B) { return A.Lo < B.Lo; });
  for (Interval Bounds : Others)
    Left.Lo = Bounds.contains(Left.Lo) ? Bounds.Hi + 1 : Left.Lo;
  for (Interval Bounds : llvm::reverse(Others))
    Left.Hi = Bounds.contains(Left.Hi) ? Bounds.Lo - 1 : Left.Hi;
  Left.isEmpty() ? Exec.end() : Exec.S.editNumbers().assume(N, Left);
}

} // namespace

Value consumeValue(Path &Exec, const Expr *E) {
  E = stripParens(E);
  const FunctionInfo *const Func = Exec.S.top().Func;
  if (Exec.isOver())
    return Value::any();
  if (!Func || !Func->Uses.hasEdge(E))
    return evaluate(Exec, E);
  const std::optional<Value> V = Exec.S.editTop().take(Func->slotOf(E));
  if (!V)
    return unsupported(Exec, *E);
  if (V->K != Value::Uninit)
    return *V;
  Exec.reportAlarm(MayReadUninit, "a function may return no value");
  return anyOf(Exec, canonicalType(E->getType()));
}

void produceValue(Path &Exec, const Expr *E, Value V) {
  const FunctionInfo &Func = *Exec.S.top().Func;
  if (!Exec.isOver() && Func.Uses.isUsed(E) &&
      (V.K != Value::Uninit || !E->getType()->isVoidType()))
    Exec.S.editTop().set(Func.slotOf(E), std::move(V));
}

Value convertArgument(Path &Exec, Value V, QualType From, QualType To) {
  const Type *const Given = canonicalType(From), *const Wanted =
                                                     canonicalType(To);
  if (Given == Wanted || V.K == Value::Uninit)
    return V;
  // A conversion to a wider integer is unsupported, because the upper bits of
  // the register are unspecified.
  if (Exec.require(
          Exec.Ctx.isCompatible(Given, Wanted) ||
              (Given->isIntegerType() && Wanted->isIntegerType() &&
               !Wanted->isBooleanType() &&
               Exec.Ctx.sizeOf(Given) > Exec.Ctx.sizeOf(Wanted)) ||
              (Given->isRealFloatingType() && Wanted->isRealFloatingType()),
          "argument or return type does not match the function's definition"))
    return convert(Exec, std::move(V), From, To);
  return Value::any();
}

void execute(Path &Exec, const Edge &E) {
  const Operation &Op = E.Op;
  const FunctionInfo &Func = *Exec.S.top().Func;
  const auto *Own = dyn_cast_or_null<Expr>(Op.Node);
  switch (Op.K) {
  case Operation::Kind::Evaluate:
  case Operation::Kind::Load:
    if (Own)
      return produceValue(Exec, Own, evaluate(Exec, Own));
    return Exec.giveUp("unsupported: inline assembly");
  case Operation::Kind::Declare:
    return declare(Exec, *Op.Var);
  case Operation::Kind::Assume:
    if (!Own)
      return assumeCase(Exec, *cast<SwitchStmt>(Op.Node), Op.Case);
    if (decideTrue(Exec, consumeValue(Exec, Own), Own->getType()) != Op.Truth)
      return Exec.end();
    if (Func.Uses.decidesValue(Own))
      Exec.S.editTop().set(Func.slotOf(Own, true), Value::number(Op.Truth));
    return;
  case Operation::Kind::FunctionReturn: {
    const auto *Return = cast_or_null<ReturnStmt>(Op.Node);
    const Expr *Result = Return ? Return->getRetValue() : nullptr;
    Value V;
    if (Result && !Result->getType()->isVoidType())
      V = consumeValue(Exec, Result);
    leaveScopes(Exec, [](unsigned) { return true; });
    Exec.S.editTop().Slots.clear();
    return Exec.S.editTop().set(FunctionInfo::Result, std::move(V));
  }
  default:
    return;
  }
}

} // namespace transver::shape
