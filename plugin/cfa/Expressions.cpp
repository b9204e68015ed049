//===- Expressions.cpp - Evaluation order and conditions of a CFA ---------===//
// SPDX-License-Identifier: Apache-2.0
//
// The order is that of Clang's code generator. EvaluationOrder.h covers binary
// operators; in addition:
//
//   f(a, b)               f, a, b, the call, the return
//   (T)e, T{e}, va_arg    the array bounds in T, then e
//   int a[n] = {...}      the bounds, then the initializers in order
//
// condition(E, True, False) branches to True or False without computing the
// value of `&&`, `||`, `?:` or `!`. If the value is needed, both branches are
// joined and followed by an Evaluate edge for the whole expression.
//
// Clang's CFG cannot be used for this. It has the VLA bounds of declarations
// and sizeof(type), but not those of parameters, casts, va_arg, typeof and
// pointers to VLAs. It treats `&*p` as a dereference, includes unevaluated
// arguments of builtins, and repeats the initializer of a range designator for
// each element.
//
// C does not evaluate the `*` in `&*p` or the `[]` in `&a[i]` (C11, 6.5.3.2),
// so these get no edge. The lvalues below them, and those containing an array
// that decays to a pointer, only compute an address (Operation::IsPlaceOnly).
//
//===----------------------------------------------------------------------===//

#include "cfa/Builder.h"
#include "cfa/EvaluationOrder.h"
#include "support/Compat.h"

#include "support/ast/Children.h"
#include "clang/Basic/Builtins.h"

using namespace clang;
using namespace transver;

namespace {

/// Strips wrappers that do not affect evaluation, including _Generic and
/// __builtin_choose_expr. Does not strip casts.
const Expr *stripTransparent(const Expr *E) {
  while (const auto *C = dyn_cast<ConstantExpr>(E->IgnoreParens()))
    E = C->getSubExpr();
  return E->IgnoreParens();
}

bool isLogical(const Expr *E) {
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return B->isLogicalOp();
  return operandOf(E, UO_LNot);
}

bool neverReturns(const CallExpr *E) {
  if (const FunctionDecl *F = E->getDirectCallee())
    if (F->isNoReturn())
      return true;
  QualType T = E->getCallee()->getType();
  if (const auto *P = T->getAs<PointerType>())
    T = P->getPointeeType();
  else if (const auto *B = T->getAs<BlockPointerType>())
    T = B->getPointeeType();
  const auto *Fn = T->getAs<FunctionType>();
  return Fn && Fn->getNoReturnAttr();
}

bool evaluatesArguments(const CallExpr *E, const ASTContext &Context) {
  unsigned Id = E->getBuiltinCallee();
  if (!Id)
    return true;
  switch (Id) {
  case Builtin::BI__assume:
  case Builtin::BI__builtin_assume:
    return false;
  default:
    return !Context.BuiltinInfo.isUnevaluated(Id);
  }
}

} // namespace

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

