//===- Parts.cpp - Splitting expressions into statements ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/lower/Parts.h"
#include "cfa/EvaluationOrder.h"
#include "support/Types.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {

PartFinder::PartFinder(LoweredUnit &Unit, const FunctionDecl &F)
    : Unit(Unit), F(F), Own(F) {}

bool PartFinder::needsSplit(const Expr *E) {
  if (!E)
    return false;
  auto Known = Contains.find(E);
  if (Known != Contains.end())
    return Known->second;
  bool Found = false;
  if (Unit.Opts.Avoids & AvoidSequences) {
    const auto *B = dyn_cast<BinaryOperator>(E);
    Found = (B && B->getOpcode() == BO_Comma) ||
            (isa<ConditionalOperator>(E) && E->getType()->isVoidType()) ||
            (isa<BinaryConditionalOperator>(E) &&
             Unit.Opts.Avoids & AvoidExtensions);
  }
  if (const auto *Call = dyn_cast<CallExpr>(E))
    Found |= helper(Call) != nullptr;
  const auto *Trait = dyn_cast<UnaryExprOrTypeTraitExpr>(E);
  bool IsEvaluated =
      !isa<StmtExpr>(E) && !isa<OpaqueValueExpr>(E) &&
      (!Trait || Trait->getTypeOfArgument()->isVariablyModifiedType());
  for (const Stmt *Child : E->children())
    Found = Found || (IsEvaluated && needsSplit(dyn_cast_or_null<Expr>(Child)));
  return Contains[E] = Found;
}

bool PartFinder::variable(QualType Type, Code &Name) {
  Type = Type.getUnqualifiedType();
  if (!Type->isScalarType() || !isNameable(Type))
    return fail("it requires a temporary of an unsupported type");
  Name = Unit.Fresh.fresh("part");
  Declarations.push_back(declare(Type, Name.text(), Unit.Context));
  return true;
}

/// Returns true if evaluating \p Meanwhile cannot change the value of \p E.
bool PartFinder::isUnchangedBy(const Expr *E,
                               ArrayRef<const Expr *> Meanwhile) {
  E = E->IgnoreParenCasts();
  if (isa<IntegerLiteral, FloatingLiteral, CharacterLiteral, CXXBoolLiteralExpr,
          StringLiteral>(E))
    return true;
  if (const auto *R = dyn_cast<DeclRefExpr>(E)) {
    const auto *V = dyn_cast<VarDecl>(R->getDecl());
    if (!V || V->getType()->isArrayType())
      return true; // Functions, enumerators and array addresses are constant.
    return V->hasLocalStorage() && !V->getType().isVolatileQualified() &&
           !Own.AddressTaken.count(V) &&
           llvm::none_of(Meanwhile,
                         [&](const Expr *M) { return writes(M, V); });
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return !B->isAssignmentOp() && B->getOpcode() != BO_Comma &&
           isUnchangedBy(B->getLHS(), Meanwhile) &&
           isUnchangedBy(B->getRHS(), Meanwhile);
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    if (U->getOpcode() == UO_AddrOf)
      return isa<DeclRefExpr>(U->getSubExpr()->IgnoreParens());
    return U->isArithmeticOp() && isUnchangedBy(U->getSubExpr(), Meanwhile);
  }
  return isa<UnaryExprOrTypeTraitExpr>(E) && !needsSplit(E);
}

/// Splits the operands \p InOrder, which are listed in evaluation order.
/// Appends the statements that must run first to \p Before, and stores the
/// remaining expression of each operand in \p Values.
bool PartFinder::splitInOrder(ArrayRef<const Expr *> InOrder, Codes &Before,
                              MutableArrayRef<Code> Values) {
  size_t Last = 0;
  for (size_t I = 0; I < InOrder.size(); ++I)
    if (needsSplit(InOrder[I]))
      Last = I;
  for (size_t I = 0; I < InOrder.size(); ++I) {
    Parts P;
    if (!split(InOrder[I], P, /*Used=*/true))
      return false;
    Before.append(P.Before);
    Values[I] = std::move(P.Value);
    bool CanStay =
        I >= Last || (!needsSplit(InOrder[I]) &&
                      isUnchangedBy(InOrder[I], InOrder.slice(I + 1)));
    if (CanStay)
      continue;
    Code Name;
    if (InOrder[I]->isGLValue())
      return fail("it requires saving the address of an lvalue");
    if (!variable(InOrder[I]->getType(), Name))
      return false;
    Before.push_back(c::assign(Name, Values[I]));
    Values[I] = Name;
  }
  return true;
}

