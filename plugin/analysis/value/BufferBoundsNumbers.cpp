//===- BufferBoundsNumbers.cpp - What follows at a pointer, in numbers ----===//

#include "analysis/value/Arguments.h"
#include "analysis/value/BufferBoundsState.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver::extents {

/// Left + Right, or as much as there is.
static uint64_t sum(uint64_t Left, uint64_t Right) {
  return Left > ~uint64_t(0) - Right ? ~uint64_t(0) : Left + Right;
}

Whole Followed::wholeOf(const VarDecl &V) const {
  if (V.hasLocalStorage())
    return {Whole::Own, V.getCanonicalDecl()};
  // Another name of a variable may stand for it.
  const bool IsOther = V.hasDefinition(Context) == VarDecl::DeclarationOnly ||
                       V.hasAttr<AliasAttr>() || V.hasAttr<AsmLabelAttr>() ||
                       V.isWeak();
  return {IsOther ? Whole::Earlier : Whole::Static, V.getCanonicalDecl()};
}

/// What the lvalue is a part of.
Whole Now::wholeAt(const Expr *LValue) const {
  LValue = LValue->IgnoreParens();
  if (const auto *Member = dyn_cast<MemberExpr>(LValue))
    return Member->isArrow() ? measure(Member->getBase()).In
                             : wholeAt(Member->getBase());
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue))
    return measure(Element->getBase()).In;
  if (const auto *U = dyn_cast<UnaryOperator>(LValue))
    return U->getOpcode() == UO_Deref ? measure(U->getSubExpr()).In : Whole();
  if (isa<StringLiteral>(LValue))
    return {Whole::Static, LValue};
  const VarDecl *V = namedVariable(LValue);
  return V ? Vars.wholeOf(*V) : Whole();
}

Measure advanced(const Measure &From, const Range &By, uint64_t Size) {
  if (By.isNull())
    return From;
  Measure Result;
  Result.In = From.In;
  constexpr Wide Most = Wide(1) << 62;
  if (!Size || By.Low < 0 || By.High > Most / Wide(Size))
    return Result;
  const uint64_t Low = uint64_t(By.Low) * Size, High = uint64_t(By.High) * Size;
  Result.Room = From.Room > High ? From.Room - High : 0;
  if (From.isText() && From.First >= High)
    Result.learnEnd(From.First - High, From.Last - Low);
  return Result;
}

/// What a function of the library returns.
Measure Now::ofCall(const CallExpr &Call) const {
  const FunctionDecl *F = libraryCallee(Call);
  const auto Bytes = [&](unsigned I) -> uint64_t {
    const Range Its =
        I < Call.getNumArgs() ? range(Call.getArg(I)) : Range{0, 0};
    return std::clamp<Wide>(Its.Low, 0, 1 << 30);
  };
  Measure Result;
  if (!F)
    return Result;
  const auto IsNew = [&](uint64_t Room) {
    Result.Room = Room;
    Result.In = {Whole::Own, &Call};
  };
  if (has(*F, Trait::SizedBy1)) {
    IsNew(Bytes(0));
  } else if (has(*F, Trait::SizedBy2)) {
    IsNew(Bytes(1));
  } else if (has(*F, Trait::SizedByBoth)) {
    IsNew(Bytes(0) * Bytes(1));
    if (Result.Room)
      Result.learnEnd(0, 0);
  } else if (has(*F, Trait::HandsOutText) && Call.getNumArgs()) {
    IsNew(1);
    Result.learnEnd(0, measure(Call.getArg(0)).Last);
  } else if (has(*F, Trait::FindsInText) && Call.getNumArgs()) {
    const Measure Text = measure(Call.getArg(0));
    Result.In = Text.In;
    Result.learnEnd(0, Text.Last);
  }
  return Result;
}