void ExpressionEdges::value(const Expr *E, bool IsAccessed) {
  if (!E)
    return;
  E = stripTransparent(E);
  if (const auto *C = dyn_cast<CastExpr>(E)) {
    if (const auto *Explicit = dyn_cast<ExplicitCastExpr>(C))
      bounds(Explicit->getTypeAsWritten());
    if (C->getCastKind() == CK_ArrayToPointerDecay && !IsAccessed)
      return place(C->getSubExpr(), /*IsOperand=*/false);
    // An address converted to an integer (a hand-written `offsetof`) is not
    // dereferenced.
    value(C->getSubExpr(),
          IsAccessed && C->getCastKind() != CK_PointerToIntegral);
    if (Wanted.Loads && C->getCastKind() == CK_LValueToRValue)
      Draft.step({Operation::Kind::Load, C});
    if (C->getCastKind() == CK_IntegralCast ||
        C->getCastKind() == CK_FloatingToIntegral)
      convert(C);
    return;
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return binary(B, IsAccessed);
  if (const auto *C = dyn_cast<CallExpr>(E))
    return call(C);

  switch (E->getStmtClass()) {
  case Stmt::UnaryOperatorClass:
    return unary(cast<UnaryOperator>(E), IsAccessed);
  case Stmt::ArraySubscriptExprClass: {
    const auto *S = cast<ArraySubscriptExpr>(E);
    value(S->getLHS(), /*IsAccessed=*/true);
    value(S->getRHS(), /*IsAccessed=*/true);
    return Draft.evaluate(E);
  }
  case Stmt::MatrixSubscriptExprClass:
    children(E);
    return Draft.evaluate(E);
  case Stmt::MemberExprClass:
    value(cast<MemberExpr>(E)->getBase(), /*IsAccessed=*/true);
    if (cast<MemberExpr>(E)->isArrow())
      Draft.evaluate(E);
    return;
  case Stmt::ConditionalOperatorClass:
    return choice(cast<ConditionalOperator>(E));
  case Stmt::BinaryConditionalOperatorClass:
    return choice(cast<BinaryConditionalOperator>(E));
  case Stmt::StmtExprClass:
    Draft.G->HasStatementExpressions = true;
    return Statements.Blocks.inside(cast<StmtExpr>(E), [&] {
      Statements.statement(cast<StmtExpr>(E)->getSubStmt());
    });
  case Stmt::InitListExprClass: {
    ExprSet Seen;
    return initializers(cast<InitListExpr>(E), Seen);
  }
  case Stmt::CompoundLiteralExprClass:
    // At file scope, and with `static` in C23, the initializer is constant and
    // runs before the program starts.
    bounds(E->getType());
    return value(cast<CompoundLiteralExpr>(E)->getInitializer());
  case Stmt::UnaryExprOrTypeTraitExprClass:
    return sizeOf(cast<UnaryExprOrTypeTraitExpr>(E));
  case Stmt::VAArgExprClass:
    bounds(E->getType());
    value(cast<VAArgExpr>(E)->getSubExpr());
    return Draft.evaluate(E);
  case Stmt::AtomicExprClass:
    return atomic(cast<AtomicExpr>(E));
  case Stmt::PseudoObjectExprClass:
    return pseudoObject(cast<PseudoObjectExpr>(E));
  case Stmt::OpaqueValueExprClass:
    // Refers to a value that has already been computed.
  case Stmt::PredefinedExprClass:
  case Stmt::BlockExprClass:
  case Stmt::AddrLabelExprClass:
    return;
  default:
    return children(E);
  }
}

void ExpressionEdges::convert(const Expr *E) {
  if (Wanted.Conversions)
    Draft.step({Operation::Kind::Convert, E});
}

void ExpressionEdges::children(const Stmt *S) {
  for (const Stmt *Child : S->children()) {
    if (!Child)
      continue;
    if (const auto *E = dyn_cast<Expr>(Child))
      value(E);
    else
      Statements.statement(Child);
  }
}

void ExpressionEdges::binary(const BinaryOperator *E, bool IsAccessed) {
  if (E->isLogicalOp()) {
    LocationId Joined = Draft.newLocation();
    condition(E, Joined, Joined);
    Draft.moveTo(Joined);
    return Draft.evaluate(E);
  }
  bool RightFirst = takesRightFirst(*E);
  // `*(p->a + i)` accesses the same memory as `p->a[i]`.
  IsAccessed &= E->isAdditiveOp() && E->getType()->isPointerType();
  value(RightFirst ? E->getRHS() : E->getLHS(), IsAccessed);
  value(RightFirst ? E->getLHS() : E->getRHS(), IsAccessed);
  if (E->getOpcode() == BO_Comma)
    return;
  if (E->isCompoundAssignmentOp())
    Draft.step({Operation::Kind::Read, E});
  if (E->isAssignmentOp())
    convert(E);
  Draft.evaluate(E);
}

void ExpressionEdges::unary(const UnaryOperator *E, bool IsAccessed) {
  switch (E->getOpcode()) {
  case UO_AddrOf:
    // `(&p->a)->b` accesses the same memory as `p->a.b`.
    place(E->getSubExpr(), /*IsOperand=*/true, IsAccessed);
    return Draft.evaluate(E);
  case UO_Deref:
    value(E->getSubExpr(), /*IsAccessed=*/true);
    return Draft.evaluate(E);
  case UO_Real:
  case UO_Imag:
    return value(E->getSubExpr());
  default:
    value(E->getSubExpr());
    if (E->isIncrementDecrementOp()) {
      Draft.step({Operation::Kind::Read, E});
      convert(E);
    }
    return Draft.evaluate(E);
  }
}

/// Computes the address of the lvalue E. IsOperand means that E is the direct
/// operand of `&`, which cancels a `*` or `[]`. IsAccessed means that the
/// address is then dereferenced.
void ExpressionEdges::place(const Expr *E, bool IsOperand, bool IsAccessed) {
  E = stripTransparent(E);
  if (const auto *Member = dyn_cast<MemberExpr>(E)) {
    if (!Member->isArrow())
      return place(Member->getBase(), /*IsOperand=*/false, IsAccessed);
    value(Member->getBase(), /*IsAccessed=*/true);
  } else if (const Expr *Pointer = operandOf(E, UO_Deref)) {
    value(Pointer, /*IsAccessed=*/!IsOperand);
    if (IsOperand)
      return;
  } else if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
    value(S->getLHS(), IsAccessed);
    value(S->getRHS(), IsAccessed);
    if (IsOperand)
      return;
  } else {
    return value(E);
  }
  Operation Op{Operation::Kind::Evaluate, E};
  Op.IsPlaceOnly = !IsAccessed;
  Draft.step(Op);
}

