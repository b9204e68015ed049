//===- Evaluate.cpp - Transfer functions for CFA edges --------------------===//

#include "analysis/shape/transfer/Evaluate.h"
#include "Compat.h"
#include "cfa/EvaluationOrder.h"
#include "analysis/shape/transfer/Arithmetic.h"
#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/transfer/Objects.h"
#include "analysis/shape/transfer/Primitives.h"

using namespace clang;

namespace transver::shape {
namespace {

Value notFollowed(Path &On, const Stmt &S) {
  On.giveUp(llvm::Twine("an operation is not followed: ") +
            S.getStmtClassName());
  return Value::any();
}

Int intOf(const llvm::APSInt &N) {
  return N.isSigned() ? Int(N.getSExtValue()) : Int(N.getZExtValue());
}

Value constant(Path &On, const Expr &E) {
  llvm::APSInt N;
  if (!E.getType()->isIntegerType() ||
      !compat::evaluateInt(E, On.P.Context, N) || N.getBitWidth() > 64)
    return notFollowed(On, E);
  return Value::number(intOf(N));
}

const Type *pointee(const Expr *E) {
  return plain(E->getType()->getPointeeType());
}

bool decideTrue(Path &On, const Value &V, QualType T) {
  if (T->isPointerType())
    return !decideSame(On, V, Value::null());
  return V.K == Value::Number ? !On.decideZero(V.N) : On.choose(2);
}

/// Converts the scalar V from type From to type To.
Value convert(Path &On, Value V, QualType From, QualType To) {
  if (To->isBooleanType())
    return Value::number(decideTrue(On, V, From));
  if (To->isPointerType() && From->isPointerType())
    return typed(On, std::move(V), plain(To->getPointeeType()));
  if (To->isPointerType() || From->isPointerType())
    return On.S.resolved(V).isNull() ? Value::null() : anyOf(On, plain(To));
  if (To->isIntegerType() && V.K == Value::Number)
    return Value::number(wrap(On, V.N, On.P.rangeOf(plain(To))));
  return anyOf(On, plain(To));
}

Value read(Path &On, const Value &At, QualType T) {
  Value V = load(On, At, plain(T));
  if (!T.isVolatileQualified())
    return V;
  On.require(!T->isRecordType(), "what is volatile is not followed");
  return anyOf(On, plain(T));
}

/// Returns the outcome of the condition E from the branches taken. Decomposes E
/// in the same way as the CFA builder.
bool outcomeOf(Path &On, const Expr *E) {
  E = stripConditionCasts(E);
  if (const auto *U = dyn_cast<UnaryOperator>(E);
      U && U->getOpcode() == UO_LNot)
    return !outcomeOf(On, U->getSubExpr());
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->isCommaOp())
      return outcomeOf(On, B->getRHS());
    if (B->isLogicalOp())
      return B->getOpcode() == BO_LAnd
                 ? outcomeOf(On, B->getLHS()) && outcomeOf(On, B->getRHS())
                 : outcomeOf(On, B->getLHS()) || outcomeOf(On, B->getRHS());
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(E))
    return outcomeOf(On, outcomeOf(On, C->getCond()) ? C->getTrueExpr()
                                                     : C->getFalseExpr());
  const Code *const Of = On.S.top().Of;
  if (!Of)
    return decideTrue(On, take(On, E), E->getType());
  const std::optional<Value> Was = On.S.editTop().take(Of->slotOf(E, true));
  if (!Was)
    notFollowed(On, *E);
  return Was && Was->N != 0;
}

Value evaluateCast(Path &On, const CastExpr &E) {
  const Expr *const Inner = E.getSubExpr();
  const QualType From = Inner->getType(), To = E.getType();
  if (To->isVariablyModifiedType() && isa<ExplicitCastExpr>(E))
    return notFollowed(On, E);
  switch (E.getCastKind()) {
  case CK_ToVoid:
    return Value();
  case CK_NullToPointer:
    return Value::null();
  case CK_LValueToRValue: {
    const Value At = take(On, Inner);
    // `(void)*(char *)p` only tests that p points to valid memory of any type.
    if (const Code *Of = On.S.top().Of;
        To->isCharType() && Of && !Of->Uses.isUsed(&E)) {
      requireBytes(On, At, 1, /*IsRead=*/false);
      return Value();
    }
    return read(On, At, From);
  }
  case CK_ArrayToPointerDecay: {
    if (!Inner->isLValue())
      return notFollowed(On, E);
    const auto *Array = cast<ArrayType>(plain(From));
    // A variable-length array type is known to match its object only for a
    // variable.
    if (isa<VariableArrayType>(Array) && !isa<DeclRefExpr>(bare(Inner)))
      return notFollowed(On, E);
    return Value::pointer(arrayAt(On, take(On, Inner), Array));
  }
  case CK_NoOp:
  case CK_FunctionToPointerDecay:
  case CK_BuiltinFnToFnPtr:
    return take(On, Inner);
  default:
    if (!(isNumeric(plain(From)) || From->isPointerType()) ||
        !(isNumeric(plain(To)) || To->isPointerType()))
      return notFollowed(On, E);
    return convert(On, take(On, Inner), From, To);
  }
}

