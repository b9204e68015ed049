//===- IntervalTransfer.cpp - Interval evaluation of expressions ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "support/Compat.h"
#include "support/ast/Attributes.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"
#include "clang/AST/ExprCXX.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

const VarDecl *addressedVariable(const Expr *E) {
  const Expr *Object = operandOf(E->IgnoreParenCasts(), UO_AddrOf);
  return Object ? namedVariable(Object) : nullptr;
}

bool isGetlineCall(const Expr *E) {
  return isCallOf(E, Trait::AllocatesAt1) &&
         isCallOf(E, Trait::ConsumesInputUnlessEOF);
}

const VarDecl *getlineBuffer(const Expr *E) {
  if (!E->getType()->isSignedIntegerType())
    return nullptr;
  for (E = E->IgnoreParenImpCasts(); isa<BinaryOperator>(E);
       E = cast<BinaryOperator>(E)->getRHS()->IgnoreParenImpCasts())
    if (cast<BinaryOperator>(E)->getOpcode() != BO_Assign ||
        !E->getType()->isSignedIntegerType())
      return nullptr;
  return isGetlineCall(E) ? addressedVariable(cast<CallExpr>(E)->getArg(0))
                          : nullptr;
}

static bool isLibraryVariable(const VarDecl &V, StringRef Name) {
  return V.hasExternalFormalLinkage() && V.getIdentifier() &&
         V.getName() == Name;
}
bool isOptarg(const VarDecl &V) { return isLibraryVariable(V, "optarg"); }
bool isOptind(const VarDecl &V) { return isLibraryVariable(V, "optind"); }

/// Returns true if the option string of the getopt() call \p Call requires an
/// argument for \p Letter.
static bool takesArgument(const Expr *Call, Wide Letter) {
  const auto *Letters =
      dyn_cast<StringLiteral>(cast<CallExpr>(Call->IgnoreParenImpCasts())
                                  ->getArg(2)
                                  ->IgnoreParenCasts());
  if (!Letters || Letters->getCharByteWidth() != 1 || Letter <= ' ' ||
      Letter > '~' || Letter == ':' || Letter == '?')
    return false;
  const StringRef Rest = Letters->getString().split(char(Letter)).second;
  return compat::startsWith(Rest, ":") && !compat::startsWith(Rest, "::");
}

bool onlyBorrows(const CallExpr &Call) {
  // A returned pointer may alias an argument, and a callback may retain one. A
  // printed address can be read back.
  return (isCallOf(&Call, Trait::NoCapture) || isGetlineCall(&Call)) &&
         !Call.getType()->isPointerType() &&
         !isCallOf(&Call, Trait::StoresEndPointer) &&
         !isCallOf(&Call, Trait::TakesPrintfFormat) &&
         llvm::none_of(Call.arguments(), [](const Expr *Argument) {
           return Argument->getType()->isFunctionPointerType();
         });
}

const VarDecl *endPointerVariable(const CallExpr &Call) {
  if (!isCallOf(&Call, Trait::StoresEndPointer) || Call.getNumArgs() < 2)
    return nullptr;
  const VarDecl *V = addressedVariable(Call.getArg(1));
  return V && V->getType()->isPointerType() ? V : nullptr;
}

bool IntervalTransfer::track(const VarDecl &V) {
  if (!Slots.try_emplace(&V, Types.size()).second)
    return false;
  Types.push_back(V.getType());
  if (V.hasGlobalStorage())
    TrackedGlobals.push_back(&V);
  return true;
}

void IntervalTransfer::track(AccessPath Path) {
  for (const Expr *E : Path.Occurrences)
    PathOf[E] = Paths.size();
  Types.push_back(Context.VoidPtrTy);
  Paths.push_back(std::move(Path));
}

bool IntervalTransfer::mayChange(const CallExpr &Call, const VarDecl &V) const {
  const FunctionDecl *F = Call.getDirectCallee();
  return !F || Globals.Mutable.find(&V)->second.HasCallbackWriter ||
         isAlias(*F) ||
         Globals.Mutable.find(&V)->second.Writers.count(
             F->getCanonicalDecl()) ||
         llvm::any_of(Call.arguments(), [](const Expr *Argument) {
           return Argument->getType()->isFunctionPointerType();
         });
}