void ExpressionEdges::call(const CallExpr *E) {
  if (evaluatesArguments(E, Context)) {
    value(E->getCallee());
    for (const Expr *Argument : E->arguments())
      value(Argument);
  }
  Draft.step({Operation::Kind::Call, E});
  Draft.markPlace(E->getRParenLoc());
  if (neverReturns(E))
    Draft.Cur = Draft.newLocation();
  else
    Draft.step({Operation::Kind::Return, E});
}

void ExpressionEdges::choice(const ConditionalOperator *E) {
  LocationId True = Draft.newLocation(), False = Draft.newLocation();
  LocationId Joined = Draft.newLocation();
  condition(E->getCond(), True, False);
  Draft.moveTo(True);
  value(E->getTrueExpr());
  Draft.link(Joined);
  Draft.moveTo(False);
  value(E->getFalseExpr());
  Draft.link(Joined);
  Draft.moveTo(Joined);
  Draft.evaluate(E);
}

void ExpressionEdges::choice(const BinaryConditionalOperator *E) {
  LocationId False = Draft.newLocation(), Joined = Draft.newLocation();
  value(E->getCommon());
  branchConverted(E, Joined, False);
  Draft.moveTo(False);
  value(E->getFalseExpr());
  Draft.link(Joined);
  Draft.moveTo(Joined);
  Draft.evaluate(E);
}

/// Adds the edges that evaluate the initializer list \p E. A range designator
/// such as `[0 ... 9] = a + b` shares one expression among several elements, so
/// \p Seen records the expressions that have already been evaluated.
void ExpressionEdges::initializers(const InitListExpr *E, ExprSet &Seen) {
  if (const InitListExpr *Semantic = E->getSemanticForm())
    E = Semantic;
  const Expr *Last = nullptr;
  for (const Expr *Init : E->inits()) {
    if (!Init || isa<ImplicitValueInitExpr>(Init) || isa<NoInitExpr>(Init))
      continue;
    const Expr *Inner = Init->IgnoreParenImpCasts();
    // Skip literals, since constant tables can be long.
    if (Inner == Last || (isa<IntegerLiteral>(Inner) && !Wanted.Conversions))
      continue;
    Last = Inner;
    if (const auto *List = dyn_cast<InitListExpr>(Inner))
      initializers(List, Seen);
    else if (Seen.insert(Inner).second)
      value(Init);
  }
}

void ExpressionEdges::pseudoObject(const PseudoObjectExpr *E) {
  for (const Expr *Semantic : E->semantics()) {
    if (const auto *Value = dyn_cast<OpaqueValueExpr>(Semantic))
      value(Value->getSourceExpr());
    else
      value(Semantic);
  }
}

void ExpressionEdges::atomic(const AtomicExpr *E) {
  // Clang stores the operands in the order pointer, memory order, value,
  // failure order, desired value, weak flag. However, it evaluates the desired
  // value before the failure order.
  SmallVector<const Expr *, 6> Operands;
  for (const Stmt *Child : E->children())
    Operands.push_back(cast<Expr>(Child));
  if (E->isCmpXChg() && Operands.size() > 4)
    std::swap(Operands[3], Operands[4]);
  for (const Expr *Operand : Operands)
    value(Operand);
  Draft.evaluate(E);
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

const Expr *transver::stripConditionCasts(const Expr *E) {
  E = stripTransparent(E);
  const Expr *Inner = E;
  bool SameTruth = true;
  while (const auto *C = dyn_cast<CastExpr>(Inner)) {
    CastKind K = C->getCastKind();
    SameTruth &= K == CK_NoOp || K == CK_IntegralToBoolean ||
                 K == CK_FloatingToBoolean || K == CK_PointerToBoolean;
    // Any conversion preserves 0 and 1, but not every client of the CFA handles
    // a conversion to a pointer.
    if (!SameTruth && K != CK_IntegralCast && K != CK_IntegralToFloating)
      return E;
    if (C->getType()->isVariablyModifiedType())
      return E;
    Inner = stripTransparent(C->getSubExpr());
  }
  if (isLogical(Inner))
    return Inner;
  return SameTruth && isa<AbstractConditionalOperator>(Inner) ? Inner : E;
}

void ExpressionEdges::condition(const Expr *E, LocationId True,
                                LocationId False) {
  for (;;) {
    E = stripConditionCasts(E);
    if (const Expr *Negated = operandOf(E, UO_LNot)) {
      std::swap(True, False);
      E = Negated;
      continue;
    }
    if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      if (B->getOpcode() == BO_Comma) {
        value(B->getLHS());
        E = B->getRHS();
        continue;
      }
      if (B->isLogicalOp()) {
        LocationId Right = Draft.newLocation();
        if (B->getOpcode() == BO_LAnd)
          condition(B->getLHS(), Right, False);
        else
          condition(B->getLHS(), True, Right);
        Draft.moveTo(Right);
        E = B->getRHS();
        continue;
      }
    }
    if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
      LocationId Then = Draft.newLocation(), Else = Draft.newLocation();
      condition(C->getCond(), Then, Else);
      Draft.moveTo(Then);
      condition(C->getTrueExpr(), True, False);
      Draft.moveTo(Else);
      E = C->getFalseExpr();
      continue;
    }
    if (const auto *C = dyn_cast<BinaryConditionalOperator>(E)) {
      LocationId Else = Draft.newLocation();
      value(C->getCommon());
      branchConverted(C, True, Else);
      Draft.moveTo(Else);
      E = C->getFalseExpr();
      continue;
    }
    value(E);
    return branch(E, True, False);
  }
}

