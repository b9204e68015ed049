//===- BufferBoundsTransfer.cpp - Buffer bounds transfer functions --------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/BufferBoundsState.h"
#include "support/Compat.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver::bounds {

/// Returns true if \p E may refer to the storage of a local whose lifetime ends
/// before the function returns.
bool TrackedVars::mentionsInnerScope(const Stmt *E) const {
  const auto IsInner = [&](const VarDecl *V) {
    return V && V->hasLocalStorage() && !Outermost.count(V) &&
           !isa<ParmVarDecl>(V);
  };
  if (const auto *Array = dyn_cast<Expr>(E);
      Array && Array->getType()->isArrayType() && IsInner(variableOf(Array)))
    return true;
  if (const auto *U = dyn_cast<UnaryOperator>(E);
      U && U->getOpcode() == UO_AddrOf && IsInner(variableOf(U->getSubExpr())))
    return true;
  return isa<CompoundLiteralExpr>(E) ||
         llvm::any_of(E->children(), [&](const Stmt *Child) {
           return Child && mentionsInnerScope(Child);
         });
}

void Transfer::setNumber(unsigned Row, const Expr *Value) {
  for (unsigned Column = 0; Column < Vars.Pointers.size(); ++Column)
    To.cell(Row, Column) = Value ? N.relationOf(Value, Column) : 0;
  To.cell(Row, Vars.Pointers.size()) = Value ? N.signOf(Value) : 0;
}

/// Relates the integers in the expression \p Bytes to the pointer in \p Column,
/// which points to a new allocation of that many bytes. \p Size is the size of
/// an element.
void Transfer::allocate(unsigned Column, const Expr *Bytes, uint64_t Size) {
  const Expr *E = N.stripValueCasts(Bytes);
  const AbstractValue Count = N.range(Bytes);
  if (Count.Low >= Wide(Size))
    To.cell(Zero, Column) |= BelowSize;
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (Size > 1) {
    // `n * sizeof *p`, if the product does not overflow.
    if (!B || B->getOpcode() != BO_Mul)
      return;
    for (auto [Factor, Other] : {std::make_pair(B->getLHS(), B->getRHS()),
                                 std::make_pair(B->getRHS(), B->getLHS())}) {
      const AbstractValue Scale = N.range(Other), Number = N.range(Factor);
      if (Scale.Low == Scale.High && Scale.Low >= Wide(Size) &&
          Number.Low >= 0 && N.resultOf(B).isExact())
        allocate(Column, Factor, 1);
    }
    return;
  }
  const int Row = Vars.rowAt(E);
  if (Row >= 0 && N.range(E).Low >= 0)
    To.cell(Row, Column) |= AtMostSize;
  if (!B || B->getOpcode() != BO_Add)
    return;
  const AbstractValue Left = N.range(B->getLHS()), Right = N.range(B->getRHS());
  if (Left.Low < 0 || Right.Low < 0 || !N.resultOf(B).isExact())
    return;
  for (auto [Part, Other] : {std::make_pair(B->getLHS(), Right),
                             std::make_pair(B->getRHS(), Left)}) {
    const int Row = Vars.rowAt(N.stripValueCasts(Part));
    if (Row >= 0)
      To.cell(Row, Column) |= Other.Low > 0 ? BelowSize : AtMostSize;
  }
}

/// Returns true if \p Pointer is a character pointer or array. Null terminators
/// are tracked only for these, because a write of another type would not
/// invalidate the facts about a terminator.
static bool mayHoldString(const VarDecl &Pointer) {
  const QualType T = Pointer.getType();
  return !T->isPointerType() || T->getPointeeType()->isCharType();
}
void TrackedVars::setPointerInfo(unsigned Column, PointerInfo Facts,
                                 State &S) const {
  if (!mayHoldString(*Pointers[Column]))
    Facts.forgetTerminator();
  S.Infos[Column] = Facts;
}
/// Adds the fact that the pointer in \p Column points to a string of at most \p
/// Last characters. \p Last may be Extent::Unbounded.
void Transfer::addTerminator(unsigned Column, uint64_t Last) {
  // Nothing would invalidate the fact at the end of an inner scope.
  if (!mayHoldString(*Vars.Pointers[Column]) ||
      (Vars.HasInnerObjects && !N.S.cell(Zero, Column) &&
       N.S.Infos[Column].Base.K == BaseObject::Any))
    return;
  To.cell(Zero, Column) |= AtMostLength;
  To.Infos[Column].addTerminator(0, Last);
}