int IntervalTransfer::slotOf(const Expr *E) const {
  return slotOf(namedVariable(E));
}

const Expr *CommandLine::indexOf(const Expr *E) const {
  const auto *Element = dyn_cast<ArraySubscriptExpr>(E->IgnoreParens());
  return Argv && Element &&
                 namedVariable(Element->getBase()->IgnoreParenImpCasts()) ==
                     Argv
             ? Element->getIdx()
             : nullptr;
}

const VarDecl *GlobalValues::optionLetterFor(const Expr *E) const {
  const VarDecl *V = GetoptAssignment ? namedVariable(E) : nullptr;
  return V && isOptarg(*V) ? namedVariable(GetoptAssignment->getLHS())
                           : nullptr;
}

bool GlobalValues::isBoundedOptind(const Expr *E) const {
  const VarDecl *V = OnlyGetoptWritesOptind ? namedVariable(E) : nullptr;
  return V && isOptind(*V);
}

/// Joins into \p All the values of all integers in the initializer \p Init, or
/// of all pointers in it if \p WantPointers is true. Returns false if some of
/// these values are unknown.
static bool joinInitializer(const IntervalTransfer &Values, const Expr *Init,
                            bool WantPointers,
                            std::optional<AbstractValue> &All) {
  const auto Add = [&](AbstractValue R) {
    All = All ? All->join(R) : R;
    return true;
  };
  const QualType T = Init->getType();
  if (const auto *String = dyn_cast<StringLiteral>(Init)) {
    if (WantPointers)
      return true;
    for (unsigned I = 0; I < String->getLength(); ++I) {
      const Wide Value = String->getCharByteWidth() == 1
                             ? (signed char)String->getCodeUnit(I)
                             : Wide(String->getCodeUnit(I));
      if (Value < 0)
        return false;
      Add({Value, Value});
    }
    return Add({0, 0});
  }
  if (const auto *List = dyn_cast<InitListExpr>(Init)) {
    if (const InitListExpr *Semantic = List->getSemanticForm())
      List = Semantic;
    if (T->isUnionType())
      return false;
    if (List->hasArrayFiller() || !List->getNumInits())
      Add({0, 0});
    return llvm::all_of(List->inits(), [&](const Expr *Each) {
      return Each ? joinInitializer(Values, Each, WantPointers, All)
                  : Add({0, 0});
    });
  }
  if (isa<ImplicitValueInitExpr>(Init))
    return Add({0, 0});
  if (T->isRecordType() || T->isArrayType())
    return false;
  if (WantPointers ? T->isPointerType() : T->isIntegralOrEnumerationType())
    Add(Values.valueOf(Init, {}));
  return true;
}

AbstractValue IntervalTransfer::evaluateLoad(const Expr *E,
                                             const ValueState &S) const {
  AbstractValue Value = storedValue(E, S);
  const int Slot = S.empty() ? -1 : pathSlotOf(E);
  if ((Slot >= 0 && S[Slot].Low > 0) ||
      Globals.NonNullTables.count(elementOf(E)))
    Value.restrictTo(1, AnyValue.High);
  return Value;
}