/// Adds the two assume edges of an atomic condition that has been evaluated.
void ExpressionEdges::branch(const Expr *Atom, LocationId True,
                             LocationId False) {
  Operation Op;
  Op.K = Operation::Kind::Assume;
  Op.Node = Atom->IgnoreParens();
  Draft.connect(Draft.Cur, True, Op);
  Op.Truth = false;
  Draft.connect(Draft.Cur, False, Op);
}

/// Branches on the first operand of `a ?: b`, converting it to the result type
/// on the true branch.
void ExpressionEdges::branchConverted(const BinaryConditionalOperator *E,
                                      LocationId True, LocationId False) {
  if (!Wanted.Conversions || !isa<CastExpr>(E->getTrueExpr()))
    return branch(E->getCommon(), True, False);
  LocationId Chosen = Draft.newLocation();
  branch(E->getCommon(), Chosen, False);
  Draft.moveTo(Chosen);
  value(E->getTrueExpr());
  Draft.link(True);
}

//===----------------------------------------------------------------------===//
// Variable-length types
//===----------------------------------------------------------------------===//

/// sizeof evaluates its operand, or the bounds of its type, only for a
/// variable-length array. Clang does not evaluate the bounds of a pointee type.
void ExpressionEdges::sizeOf(const UnaryExprOrTypeTraitExpr *E) {
  if (!compat::evaluatesOperand(*E, Context))
    return;
  if (E->isArgumentType())
    bounds(E->getArgumentType());
  else
    place(E->getArgumentExpr(), /*IsOperand=*/false);
}

/// Evaluates the array bounds written in T, outermost first. Those of a typedef
/// were evaluated at its declaration.
void ExpressionEdges::bounds(QualType T) {
  while (T->isVariablyModifiedType()) {
    const Type *Ty = T.getTypePtr();
    if (isa<TypedefType>(Ty) || isa<AutoType>(Ty))
      return;
    if (const auto *Of = dyn_cast<TypeOfExprType>(Ty)) {
      const Expr *Operand = Of->getUnderlyingExpr();
      if (EvaluatedBounds.insert(Operand).second)
        value(Operand);
      return;
    }
    if (const auto *Array = dyn_cast<ArrayType>(Ty)) {
      if (const auto *Variable = dyn_cast<VariableArrayType>(Array)) {
        const Expr *Size = Variable->getSizeExpr(); // null for [*]
        if (Size && EvaluatedBounds.insert(Size).second)
          value(Size);
      }
      T = Array->getElementType();
    } else if (const auto *Adjusted = dyn_cast<AdjustedType>(Ty)) {
      T = Adjusted->getAdjustedType();
    } else if (const auto *Pointer = dyn_cast<PointerType>(Ty)) {
      T = Pointer->getPointeeType();
    } else if (const auto *Block = dyn_cast<BlockPointerType>(Ty)) {
      T = Block->getPointeeType();
    } else if (const auto *Function = dyn_cast<FunctionType>(Ty)) {
      T = Function->getReturnType();
    } else if (const auto *Atomic = dyn_cast<AtomicType>(Ty)) {
      T = Atomic->getValueType();
    } else {
      QualType Inner = T.getSingleStepDesugaredType(Context);
      if (Inner == T)
        return;
      T = Inner;
    }
  }
}