Measure Now::measure(const Expr *Pointer) const {
  // (What is named there is alive now.)
  const Range Where = Values.passed(Pointer, V);
  if (Where.isNull())
    return Measure::ofNull();
  const auto Held = [&](const Expr *LValue) {
    const auto Found = Vars.ColumnOf.find(Vars.variableAt(LValue));
    return Found == Vars.ColumnOf.end() ? Measure() : S.Numbers[Found->second];
  };
  const auto Follow = [&](const Expr *E) -> Measure {
    const uint64_t Size = pointeeSizeOf(E->getType(), Context);
    if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      const Expr *Sub = Cast->getSubExpr();
      switch (Cast->getCastKind()) {
      case CK_NoOp:
      case CK_BitCast:
        return measure(Sub);
      case CK_LValueToRValue:
        return Held(Sub);
      case CK_ArrayToPointerDecay: {
        Measure Its = Held(Sub);
        Its.In = wholeAt(Sub);
        if (const auto *Text = dyn_cast<StringLiteral>(Sub->IgnoreParens());
            Text && Text->getCharByteWidth() == 1) {
          const uint64_t End = std::min<uint64_t>(Text->getBytes().find('\0'),
                                                  Text->getLength());
          Its.Room = Text->getLength() + 1;
          Its.learnEnd(End, End);
        }
        return Its;
      }
      default:
        return {};
      }
    }
    if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      const Expr *Sub = U->getSubExpr()->IgnoreParens();
      if (U->getOpcode() == UO_AddrOf) {
        if (const auto *Element = dyn_cast<ArraySubscriptExpr>(Sub))
          return advanced(measure(Element->getBase()), range(Element->getIdx()),
                          Size);
        Measure Its;
        Its.In = wholeAt(Sub);
        return Its;
      }
      if (!U->isIncrementDecrementOp())
        return {};
      Measure Its = Held(Sub);
      if (U->isPostfix() && U->isDecrementOp())
        return advanced(Its, {1, 1}, Size);
      if (U->isPostfix()) { // before it went on
        Its.Room = Its.Room ? sum(Its.Room, Size) : 0;
        if (Its.isText()) {
          Its.First += Size;
          Its.Last += Size;
        }
      }
      return Its;
    }
    if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      const Expr *L = B->getLHS(), *R = B->getRHS();
      if (B->getOpcode() == BO_Comma)
        return measure(R);
      if (B->getOpcode() == BO_Assign)
        return Held(L);
      if (B->getOpcode() != BO_Add)
        return {};
      return L->getType()->isPointerType()
                 ? advanced(measure(L), range(R), Size)
                 : advanced(measure(R), range(L), Size);
    }
    if (const auto *Choice = dyn_cast<ConditionalOperator>(E))
      return measure(Choice->getTrueExpr())
          .with(measure(Choice->getFalseExpr()));
    const auto *Call = dyn_cast<CallExpr>(E);
    return Call && !Values.isOutdated(Call) ? ofCall(*Call) : Measure();
  };
  Measure Its = Follow(Pointer->IgnoreParens());
  Its.Room = std::max(Its.Room, Where.Room);
  return Its;
}

/// Whether Size is `strlen(text) + 1`, where Text is that variable.
bool Now::isWithEnd(const Expr *Size, const Expr *Text) const {
  const auto *Sum = dyn_cast<BinaryOperator>(asNumber(Size));
  if (!Sum || Sum->getOpcode() != BO_Add || range(Sum->getRHS()).Low < 1)
    return false;
  const Expr *Length = asNumber(Sum->getLHS());
  const VarDecl *V = Vars.variableAt(Text->IgnoreParenImpCasts());
  return V && Vars.isCall(Length, Trait::MeasuresText) &&
         cast<CallExpr>(Length)->getNumArgs() == 1 &&
         Vars.variableAt(
             cast<CallExpr>(Length)->getArg(0)->IgnoreParenImpCasts()) == V;
}