AbstractValue IntervalTransfer::storedValue(const Expr *E,
                                            const ValueState &S) const {
  const int Slot = valueSlotOf(E);
  if (Slot >= 0) // Static initializers are evaluated in an empty state.
    return S.empty() ? rangeOf(E->getType()) : S[Slot];
  if (const Expr *Index = Arguments.indexOf(E)) {
    const AbstractValue At = valueOf(Index, S);
    const AbstractValue &Count = S[Slots.lookup(Arguments.Argc)];
    AbstractValue Argument = {
        At.Low >= 0 && (At.High < Count.Low || At.IsBelowArgc), AnyValue.High};
    Argument.IsString = Argument.Low && Arguments.StringsIntact;
    return Argument;
  }
  if (const int Found = slotOf(Globals.optionLetterFor(E));
      Found >= 0 && !S.empty()) {
    const AbstractValue &Letter = S[Found];
    if (Letter.Low == Letter.High &&
        takesArgument(Globals.GetoptAssignment->getRHS(), Letter.Low)) {
      AbstractValue Argument = {1, AnyValue.High};
      Argument.IsString = Arguments.StringsIntact;
      return Argument;
    }
  }
  if (Globals.isBoundedOptind(E))
    return {0, rangeOf(E->getType()).High};
  const auto Value = Globals.find(namedVariable(E));
  if (Value != Globals.end())
    return Value->second;
  const AbstractValue All = rangeOf(E->getType());
  const VarDecl *Table = Globals.tableOf(E);
  if (!Table)
    return All;
  const bool WantPointers = E->getType()->isPointerType();
  const std::pair<const VarDecl *, unsigned> Key = {Table, WantPointers};
  if (Tables.try_emplace(Key, AnyValue).second) {
    std::optional<AbstractValue> Contents = AbstractValue{0, 0};
    if (const Expr *Init = Table->getInit()) {
      Contents.reset();
      if (!joinInitializer(*this, Init, WantPointers, Contents))
        Contents.reset();
    }
    // Look the key up again: the recursion may have grown the map.
    if (Contents)
      Tables[Key] = *Contents;
  }
  const AbstractValue Known = Tables.lookup(Key);
  return Known.leq(All) ? Known : All;
}

const VarDecl *elementOf(const Expr *E) {
  const Selection Part = selectionOf(E);
  if (!Part.Whole || E->refersToBitField() ||
      !(Part.Field || Part.wholeType()->isArrayType()))
    return nullptr;
  return namedVariable(rootOf(E).Object);
}

const VarDecl *GlobalValues::tableOf(const Expr *E) const {
  if (!E->getType()->isIntegralOrEnumerationType() &&
      !E->getType()->isPointerType())
    return nullptr;
  const VarDecl *V = elementOf(E);
  const bool IsOnlyRead = V && OnlyRead.count(V);
  V = V ? V->getInitializingDeclaration() : nullptr;
  const QualType Element =
      V ? V->getASTContext().getBaseElementType(V->getType()) : QualType();
  return V && V->hasGlobalStorage() && !V->isWeak() &&
                 (IsOnlyRead || Element.isConstQualified()) &&
                 (V->getInit() || !V->isExternallyVisible()) &&
                 !Element.isVolatileQualified()
             ? V
             : nullptr;
}

AbstractValue valuesOfType(QualType T, const ASTContext &Context) {
  const auto [Low, High] = MachineInt(T, Context).range();
  return {T->isAnyPointerType() ? 0 : Low, High};
}

AbstractValue fitToType(AbstractValue R, QualType T,
                        const ASTContext &Context) {
  assert(interval::isValid(R) && "empty interval");
  const AbstractValue All = valuesOfType(T, Context);
  return R.leq(All) ? R : All;
}

/// Returns true if \p T has values outside AnyValue.
static bool isTooWide(QualType T, const ASTContext &Context) {
  return T->isIntegralOrEnumerationType() && Context.getIntWidth(T) > 64;
}

bool IntervalTransfer::canTrack(const VarDecl &V) const {
  const QualType T = V.getType();
  return (V.hasLocalStorage() || Globals.Mutable.count(&V)) &&
         !T.isVolatileQualified() && !T->isAtomicType() &&
         (T->isPointerType() ||
          (T->isIntegralOrEnumerationType() && Context.getIntWidth(T) <= 64));
}

AbstractValue evaluateBinary(BinaryOperatorKind K, AbstractValue L,
                             AbstractValue R, QualType T,
                             const ASTContext &Context) {
  const auto [Low, High] = MachineInt(T, Context).apply(K, L, R).Values;
  return {Low, High};
}

void printWide(raw_ostream &OS, Wide Value) {
  asAPInt(Value).print(OS, /*isSigned=*/true);
}

uint64_t sizeInBytes(QualType T, const ASTContext &Context) {
  return T->isIncompleteType() || T->isFunctionType() ||
                 T->isVariablyModifiedType()
             ? 0
             : Context.getTypeSizeInChars(T).getQuantity();
}

