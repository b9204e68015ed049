//===- Captures.cpp - Saving captured operands ----------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// An action can use the operands that its pattern captured, as in `{$1 =
// malloc($2)} AFTER -> DO {size = $2;}`. Repeating the operand's tokens in the
// action would evaluate it a second time, possibly after it has changed. Such
// an operand is saved in a temporary where the program evaluates it: `p =
// malloc((t = n++))`.
//
//===----------------------------------------------------------------------===//

#include "analysis/effects/DefUse.h"
#include "support/ast/Children.h"
#include "weave/place/FunctionWeave.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {
namespace {

/// The objects that an operation may modify.
struct Written {
  /// True if the operation calls a function or writes through a pointer.
  bool Anything = false;
  const VarDecl *Variable = nullptr;
};

/// Returns true if \p E may read one of the modified objects that \p W
/// describes. \p IsPrivate returns true for a variable that cannot be modified
/// through a pointer or by a callee.
bool reads(const Expr *E, const Written &W,
           llvm::function_ref<bool(const VarDecl *)> IsPrivate) {
  if (!W.Anything && !W.Variable)
    return false;
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E))
    if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl()))
      return V->getCanonicalDecl() == W.Variable ||
             (W.Anything && !IsPrivate(V));
  bool IsMemory = false;
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    IsMemory = U->getOpcode() == UO_Deref;
  else if (isa<ArraySubscriptExpr>(E) ||
           (isa<MemberExpr>(E) && cast<MemberExpr>(E)->isArrow()))
    IsMemory = !baseVariable(E);
  if (IsMemory && (W.Anything || !IsPrivate(W.Variable)))
    return true;
  return llvm::any_of(E->children(), [&](const Stmt *Child) {
    const auto *Sub = dyn_cast_or_null<Expr>(Child);
    return Sub && reads(Sub, W, IsPrivate);
  });
}

/// Returns true if \p E is a literal or a similar constant.
bool isLiteral(const Expr *E) {
  E = E->IgnoreParenCasts();
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E))
    return !isa<VarDecl>(Ref->getDecl());
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return isLiteral(U->getSubExpr()) && !U->isIncrementDecrementOp() &&
           U->getOpcode() != UO_Deref;
  return isa<IntegerLiteral, CharacterLiteral, CXXBoolLiteralExpr,
             FloatingLiteral, clang::StringLiteral, UnaryExprOrTypeTraitExpr,
             InitListExpr>(E);
}

/// Returns true if \p Whole is a call that implicitly converts its argument \p
/// E.
bool isConvertedBy(const Expr &Whole, const Expr &E) {
  return isa<CallExpr>(Whole) &&
         llvm::any_of(cast<CallExpr>(Whole).arguments(),
                      [&](const Expr *Given) {
                        return Given != &E && Given->getType() != E.getType() &&
                               Given->IgnoreImpCasts() == E.IgnoreImpCasts();
                      });
}

/// Returns true if \p E is simple arithmetic on variables and constants, which
/// can be evaluated at any point.
bool isPureArithmetic(const Expr *E) {
  E = E->IgnoreParenCasts();
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return (B->isAdditiveOp() || B->isBitwiseOp() || B->isComparisonOp() ||
            B->getOpcode() == BO_Mul) &&
           isPureArithmetic(B->getLHS()) && isPureArithmetic(B->getRHS());
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->isArithmeticOp() && isPureArithmetic(U->getSubExpr());
  if (const auto *Member = dyn_cast<MemberExpr>(E))
    return !Member->isArrow() && isPureArithmetic(Member->getBase());
  return !E->getType().isVolatileQualified() &&
         (isa<DeclRefExpr>(E) || isLiteral(E));
}

} // namespace