/// Starts the lifetime of the character array in \p Column.
void TrackedVars::declare(unsigned Column, State &S) const {
  S.clear(Column);
  S.cell(Zero, Column) = BelowSize;
  S.Infos[Column].Capacity = sizeInBytes(Pointers[Column]->getType(), Context);
  S.Infos[Column].Base = baseOf(*Pointers[Column]);
}

void Transfer::setPointer(unsigned Column, const Expr *Value) {
  To.clear(Column);
  if (!Value)
    return;
  if (N.range(Value).isNull()) {
    std::fill_n(To.Relations.begin() + Column * Vars.Rows, Vars.Rows, All);
    To.Infos[Column] = PointerInfo::null();
    return;
  }
  const uint64_t Size =
      pointeeSizeOf(Vars.Pointers[Column]->getType(), Context);
  const Expr *From = Value->IgnoreParens();
  while (const auto *Cast = dyn_cast<CastExpr>(From)) {
    if (Cast->getCastKind() != CK_BitCast && Cast->getCastKind() != CK_NoOp)
      break;
    From = Cast->getSubExpr()->IgnoreParens();
  }
  if (const auto *Call = dyn_cast<CallExpr>(From)) {
    const FunctionDecl *F = libraryCallee(*Call);
    const bool IsNew = F && (externalOf(*F) == External::Allocates ||
                             externalOf(*F) == External::Resizes);
    if (F && (IsNew || has(*F, Trait::SizedBy1))) {
      // Leaving the scope of a variable-length array may also free memory from
      // alloca().
      if (!IsNew && Vars.HasVariableLength)
        return;
      Vars.setPointerInfo(Column, N.pointerInfo(Call), To);
      for (auto [By, Argument] :
           {std::make_pair(Trait::SizedBy1, 0u), {Trait::SizedBy2, 1u}})
        if (has(*F, By) && Argument < Call->getNumArgs())
          allocate(Column, Call->getArg(Argument), Size);
      if (has(*F, Trait::SizedByBoth) && Call->getNumArgs() > 1)
        for (unsigned Argument : {0, 1}) {
          // If the product of calloc()'s arguments overflows, the result is
          // null, so the relation holds vacuously.
          const AbstractValue Each = N.range(Call->getArg(1 - Argument));
          if (Each.Low > 0)
            allocate(Column, Call->getArg(Argument),
                     Each.Low >= Wide(Size) ? 1 : Size);
        }
      if (To.Infos[Column].isString() || has(*F, Trait::DuplicatesString))
        addTerminator(Column, Extent::Unbounded);
      if (!IsNew) // alloca() memory lives until the function returns.
        To.cell(Flags, Column) = NeverFreed;
      return;
    }
  }
  From = asPointer(Value, Context);
  if (Vars.mentionsInnerScope(From))
    return;
  Vars.setPointerInfo(Column, N.pointerInfo(Value), To);
  To.cell(Flags, Column) = N.flagsOf(From);
  if (pointeeSizeOf(From->getType(), Context) != Size)
    return;
  To.cell(Zero, Column) = N.relationAt(From, nullptr);
  if (const int Same = Vars.columnOf(From); Same >= 0)
    for (unsigned Row = FirstNumber; Row < Vars.Rows; ++Row)
      To.cell(Row, Column) = N.S.cell(Row, Same);
}