AbstractValue IntervalTransfer::addOffset(AbstractValue P, AbstractValue By,
                                          QualType T) const {
  const Wide Offset = By.High * sizeInBytes(T, Context);
  const bool StaysIn =
      By.Low >= 0 && sizeInBytes(T, Context) && Offset < (Wide)P.Capacity;
  // A pointer that may be null has no known capacity.
  return {P.Low > 0, AnyValue.High,
          StaysIn && P.Low > 0 ? P.Capacity - uint64_t(Offset) : 0,
          P.Low > 0 && P.IsString && InModel};
}

/// Returns the address of \p LValue. It is not null if the object is a variable
/// or a literal, or is reached through a non-null pointer.
AbstractValue IntervalTransfer::addressOf(const Expr *LValue,
                                          const ValueState &S) const {
  LValue = LValue->IgnoreParens();
  const AbstractValue Unknown = {0, AnyValue.High};
  const auto NonNull = [&](bool Lives) {
    return AbstractValue{1, AnyValue.High,
                         Lives ? sizeInBytes(LValue->getType(), Context) : 0};
  };
  if (const auto *Name = dyn_cast<DeclRefExpr>(LValue)) {
    const auto *V = dyn_cast<VarDecl>(Name->getDecl());
    return Name->getDecl()->isWeak()
               ? Unknown
               : NonNull(V && (CallerLives || V->hasGlobalStorage()) &&
                         V->getTLSKind() == VarDecl::TLS_None);
  }
  if (isa<StringLiteral, PredefinedExpr>(LValue)) {
    AbstractValue String = NonNull(true);
    String.IsString = Context.getTypeSizeInChars(Context.getBaseElementType(
                          LValue->getType())) == CharUnits::One();
    return String;
  }
  if (isa<CompoundLiteralExpr>(LValue))
    return NonNull(CallerLives);
  if (const Selection Part = selectionOf(LValue); Part.Field) {
    AbstractValue Base =
        Part.Whole ? addressOf(Part.Whole, S) : valueOf(Part.Pointer, S);
    const uint64_t Offset =
        Part.Field->isBitField()
            ? Base.Capacity
            : Context.getFieldOffset(Part.Field) / Context.getCharWidth();
    if (Offset && Base.Low <= 0)
      return Unknown;
    Base.Capacity -= std::min(Base.Capacity, Offset);
    return Base;
  }
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue))
    return addOffset(valueOf(Element->getBase(), S),
                     valueOf(Element->getIdx(), S), Element->getType());
  if (const Expr *Pointer = operandOf(LValue, UO_Deref))
    return valueOf(Pointer, S);
  return Unknown;
}

