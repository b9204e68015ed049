//===- IntervalTransfer.cpp - The values that expressions can have --------===//

#include "analysis/value/IntervalTransfer.h"
#include "Compat.h"
#include "analysis/value/Memory.h"
#include "support/Library.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

const VarDecl *lentVariable(const Expr *E) {
  const auto *Place = dyn_cast<UnaryOperator>(E->IgnoreParenCasts());
  return Place && Place->getOpcode() == UO_AddrOf
             ? namedVariable(Place->getSubExpr())
             : nullptr;
}

bool handsOutLine(const Expr *E) {
  return isCallOf(E, Trait::AllocatesAt1) && isCallOf(E, Trait::TakesUnlessEnd);
}

const VarDecl *lineIn(const Expr *E) {
  for (E = E->IgnoreParenImpCasts(); isa<BinaryOperator>(E);
       E = cast<BinaryOperator>(E)->getRHS()->IgnoreParenImpCasts())
    if (cast<BinaryOperator>(E)->getOpcode() != BO_Assign)
      return nullptr;
  return handsOutLine(E) ? lentVariable(cast<CallExpr>(E)->getArg(0)) : nullptr;
}

static bool isLibrarys(const VarDecl &V, StringRef Name) {
  return V.hasExternalFormalLinkage() && V.getIdentifier() &&
         V.getName() == Name;
}
bool isOptarg(const VarDecl &V) { return isLibrarys(V, "optarg"); }
bool isOptind(const VarDecl &V) { return isLibrarys(V, "optind"); }

/// Whether getopt() has found a word for the option Letter, as its Call says.
static bool wantsWord(const Expr *Call, Wide Letter) {
  const auto *Letters =
      dyn_cast<StringLiteral>(cast<CallExpr>(Call->IgnoreParenImpCasts())
                                  ->getArg(2)
                                  ->IgnoreParenCasts());
  if (!Letters || Letters->getCharByteWidth() != 1 || Letter <= ' ' ||
      Letter > '~' || Letter == ':')
    return false;
  const StringRef Behind = Letters->getString().split(char(Letter)).second;
  return compat::startsWith(Behind, ":") && !compat::startsWith(Behind, "::");
}

bool onlyBorrows(const CallExpr &Call) {
  // (What it returns may lead there; whom it calls may remember.)
  return (isCallOf(&Call, Trait::Forgets) || handsOutLine(&Call)) &&
         !Call.getType()->isPointerType() &&
         llvm::none_of(Call.arguments(), [](const Expr *Argument) {
           return Argument->getType()->isFunctionPointerType();
         });
}

const VarDecl *toldEnd(const CallExpr &Call) {
  if (!isCallOf(&Call, Trait::TellsEnd) || Call.getNumArgs() < 2)
    return nullptr;
  const VarDecl *V = lentVariable(Call.getArg(1));
  return V && V->getType()->isPointerType() ? V : nullptr;
}

bool Valuation::follow(const VarDecl &V) {
  if (!Numbers.try_emplace(&V, Types.size()).second)
    return false;
  Types.push_back(V.getType());
  if (V.hasGlobalStorage())
    Shared.push_back(&V);
  return true;
}

bool Valuation::mayChange(const CallExpr &Call, const VarDecl &V) const {
  const FunctionDecl *F = Call.getDirectCallee();
  return !F || Fixed.Shared.find(&V)->second.IsOpen ||
         F->hasAttr<AliasAttr>() || F->hasAttr<WeakRefAttr>() ||
         Fixed.Shared.find(&V)->second.Writers.count(F->getCanonicalDecl()) ||
         llvm::any_of(Call.arguments(), [](const Expr *Argument) {
           return Argument->getType()->isFunctionPointerType();
         });
}

int Valuation::numberOf(const Expr *E) const {
  return numberOf(namedVariable(E));
}

const Expr *CommandLine::indexOf(const Expr *E) const {
  const auto *Element = dyn_cast<ArraySubscriptExpr>(E->IgnoreParens());
  return Words && Element &&
                 namedVariable(Element->getBase()->IgnoreParenImpCasts()) ==
                     Words
             ? Element->getIdx()
             : nullptr;
}

const VarDecl *FixedValues::letterOf(const Expr *E) const {
  const VarDecl *V = Options ? namedVariable(E) : nullptr;
  return V && isOptarg(*V) ? namedVariable(Options->getLHS()) : nullptr;
}

bool FixedValues::isCountOfOptions(const Expr *E) const {
  const VarDecl *V = CountsOptions ? namedVariable(E) : nullptr;
  return V && isOptind(*V);
}