bool PartFinder::splitStatement(const Expr *E, Codes &Into) {
  Parts P;
  if (!split(E, P, /*Used=*/false))
    return false;
  Into.append(P.Before);
  const Expr *Bare = E->IgnoreParens();
  const auto *Cast = dyn_cast<CStyleCastExpr>(Bare);
  bool IsNoOp = P.Value.empty() ||
                (Cast && Cast->getType()->isVoidType() &&
                 isa<IntegerLiteral>(Cast->getSubExpr()->IgnoreParens()));
  if (!IsNoOp)
    Into.push_back(E->getType()->isVoidType() || E->HasSideEffects(Unit.Context)
                       ? P.Value
                       : c::quote("(void)($0)", P.Value));
  return true;
}

bool PartFinder::split(const Expr *E, Parts &P, bool Used) {
  if (!needsSplit(E)) {
    P.Value = text(E);
    return !P.Value.empty() || fail("it has no source tokens");
  }
  if (const auto *Parens = dyn_cast<ParenExpr>(E)) {
    if (!split(Parens->getSubExpr(), P, Used))
      return false;
    if (!P.Value.empty())
      P.Value = c::parens(P.Value);
    return true;
  }
  if (const auto *Cast = dyn_cast<ImplicitCastExpr>(E))
    return split(Cast->getSubExpr(), P, Used);
  if (const auto *Cast = dyn_cast<CStyleCastExpr>(E)) {
    bool DropsValue = Cast->getType()->isVoidType();
    if (!split(Cast->getSubExpr(), P, Used && !DropsValue))
      return false;
    if (!P.Value.empty())
      P.Value = c::paste({Unit.Tokens.text(Unit.Tokens.rangeOf(
                              {Cast->getLParenLoc(), Cast->getRParenLoc()})),
                          P.Value});
    return true;
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return splitBinary(B, P, Used);
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return splitUnary(U, P);
  if (const auto *C = dyn_cast<ConditionalOperator>(E))
    return splitConditional(C, P, Used);
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(E))
    return splitElvis(C, P);
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return splitCall(Call, P, Used);
  if (const auto *M = dyn_cast<MemberExpr>(E))
    return splitMember(M, P);
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
    Code Values[2];
    if (!splitInOrder({S->getLHS(), S->getRHS()}, P.Before, Values))
      return false;
    P.Value = c::quote("$0[$1]", Values[0], Values[1]);
    return true;
  }
  if (const auto *List = dyn_cast<InitListExpr>(E))
    return splitList(List, P);
  return fail("it is inside an unsupported kind of expression");
}

/// Splits the elements of an initializer list without designators, which Clang
/// evaluates in source order.
bool PartFinder::splitList(const InitListExpr *List, Parts &P) {
  if (const InitListExpr *Written = List->getSyntacticForm())
    List = Written;
  std::vector<const Expr *> InOrder(List->inits().begin(), List->inits().end());
  if (llvm::any_of(InOrder, [](const Expr *E) {
        return isa<DesignatedInitExpr>(E) || isa<ImplicitValueInitExpr>(E);
      }))
    return fail("it is inside an initializer with designators");
  Codes Values(InOrder.size());
  if (!splitInOrder(InOrder, P.Before, Values))
    return false;
  P.Value = c::quote("{$0}", c::list(Values));
  return true;
}

bool PartFinder::splitUnary(const UnaryOperator *U, Parts &P) {
  if (!split(U->getSubExpr(), P, /*Used=*/true))
    return false;
  const Code Operator = UnaryOperator::getOpcodeStr(U->getOpcode());
  P.Value = U->isPostfix() ? c::list({P.Value, Operator}, "")
                           : c::list({Operator, P.Value}, "");
  return true;
}

bool PartFinder::splitMember(const MemberExpr *M, Parts &P) {
  if (!split(M->getBase(), P, /*Used=*/true))
    return false;
  // An anonymous struct or union member has no name to print, so skip it.
  if (M->getMemberDecl()->getIdentifier())
    P.Value = c::quote(M->isArrow() ? "$0->$1" : "$0.$1", P.Value,
                       Unit.Fresh.text(Unit.Tokens.rangeOf(
                           {M->getMemberLoc(), M->getMemberLoc()})));
  return true;
}

bool PartFinder::splitBinary(const BinaryOperator *B, Parts &P, bool Used) {
  if (B->getOpcode() == BO_Comma) {
    Parts Right;
    if (!splitStatement(B->getLHS(), P.Before) ||
        !split(B->getRHS(), Right, Used))
      return false;
    P.Before.append(Right.Before);
    P.Value = std::move(Right.Value);
    return true;
  }
  if (B->isLogicalOp())
    return splitLogical(B, P);
  // If the left side of an assignment has a fixed address, as a variable does,
  // the right side can be evaluated first.
  const bool Assigns = B->isAssignmentOp(),
             RightFirst =
                 takesRightFirst(*B) || (Assigns && isFixed(B->getLHS()));
  Code Values[2];
  if (Assigns && !B->getType()->isScalarType() &&
      needsSplit(RightFirst ? B->getLHS() : B->getRHS()))
    return fail("it requires a temporary of struct type");
  const Expr *First = RightFirst ? B->getRHS() : B->getLHS();
  const Expr *Second = RightFirst ? B->getLHS() : B->getRHS();
  if (!splitInOrder({First, Second}, P.Before, Values))
    return false;
  P.Value = c::quote("$0 $1 $2", Values[RightFirst], B->getOpcodeStr(),
                     Values[!RightFirst]);
  return true;
}

