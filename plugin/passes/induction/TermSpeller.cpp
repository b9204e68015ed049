//===- TermSpeller.cpp - Spelling an expression at a loop head ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/TermSpeller.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

const VarDecl *variableIn(const Stmt *S) {
  const auto *V = declOf<VarDecl>(S);
  return V ? V->getCanonicalDecl() : nullptr;
}

Code marked(const Code &LValue) {
  return LValue.empty() ? LValue : c::paste({c::hole(0), LValue, c::hole(1)});
}
std::string asSource(const Code &Spelled) {
  return c::fill(Spelled, {"`", "'", Code()}).str();
}
std::string withIndex(const Code &Spelled, const Code &Index) {
  return c::fill(Spelled, {Code(), Code(), Index}).str();
}

Code whole(const char *Form, ArrayRef<Code> Parts) {
  return llvm::any_of(Parts, std::mem_fn(&Code::empty))
             ? Code()
             : c::quoteOf(Form, Parts);
}

Code TermSpeller::spellConstant(const Expr *E) const {
  const QualType Type = E->getType();
  if (const auto *L = dyn_cast<FloatingLiteral>(E);
      L && L->getValue().isFinite()) {
    SmallString<32> Digits;
    L->getValue().toString(Digits);
    return c::cast(typeName(Type, Context), Digits.str());
  }
  Expr::EvalResult Value;
  if (!Type->isIntegerType() || Context.getIntWidth(Type) > 64 ||
      !E->EvaluateAsInt(Value, Context))
    return {};
  const unsigned Width = Context.getIntWidth(Type);
  const std::string Digits =
      llvm::toString(Value.Val.getInt(), 10) +
      (Width >= 32 && Type->isUnsignedIntegerType() ? "u" : "") +
      (Width > 32 ? "LL" : "");
  return Value.Val.getInt().isNegative() ? c::parens(Digits) : Digits;
}

Code TermSpeller::spellPlace(const Expr *E) {
  const auto Value = [&](const Expr *Of) { return spell(Of, /*Marks=*/false); };
  if (const auto *Paren = dyn_cast<ParenExpr>(E))
    return whole("($0)", spellPlace(Paren->getSubExpr()));
  if (Known.isUntracked(E))
    return {};
  if (const VarDecl *V = variableIn(E)) {
    const auto IsIt = [&](const VarDecl *Each) {
      return Each->getCanonicalDecl() == V;
    };
    SawChange |=
        llvm::any_of(R.Variables, IsIt) || llvm::any_of(R.Arrays, IsIt);
    return R.sees(V) ? V->getNameAsString() : "";
  }
  if (const VarDecl *Pointer = LoopModSet::pointerOfCell(E))
    SawChange |= llvm::any_of(R.Cells, [&](const Expr *Cell) {
      return LoopModSet::pointerOfCell(Cell) == Pointer;
    });
  if (const auto *M = dyn_cast<MemberExpr>(E))
    return whole(M->isArrow() ? "$0->$1" : "$0.$1",
                 {Value(M->getBase()), M->getMemberDecl()->getName()});
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E))
    return whole("$0[$1]", {Value(S->getLHS()), Value(S->getRHS())});
  const Expr *Pointer = operandOf(E, UO_Deref);
  return Pointer ? whole("*$0", Value(Pointer)) : Code();
}

Code TermSpeller::spell(const Expr *E, bool Marks) {
  E = E->IgnoreImpCasts();
  if (E->getType()->isPointerType() &&
      E->isNullPointerConstant(Context, Expr::NPC_NeverValueDependent))
    return "0";
  if (Code Digits = spellConstant(E); !Digits.empty())
    return Digits;
  if (AsIndex && variableIn(E->IgnoreParens()) == AsIndex)
    return TheIndex;
  if (const auto *Paren = dyn_cast<ParenExpr>(E))
    return whole("($0)", spell(Paren->getSubExpr(), Marks));
  if (E->isLValue())
    return Marks ? marked(spellPlace(E)) : spellPlace(E);
  if (const auto *Cast = dyn_cast<CStyleCastExpr>(E))
    return E->getType()->isBuiltinType() &&
                   Cast->getSubExpr()->getType()->isArithmeticType()
               ? whole("($0)$1", {typeName(E->getType(), Context),
                                  spell(Cast->getSubExpr(), Marks)})
               : Code();
  if (const auto *U = dyn_cast<UnaryOperator>(E); U && U->isArithmeticOp()) {
    // Separate two equal unary operators with a space, so that `- -x` does not
    // become `--x`.
    const auto *Inner =
        dyn_cast<UnaryOperator>(U->getSubExpr()->IgnoreImpCasts());
    return whole(Inner && Inner->getOpcode() == U->getOpcode() ? "$0 $1"
                                                               : "$0$1",
                 {UnaryOperator::getOpcodeStr(U->getOpcode()),
                  spell(U->getSubExpr(), Marks)});
  }
  const auto *B = dyn_cast<BinaryOperator>(E);
  // Reject expressions that are unsafe to evaluate at the loop head:
  // assignments, comma operators, and divisions by a non-constant value, which
  // may be zero there.
  if (!B || B->isAssignmentOp() || B->isCommaOp() ||
      ((B->getOpcode() == BO_Div || B->getOpcode() == BO_Rem) &&
       !B->getRHS()->isEvaluatable(Context)))
    return {};
  const Code Left = spell(B->getLHS(), Marks),
             Right = spell(B->getRHS(), Marks);
  SawLimit |= B->getOpcode() == BO_Add && Right.text() == "2147483648LL";
  return whole("$0 $1 $2", {Left, B->getOpcodeStr(), Right});
}

} // namespace transver
