//===- Operands.cpp - Spelling operands in instrumentation ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Operands.h"
#include "analysis/effects/DefUse.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

/// The maximum number of tokens in an operand that contains checks and is
/// evaluated again instead of being stored in a temporary. It is lower than
/// MaxRepeatedTokens, because such an operand is recomputed in every enclosing
/// check.
constexpr unsigned MaxRecomputedTokens = 8;

bool isPrimary(const Expr &E) {
  return isa<DeclRefExpr, ParenExpr, IntegerLiteral, CharacterLiteral,
             FloatingLiteral, clang::StringLiteral, MemberExpr,
             ArraySubscriptExpr, CallExpr>(E);
}

bool Operands::isRepeatable(const Expr *E) const {
  auto Found = InfoOf.find(E);
  if (Found == InfoOf.end())
    return false;
  const ExprInfo &I = Found->second;
  if (I.Writes || I.Volatile || I.Replaced)
    return false;
  TokenRange R = Unit.RangeOf.of(E);
  if (R.empty())
    return InClause;
  return R.size() <= (I.Woven ? MaxRecomputedTokens : MaxRepeatedTokens);
}

Code Operands::textOf(const Expr *E) const {
  if (auto Found = Captured.find(E->IgnoreParenImpCasts());
      Found != Captured.end() && !Found->second.Text.empty())
    return Found->second.Text;
  const Expr *Bare = stripWithoutTokens(E);
  TokenRange R = Unit.RangeOf.of(Bare);
  std::string Text = Unit.Fresh.text(R);
  if (R.empty()) {
    llvm::raw_string_ostream OS(Text);
    Bare->printPretty(OS, nullptr, Unit.Context.getPrintingPolicy());
    Text = Unit.Fresh.renamed(std::move(Text));
  }
  return isPrimary(*Bare) ? Text : c::parens(Text);
}

Code Operands::partText(const Expr *E, const OperandText &Text) const {
  const Code Held = HeldParts.lookup(E->IgnoreParenImpCasts());
  return Held.empty() ? textOf(E, Text) : Held;
}

Code Operands::nameOf(const VarDecl *V) const {
  return V == Initialized.first ? Initialized.second
                                : Unit.Fresh.renamed(V->getName().str());
}

/// Declares the global \p V before \p F if the program does so only later, as
/// merged units may. Returns false if that is not possible.
static bool makeVisible(const VarDecl &V, const FunctionDecl &F,
                        UnitWeave &Unit) {
  if (Unit.Context.getSourceManager().isBeforeInTranslationUnit(V.getLocation(),
                                                                F.getEndLoc()))
    return true;
  const QualType T = V.getType().getCanonicalType();
  if (!canDeclareEarlier(V))
    return false;
  Unit.Shared.line(
      c::statements("extern $0;", declare(T, V.getName(), Unit.Context)));
  return true;
}

Code Operands::lookupVariable(StringRef Name, const VarDecl *&Local) const {
  Local = nullptr;
  for (const VarDecl *V : llvm::reverse(Scope))
    if (V->getIdentifier() && V->getName() == Name) {
      Local = V;
      return Unit.Fresh.renamed(Name.str());
    }
  const auto Found = lookupGlobal(Name, Unit.Context);
  for (const NamedDecl *D : Found)
    if (const auto *V = dyn_cast<VarDecl>(D))
      return V->getLocation().isValid() &&
                     makeVisible(*V->getFirstDecl(), F, Unit)
                 ? Unit.Fresh.renamed(Name.str())
                 : "";
  for (const NamedDecl *D : Found)
    if (isa<EnumConstantDecl>(D))
      return Name;
  return {};
}

bool Operands::isValueAvailable(const Expr *E) const {
  return HeldParts.count(E->IgnoreParenImpCasts()) ||
         !E->HasSideEffects(Unit.Context);
}

bool Operands::isPrivate(const VarDecl *V) {
  if (!AddressTaken)
    addressesTakenIn(F.getBody(), AddressTaken.emplace());
  return V->hasLocalStorage() && !AddressTaken->count(V->getCanonicalDecl()) &&
         !V->getType().isVolatileQualified();
}

/// Returns true if \p S uses \p V only to read it. Gives up after \p Budget nodes, so that long expressions take linear time.
static bool onlyReads(const Stmt *S, const VarDecl *V, int &Budget) {
  const auto *E = dyn_cast<Expr>(S);
  // The size expressions of a type are not among the children.
  if (!E || --Budget < 0 || E->getType()->isVariablyModifiedType())
    return false;
  if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(E))
    return !Size->getTypeOfArgument()->isVariablyModifiedType();
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E->IgnoreParenLValueCasts()))
    return Ref->getDecl() != V || !E->isLValue();
  return llvm::all_of(E->children(), [&](const Stmt *Child) {
    return !Child || onlyReads(Child, V, Budget);
  });
}

bool Operands::isUnaffectedBy(const Expr *E, const Expr *Other) {
  if (!Unit.isForReader() || Unit.RangeOf.of(E).size() > MaxRepeatedTokens ||
      E->getType()->isVariablyModifiedType())
    return false;
  E = E->IgnoreParens();
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return isUnaffectedBy(Cast->getSubExpr(), Other);
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->isArithmeticOp() && isUnaffectedBy(U->getSubExpr(), Other);
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return (B->isAdditiveOp() || B->isBitwiseOp() ||
            B->getOpcode() == BO_Mul) &&
           !B->getType()->isFloatingType() &&
           isUnaffectedBy(B->getLHS(), Other) &&
           isUnaffectedBy(B->getRHS(), Other);
  if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(E))
    return !Size->getTypeOfArgument()->isVariablyModifiedType();
  const auto *V = declOf<VarDecl>(E);
  if (!V)
    return isa<DeclRefExpr, IntegerLiteral, CharacterLiteral>(E);
  int Budget = 200;
  return V->getType()->isScalarType() && !V->hasAttr<BlocksAttr>() &&
         isPrivate(V) && onlyReads(Other, V, Budget);
}

bool Operands::mayChangeConcurrently(const Expr *LValue) {
  if (!(Unit.Opts.Avoids & AvoidThreads))
    return false;
  const VarDecl *V = baseVariable(LValue);
  return !V || !(isPrivate(V) || V->getType().isConstant(Unit.Context));
}

} // namespace transver
