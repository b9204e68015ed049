//===- CheckedOperations.cpp - Instrumenting an operation -----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The traversal reaches an operation after its operands have been woven. This
// file adds the sites before and after the operation, using the first of the
// forms V, S, C and T (FunctionWeave.h) that preserves its behavior.
//
//===----------------------------------------------------------------------===//

#include "cfa/EvaluationOrder.h"
#include "weave/place/FunctionWeave.h"
#include "weave/write/Overflows.h"

using namespace clang;

namespace transver {
namespace {

constexpr unsigned MaxNestedParentheses = 60;

/// Returns the type of a temporary for the value of the lvalue \p E.
QualType valueType(const Expr *E, const ASTContext &Context) {
  QualType Field = Context.isPromotableBitField(const_cast<Expr *>(E));
  return Field.isNull() ? E->getType().getUnqualifiedType() : Field;
}

/// Returns the tokens of \p Operand without the parentheses that are redundant
/// in a function argument.
Code asArgument(const FunctionWeave &W, const Expr *Operand) {
  while (const auto *Paren = dyn_cast<ParenExpr>(Operand->IgnoreImplicit())) {
    const Expr *Inside = Paren->getSubExpr()->IgnoreImplicit();
    const auto *B = dyn_cast<BinaryOperator>(Inside);
    if (W.FormBuilder.isPlaced(Inside) || (B && B->isCommaOp()))
      break;
    Operand = Inside;
  }
  return c::tokens(W.Unit.RangeOf.of(Operand));
}

/// Returns code that performs the arithmetic operation \p E and checks it for
/// overflow in one step, using a compiler builtin such as
/// `__builtin_add_overflow`. This is for output that is executed rather than
/// verified. Returns empty code if no builtin applies.
Code buildBuiltinCheck(FunctionWeave &W, const Expr *E, const Site &S,
                       const Arith &A) {
  const bool IsNeg = A.Kind == ArithKind::Neg;
  const StringRef OpName = A.Kind == ArithKind::Add            ? "add"
                           : A.Kind == ArithKind::Mul          ? "mul"
                           : A.Kind == ArithKind::Sub || IsNeg ? "sub"
                                                               : "";
  // Not every target supports the builtins for 128-bit multiplication.
  if (OpName.empty() || A.Type->isBitIntType() ||
      W.Context.getIntWidth(A.Type) > 64)
    return {};
  const auto *Unary = dyn_cast<UnaryOperator>(E);
  if (A.WritesLeft &&
      (!W.Program.isRepeatable(A.Left) || A.Left->getType()->isAtomicType() ||
       (Unary && Unary->isPostfix())))
    return {};
  const SiteWriter::HelperPlace Place = W.Write.placeForHelper(S, A);
  const Code Type = typeName(A.Type, W.Context);
  const Code Name = W.Unit.Shared.function(
      ((IsNeg ? "neg" : OpName) + "_" + typeSuffix(A.Type, W.Context)).str(),
      c::quote("__inline__ __attribute__((always_inline, unused)) $0", Type),
      c::quote(IsNeg ? "$0 a, $1" : "$0 a, $0 b, $1", Type, Place.Parameter),
      c::statements(
          "{ $0 r; if (__builtin_expect(__builtin_$1_overflow($2, &r), 0)) $3; "
          "return r; }",
          Type, OpName, IsNeg ? c::quote("($0)0, a", Type) : "a, b",
          Place.Error));
  const Code Left = asArgument(W, A.Left), Right = A.Right
                                                       ? asArgument(W, A.Right)
                                                   : A.WritesLeft ? "1"
                                                                  : Code();
  if (!A.WritesLeft)
    return c::call(Name, {Left, Right, Place.Argument});
  return c::parens(c::assign(
      Left, c::call(Name, {W.Program.textOf(A.Left), Right, Place.Argument})));
}

/// Returns a call of a generated function that checks the arithmetic operation
/// \p A for overflow and then performs it. It needs no temporary.
Code buildHelperCheck(FunctionWeave &W, const Site &S, const Arith &A) {
  const ASTContext &Context = W.Context;
  const char *const Results[] = {"a + b", "a - b",  "a * b", "a / b",
                                 "a % b", "a << b", "-a"};
  const Code Type = typeName(A.Type, Context),
             Second = typeName(A.Kind == ArithKind::Shl ? A.AmountType : A.Type,
                               Context);
  const SiteWriter::HelperPlace Place = W.Write.placeForHelper(S, A);
  const bool IsForReader = W.Unit.isForReader();
  const Code Fits = IsForReader ? c::negated(callOverflows(W.Unit, A, "a", "b"))
                                : fitsExpression(A, {"a", "b", true, true},
                                                 Context, nullptr, nullptr);
  const Code Name = W.Unit.Shared.function(
      IsForReader ? operationName("checked_", A, "", Context)
                  : "value_" + typeSuffix(A.Type, Context),
      Type,
      c::list({c::quote(A.Right ? "$0 a, $1 b" : "$0 a", Type, Second),
               Place.Parameter}),
      c::braces(c::sequence(
          {Place.Use, c::check(Fits, Place.Error),
           c::quote("return $0", Results[static_cast<unsigned>(A.Kind)])})));
  const auto Tokens = [&](const Expr *X) {
    return X ? c::tokens(W.Unit.RangeOf.of(X)) : Code();
  };
  if (A.WritesLeft)
    return c::assign(Tokens(A.Left),
                     c::call(Name, {W.Program.textOf(A.Left), Tokens(A.Right),
                                    Place.Argument}));
  return c::call(Name, {Tokens(A.Left), Tokens(A.Right), Place.Argument});
}

/// Returns true if an action of \p S uses the result of the operation.
bool needsResult(UnitWeave &Unit, const Site &S) {
  // A numbered capture may denote the result too: when the pattern `{$1 = f()}`
  // matches `if (f())`, `$1` is bound to the call itself.
  return S.NeedsValue || (S.E->Op.K != Operation::Kind::Declare &&
                          namesCapture(Unit, S, [&](unsigned N, const Expr *E) {
                            return !N || (E && E == S.E->Op.Node);
                          }));
}

/// Instruments one operation whose result is not an lvalue, by inserting the
/// automata's code that must run before and after the operation.
class CheckedOperation {
public:
  CheckedOperation(FunctionWeave &W, const Expr *E, Use U,
                   const SiteList &Before, const SiteList &After);
  void weave(ExprInfo &I);

private:
  /// Which value of the object that the operation modifies a check reads: none,
  /// the old value or the new value.
  enum class Reads { Nothing, ItsValue, NewValue };
  Reads readsOf(const Site *S, bool *IsLocated = nullptr) const;
  /// Returns true if the only instrumentation is an overflow check that can be
  /// combined with the operation into one call, and sets \p A to the operation.
  bool plainFits(Arith &A) const;
  bool isOrderIrrelevant(const Arith &A) const;
  bool isIndependent(const Expr *X, const Expr *Other) const {
    return W.Program.InfoOf.lookup(X).isPure() &&
           W.Program.isUnaffectedBy(X, Other);
  }
  bool canPassThrough() const;
  bool asStatements(ExprInfo &I);
  bool asWrapper(ExprInfo &I);
  bool asPrefix(ExprInfo &I);
  bool holdOperands(Form &F);
  bool readOnce(Form &F);
  Code rebuilt(Form &F) const;
  bool addAfter(Form &F);
  Code textOf(const Expr *X) const;
  bool refuse(StringRef Reason) {
    W.Outcomes.refuse(Before, Reason);
    W.Outcomes.refuse(After, Reason);
    return false;
  }