AbstractValue IntervalTransfer::valueOf(const Expr *E,
                                        const ValueState &S) const {
  const QualType T = E->getType();
  const AbstractValue All = rangeOf(T);
  if (isTooWide(T, Context))
    return All;
  if (const auto *P = dyn_cast<ParenExpr>(E))
    return valueOf(P->getSubExpr(), S);
  if (const auto *Full = dyn_cast<FullExpr>(E))
    return valueOf(Full->getSubExpr(), S);
  if (const auto *I = dyn_cast<IntegerLiteral>(E)) {
    if (I->getValue().getActiveBits() > 64)
      return All;
    const Wide Value = I->getValue().getZExtValue();
    return fitToType({Value, Value}, T, Context);
  }
  if (const auto *Truth = dyn_cast<CXXBoolLiteralExpr>(E))
    return {Truth->getValue(), Truth->getValue()};
  if (const auto *C = dyn_cast<CharacterLiteral>(E)) {
    const Wide Value = static_cast<int32_t>(C->getValue());
    return fitToType({Value, Value}, T, Context);
  }
  if (const auto *Name = dyn_cast<DeclRefExpr>(E)) {
    if (const auto *Constant = dyn_cast<EnumConstantDecl>(Name->getDecl())) {
      const Wide Value = Constant->getInitVal().getExtValue();
      return fitToType({Value, Value}, T, Context);
    }
    return evaluateLoad(E, S);
  }
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    switch (Cast->getCastKind()) {
    case CK_LValueToRValue:
      return evaluateLoad(Sub, S);
    case CK_NoOp:
    case CK_IntegralCast:
      return isTooWide(Sub->getType(), Context)
                 ? All
                 : fitToType(valueOf(Sub, S), T, Context);
    case CK_BitCast: {
      if (!T->isPointerType() || !Sub->getType()->isPointerType())
        return All;
      AbstractValue Value = valueOf(Sub, S);
      Value.IsString &= T->getPointeeType()->isCharType();
      return Value;
    }
    case CK_NullToPointer:
      return {0, 0};
    case CK_ArrayToPointerDecay:
    case CK_FunctionToPointerDecay:
      return addressOf(Sub, S);
    case CK_IntegralToBoolean:
    case CK_PointerToBoolean:
      return {0, 1};
    default:
      return All;
    }
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return valueOfUnary(U, S);
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return valueOfBinary(B, S);
  if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    // In `a < b ? a : b`, the condition refines each branch, unless there are
    // side effects.
    ValueState True = S, False = S;
    const auto *Condition =
        dyn_cast<BinaryOperator>(C->getCond()->IgnoreParenImpCasts());
    const bool IsSimple =
        Condition && Condition->isComparisonOp() && !C->HasSideEffects(Context);
    const bool MayHold = !IsSimple || assume(*this, Condition, true, True),
               MayFail = !IsSimple || assume(*this, Condition, false, False);
    if (!MayHold || !MayFail)
      return valueOf(MayHold ? C->getTrueExpr() : C->getFalseExpr(), S);
    return valueOf(C->getTrueExpr(), True)
        .join(valueOf(C->getFalseExpr(), False));
  }
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return valueOfCall(Call, S);
  if (isa<UnaryExprOrTypeTraitExpr>(E)) {
    llvm::APSInt Value;
    if (compat::evaluateInt(*E, Context, Value) && Value.getActiveBits() < 64)
      return {Value.getExtValue(), Value.getExtValue()};
  }
  return All;
}

AbstractValue IntervalTransfer::valueOfUnary(const UnaryOperator *U,
                                             const ValueState &S) const {
  const QualType T = U->getType();
  const AbstractValue All = rangeOf(T);
  switch (U->getOpcode()) {
  case UO_AddrOf:
    return addressOf(U->getSubExpr(), S);
  case UO_Plus:
  case UO_Extension:
    return valueOf(U->getSubExpr(), S);
  case UO_Minus: {
    const AbstractValue Sub = valueOf(U->getSubExpr(), S);
    return T->isIntegerType() ? fitToType(interval::neg(Sub), T, Context) : All;
  }
  case UO_LNot:
    return {0, 1};
  case UO_PreInc:
  case UO_PreDec: {
    const int Slot = valueSlotOf(U->getSubExpr());
    return Slot < 0 ? All : S[Slot];
  }
  case UO_PostInc:
  case UO_PostDec: {
    // S is the state after the `++` or `--`, so recover the old value. At a
    // limit of the type, the variable may have wrapped around.
    const int Slot = valueSlotOf(U->getSubExpr());
    if (Slot < 0 || T->isPointerType())
      return All;
    return evaluateBinary(U->isIncrementOp() ? BO_Sub : BO_Add, S[Slot], {1, 1},
                          T, Context);
  }
  default:
    return All;
  }
}