/// How long the text may be that Call leaves at its first argument, if there is one then.
uint64_t Now::lengthAfter(const CallExpr &Call) const {
  const FunctionDecl *F = libraryCallee(Call);
  constexpr uint64_t Unbounded = Extent::Unbounded;
  if (!F || Call.getNumArgs() < 2)
    return Unbounded;
  const Expr *From = Call.getArg(1);
  const Range Most =
      Call.getNumArgs() > 2 && Call.getArg(2)->getType()->isIntegerType()
          ? range(Call.getArg(2))
          : AnyValue;
  if (From->getType()->isIntegerType()) {
    const Range Value = range(From);
    if (has(*F, Trait::WritesText)) // `snprintf(to, size, …)`
      return Value.Low > 0 && Value.High < AnyValue.High
                 ? uint64_t(Value.High) - 1
                 : Unbounded;
    return has(*F, Trait::WritesBytes) && Value.isNull() && Most.Low > 0
               ? 0
               : Unbounded;
  }
  // (The third argument of vsprintf() has more.)
  if (!From->getType()->isPointerType() || F->isVariadic() ||
      (Call.getNumArgs() > 2 && Most == AnyValue))
    return Unbounded;
  uint64_t Length = measure(From).Last;
  // (Of what is longer it is not known where the end is.)
  if (has(*F, Trait::CopiesPart) && Call.getNumArgs() > 2 &&
      isWithEnd(Call.getArg(2), From))
    return Length;
  if (has(*F, Trait::CopiesPart))
    return Most.Low >= 0 && Length < uint64_t(Most.Low) ? Length : Unbounded;
  if (!has(*F, Trait::WritesText))
    return Unbounded;
  if (!has(*F, Trait::AppendsText))
    return Length;
  if (Most.Low >= 0 && Most.High < AnyValue.High)
    Length = std::min(Length, uint64_t(Most.High));
  return sum(Length, measure(Call.getArg(0)).Last);
}

/// The largest value that E, an integer, can have: also if it says how long a text is.
Wide Now::most(const Expr *E) const {
  const Wide High = range(E).High;
  E = asNumber(E);
  if (const auto *B = dyn_cast<BinaryOperator>(E);
      B && B->getOpcode() == BO_Add)
    return std::min(High, most(B->getLHS()) + most(B->getRHS()));
  if (!Vars.isCall(E, Trait::MeasuresText) || !cast<CallExpr>(E)->getNumArgs())
    return High;
  return std::min<Wide>(High, measure(cast<CallExpr>(E)->getArg(0)).Last);
}

/// Whether there is room for what Call copies from its second argument to its first, which
/// lie apart.
bool Now::copiesRight(const CallExpr &Call) const {
  const FunctionDecl *F = libraryCallee(Call);
  const bool IsPart = has(*F, Trait::CopiesPart);
  if ((!IsPart && !has(*F, Trait::WritesText)) || Call.getNumArgs() < 2 ||
      !Call.getArg(0)->getType()->isPointerType() ||
      !Call.getArg(1)->getType()->isPointerType() ||
      range(Call.getArg(0)).Low <= 0 || range(Call.getArg(1)).Low <= 0 ||
      Call.getArg(0)->HasSideEffects(Context) ||
      Call.getArg(1)->HasSideEffects(Context))
    return false;
  const Measure To = measure(Call.getArg(0)), From = measure(Call.getArg(1));
  if (!To.In.isApartFrom(From.In))
    return false;
  if (!IsPart)
    return From.isText() && To.Room > lengthAfter(Call);
  if (Call.getNumArgs() < 3)
    return false;
  const Wide Size = most(Call.getArg(2));
  // (Of a text it reads no more than there is.)
  return isNatural(Call.getArg(2)) && Size <= Wide(To.Room) &&
         (Size <= Wide(From.Room) ||
          (F->getParamDecl(1)->getType()->getPointeeType()->isCharType() &&
           From.isText()));
}

} // namespace transver::extents