bool decideOrder(Path &On, BinaryOperatorKind Op, const Value &A,
                 const Value &B, const Expr *Left) {
  if (!Left->getType()->isPointerType())
    return A.K == Value::Number && B.K == A.K
               ? decideComparison(On, Op, A.N - B.N)
               : On.choose(2);
  if (Op == BO_EQ || Op == BO_NE)
    return decideSame(On, A, B) == (Op == BO_EQ);
  const std::optional<Linear> Apart = distance(On, A, B, nullptr);
  return Apart ? decideComparison(On, Op, *Apart) : On.choose(2);
}

/// Evaluates `A Op B`. The result has the type of the pointer operand if there
/// is one, and otherwise that of A.
Value operate(Path &On, BinaryOperatorKind Op, const Value &A, QualType OfA,
              const Value &B, QualType OfB) {
  if (OfB->isPointerType())
    return operate(On, Op, B, OfB, A, OfA);
  if (OfA->isPointerType())
    return advance(On, A, plain(OfA->getPointeeType()),
                   Op == BO_Sub ? -B.N : B.N);
  if (!OfA->isIntegerType())
    return Value::any();
  return Value::number(compute(On, Op, A.N, B.N, plain(OfA)));
}

/// Executes `Target Op= By`, computing in the type In. Returns the old and the
/// new value.
std::pair<Value, Value> update(Path &On, const Expr *Target,
                               BinaryOperatorKind Op, const Value &By,
                               QualType OfBy, QualType In) {
  const QualType T = Target->getType();
  const Value At = take(On, Target), Old = read(On, At, T);
  if (On.isOver())
    return {};
  const Value New = operate(On, Op, convert(On, Old, T, In), In, By, OfBy);
  return {Old, store(On, At, plain(T), convert(On, New, In, T))};
}

Value evaluateBinary(Path &On, const BinaryOperator &E) {
  const Expr *const Left = E.getLHS(), *const Right = E.getRHS();
  if (E.isLogicalOp())
    return Value::number(outcomeOf(On, &E));
  Value B = take(On, Right);
  if (E.isCommaOp())
    return B;
  if (const auto *Both = dyn_cast<CompoundAssignOperator>(&E))
    return update(On, Left,
                  BinaryOperator::getOpForCompoundAssignment(E.getOpcode()), B,
                  Right->getType(), Both->getComputationLHSType())
        .second;
  const Value A = take(On, Left);
  if (On.isOver())
    return Value::any();
  if (E.isAssignmentOp()) {
    const Value Stored = store(On, A, plain(Left->getType()), B);
    return E.getType()->isRecordType() && On.S.top().Of->Uses.isUsed(&E)
               ? load(On, A, plain(E.getType()))
               : Stored;
  }
  if (E.isComparisonOp())
    return Value::number(decideOrder(On, E.getOpcode(), A, B, Left));
  if (!Left->getType()->isPointerType() || !Right->getType()->isPointerType())
    return operate(On, E.getOpcode(), A, Left->getType(), B, Right->getType());
  const std::optional<Linear> Apart = distance(On, A, B, pointee(Left));
  return Apart
             ? Value::number(wrap(On, *Apart, On.P.rangeOf(plain(E.getType()))))
             : anyOf(On, plain(E.getType()));
}

Value evaluateUnary(Path &On, const UnaryOperator &E) {
  const Expr *const Inner = E.getSubExpr();
  const ASTContext &Context = On.P.Context;
  if (E.isIncrementDecrementOp()) {
    QualType In = Inner->getType();
    if (const QualType Wide =
            Context.isPromotableBitField(const_cast<Expr *>(Inner));
        !Wide.isNull())
      In = Wide;
    else if (compat::isPromotable(In, Context))
      In = Context.getPromotedIntegerType(In);
    const auto [Old, New] =
        update(On, Inner, E.isIncrementOp() ? BO_Add : BO_Sub, Value::number(1),
               Context.IntTy, In);
    return E.isPostfix() ? Old : New;
  }
  Value V = take(On, Inner);
  switch (E.getOpcode()) {
  case UO_AddrOf:
  case UO_Deref:
  case UO_Plus:
    return V;
  case UO_LNot:
    return Value::number(!decideTrue(On, V, Inner->getType()));
  case UO_Minus:
    return operate(On, BO_Sub, Value::number(0), E.getType(), V, E.getType());
  case UO_Not: {
    const Range All = On.P.rangeOf(plain(E.getType()));
    return Value::number(Linear(All.Lo + All.Hi) - V.N);
  }
  default:
    return notFollowed(On, E);
  }
}