/// Assumes `Less <= More`, or `Less < More` if \p Strictly is true.
void Transfer::assumeLess(const Expr *Less, const Expr *More, bool Strictly) {
  Wide Added = 0; ///< The operand Less has the form `variable + Added`.
  int Row = -1;
  for (;;) {
    Less = Less->IgnoreParens();
    if (const auto *Cast = dyn_cast<CastExpr>(Less)) {
      const Expr *Sub = Cast->getSubExpr();
      if (Cast->getCastKind() == CK_LValueToRValue) {
        Row = Vars.rowAt(Sub);
        break;
      }
      // Converting a negative value to unsigned only increases it, which is
      // sound here.
      if ((Cast->getCastKind() != CK_IntegralCast &&
           Cast->getCastKind() != CK_NoOp) ||
          N.resultOf(Cast).MayOverflow)
        return;
      Less = Sub;
    } else if (const auto *U = dyn_cast<UnaryOperator>(Less)) {
      if (!U->isIncrementDecrementOp() ||
          (U->getOpcode() == UO_PostDec && N.mayWrap(U)))
        return;
      Row = Vars.rowAt(U->getSubExpr());
      if (U->isPostfix())
        Added += U->isIncrementOp() ? -1 : 1;
      break;
    } else if (const auto *B = dyn_cast<BinaryOperator>(Less)) {
      if (B->getOpcode() == BO_Assign) {
        Row = Vars.rowAt(B->getLHS());
        break;
      }
      if (!N.resultOf(B).isExact())
        return;
      const AbstractValue By = N.range(B->getRHS());
      // Since `i <= i * i` without overflow, a bound on the square also bounds
      // i.
      if (const VarDecl *V =
              Vars.variableAt(B->getLHS()->IgnoreParenImpCasts());
          B->getOpcode() == BO_Mul && V &&
          V == Vars.variableAt(B->getRHS()->IgnoreParenImpCasts())) {
        Less = B->getLHS();
        continue;
      }
      if (B->getOpcode() != BO_Add || By.Low != By.High || By.Low < 0)
        return;
      Added += By.Low;
      Less = B->getLHS();
    } else {
      return;
    }
  }
  if (Row < 0)
    return;
  for (unsigned Column = 0; Column < Vars.Pointers.size(); ++Column) {
    const Bounds OfMore = N.relationOf(More, Column);
    To.cell(Row, Column) |=
        addOffset(Strictly ? minusOne(OfMore) | OfMore : OfMore, -Added);
  }
}

static bool mentions(const Stmt &S, const VarDecl *V) {
  const auto *Name = dyn_cast<DeclRefExpr>(&S);
  return (Name && V && namedVariable(Name) == V) ||
         llvm::any_of(S.children(), [&](const Stmt *Child) {
           return Child && mentions(*Child, V);
         });
}