/// Adds to All the numbers, or the pointers, that a constant with the initialiser
/// Init has; false if they are not known.
static bool addHeld(const Valuation &Values, const Expr *Init, bool OfPointers,
                    std::optional<Range> &All) {
  const auto Add = [&](Range R) {
    All = All ? All->with(R) : R;
    return true;
  };
  const QualType T = Init->getType();
  if (const auto *Text = dyn_cast<StringLiteral>(Init)) {
    if (OfPointers)
      return true;
    for (unsigned I = 0; I < Text->getLength(); ++I) {
      const Wide Value = Text->getCharByteWidth() == 1
                             ? (signed char)Text->getCodeUnit(I)
                             : Wide(Text->getCodeUnit(I));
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
      return Each ? addHeld(Values, Each, OfPointers, All) : Add({0, 0});
    });
  }
  if (isa<ImplicitValueInitExpr>(Init))
    return Add({0, 0});
  if (T->isRecordType() || T->isArrayType())
    return false;
  if (OfPointers ? T->isPointerType() : T->isIntegralOrEnumerationType())
    Add(Values.valueOf(Init, {}));
  return true;
}

Range Valuation::heldBy(const Expr *E, const ValueState &S) const {
  const int Number = valueNumberOf(E);
  if (Number >= 0) // (The initialiser of a constant has no state.)
    return S.empty() ? rangeOf(E->getType()) : S[Number];
  if (const Expr *Index = Arguments.indexOf(E)) {
    const Range At = valueOf(Index, S);
    const Range &Count = S[Numbers.lookup(Arguments.Count)];
    Range Word = {At.Low >= 0 && (At.High < Count.Low || At.IsBelowCount),
                  AnyValue.High};
    Word.IsText = Word.Low && Arguments.TextsStay;
    return Word;
  }
  if (const int Its = numberOf(Fixed.letterOf(E)); Its >= 0 && !S.empty()) {
    const Range &Letter = S[Its];
    if (Letter.Low == Letter.High &&
        wantsWord(Fixed.Options->getRHS(), Letter.Low)) {
      Range Word = {1, AnyValue.High};
      Word.IsText = Arguments.TextsStay;
      return Word;
    }
  }
  if (Fixed.isCountOfOptions(E))
    return {0, rangeOf(E->getType()).High};
  const auto Value = Fixed.find(namedVariable(E));
  if (Value != Fixed.end())
    return Value->second;
  const Range All = rangeOf(E->getType());
  const VarDecl *Table = Fixed.tableOf(E);
  if (!Table)
    return All;
  const bool OfPointers = E->getType()->isPointerType();
  const std::pair<const VarDecl *, unsigned> Key = {Table, OfPointers};
  if (Tables.try_emplace(Key, AnyValue).second) {
    std::optional<Range> Held = Range{0, 0};
    if (const Expr *Init = Table->getInit()) {
      Held.reset();
      if (!addHeld(*this, Init, OfPointers, Held))
        Held.reset();
    }
    if (Held) // (The others that it names have come in meanwhile.)
      Tables[Key] = *Held;
  }
  const Range Known = Tables.lookup(Key);
  return Known.isIn(All) ? Known : All;
}

const VarDecl *elementOf(const Expr *E) {
  E = E->IgnoreParens();
  if (!isa<ArraySubscriptExpr, MemberExpr>(E) || E->refersToBitField())
    return nullptr;
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *Member = dyn_cast<MemberExpr>(E)) {
      if (Member->isArrow())
        return nullptr;
      E = Member->getBase();
    } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E)) {
      const auto *Decay = dyn_cast<ImplicitCastExpr>(Element->getBase());
      if (!Decay || Decay->getCastKind() != CK_ArrayToPointerDecay)
        return nullptr;
      E = Decay->getSubExpr();
    } else {
      return namedVariable(E);
    }
  }
}