Value evaluateMember(Path &On, const MemberExpr &E) {
  const Expr *const Base = E.getBase();
  const auto *Field = dyn_cast<FieldDecl>(E.getMemberDecl());
  if (!Field)
    return notFollowed(On, E);
  const Value Whole = object(
      On, take(On, Base), E.isArrow() ? pointee(Base) : plain(Base->getType()));
  if (On.isOver())
    return Value::any();
  const Value At =
      Value::pointer(On.S[Whole.To].Members[Field->getFieldIndex()]);
  // A member of an rvalue is an rvalue.
  return E.isLValue() || E.getType()->isArrayType() ? At
                                                    : read(On, At, E.getType());
}

Value evaluateSize(Path &On, const UnaryExprOrTypeTraitExpr &E) {
  if (!compat::evaluatesOperand(E, On.P.Context))
    return constant(On, E);
  if (E.isArgumentType() || E.getKind() != UETT_SizeOf ||
      !isa<DeclRefExpr>(bare(E.getArgumentExpr())))
    return notFollowed(On, E);
  const Value At = target(On, take(On, E.getArgumentExpr()));
  const Node &Array = On.S[At.To];
  return On.isOver() ? Value::any()
                     : Value::number(Array.Length * On.P.sizeOf(Array.T));
}

bool isFollowed(QualType T, const Program &P) {
  const Type *const Plain = plain(T);
  return Plain->isIntegerType()
             ? P.sizeOf(Plain) <= 8
             : Plain->isRealFloatingType() ||
                   isa<clang::PointerType, RecordType, ArrayType, FunctionType>(
                       Plain) ||
                   Plain->isVoidType() || Plain->isPlaceholderType();
}

Value evaluate(Path &On, const Expr *E) {
  if (!On.require(isFollowed(E->getType(), On.P),
                  "values of this type are not followed"))
    return Value::any();
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return evaluateCast(On, *Cast);
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return evaluateBinary(On, *B);
  switch (E->getStmtClass()) {
  case Stmt::IntegerLiteralClass:
  case Stmt::CharacterLiteralClass:
  case Stmt::CXXBoolLiteralExprClass:
  case Stmt::TypeTraitExprClass:
  case Stmt::OffsetOfExprClass:
    return constant(On, *E);
  case Stmt::FloatingLiteralClass:
    return Value::any();
  case Stmt::StringLiteralClass:
    return objectOf(On, *cast<StringLiteral>(E));
  case Stmt::PredefinedExprClass:
    return objectOf(On, *cast<PredefinedExpr>(E)->getFunctionName());
  case Stmt::CompoundLiteralExprClass:
    return objectOf(On, *cast<CompoundLiteralExpr>(E));
  case Stmt::DeclRefExprClass: {
    const ValueDecl *Named = cast<DeclRefExpr>(E)->getDecl();
    if (const auto *F = dyn_cast<FunctionDecl>(Named))
      return {Value::Function, 0, F->getCanonicalDecl(), 0};
    const auto *V = dyn_cast<VarDecl>(Named);
    return V ? objectOf(On, *V) : constant(On, *E);
  }
  case Stmt::UnaryOperatorClass:
    return evaluateUnary(On, *cast<UnaryOperator>(E));
  case Stmt::MemberExprClass:
    return evaluateMember(On, *cast<MemberExpr>(E));
  case Stmt::ArraySubscriptExprClass: {
    const auto *S = cast<ArraySubscriptExpr>(E);
    const Value Base = take(On, S->getBase()), Index = take(On, S->getIdx());
    return advance(On, Base, plain(E->getType()), Index.N);
  }
  case Stmt::UnaryExprOrTypeTraitExprClass:
    return evaluateSize(On, *cast<UnaryExprOrTypeTraitExpr>(E));
  case Stmt::ConditionalOperatorClass: {
    const auto *C = cast<ConditionalOperator>(E);
    const Expr *Chosen =
        outcomeOf(On, C->getCond()) ? C->getTrueExpr() : C->getFalseExpr();
    return E->getType()->isVoidType() ? Value() : take(On, Chosen);
  }
  case Stmt::StmtExprClass: {
    const auto *Last =
        dyn_cast_or_null<Expr>(cast<StmtExpr>(E)->getSubStmt()->body_back());
    // A result without its own edge would be evaluated after its variables have
    // gone out of scope.
    return Last && !E->getType()->isRecordType() ? take(On, Last)
                                                 : notFollowed(On, *E);
  }
  case Stmt::VAArgExprClass:
    return nextArgument(On, take(On, cast<VAArgExpr>(E)->getSubExpr()),
                        plain(E->getType()));
  default:
    return notFollowed(On, *E);
  }
}