  FunctionWeave &W;
  const Expr *E;
  Use U;
  SiteList Before;
  const SiteList &After;
  SmallVector<const Expr *, 4> Values; ///< The operands, in evaluation order.
  /// The operand that is modified or whose address is taken.
  const Expr *LValue = nullptr;
  bool IsVolatile = false; ///< LValue must be read only once.
  bool AllRepeatable = true;
  bool ValueIsUsed = U.ValueUsed && !E->getType()->isVoidType();
  /// True if the comma expression generated for the first operand was merged
  /// into the comma expression for this operation.
  bool TookForm = false;
  llvm::SmallDenseMap<const Expr *, Code, 4> Held;
  /// Target is code for LValue that can be evaluated repeatedly. OldValue is
  /// the temporary that holds the value of LValue before the operation, if one
  /// is needed.
  Code Target, OldValue;
  const OperandText Text = [this](const Expr *X) { return textOf(X); };
};

CheckedOperation::CheckedOperation(FunctionWeave &W, const Expr *E, Use U,
                                   const SiteList &Given, const SiteList &After)
    : W(W), E(E), U(U), Before(Given), After(After) {
  const auto *Unary = dyn_cast<UnaryOperator>(E);
  const auto *Binary = dyn_cast<BinaryOperator>(E);
  const auto *Call = dyn_cast<CallExpr>(E);
  const bool IsAddress = Unary && Unary->getOpcode() == UO_AddrOf;
  if (Call) {
    Values.push_back(Call->getCallee());
    Values.append(Call->arg_begin(), Call->arg_end());
  } else if (Binary && Binary->isAssignmentOp()) {
    Values.push_back(Binary->getRHS());
    LValue = Binary->getLHS();
  } else if (Unary && (Unary->isIncrementDecrementOp() || IsAddress)) {
    LValue = Unary->getSubExpr();
  } else if (Binary) {
    Values.append({Binary->getLHS(), Binary->getRHS()});
  } else if (Unary) {
    Values.push_back(Unary->getSubExpr());
  }
  // Order the checks of an object that the operation updates. Checks that do
  // not read the object, such as that of its validity, come first, then checks
  // of its old value, and last checks of its new value.
  if (LValue && Given.size() > 1) {
    Before.clear();
    for (const Reads Rank : {Reads::Nothing, Reads::ItsValue, Reads::NewValue})
      llvm::copy_if(Given, std::back_inserter(Before),
                    [&](const Site *S) { return readsOf(S) == Rank; });
  }
  // An object that may change concurrently is read only once, into a temporary.
  // Atomic objects are excluded, because an atomic update must never be split
  // into a read and a write.
  IsVolatile = LValue && !IsAddress &&
               (LValue->getType().isVolatileQualified() ||
                W.Program.mayChangeConcurrently(LValue)) &&
               !LValue->getType()->isAtomicType();
  AllRepeatable = !IsVolatile && (!LValue || W.Program.isRepeatable(LValue));
  for (const Expr *Operand : Values)
    AllRepeatable &= W.Program.isRepeatable(Operand) ||
                     (Call && Operand == Call->getCallee() &&
                      W.Program.InfoOf.lookup(Operand).isPure());
}

CheckedOperation::Reads CheckedOperation::readsOf(const Site *S,
                                                  bool *IsLocated) const {
  Reads Max = Reads::Nothing;
  for (const Reaction &R : S->Reactions)
    for (const Alternative &Alt : R.Alternatives) {
      const UsedCaptures &Used = W.Unit.capturesOf(*Alt.T);
      const auto IsIt = [&](unsigned N) {
        return N < Alt.Bound.size() && Alt.Bound[N].E &&
               Alt.Bound[N].E->IgnoreParenImpCasts() == LValue->IgnoreParens();
      };
      if (Used.Fits && !Alt.Bound.empty() && Alt.Bound[0].IsConversion)
        Max = Reads::NewValue;
      else if (Used.Fits || llvm::any_of(Used.Read, IsIt))
        Max = std::max(Max, Reads::ItsValue);
      if (IsLocated)
        *IsLocated |= llvm::any_of(Used.Located, IsIt);
    }
  return Max;
}

bool CheckedOperation::plainFits(Arith &A) const {
  return After.empty() && Before.size() == 1 && !isExternalInline(W.F) &&
         isPlainFits(*Before[0], W.Unit) && W.Unit.getArithmetic(E, A);
}

/// Returns true if the operands of \p A can be the arguments of one call, which a compiler may evaluate in any order.
bool CheckedOperation::isOrderIrrelevant(const Arith &A) const {
  if (A.WritesLeft)
    return A.Right && isIndependent(A.Left, A.Right) &&
           W.Context.hasSameType(A.Left->getType(), A.Type);
  if (!A.Right || isIndependent(A.Left, A.Right) ||
      isIndependent(A.Right, A.Left))
    return true;
  return W.Program.InfoOf.lookup(A.Left).isPure() &&
         W.Program.InfoOf.lookup(A.Right).isPure();
}

/// Returns true if the instrumentation after a call can take the result as an argument and return it, as in `p = track(malloc(n))`.
bool CheckedOperation::canPassThrough() const {
  if (!W.Unit.isForReader() || !ValueIsUsed || !isa<CallExpr>(E) ||
      After.size() != 1 || !Held.empty() || !E->getType()->isScalarType() ||
      !isVisibleAtFileScope(E->getType()) || tagless(E->getType()))
    return false;
  const Site &S = *After[0];
  for (const Reaction &R : S.Reactions)
    for (const Alternative &Alt : R.Alternatives)
      if (Alt.GuardedCall || !W.Unit.capturesOf(*Alt.T).Located.empty())
        return false;
  return !S.Upkeep && !S.Inst && !S.Goal &&
         W.Unit.Automata[S.Automaton]->BlockSets.empty() &&
         !namesCapture(W.Unit, S, [&](unsigned, const Expr *X) {
           return X && X != E && !isIndependent(X, E);
         });
}

/// Tries to insert the checks as statements before the enclosing statement, or
/// after it if this operation is the whole statement.
bool CheckedOperation::asStatements(ExprInfo &I) {
  if (After.empty() && U.isFirst() && AllRepeatable) {
    // A check that is longer than this many characters is moved into a helper
    // function, which several sites can share.
    constexpr size_t Longest = 180;
    for (const Site *S : Before) {
      Code Line = W.Write.statement(*S);
      if (!W.Unit.Opts.Explain && Line.str().size() > Longest)
        if (const Code Call = W.Write.call(*S); !Call.empty())
          Line = c::statement(Call);
      if (Line.empty())
        continue;
      U.F->Before.push_back(Line);
      W.Outcomes.woven(*S, "S");
    }
    return I.Woven = true;
  }
  const auto *Whole = U.isOnce() ? dyn_cast_or_null<Expr>(U.F->S) : nullptr;
  if (!Before.empty() || U.MustHoist || !Whole || U.F->IsValue ||
      Whole->IgnoreParenCasts() != E || llvm::any_of(After, [&](const Site *S) {
        return needsResult(W.Unit, *S);
      }))
    return false;
  U.F->After.append(W.Write.statements(After));
  return I.Woven = I.Replaced = true;
}

/// Tries to instrument only the modified lvalue and leave the rest of the
/// operation unchanged. That is enough for logging a write, as in
/// `*log(&a[i++]) = f()`.
bool CheckedOperation::asWrapper(ExprInfo &I) {
  if (!LValue || !After.empty() || U.MustHoist || Before.size() != 1 ||
      !Before[0]->Wrap)
    return false;
  const TokenRange R = W.Unit.RangeOf.of(LValue);
  const Code Wrapped = Before[0]->Wrap(c::tokens(R));
  if (Wrapped.empty() || R.empty())
    return false;
  W.Unit.Edits.replace(R, Wrapped);
  W.Outcomes.woven(*Before[0], "C");
  I.Depth += 2;
  return I.Woven = I.Replaced = true;
}

/// Tries to insert updates that do not depend on the operands in front of the
/// whole operation, which then needs no temporaries.
bool CheckedOperation::asPrefix(ExprInfo &I) {
  if (!After.empty() || U.MustHoist ||
      !llvm::all_of(Before, std::mem_fn(&Site::MayPrecedeOperands)))
    return false;
  if (U.isOnce() && !W.Sites.HasStatementExpressions) {
    U.F->Before.append(W.Write.statements(Before));
    return I.Woven = true;
  }
  const TokenRange R = W.Unit.RangeOf.of(E);
  W.Unit.Edits.replace(
      R,
      c::parens(Form{W.Write.calls(Before, "C", Text), c::tokens(R)}.whole()));
  ++I.Depth;
  return I.Woven = I.Replaced = true;
}

Code CheckedOperation::textOf(const Expr *X) const {
  for (const Expr *Key : {X, X->IgnoreParenImpCasts()})
    if (const auto Found = Held.find(Key); Found != Held.end())
      return Found->second;
  // Look for a temporary that holds X up to implicit conversions. Exclude a
  // call argument that was captured before its implicit conversion, because the
  // unconverted value is stored in a separate temporary.
  for (const auto &[Operand, Value] : Held)
    if (Operand->IgnoreParenImpCasts() == X->IgnoreParenImpCasts() &&
        (!isa<CallExpr>(E) || Operand->getType() == X->getType() ||
         !W.Program.Captured.count(X->IgnoreParenImpCasts())))
      return Value;
  return W.Program.textOf(X);
}

/// Adds steps to \p F that evaluate the operands into temporaries. Returns
/// false if that is impossible, after reporting the checks as unsupported.
bool CheckedOperation::holdOperands(Form &F) {
  constexpr const char *NoName =
      "the type of an operand cannot be spelled here";
  if (LValue && !W.Temps.canHold(LValue, U))
    return refuse(NoName);
  const auto Writes = [&](const Expr *X) {
    return W.Program.InfoOf.lookup(X).Writes;
  };
  const auto *Binary = dyn_cast<BinaryOperator>(E);
  const bool LValueFirst = LValue && Binary && !takesRightFirst(*Binary);
  if (LValueFirst)
    Target = W.FormBuilder.holdLValue(LValue, U, Writes(Values[0]), F.Steps);
  for (size_t N = 0; N < Values.size(); ++N) {
    const Expr *Operand = Values[N];
    if (const auto *Ref = dyn_cast<DeclRefExpr>(Operand->IgnoreParenImpCasts());
        isa<CallExpr>(E) && N == 0 && Ref &&
        isa<FunctionDecl>(Ref->getDecl())) {
      Held[Operand] = W.Program.textOf(Ref);
      continue;
    }
    if (!W.Program.isRepeatable(Operand) &&
        !W.Temps.canDeclare(decayed(Operand->getType(), W.Context), U))
      return refuse(NoName);
    // An operand needs no temporary if no later operand can change it.
    const auto Changes = [&](const Expr *Later) {
      return Writes(Later) && !W.Program.isUnaffectedBy(Operand, Later);
    };
    const bool LaterWrites =
        (LValue && !LValueFirst && Changes(LValue)) ||
        llvm::any_of(llvm::drop_begin(Values, N + 1), Changes);
    TookForm |= N == 0 && W.FormBuilder.isPlaced(Operand->IgnoreImplicit());
    Held[Operand] = W.FormBuilder.hold(Operand, U, LaterWrites, F.Steps);
  }
  if (!LValue)
    return true;
  if (!LValueFirst)
    Target = W.FormBuilder.holdLValue(LValue, U, false, F.Steps);
  Held[LValue] = Target;
  return !IsVolatile || (Binary && Binary->getOpcode() == BO_Assign) ||
         readOnce(F);
}

/// Adds steps to \p F that run the checks that do not need the value of LValue,
/// and then read LValue into the temporary OldValue. Returns false if a
/// remaining check needs the address of LValue.
bool CheckedOperation::readOnce(Form &F) {
  while (!Before.empty() && readsOf(Before[0]) == Reads::Nothing) {
    F.Steps.append(W.Write.calls(Before[0], "T", Text));
    Before.erase(Before.begin());
  }
  bool IsLocated = false;
  for (const Site *S : llvm::concat<const Site *const>(Before, After))
    readsOf(S, &IsLocated);
  if (IsLocated)
    return refuse("the object may be read only once, but both its value and "
                  "its address are needed");
  Held[LValue] = OldValue =
      W.Temps.temporary(valueType(LValue, W.Context), U, "old_value");
  F.Steps.push_back(c::assign(OldValue, Target));
  return true;
}

/// Returns the code for the original operation, with its operands replaced by
/// the temporaries that hold them.
Code CheckedOperation::rebuilt(Form &F) const {
  Codes Of;
  for (const Expr *Operand : Values)
    Of.push_back(Held.lookup(Operand));
  if (isa<CallExpr>(E))
    return c::call(Of[0], ArrayRef<Code>(Of).drop_front());
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (!OldValue.empty())
      return c::quote(
          "$0 = $1 $2 $3", Target, OldValue,
          BinaryOperator::getOpcodeStr(
              BinaryOperator::getOpForCompoundAssignment(B->getOpcode())),
          Of[0]);
    if (LValue)
      return c::quote("$0 $1 $2", Target, B->getOpcodeStr(), Of[0]);
    // Reuse the operator's token, so that it keeps its source line.
    const TokenIndex At = W.Unit.Tokens.indexOf(B->getOperatorLoc());
    return c::quote("$0 $1 $2", Of[0],
                    At < W.Unit.Tokens.size() ? c::tokens({At, At + 1})
                                              : B->getOpcodeStr(),
                    Of[1]);
  }
  const auto *Unary = cast<UnaryOperator>(E);
  if (OldValue.empty())
    return c::quote(Unary->isPostfix() ? "$1$0" : "$0$1",
                    UnaryOperator::getOpcodeStr(Unary->getOpcode()),
                    LValue ? Target : Of[0]);
  Code Assign = c::quote(Unary->isIncrementOp() ? "$0 = $1 + 1" : "$0 = $1 - 1",
                         Target, OldValue);
  if (!Unary->isPostfix() || !ValueIsUsed || !After.empty())
    return Assign;
  F.Steps.push_back(Assign);
  return OldValue;
}

/// Extends \p F so that it evaluates the operation and then runs the
/// instrumentation that must follow the operation. If that is impossible,
/// reports the instrumentation as unsupported and returns false.
bool CheckedOperation::addAfter(Form &F) {
  const bool IsKept = ValueIsUsed || llvm::any_of(After, [&](const Site *S) {
                        return needsResult(W.Unit, *S);
                      });
  if (IsKept && E->getType()->isVoidType())
    return refuse("the property needs the result, but its type is void");
  if (IsKept && !W.Temps.canDeclare(E->getType(), U))
    return refuse(U.hasBlock() ? "the type of the result cannot be spelled here"
                               : "no temporary can be declared here");
  HeldValue Result;
  if (IsKept) {
    Result = W.Temps.keep(E, E->getType(), U);
    Held[E] = Result.Value;
  }
  F.Steps.push_back(IsKept ? Result.store(F.Value) : F.Value);
  F.Steps.append(W.Write.calls(After, IsKept ? "T" : "C", Text));
  F.Value = ValueIsUsed ? Result.Value : Code();
  return true;
}

void CheckedOperation::weave(ExprInfo &I) {
  const TokenRange R = W.Unit.RangeOf.of(E);
  Arith A;
  const auto AsValue = [&](const Code &Call) {
    W.Unit.Edits.replace(R, Call);
    W.Outcomes.woven(*Before[0], "V");
    I.Woven = I.Replaced = true;
  };
  // Each nested call of a checking function adds a level of parentheses, and
  // compilers allow only about 250 levels, so use such calls only up to a
  // limited depth.
  if (W.Unit.isNative() && !U.MustHoist &&
      (I.Depth < MaxNestedParentheses || !U.hasBlock()) && plainFits(A))
    if (const Code Call = buildBuiltinCheck(W, E, *Before[0], A);
        !Call.empty()) {
      I.Depth += A.WritesLeft ? 2 : 1;
      return AsValue(Call);
    }
  if (asStatements(I) || asWrapper(I) || asPrefix(I))
    return;
  if (U.MustHoist)
    return (void)refuse(U.getHoistingFailure());
  const bool Rebuild = !Before.empty() && !AllRepeatable;
  if (Rebuild && W.Unit.isForReader() && I.Depth < MaxNestedParentheses &&
      plainFits(A) && isOrderIrrelevant(A)) {
    ++I.Depth;
    return AsValue(buildHelperCheck(W, *Before[0], A));
  }
  if (Rebuild && !U.hasBlock()) {
    if (plainFits(A) && !A.WritesLeft)
      return AsValue(buildHelperCheck(W, *Before[0], A));
    return (void)refuse(
        "an operand has side effects, and no temporary can be declared here");
  }
  Form F;
  if (Rebuild) {
    if (!holdOperands(F))
      return;
    F.Steps.append(W.Write.calls(Before, "T", Text));
    F.Value = rebuilt(F);
  } else {
    // Move the checks inside the operands in front of the whole operation, and
    // follow them with the operation's original, uninstrumented tokens.
    SmallVector<const Expr *, 4> Parts = Values;
    if (LValue)
      Parts.push_back(LValue);
    W.FormBuilder.passChecks(E, Parts);
    F.Steps = W.FormBuilder.ChecksIn.lookup(E);
    F.Value = F.Steps.empty() ? c::tokens(R) : W.Unit.Fresh.text(R);
    F.Steps.append(W.Write.calls(Before, "C", Text));
  }
  // Clang 14 gives an assignment to an atomic object the atomic type, and
  // accepts its value only as an arithmetic operand, so subtract 0 to obtain a
  // plain value.
  if (const auto *Atomic = E->getType()->getAs<AtomicType>();
      Atomic && ValueIsUsed)
    F.Value = c::quote("(($0)(($1) - 0))",
                       declare(Atomic->getValueType(), "", W.Context), F.Value);
  if (canPassThrough()) {
    F.Value = W.Write.passThrough(*After[0], E, F.Value);
    ++I.Depth;
  } else if ((!After.empty() && !addAfter(F)) ||
             (F.Steps.empty() && !Rebuild)) {
    return;
  }
  // Merging the first operand's comma expression into this one adds no level of
  // parentheses.
  I.Depth += !W.FormBuilder.InParens.count(E) && !TookForm;
  I.Woven = true;
  I.Replaced |= Rebuild || !After.empty();
  if (I.Replaced)
    W.FormBuilder.ChecksIn.erase(E);
  else
    W.FormBuilder.ChecksIn[E] = F.Steps;
  W.FormBuilder.place(E, F);
}

} // namespace

void weaveOperation(FunctionWeave &W, const Expr *E, Use U,
                    const SiteList &Before, const SiteList &After,
                    ExprInfo &I) {
  SiteList Both = Before;
  Both.append(After);
  if (W.Unit.RangeOf.of(E).empty() && !W.Program.InClause)
    W.Outcomes.refuse(Both, "the operation has no source tokens");
  else if (E->isLValue() || isa<ArraySubscriptExpr>(E))
    weaveAccess(W, E, U, Both, After.empty(), I);
  else
    CheckedOperation(W, E, U, Before, After).weave(I);
}

} // namespace transver