/// Assumes that \p Character, a value loaded from memory, is not zero.
void Transfer::assumeNotTerminator(const Expr *Character) {
  const Expr *E = Character->IgnoreParens();
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Cast->getCastKind() == CK_IntegralCast ||
        Cast->getCastKind() == CK_NoOp ||
        Cast->getCastKind() == CK_IntegralToBoolean)
      return assumeNotTerminator(Cast->getSubExpr());
    if (Cast->getCastKind() != CK_LValueToRValue)
      return;
    E = Cast->getSubExpr()->IgnoreParens();
  } else if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    // After `i = s[i]`, the subscript denotes a different element.
    if (B->getOpcode() == BO_Comma ||
        (B->getOpcode() == BO_Assign &&
         !mentions(*B->getRHS(), namedVariable(B->getLHS()))))
      return assumeNotTerminator(B->getRHS());
    // glibc's <ctype.h> macros expand to `(*__ctype_b_loc())[c] & mask`. The
    // null character belongs only to the class of control characters, whose
    // mask is 2.
    if (B->getOpcode() != BO_And)
      return;
    const AbstractValue Mask = N.range(B->getRHS());
    const auto *Element =
        dyn_cast<ArraySubscriptExpr>(B->getLHS()->IgnoreParenImpCasts());
    const auto *Table =
        Element
            ? dyn_cast<UnaryOperator>(Element->getBase()->IgnoreParenImpCasts())
            : nullptr;
    if (Table && Table->getOpcode() == UO_Deref && Mask.Low == Mask.High &&
        !(Mask.Low & 2) &&
        Vars.isCall(Table->getSubExpr()->IgnoreParenImpCasts(),
                    Trait::CharacterTable))
      assumeNotTerminator(Element->getIdx());
    return;
  }
  if (!E->getType()->isCharType() || Values.isClobbered(E))
    return;
  const Expr *Pointer = nullptr, *Index = nullptr;
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E)) {
    Pointer = Element->getBase();
    Index = Element->getIdx()->IgnoreParenImpCasts();
  } else if (const auto *U = dyn_cast<UnaryOperator>(E);
             U && U->getOpcode() == UO_Deref) {
    Pointer = U->getSubExpr();
  }
  if (!Pointer)
    return;
  Pointer = asPointer(Pointer, Context);
  // A non-zero character lies before the terminator. If the index or pointer
  // was incremented after the load, it may now be at the terminator.
  const auto Learn = [](Bounds &Known, bool WasIncremented) {
    if (WasIncremented ? implies(Known, AtMostLengthPlusOne)
                       : implies(Known, AtMostLength))
      Known |= WasIncremented ? AtMostLength : BelowLength;
  };
  if (const int Column = Vars.columnOf(Pointer); Column >= 0) {
    const auto *U = Index ? dyn_cast<UnaryOperator>(Index) : nullptr;
    if (U && !U->isIncrementOp())
      return;
    const AbstractValue By = Index ? N.range(Index) : AbstractValue{0, 0};
    const int Row = Vars.rowAt(U ? U->getSubExpr() : Index ? Index : E);
    if (By.isNull())
      Learn(To.cell(Zero, Column), false);
    if (Row >= 0)
      Learn(To.cell(Row, Column), U && U->isPostfix());
    return;
  }
  const auto *U = dyn_cast<UnaryOperator>(Pointer);
  if (!U || !U->isIncrementOp() || Index)
    return;
  const auto Found = Vars.ColumnOf.find(Vars.variableAt(U->getSubExpr()));
  if (Found != Vars.ColumnOf.end())
    Learn(To.cell(Zero, Found->second), U->isPostfix());
}

/// Assumes that \p Pointer is not null. If it is the result of fgets() or a
/// similar function, the buffer then holds a string.
void Transfer::assumeNonNull(const Expr *Pointer) {
  const Expr *E = Pointer->IgnoreParenCasts();
  if (const auto *B = dyn_cast<BinaryOperator>(E);
      B && B->getOpcode() == BO_Assign)
    E = B->getRHS()->IgnoreParenCasts();
  if (!Vars.isCall(E, Trait::ReadsLine) || !cast<CallExpr>(E)->getNumArgs())
    return;
  const auto *Call = cast<CallExpr>(E);
  const int Column = Vars.columnOf(asPointer(Call->getArg(0), Context));
  if (Column < 0)
    return;
  const AbstractValue Size =
      Call->getNumArgs() > 1 ? N.range(Call->getArg(1)) : AnyValue;
  addTerminator(Column, Size.Low > 0 && Size.High < AnyValue.High
                            ? uint64_t(Size.High) - 1
                            : Extent::Unbounded);
  To.cell(Flags, Column) |= IsInitialized;
}