AbstractValue IntervalTransfer::valueOfBinary(const BinaryOperator *B,
                                              const ValueState &S) const {
  const QualType T = B->getType();
  const AbstractValue All = rangeOf(T);
  if (B->isComparisonOp() || B->isLogicalOp())
    return {0, 1};
  if (B->getOpcode() == BO_Comma)
    return valueOf(B->getRHS(), S);
  if (B->isAssignmentOp()) {
    const int Slot = valueSlotOf(B->getLHS());
    if (B->getLHS()->refersToBitField()) // The store may truncate the value.
      return All;
    return Slot >= 0 ? S[Slot]
           : B->getOpcode() == BO_Assign
               ? fitToType(valueOf(B->getRHS(), S), T, Context)
               : All;
  }
  if (T->isPointerType()) {
    const bool IsLeft = B->getLHS()->getType()->isPointerType();
    const AbstractValue By = valueOf(IsLeft ? B->getRHS() : B->getLHS(), S);
    return addOffset(valueOf(IsLeft ? B->getLHS() : B->getRHS(), S),
                     B->getOpcode() == BO_Add ? By : interval::neg(By),
                     T->getPointeeType());
  }
  if (!T->isIntegralOrEnumerationType() ||
      !B->getLHS()->getType()->isIntegralOrEnumerationType())
    return All;
  if (const Expr *Other = matchMidpoint(*B, S))
    return fitToType(valueOf(B->getLHS(), S).join(valueOf(Other, S)), T,
                     Context);
  return evaluateBinary(B->getOpcode(), valueOf(B->getLHS(), S),
                        valueOf(B->getRHS(), S), T, Context);
}

AbstractValue IntervalTransfer::valueOfCall(const CallExpr *Call,
                                            const ValueState &S) const {
  const QualType T = Call->getType();
  const AbstractValue All = rangeOf(T);
  const FunctionDecl *Callee = Call->getDirectCallee();
  const auto Found =
      Callee ? Returned.find(Callee->getCanonicalDecl()) : Returned.end();
  AbstractValue Value =
      Found != Returned.end() ? fitToType(Found->second, T, Context) : All;
  if (const Expr *Limit = resultLimitOf(*Call))
    Value.restrictTo(AnyValue.Low, std::max<Wide>(valueOf(Limit, S).High, 0));
  // No string fills the address space of a process.
  if (isCallOf(Call, Trait::MeasuresString))
    Value.restrictTo(AnyValue.Low, ((Wide)1 << 47) - 4096);
  if (isGetlineCall(Call))
    Value.restrictTo(-1, AnyValue.High);
  if (isCallOf(Call, Trait::ReturnsBetweenArgs) && Call->getNumArgs() == 2) {
    const AbstractValue One = valueOf(Call->getArg(0), S),
                        Other = valueOf(Call->getArg(1), S);
    Value = interval::join(One, Other);
  }
  if (Found != Returned.end() || !T->isPointerType())
    return Value;
  return (Callee && Callee->hasAttr<ReturnsNonNullAttr>()) ||
                 isCallOf(Call, Trait::ReturnsNonNull)
             ? AbstractValue{1, AnyValue.High}
             : All;
}

const Expr *IntervalTransfer::matchMidpoint(const BinaryOperator &E,
                                            const ValueState &S) const {
  const auto Inner = [&](const Expr *E, BinaryOperatorKind K) {
    const auto *B = dyn_cast<BinaryOperator>(E->IgnoreParenImpCasts());
    return B && B->getOpcode() == K &&
                   B->getType()->isSignedIntegerOrEnumerationType()
               ? B
               : nullptr;
  };
  const BinaryOperator *Half = Inner(E.getRHS(), BO_Div),
                       *Offset = Half ? Inner(Half->getLHS(), BO_Sub) : nullptr;
  if (E.getOpcode() != BO_Add || !Offset ||
      !E.getType()->isSignedIntegerOrEnumerationType() ||
      valueOf(Half->getRHS(), S).Low < 2)
    return nullptr;
  if (!typeOf(Offset).isOverflowUndefined() && !resultOf(Offset, S).isExact())
    return nullptr;
  // The result lies between the two operands of the subtraction only if all
  // conversions are to wider signed types.
  const VarDecl *X = namedVariable(E.getLHS()->IgnoreParenImpCasts());
  return X && X == namedVariable(Offset->getRHS()->IgnoreParenImpCasts()) &&
                 X->getType()->isSignedIntegerOrEnumerationType() &&
                 Context.getIntWidth(E.getType()) >=
                     Context.getIntWidth(Offset->getType())
             ? Offset->getLHS()
             : nullptr;
}

} // namespace transver