const VarDecl *FixedValues::tableOf(const Expr *E) const {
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

Range valuesOfType(QualType T, const ASTContext &Context) {
  T = Context.getCanonicalType(T).getUnqualifiedType();
  if (T->isAnyPointerType())
    return {0, AnyValue.High};
  if (!T->isIntegralOrEnumerationType() || Context.getIntWidth(T) > 64)
    return AnyValue;
  if (T->isBooleanType())
    return {0, 1};
  const unsigned Width = Context.getIntWidth(T);
  const Wide Half = (Wide)1 << (Width - 1);
  return T->isSignedIntegerOrEnumerationType() ? Range{-Half, Half - 1}
                                               : Range{0, 2 * Half - 1};
}

Range fitted(Range R, QualType T, const ASTContext &Context) {
  const Range All = valuesOfType(T, Context);
  return R.isIn(All) ? R : All;
}

/// Whether numbers of type T may be beyond all that an interval here has.
static bool isWide(QualType T, const ASTContext &Context) {
  return T->isIntegralOrEnumerationType() && Context.getIntWidth(T) > 64;
}

bool Valuation::canFollow(const VarDecl &V) const {
  const QualType T = V.getType();
  return (V.hasLocalStorage() || Fixed.Shared.count(&V)) &&
         !T.isVolatileQualified() && !T->isAtomicType() &&
         (T->isPointerType() ||
          (T->isIntegralOrEnumerationType() && Context.getIntWidth(T) <= 64));
}

Range computed(BinaryOperatorKind K, Range L, Range R, QualType T,
               const ASTContext &Context) {
  const Range All = valuesOfType(T, Context);
  if (isWide(T, Context))
    return All;
  const auto IsSmall = [](const Range &X) {
    constexpr Wide Most = (Wide)1 << 62;
    return X.Low > -Most && X.High < Most;
  };
  switch (K) {
  case BO_Add:
    return fitted({L.Low + R.Low, L.High + R.High}, T, Context);
  case BO_Sub:
    return fitted({L.Low - R.High, L.High - R.Low}, T, Context);
  case BO_Mul: {
    if (!IsSmall(L) || !IsSmall(R))
      return All;
    const Wide Products[] = {L.Low * R.Low, L.Low * R.High, L.High * R.Low,
                             L.High * R.High};
    return fitted({*std::min_element(std::begin(Products), std::end(Products)),
                   *std::max_element(std::begin(Products), std::end(Products))},
                  T, Context);
  }
  case BO_Div:
    if (R.Low > 0) // the sign stays, and nothing grows
      return fitted({L.Low < 0 ? L.Low / R.Low : L.Low / R.High,
                     L.High < 0 ? L.High / R.High : L.High / R.Low},
                    T, Context);
    return All;
  case BO_Rem: {
    const Wide Most = std::max(R.High, -R.Low) - 1;
    if (Most < 0)
      return All;
    return fitted({L.Low < 0 ? std::max(L.Low, -Most) : 0,
                   L.High > 0 ? std::min(L.High, Most) : 0},
                  T, Context);
  }
  case BO_And:
    if (L.Low >= 0 || R.Low >= 0)
      return {0, L.Low < 0   ? R.High
                 : R.Low < 0 ? L.High
                             : std::min(L.High, R.High)};
    return All;
  case BO_Or:
  case BO_Xor: { // no higher bit than they have
    if (L.Low < 0 || R.Low < 0)
      return All;
    Wide Most = 1;
    while (Most <= std::max(L.High, R.High))
      Most *= 2;
    return fitted({K == BO_Or ? std::max(L.Low, R.Low) : 0, Most - 1}, T,
                  Context);
  }
  case BO_Shr:
    if (L.Low >= 0 && R.Low >= 0 && R.High < 64)
      return {L.Low >> int(R.High), L.High >> int(R.Low)};
    return All;
  case BO_Shl:
    if (L.Low >= 0 && R.Low >= 0 && R.High < 32 && IsSmall(L))
      return fitted({L.Low << int(R.Low), L.High << int(R.High)}, T, Context);
    return All;
  default:
    return All;
  }
}

uint64_t sizeInBytes(QualType T, const ASTContext &Context) {
  return T->isIncompleteType() || T->isFunctionType() ||
                 T->isVariablyModifiedType()
             ? 0
             : Context.getTypeSizeInChars(T).getQuantity();
}

Range Valuation::moved(Range P, Range By, QualType T) const {
  const Wide Way = By.High * sizeInBytes(T, Context);
  const bool StaysIn =
      By.Low >= 0 && sizeInBytes(T, Context) && Way < (Wide)P.Room;
  // (Who moves from null is nowhere, but not at null.)
  return {P.Low > 0, AnyValue.High,
          StaysIn && P.Low > 0 ? P.Room - uint64_t(Way) : 0,
          P.Low > 0 && P.IsText && InModel};
}

/// The address of LValue: not null where its object is named, or was reached by a
/// pointer that is not.
Range Valuation::placeOf(const Expr *LValue, const ValueState &S) const {
  LValue = LValue->IgnoreParens();
  const Range Unknown = {0, AnyValue.High};
  const auto There = [&](bool Lives) {
    return Range{1, AnyValue.High,
                 Lives ? sizeInBytes(LValue->getType(), Context) : 0};
  };
  if (const auto *Name = dyn_cast<DeclRefExpr>(LValue)) {
    const auto *V = dyn_cast<VarDecl>(Name->getDecl());
    return Name->getDecl()->isWeak()
               ? Unknown
               : There(V && (CallerLives || V->hasGlobalStorage()) &&
                       V->getTLSKind() == VarDecl::TLS_None);
  }
  if (isa<StringLiteral, PredefinedExpr>(LValue)) {
    Range Text = There(true);
    Text.IsText = Context.getTypeSizeInChars(Context.getBaseElementType(
                      LValue->getType())) == CharUnits::One();
    return Text;
  }
  if (isa<CompoundLiteralExpr>(LValue))
    return There(CallerLives);
  if (const auto *Member = dyn_cast<MemberExpr>(LValue)) {
    Range Whole = Member->isArrow() ? valueOf(Member->getBase(), S)
                                    : placeOf(Member->getBase(), S);
    const auto *F = dyn_cast<FieldDecl>(Member->getMemberDecl());
    const uint64_t Offset = F && !F->isBitField() ? Context.getFieldOffset(F) /
                                                        Context.getCharWidth()
                                                  : Whole.Room;
    if (Offset && Whole.Low <= 0)
      return Unknown;
    Whole.Room -= std::min(Whole.Room, Offset);
    return Whole;
  }
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue))
    return moved(valueOf(Element->getBase(), S), valueOf(Element->getIdx(), S),
                 Element->getType());
  if (const auto *U = dyn_cast<UnaryOperator>(LValue);
      U && U->getOpcode() == UO_Deref)
    return valueOf(U->getSubExpr(), S);
  return Unknown;
}