void Transfer::assume(const Expr *E, bool Truth) {
  E = E->IgnoreParens();
  if (const auto *Cast = dyn_cast<CastExpr>(E);
      Cast && (Cast->getCastKind() == CK_IntegralToBoolean ||
               Cast->getCastKind() == CK_PointerToBoolean))
    return assume(Cast->getSubExpr(), Truth);
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B || !B->isComparisonOp()) {
    if (!Truth)
      return;
    return E->getType()->isPointerType() ? assumeNonNull(E)
                                         : assumeNotTerminator(E);
  }
  const Expr *L = B->getLHS(), *R = B->getRHS();
  const BinaryOperatorKind K =
      Truth ? B->getOpcode()
            : BinaryOperator::negateComparisonOp(B->getOpcode());
  const AbstractValue Left = N.range(L), Right = N.range(R);
  if (L->getType()->isPointerType() || R->getType()->isPointerType()) {
    if (K == BO_NE && (Left.isNull() || Right.isNull()))
      assumeNonNull(Left.isNull() ? R : L);
    return;
  }
  if (!L->getType()->isIntegralOrEnumerationType() ||
      !R->getType()->isIntegralOrEnumerationType())
    return;
  if (K == BO_LT || K == BO_LE || K == BO_EQ)
    assumeLess(L, R, K == BO_LT);
  if (K == BO_GT || K == BO_GE || K == BO_EQ)
    assumeLess(R, L, K == BO_GT);
  const auto MayBeZero = [](BinaryOperatorKind K, const AbstractValue &Other) {
    switch (K) {
    case BO_EQ:
      return Other.Low <= 0 && Other.High >= 0;
    case BO_NE:
      return !Other.isNull();
    case BO_LT:
      return Other.High > 0;
    case BO_LE:
      return Other.High >= 0;
    case BO_GT:
      return Other.Low < 0;
    default:
      return Other.Low <= 0;
    }
  };
  if (!MayBeZero(K, Right))
    assumeNotTerminator(L);
  if (!MayBeZero(BinaryOperator::reverseComparisonOp(K), Left))
    assumeNotTerminator(R);
}

/// Applies a write to the object \p Where: forgets the known null terminators
/// of all pointers that may point into it. \p KeepsTerminator is true if the
/// write is known to be before a terminator, so that strings stay terminated.
void Transfer::overwrite(const BaseObject &Where, bool KeepsTerminator) {
  const bool IsPrivate =
      Where.K == BaseObject::Local && Vars.Private.count(Where.Id);
  for (unsigned Column = 0; Column < Vars.Pointers.size(); ++Column) {
    const VarDecl *V = Vars.Pointers[Column];
    if (IsPrivate || Vars.Private.count(V)
            ? V != Where.Id
            : To.Infos[Column].Base.isDisjointFrom(Where) ||
                  implies(To.cell(Flags, Column), IsStableString))
      continue;
    To.Infos[Column].forgetTerminator();
    for (unsigned Row = Zero; Row < Vars.Rows && !KeepsTerminator; ++Row)
      To.cell(Row, Column) &= BelowSize;
    if (!KeepsTerminator)
      To.cell(Flags, Column) &= ~IsInitialized;
  }
}

/// Invalidates the facts about all pointers whose pointee may be freed.
void Transfer::release() {
  for (unsigned Column = 0; Column < Vars.Pointers.size(); ++Column)
    if (Vars.Pointers[Column]->getType()->isPointerType() &&
        !implies(To.cell(Flags, Column), NeverFreed))
      To.clear(Column);
}