/// Splits `a && b` into `if (a) t = b; else t = 0;`, and `||` likewise.
bool PartFinder::splitLogical(const BinaryOperator *B, Parts &P) {
  Parts Left, Right;
  if (!split(B->getLHS(), Left, /*Used=*/true) ||
      !split(B->getRHS(), Right, /*Used=*/true))
    return false;
  P.Before = std::move(Left.Before);
  bool IsAnd = B->getOpcode() == BO_LAnd;
  if (!needsSplit(B->getRHS())) {
    P.Value = c::quote("$0 $1 $2", Left.Value, B->getOpcodeStr(), Right.Value);
    return true;
  }
  Code Name;
  if (!variable(Unit.Context.IntTy, Name))
    return false;
  Right.Before.push_back(c::quote("$0 = !!($1)", Name, Right.Value));
  P.Before.push_back(c::statements(
      IsAnd ? "if ($0) $1 else $2 = 0;" : "if (!($0)) $1 else $2 = 1;",
      Left.Value, c::braces(c::sequence(Right.Before)), Name));
  P.Value = Name;
  return true;
}

bool PartFinder::splitConditional(const ConditionalOperator *C, Parts &P,
                                  bool Used) {
  Parts Cond;
  if (!split(C->getCond(), Cond, /*Used=*/true))
    return false;
  P.Before = std::move(Cond.Before);
  bool HasValue = Used && !C->getType()->isVoidType();
  if (HasValue && !needsSplit(C->getTrueExpr()) &&
      !needsSplit(C->getFalseExpr())) {
    P.Value = c::quote("$0 ? $1 : $2", Cond.Value, text(C->getTrueExpr()),
                       text(C->getFalseExpr()));
    return true;
  }
  Code Name;
  if (HasValue && !variable(C->getType(), Name))
    return false;
  Codes Arms;
  for (const Expr *Arm : {C->getTrueExpr(), C->getFalseExpr()}) {
    Parts Of;
    if (!(HasValue ? split(Arm, Of, /*Used=*/true)
                   : splitStatement(Arm, Of.Before)))
      return false;
    if (HasValue)
      Of.Before.push_back(c::assign(Name, Of.Value));
    Arms.push_back(c::sequence(Of.Before));
  }
  P.Before.push_back(c::ifThen(Cond.Value, Arms[0], Arms[1]));
  P.Value = Name;
  return true;
}

/// Splits GNU `a ?: b` into `c = a;` and `c ? c : b`.
bool PartFinder::splitElvis(const BinaryConditionalOperator *C, Parts &P) {
  Parts Common, Other;
  Code Cond, Name;
  if (!split(C->getCommon(), Common, /*Used=*/true) ||
      !split(C->getFalseExpr(), Other, /*Used=*/true) ||
      !variable(C->getCommon()->getType(), Cond))
    return false;
  P.Before = std::move(Common.Before);
  P.Before.push_back(c::assign(Cond, Common.Value));
  if (!needsSplit(C->getFalseExpr())) {
    P.Value = c::quote("($0 ? $0 : $1)", Cond, Other.Value);
    return true;
  }
  if (!variable(C->getType(), Name))
    return false;
  Other.Before.push_back(c::assign(Name, Other.Value));
  P.Before.push_back(c::statements("if ($0) $1 = $0; else $2", Cond, Name,
                                   c::braces(c::sequence(Other.Before))));
  P.Value = Name;
  return true;
}

bool PartFinder::splitCall(const CallExpr *Call, Parts &P, bool Used) {
  // Clang evaluates the callee first, then the arguments from left to right.
  std::vector<const Expr *> InOrder = {Call->getCallee()};
  InOrder.insert(InOrder.end(), Call->arg_begin(), Call->arg_end());
  Codes Values(InOrder.size());
  if (!splitInOrder(InOrder, P.Before, Values))
    return false;
  const ArrayRef<Code> Arguments = ArrayRef<Code>(Values).drop_front();
  if (const FunctionDecl *Helper = helper(Call))
    inlineCall(*Helper, *Call, Arguments, P, Used);
  else
    P.Value = c::call(Values[0], Arguments);
  return true;
}

} // namespace transver
