//===- Bools.cpp - Replacing _Bool ----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// `_Bool` becomes `unsigned char`, and each explicit or implicit conversion to
// it becomes `!= 0`. An external function could then return any byte, so its
// result is normalized too.
//
// The replacement is all or nothing: if one use of the type is unsupported, the
// unit is left unchanged.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

class BoolReplacer : public Visitor {
public:
  explicit BoolReplacer(LoweredUnit &Unit) : Unit(Unit) {}

  /// The location of the first use of _Bool that cannot be replaced, and the
  /// reason why. Reason is null if all uses can be replaced.
  SourceLocation At;
  const char *Reason = nullptr;

  bool VisitCastExpr(CastExpr *E) override {
    if (!E->getType()->isBooleanType())
      return true;
    switch (E->getCastKind()) {
    case CK_IntegralToBoolean:
    case CK_PointerToBoolean:
    case CK_FloatingToBoolean:
      return wrap(E->getSubExpr());
    case CK_NoOp:
    case CK_LValueToRValue:
    case CK_NonAtomicToAtomic:
    case CK_AtomicToNonAtomic:
    case CK_BitCast:
      return true;
    default:
      return refuse(E->getExprLoc(), "it is converted from a non-scalar value");
    }
  }

  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (E->getType()->isBooleanType() && !(F && F->hasBody()))
      wrap(E);
    return true;
  }

  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp() &&
        E->getSubExpr()->getType()->isBooleanType())
      return refuse(
          E->getExprLoc(),
          "'++' and '--' on _Bool cannot be emulated with an integer type");
    return true;
  }

  bool VisitCompoundAssignOperator(CompoundAssignOperator *E) override {
    if (!E->getLHS()->getType()->isBooleanType())
      return true;
    // `b |= e` yields 0 or 1 if `e` is 0 or 1, so it can stay unchanged. Other
    // compound assignments are expanded to `b = (b op e) != 0`, which repeats
    // the left operand.
    bool StaysOne = E->getOpcode() == BO_OrAssign ||
                    E->getOpcode() == BO_AndAssign ||
                    E->getOpcode() == BO_XorAssign;
    if (StaysOne &&
        E->getRHS()->IgnoreParenImpCasts()->isKnownToHaveBooleanValue())
      return true;
    const Expr *L = E->getLHS()->IgnoreParens();
    TokenRange All = Unit.rangeOf(*E), Left = Unit.rangeOf(*L),
               Right = Unit.rangeOf(*E->getRHS());
    if (!isa<DeclRefExpr>(L) || L->getType().isVolatileQualified() ||
        All.empty() || Left.empty() || Right.empty())
      return refuse(E->getExprLoc(),
                    "the left operand would be evaluated twice");
    const StringRef Operator = BinaryOperator::getOpcodeStr(
        BinaryOperator::getOpForCompoundAssignment(E->getOpcode()));
    Edits.push_back(
        {All, c::quote("($0 = (($0 $1 ($2)) != 0))", Unit.Tokens.text(Left),
                       Operator, c::tokens(Right))});
    return true;
  }

  bool VisitCXXBoolLiteralExpr(CXXBoolLiteralExpr *E) override {
    TokenRange Range = Unit.rangeOf(*E);
    if (!Range.empty())
      Edits.push_back({Range, E->getValue() ? "1" : "0"});
    return true;
  }

  bool VisitAtomicTypeLoc(AtomicTypeLoc T) override {
    if (T.getType()->getAs<AtomicType>()->getValueType()->isBooleanType())
      refuse(T.getBeginLoc(), "it is atomic");
    return true;
  }
  bool VisitGenericSelectionExpr(GenericSelectionExpr *E) override {
    for (const auto Association : E->associations())
      if (!Association.getType().isNull() &&
          Association.getType()->isBooleanType())
        return refuse(E->getExprLoc(), "it is used in a _Generic association");
    return true;
  }

  void apply() {
    for (TokenIndex I = 0; I < Unit.Tokens.size(); ++I)
      if (Unit.Tokens[I].isOneOf(tok::kw__Bool, tok::kw_bool))
        Unit.Edits.replace({I, I + 1}, "unsigned char");
    for (auto &[Range, New] : Edits)
      Unit.Edits.replace(Range, New);
  }

private:
  bool wrap(const Expr *E) {
    TokenRange Range = Unit.rangeOf(*E);
    if (Range.empty())
      return refuse(E->getExprLoc(),
                    "a conversion to _Bool has no source tokens");
    Edits.push_back({Range, c::quote("(($0) != 0)", c::tokens(Range))});
    return true;
  }
  bool refuse(SourceLocation Loc, const char *Message) {
    if (!Reason) {
      At = Loc;
      Reason = Message;
    }
    return true;
  }

  LoweredUnit &Unit;
  std::vector<std::pair<TokenRange, Code>> Edits;
};

} // namespace

void replaceBools(LoweredUnit &Unit) {
  BoolReplacer Replacer(Unit);
  Replacer.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  if (Replacer.Reason)
    Unit.keep(Replacer.At, "_Bool", Replacer.Reason);
  else
    Replacer.apply();
}

} // namespace transver