/// Applies a store of \p Value to \p LValue, which is not a tracked variable.
/// \p Value is null if the stored value is unknown.
void Transfer::store(const Expr *LValue, const Expr *Value) {
  LValue = LValue->IgnoreParens();
  const QualType T = LValue->getType();
  if (!T->isCharType()) {
    if (const VarDecl *V = variableOf(LValue);
        !V || !Vars.Rules.Unaddressed.count(V->getCanonicalDecl()))
      overwrite(N.baseAt(LValue));
    return;
  }
  const Expr *Pointer = nullptr, *Index = nullptr;
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue)) {
    Pointer = Element->getBase();
    Index = Element->getIdx();
  } else if (const auto *U = dyn_cast<UnaryOperator>(LValue)) {
    Pointer = U->getSubExpr();
  }
  const Bounds Where = Pointer ? N.relationAt(Pointer, Index) : 0;
  const bool IsTerminator = Value && N.range(Value).isNull();
  if (!IsTerminator)
    overwrite(N.baseAt(LValue), implies(Where, BelowLength));
  const int Column = Pointer ? Vars.columnOf(asPointer(Pointer, Context)) : -1;
  if (!IsTerminator || Column < 0 || !implies(Where, BelowSize) ||
      (Index && !N.isNonNegative(Index)))
    return;
  // Uninitialized elements may precede the new terminator.
  if (!implies(Where, AtMostLength))
    To.cell(Flags, Column) &= ~IsInitialized;
  To.cell(Zero, Column) |= AtMostLength;
  const AbstractValue By = Index ? N.range(Index) : AbstractValue{0, 0};
  if (By.Low >= 0 && By.High < AnyValue.High)
    To.Infos[Column].addTerminator(By.Low, By.High);
  if (const int Row = Index ? Vars.rowAt(Index->IgnoreParenImpCasts()) : -1;
      Row >= 0)
    To.cell(Row, Column) |= AtMostLength;
}

void Transfer::declare(const VarDecl &Declared) {
  const VarDecl *V = Declared.getCanonicalDecl();
  // The declaration may be executed again, in a loop.
  if (!V->getType()->isScalarType() || Values.slotOf(V) < 0)
    overwrite(Vars.baseOf(*V));
  const Expr *Init = Declared.getInit();
  if (const int Row = Vars.rowOf(V); Row >= 0)
    return setNumber(Row, Init);
  const auto Found = Vars.ColumnOf.find(V);
  if (Found == Vars.ColumnOf.end())
    return;
  if (V->getType()->isPointerType())
    return setPointer(Found->second, Init);
  Vars.declare(Found->second, To);
  const auto *Array =
      cast<ConstantArrayType>(V->getType()->getAsArrayTypeUnsafe());
  const uint64_t Size = Array->getSize().getLimitedValue();
  const auto *List = dyn_cast_or_null<InitListExpr>(Init);
  const auto *String = dyn_cast_or_null<StringLiteral>(
      List && List->getNumInits() == 1 ? List->getInit(0)->IgnoreParens()
                                       : Init);
  const uint64_t End = String
                           ? std::min<uint64_t>(String->getString().find('\0'),
                                                String->getByteLength())
                       : List ? List->getNumInits()
                              : Size;
  if (End < Size) {
    To.cell(Zero, Found->second) = AtMostLength;
    To.cell(Flags, Found->second) |= IsInitialized;
    To.Infos[Found->second].addTerminator(End, End);
  }
}