void requestCaptures(FunctionWeave &W, const Site &S) {
  const Operation &Op = S.E->Op;
  const auto *Whole = Op.K == Operation::Kind::Declare
                          ? Op.Var->getInit()
                          : dyn_cast_or_null<Expr>(Op.Node);
  bool IsCall =
      Op.K == Operation::Kind::Call || Op.K == Operation::Kind::Return;
  if (!Whole || S.Upkeep ||
      !(IsCall || Op.K == Operation::Kind::Evaluate ||
        Op.K == Operation::Kind::Declare))
    return;
  Whole = Whole->IgnoreParenImpCasts();
  if (isa<ArraySubscriptExpr>(Whole) || Whole->isLValue())
    // The pointer and index inside an lvalue are saved when the lvalue itself
    // is instrumented.
    return;
  llvm::SmallVector<std::pair<const Alternative *, UsedCaptures>, 2> Users;
  for (const Reaction &R : S.Reactions)
    for (const Alternative &Alt : R.Alternatives)
      if (const UsedCaptures &Used = W.Unit.capturesOf(*Alt.T);
          Alt.GuardedCall || Used.Fits || !Used.Numbers.empty())
        Users.push_back({&Alt, Used});
  if (Users.empty())
    return;
  // Own holds the direct operands of the operation. If the check precedes the
  // operation, they are stored in temporaries anyway where necessary (Forms.h).
  // Captured subexpressions inside them may still change and need their own
  // temporaries.
  llvm::SmallPtrSet<const Expr *, 4> Own;
  Written Writes;
  bool IsDeclaration = Op.K == Operation::Kind::Declare;
  if (!IsDeclaration)
    for (const Stmt *Child : Whole->children())
      if (const auto *Operand = dyn_cast_or_null<Expr>(Child))
        Own.insert(Operand->IgnoreParenImpCasts());
  // Tests whether any operand has side effects. This traverses all operands, so
  // it is done only on demand.
  auto OperandsWrite = [&] {
    return IsDeclaration ? Whole->HasSideEffects(W.Context)
                         : llvm::any_of(Own, [&](const Expr *Operand) {
                             return Operand->HasSideEffects(W.Context);
                           });
  };
  if (!S.Before) {
    Writes.Anything = IsCall;
    if (IsDeclaration) {
      Writes.Variable = Op.Var->getCanonicalDecl();
    } else if (const Expr *LValue = targetOf(Whole)) {
      const VarDecl *V = baseVariable(LValue);
      Writes.Variable = V ? V->getCanonicalDecl() : nullptr;
      Writes.Anything |= !V || !W.Program.isPrivate(V);
    }
  }
  Writes.Anything |= (W.Unit.Opts.Avoids & AvoidThreads) != 0;
  auto Request = [&](const Expr *E) {
    const Expr *Bare = E->IgnoreParenImpCasts();
    if (isLiteral(Bare) ||
        (S.Before && Own.count(Bare) && !isConvertedBy(*Whole, *E)) ||
        (Bare == Whole && !IsDeclaration))
      return;
    bool IsLValue = E->isLValue();
    bool IsStable =
        (IsLValue && isa<DeclRefExpr>(Bare)) ||
        ((IsLValue || W.Unit.RangeOf.of(Bare).size() <= MaxRepeatedTokens) &&
         !E->HasSideEffects(W.Context) && !OperandsWrite() &&
         (IsLValue || !reads(Bare, Writes, [&](const VarDecl *V) {
            return W.Program.isPrivate(V);
          })));
    if (IsStable || (IsCall && W.Program.isUnaffectedBy(E, Whole)))
      return;
    Operands::Capture &C = W.Program.Captured[Bare];
    C.IsLValue = IsLValue;
    C.Sites.push_back(&S);
  };
  // With CPAchecker's semantics of automata, a captured operand is substituted
  // textually into an assumption, which is evaluated in the state after the CFA
  // edge. Such an operand must not be saved beforehand.
  auto IsReadLater = [&](const Alternative &Alt, const UsedCaptures &Used,
                         unsigned N) {
    return W.Unit.Automata[S.Automaton]->usesCPAcheckerSemantics() &&
           Alt.T->Place == Placement::Default &&
           llvm::is_contained(Used.Assumed, N) &&
           isPureArithmetic(Alt.Bound[N].E);
  };
  for (const auto &[Alt, Used] : Users) {
    if (Alt->GuardedCall)
      Request(Alt->GuardedCall->getCallee());
    for (unsigned N : Used.Numbers)
      if (N && N < Alt->Bound.size() && Alt->Bound[N].E &&
          !IsReadLater(*Alt, Used, N))
        Request(Alt->Bound[N].E);
    Arith A;
    if (Used.Fits && W.Unit.getArithmetic(Whole, A)) {
      if (!A.WritesLeft)
        Request(A.Left);
      if (A.Right)
        Request(A.Right);
    }
  }
}

bool namesCapture(UnitWeave &Unit, const Site &S,
                  llvm::function_ref<bool(unsigned, const Expr *)> Is) {
  for (const Reaction &R : S.Reactions)
    for (const Alternative &Alt : R.Alternatives)
      for (const unsigned N : Unit.capturesOf(*Alt.T).Numbers)
        if (Is(N, N < Alt.Bound.size() ? Alt.Bound[N].E : nullptr))
          return true;
  return false;
}

void holdCapture(FunctionWeave &W, const Expr *E, Use U, ExprInfo &I) {
  auto Found = W.Program.Captured.find(E);
  if (Found == W.Program.Captured.end() || !Found->second.Text.empty())
    return;
  Operands::Capture &C = Found->second;
  TokenRange R = W.Unit.RangeOf.of(E);
  QualType Type = E->getType().getUnqualifiedType();
  if (C.IsLValue) {
    Type = W.Context.getPointerType(E->getType());
  } else if (Type->isFunctionType()) {
    Type = W.Context.getPointerType(Type);
  } else if (Type->isArrayType()) {
    Type = W.Context.getDecayedType(Type);
  } else if (QualType Promoted =
                 W.Context.isPromotableBitField(const_cast<Expr *>(E));
             !Promoted.isNull()) {
    Type = Promoted;
  } else if (const auto *Atomic = Type->getAs<AtomicType>()) {
    Type = Atomic->getValueType();
  }
  StringRef Problem;
  if (R.empty() || U.MustHoist)
    Problem = "no code can be inserted to save a captured operand";
  else if (C.IsLValue && (E->refersToBitField() || E->refersToVectorElement()))
    Problem =
        "a captured lvalue has side effects, and its address cannot be taken";
  else if (!W.Temps.canDeclare(Type, U))
    Problem = U.hasBlock()
                  ? "the type of a captured operand cannot be spelled here"
                  : "a captured operand must be saved, and no temporary can be "
                    "declared here";
  if (!Problem.empty())
    return W.Outcomes.refuse(C.Sites, Problem);
  if (C.IsLValue) {
    const Code Name = W.Temps.temporary(Type, U, "operand");
    W.Unit.Edits.replace(R, c::quote("(*($0 = &$1))", Name, c::tokens(R)));
    C.Text = c::quote("(*$0)", Name);
  } else {
    const HeldValue K = W.Temps.keep(E, Type, U);
    W.Unit.Edits.replace(
        R, c::quote(K.IsPointer ? "(*($0))" : "($0)", K.store(c::tokens(R))));
    C.Text = K.Value;
  }
  W.FormBuilder.seal(E);
  I.Woven = I.Replaced = true;
  ++I.Depth;
}

} // namespace transver