void assumeCase(Path &On, const SwitchStmt &Switch, const SwitchCase *Chosen) {
  const Expr *const Condition = Switch.getCond();
  const Linear N = take(On, Condition).N;
  const auto ValueOf = [&](const Expr *E) {
    return wrap(On, constant(On, *E).N,
                On.P.rangeOf(plain(Condition->getType())))
        .Constant;
  };
  const auto RangeOf = [&](const CaseStmt &Case) {
    return Range{ValueOf(Case.getLHS()),
                 ValueOf(Case.getRHS() ? Case.getRHS() : Case.getLHS())};
  };
  if (const auto *Case = dyn_cast_or_null<CaseStmt>(Chosen)) {
    const Range Is = RangeOf(*Case);
    if (Is == Range{0, 0} && On.known().isNotZero(N))
      return On.end();
    return On.S.learn().assume(N, Is);
  }
  llvm::SmallVector<Range, 16> Others;
  for (const SwitchCase *C = Switch.getSwitchCaseList(); C;
       C = C->getNextSwitchCase())
    if (const auto *Case = dyn_cast<CaseStmt>(C))
      Others.push_back(RangeOf(*Case));
  Range Left = On.known().range(N);
  llvm::sort(Others, [](Range A, Range B) { return A.Lo < B.Lo; });
  for (Range Is : Others)
    Left.Lo = Is.has(Left.Lo) ? Is.Hi + 1 : Left.Lo;
  for (Range Is : llvm::reverse(Others))
    Left.Hi = Is.has(Left.Hi) ? Is.Lo - 1 : Left.Hi;
  Left.isEmpty() ? On.end() : On.S.learn().assume(N, Left);
}

} // namespace

Value take(Path &On, const Expr *E) {
  E = bare(E);
  const Code *const Of = On.S.top().Of;
  if (On.isOver())
    return Value::any();
  if (!Of || !Of->Uses.hasEdge(E))
    return evaluate(On, E);
  const std::optional<Value> V = On.S.editTop().take(Of->slotOf(E));
  if (!V)
    return notFollowed(On, *E);
  if (V->K != Value::Unset)
    return *V;
  On.doubt(MayReadUnset, "a function may return no value");
  return anyOf(On, plain(E->getType()));
}

void offer(Path &On, const Expr *E, Value V) {
  const Code &Of = *On.S.top().Of;
  if (!On.isOver() && Of.Uses.isUsed(E) &&
      (V.K != Value::Unset || !E->getType()->isVoidType()))
    On.S.editTop().set(Of.slotOf(E), std::move(V));
}

Value pass(Path &On, Value V, QualType From, QualType To) {
  const Type *const Given = plain(From), *const Wanted = plain(To);
  if (Given == Wanted || V.K == Value::Unset)
    return V;
  // Widening is unsupported: the upper bits of the register are unspecified.
  if (On.require(
          On.P.isAlike(Given, Wanted) ||
              (Given->isIntegerType() && Wanted->isIntegerType() &&
               !Wanted->isBooleanType() &&
               On.P.sizeOf(Given) > On.P.sizeOf(Wanted)) ||
              (Given->isRealFloatingType() && Wanted->isRealFloatingType()),
          "a function is called with other types than it has"))
    return convert(On, std::move(V), From, To);
  return Value::any();
}

void execute(Path &On, const Edge &E) {
  const Operation &Op = E.Op;
  const Code &Of = *On.S.top().Of;
  const auto *Own = dyn_cast_or_null<Expr>(Op.Node);
  switch (Op.K) {
  case Operation::Kind::Evaluate:
  case Operation::Kind::Load:
    if (Own)
      return offer(On, Own, evaluate(On, Own));
    return On.giveUp("assembly code is not followed");
  case Operation::Kind::Declare:
    return declare(On, *Op.Var);
  case Operation::Kind::Assume:
    if (!Own)
      return assumeCase(On, *cast<SwitchStmt>(Op.Node), Op.Case);
    if (decideTrue(On, take(On, Own), Own->getType()) != Op.Truth)
      return On.end();
    if (Of.Uses.decidesValue(Own))
      On.S.editTop().set(Of.slotOf(Own, true), Value::number(Op.Truth));
    return;
  case Operation::Kind::FunctionReturn: {
    const auto *Return = cast_or_null<ReturnStmt>(Op.Node);
    const Expr *Result = Return ? Return->getRetValue() : nullptr;
    Value V;
    if (Result && !Result->getType()->isVoidType())
      V = take(On, Result);
    leaveScopes(On, [](unsigned) { return true; });
    On.S.editTop().Slots.clear();
    return On.S.editTop().set(Code::Result, std::move(V));
  }
  default:
    return;
  }
}

} // namespace transver::shape