void Transfer::apply(const Edge &E) {
  const Operation &Op = E.Op;
  switch (Op.K) {
  case Operation::Kind::Declare:
    return declare(*Op.Var);
  case Operation::Kind::Assume:
    if (const auto *Condition = dyn_cast<Expr>(Op.Node))
      return assume(Condition, Op.Truth);
    if (const auto *Chosen = dyn_cast_or_null<CaseStmt>(Op.Case);
        Chosen && !Chosen->getRHS() && !N.range(Chosen->getLHS()).isNull() &&
        N.range(Chosen->getLHS()).Low == N.range(Chosen->getLHS()).High)
      assumeNotTerminator(cast<SwitchStmt>(Op.Node)->getCond());
    return;
  case Operation::Kind::Call:
    return call(*cast<CallExpr>(Op.Node));
  case Operation::Kind::Evaluate:
    break;
  default:
    return;
  }
  const auto *B = dyn_cast<BinaryOperator>(Op.Node);
  const auto *U = dyn_cast<UnaryOperator>(Op.Node);
  if (!(B && B->isAssignmentOp()) && !(U && U->isIncrementDecrementOp()))
    return;
  const Expr *LValue = B ? B->getLHS() : U->getSubExpr();
  const VarDecl *V = namedVariable(LValue);
  const bool IsSimple = B && B->getOpcode() == BO_Assign;
  if (const int Row = Vars.rowOf(V); Row >= 0) {
    if (IsSimple)
      return setNumber(Row, B->getRHS());
    const AbstractValue By = B ? N.range(B->getRHS()) : AbstractValue{1, 1};
    const BinaryOperatorKind K =
        B ? BinaryOperator::getOpForCompoundAssignment(B->getOpcode())
        : U->isIncrementOp() ? BO_Add
                             : BO_Sub;
    const AbstractValue Before = Values.evaluateLoad(LValue, N.V);
    const auto *Compound = dyn_cast_or_null<CompoundAssignOperator>(B);
    const QualType T = V->getType(),
                   Computed =
                       Compound ? Compound->getComputationResultType() : T;
    // The conversion from a wider type wraps around, even to a signed type.
    const MachineInt Stored(T, Context);
    const bool Wraps = !Stored.isOverflowUndefined() ||
                       !MachineInt(Computed, Context).isOverflowUndefined() ||
                       Context.getIntWidth(Computed) != Context.getIntWidth(T),
               MayWrapUpward =
                   Wraps && Stored.apply(K, Before, By).MayUnderflow;
    for (unsigned Column = 0; Column < Vars.Pointers.size(); ++Column) {
      Bounds &Facts = To.cell(Row, Column);
      if (K == BO_Add && By.Low == By.High && By.Low >= 0)
        Facts = addOffset(Facts, By.Low);
      else if (K == BO_Sub && By.Low >= 0 && !MayWrapUpward)
        Facts |= By.Low > 0 ? minusOne(Facts) : 0;
      else if (!((K == BO_Div || K == BO_Shr) && Before.Low >= 0 &&
                 By.Low >= (K == BO_Div ? 1 : 0)))
        Facts = 0;
    }
    // An increasing signed integer cannot become negative without undefined
    // behavior.
    Bounds &Sign = To.cell(Row, Vars.Pointers.size());
    if (K != BO_Add || By.Low < 0 || Wraps)
      Sign = K == BO_Sub && By.leq({0, 1}) && implies(Sign, IsPositive)
                 ? IsNonNegative
                 : 0;
    else if (By.Low > 0 && implies(Sign, IsNonNegative))
      Sign = IsPositive;
    return;
  }
  const auto Found = V ? Vars.ColumnOf.find(V) : Vars.ColumnOf.end();
  if (Found == Vars.ColumnOf.end() || !V->getType()->isPointerType())
    return store(LValue, IsSimple ? B->getRHS() : nullptr);
  if (IsSimple)
    return setPointer(Found->second, B->getRHS());
  const unsigned Column = Found->second;
  const AbstractValue By = B ? N.range(B->getRHS()) : AbstractValue{1, 1};
  const bool Advances = B ? B->getOpcode() == BO_AddAssign : U->isIncrementOp();
  const Bounds Facts = N.S.cell(Flags, Column);
  if (!Advances || By.Low < 0 || Values.evaluateLoad(LValue, N.V).Low <= 0)
    return To.clear(Column);
  To.Infos[Column] =
      advanced(N.S.Infos[Column], By, pointeeSizeOf(V->getType(), Context));
  if (By.Low == By.High) {
    for (unsigned Row = Zero; Row < Vars.Rows; ++Row)
      To.cell(Row, Column) = addOffset(To.cell(Row, Column), By.Low);
    return;
  }
  const Bounds Where = N.relationOf(B->getRHS(), Column);
  const PointerInfo Rest = To.Infos[Column];
  To.clear(Column);
  To.Infos[Column] = Rest;
  To.cell(Flags, Column) = Facts;
  To.cell(Zero, Column) = Where;
}

} // namespace transver::bounds