Range Valuation::valueOf(const Expr *E, const ValueState &S) const {
  const QualType T = E->getType();
  const Range All = rangeOf(T);
  if (isWide(T, Context))
    return All;
  if (const auto *P = dyn_cast<ParenExpr>(E))
    return valueOf(P->getSubExpr(), S);
  if (const auto *Full = dyn_cast<FullExpr>(E))
    return valueOf(Full->getSubExpr(), S);
  if (const auto *I = dyn_cast<IntegerLiteral>(E)) {
    if (I->getValue().getActiveBits() > 64)
      return All;
    return fitted({(Wide)I->getValue().getZExtValue(),
                   (Wide)I->getValue().getZExtValue()},
                  T, Context);
  }
  if (const auto *C = dyn_cast<CharacterLiteral>(E)) {
    const Wide Value = static_cast<int32_t>(C->getValue());
    return fitted({Value, Value}, T, Context);
  }
  if (const auto *Name = dyn_cast<DeclRefExpr>(E)) {
    if (const auto *Constant = dyn_cast<EnumConstantDecl>(Name->getDecl())) {
      const Wide Value = Constant->getInitVal().getExtValue();
      return fitted({Value, Value}, T, Context);
    }
    return heldBy(E, S);
  }
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const Expr *Sub = Cast->getSubExpr();
    switch (Cast->getCastKind()) {
    case CK_LValueToRValue:
      return heldBy(Sub, S);
    case CK_NoOp:
    case CK_IntegralCast:
      return isWide(Sub->getType(), Context)
                 ? All
                 : fitted(valueOf(Sub, S), T, Context);
    case CK_BitCast: {
      if (!T->isPointerType() || !Sub->getType()->isPointerType())
        return All;
      Range Value = valueOf(Sub, S);
      Value.IsText &= T->getPointeeType()->isCharType();
      return Value;
    }
    case CK_NullToPointer:
      return {0, 0};
    case CK_ArrayToPointerDecay:
    case CK_FunctionToPointerDecay:
      return placeOf(Sub, S);
    case CK_IntegralToBoolean:
    case CK_PointerToBoolean:
      return {0, 1};
    default:
      return All;
    }
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E)) {
    switch (U->getOpcode()) {
    case UO_AddrOf:
      return placeOf(U->getSubExpr(), S);
    case UO_Plus:
    case UO_Extension:
      return valueOf(U->getSubExpr(), S);
    case UO_Minus: {
      const Range Sub = valueOf(U->getSubExpr(), S);
      return T->isIntegerType() ? fitted({-Sub.High, -Sub.Low}, T, Context)
                                : All;
    }
    case UO_LNot:
      return {0, 1};
    case UO_PreInc:
    case UO_PreDec: {
      const int Number = valueNumberOf(U->getSubExpr());
      return Number < 0 ? All : S[Number];
    }
    case UO_PostInc:
    case UO_PostDec: {
      // What it was before; at an end of the type it may have gone round.
      const int Number = valueNumberOf(U->getSubExpr());
      if (Number < 0 || T->isPointerType())
        return All;
      const Range Now = S[Number];
      if (U->getOpcode() == UO_PostInc)
        return Now.Low == All.Low ? All : Range{Now.Low - 1, Now.High - 1};
      return Now.High == All.High ? All : Range{Now.Low + 1, Now.High + 1};
    }
    default:
      return All;
    }
  }
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->isComparisonOp() || B->isLogicalOp())
      return {0, 1};
    if (B->getOpcode() == BO_Comma)
      return valueOf(B->getRHS(), S);
    if (B->isAssignmentOp()) {
      const int Number = valueNumberOf(B->getLHS());
      if (B->getLHS()->refersToBitField()) // which may keep less of it
        return All;
      return Number >= 0 ? S[Number]
             : B->getOpcode() == BO_Assign
                 ? fitted(valueOf(B->getRHS(), S), T, Context)
                 : All;
    }
    if (T->isPointerType()) { // who counts on from an object stays there
      const bool IsLeft = B->getLHS()->getType()->isPointerType();
      const Range By = valueOf(IsLeft ? B->getRHS() : B->getLHS(), S);
      return moved(valueOf(IsLeft ? B->getLHS() : B->getRHS(), S),
                   B->getOpcode() == BO_Add ? By : Range{-By.High, -By.Low},
                   T->getPointeeType());
    }
    if (!T->isIntegralOrEnumerationType() ||
        !B->getLHS()->getType()->isIntegralOrEnumerationType())
      return All;
    if (const Expr *Other = otherEnd(*B, S))
      return fitted(valueOf(B->getLHS(), S).with(valueOf(Other, S)), T,
                    Context);
    return computed(B->getOpcode(), valueOf(B->getLHS(), S),
                    valueOf(B->getRHS(), S), T, Context);
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    // `a < b ? a : b`, where nothing has changed since the comparison.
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
        .with(valueOf(C->getFalseExpr(), False));
  }
  if (const auto *Call = dyn_cast<CallExpr>(E)) {
    const FunctionDecl *Callee = Call->getDirectCallee();
    const auto Its =
        Callee ? Returned.find(Callee->getCanonicalDecl()) : Returned.end();
    Range Value = Its != Returned.end() ? fitted(Its->second, T, Context) : All;
    if (const Expr *Most = resultLimitOf(*Call))
      Value.High =
          std::min(Value.High, std::max<Wide>(valueOf(Most, S).High, 0));
    if (handsOutLine(Call))
      Value.Low = std::max<Wide>(Value.Low, -1);
    if (isCallOf(Call, Trait::Between) && Call->getNumArgs() == 2) {
      const Range One = valueOf(Call->getArg(0), S),
                  Other = valueOf(Call->getArg(1), S);
      Value = {std::min(One.Low, Other.Low), std::max(One.High, Other.High)};
    }
    if (Its != Returned.end() || !T->isPointerType())
      return Value;
    return (Callee && Callee->hasAttr<ReturnsNonNullAttr>()) ||
                   isCallOf(Call, Trait::ReturnsObject)
               ? Range{1, AnyValue.High}
               : All;
  }
  if (isa<UnaryExprOrTypeTraitExpr>(E)) {
    llvm::APSInt Value;
    if (compat::evaluateInt(*E, Context, Value) && Value.getActiveBits() < 64)
      return {Value.getExtValue(), Value.getExtValue()};
  }
  return All;
}

const Expr *Valuation::otherEnd(const BinaryOperator &E,
                                const ValueState &S) const {
  const auto Inner = [&](const Expr *E, BinaryOperatorKind K) {
    const auto *B = dyn_cast<BinaryOperator>(E->IgnoreParenImpCasts());
    return B && B->getOpcode() == K &&
                   B->getType()->isSignedIntegerOrEnumerationType()
               ? B
               : nullptr;
  };
  const BinaryOperator *Half = Inner(E.getRHS(), BO_Div),
                       *Way = Half ? Inner(Half->getLHS(), BO_Sub) : nullptr;
  if (E.getOpcode() != BO_Add || !Way ||
      !E.getType()->isSignedIntegerOrEnumerationType() ||
      valueOf(Half->getRHS(), S).Low < 2)
    return nullptr;
  // (None of them is converted but to a wider type with a sign.)
  const VarDecl *X = namedVariable(E.getLHS()->IgnoreParenImpCasts());
  return X && X == namedVariable(Way->getRHS()->IgnoreParenImpCasts()) &&
                 X->getType()->isSignedIntegerOrEnumerationType() &&
                 Context.getIntWidth(E.getType()) >=
                     Context.getIntWidth(Way->getType())
             ? Way->getLHS()
             : nullptr;
}

} // namespace transver
