//===- BufferBoundsSizes.cpp - Capacities and string lengths --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/BufferBoundsState.h"
#include "support/ast/Attributes.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver::bounds {

static uint64_t saturatingAdd(uint64_t Left, uint64_t Right) {
  return Left > ~uint64_t(0) - Right ? ~uint64_t(0) : Left + Right;
}

BaseObject TrackedVars::baseOf(const VarDecl &V) const {
  if (V.hasLocalStorage())
    return {BaseObject::Local, V.getCanonicalDecl()};
  // A variable that is defined elsewhere, or has another symbol name, may alias
  // other globals.
  const bool IsOther = V.hasDefinition(Context) == VarDecl::DeclarationOnly ||
                       isAlias(V) || V.hasAttr<AsmLabelAttr>() || V.isWeak();
  return {IsOther ? BaseObject::Preexisting : BaseObject::Static,
          V.getCanonicalDecl()};
}

/// Returns the object that contains \p LValue.
BaseObject Evaluator::baseAt(const Expr *LValue) const {
  LValue = LValue->IgnoreParens();
  if (const Selection Part = selectionOf(LValue))
    return Part.Whole ? baseAt(Part.Whole) : pointerInfo(Part.Pointer).Base;
  if (isa<StringLiteral>(LValue))
    return {BaseObject::Static, LValue};
  const VarDecl *V = namedVariable(LValue);
  return V ? Vars.baseOf(*V) : BaseObject();
}

PointerInfo advanced(const PointerInfo &From, const AbstractValue &By,
                     uint64_t Size) {
  if (By.isNull())
    return From;
  PointerInfo Result;
  Result.Base = From.Base;
  constexpr Wide Limit = Wide(1) << 62;
  if (!Size || By.Low < 0 || By.High > Limit / Wide(Size))
    return Result;
  const uint64_t Low = uint64_t(By.Low) * Size, High = uint64_t(By.High) * Size;
  Result.Capacity = From.Capacity > High ? From.Capacity - High : 0;
  if (From.isString() && From.First >= High)
    Result.addTerminator(From.First - High, From.Last - Low);
  return Result;
}

/// Returns the facts about the pointer that a library call returns.
PointerInfo Evaluator::infoOfCall(const CallExpr &Call) const {
  const FunctionDecl *F = libraryCallee(Call);
  const auto Bytes = [&](unsigned I) -> uint64_t {
    const AbstractValue Size =
        I < Call.getNumArgs() ? range(Call.getArg(I)) : AbstractValue{0, 0};
    return std::clamp<Wide>(Size.Low, 0, 1 << 30);
  };
  PointerInfo Result;
  if (!F)
    return Result;
  const auto IsNew = [&](uint64_t Capacity) {
    Result.Capacity = Capacity;
    Result.Base = {BaseObject::Local, &Call};
  };
  if (has(*F, Trait::SizedBy1)) {
    IsNew(Bytes(0));
  } else if (has(*F, Trait::SizedBy2)) {
    IsNew(Bytes(1));
  } else if (has(*F, Trait::SizedByBoth)) {
    IsNew(Bytes(0) * Bytes(1));
    if (Result.Capacity)
      Result.addTerminator(0, 0);
  } else if (has(*F, Trait::DuplicatesString) && Call.getNumArgs()) {
    IsNew(1);
    Result.addTerminator(0, pointerInfo(Call.getArg(0)).Last);
  } else if (has(*F, Trait::SearchesString) && Call.getNumArgs()) {
    const PointerInfo String = pointerInfo(Call.getArg(0));
    Result.Base = String.Base;
    Result.addTerminator(0, String.Last);
  }
  return Result;
}

PointerInfo Evaluator::pointerInfo(const Expr *Pointer) const {
  // evaluateArgument() assumes that the locals named in Pointer are alive,
  // which is true here.
  const AbstractValue Where = Values.evaluateArgument(Pointer, V);
  if (Where.isNull())
    return PointerInfo::null();
  const auto InfoOf = [&](const Expr *LValue) {
    const auto Found = Vars.ColumnOf.find(Vars.variableAt(LValue));
    return Found == Vars.ColumnOf.end() ? PointerInfo()
                                        : S.Infos[Found->second];
  };
  const auto Evaluate = [&](const Expr *E) -> PointerInfo {
    const uint64_t Size = pointeeSizeOf(E->getType(), Context);
    if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      const Expr *Sub = Cast->getSubExpr();
      switch (Cast->getCastKind()) {
      case CK_NoOp:
      case CK_BitCast:
        return pointerInfo(Sub);
      case CK_LValueToRValue:
        return InfoOf(Sub);
      case CK_ArrayToPointerDecay: {
        PointerInfo Facts = InfoOf(Sub);
        Facts.Base = baseAt(Sub);
        if (const auto *String = dyn_cast<StringLiteral>(Sub->IgnoreParens());
            String && String->getCharByteWidth() == 1) {
          const uint64_t End = std::min<uint64_t>(String->getBytes().find('\0'),
                                                  String->getLength());
          Facts.Capacity = String->getLength() + 1;
          Facts.addTerminator(End, End);
        }
        return Facts;
      }
      default:
        return {};
      }
    }
    if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      const Expr *Sub = U->getSubExpr()->IgnoreParens();
      if (U->getOpcode() == UO_AddrOf) {
        if (const auto *Element = dyn_cast<ArraySubscriptExpr>(Sub))
          return advanced(pointerInfo(Element->getBase()),
                          range(Element->getIdx()), Size);
        PointerInfo Facts;
        Facts.Base = baseAt(Sub);
        return Facts;
      }
      if (!U->isIncrementDecrementOp())
        return {};
      PointerInfo Facts = InfoOf(Sub);
      if (U->isPostfix() && U->isDecrementOp())
        return advanced(Facts, {1, 1}, Size);
      // The state describes p after `p++`, but the expression yields the old
      // pointer, so undo the increment.
      if (U->isPostfix()) {
        Facts.Capacity =
            Facts.Capacity ? saturatingAdd(Facts.Capacity, Size) : 0;
        if (Facts.isString()) {
          Facts.First += Size;
          Facts.Last += Size;
        }
      }
      return Facts;
    }
    if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      const Expr *L = B->getLHS(), *R = B->getRHS();
      if (B->getOpcode() == BO_Comma)
        return pointerInfo(R);
      if (B->getOpcode() == BO_Assign)
        return InfoOf(L);
      if (B->getOpcode() != BO_Add)
        return {};
      return L->getType()->isPointerType()
                 ? advanced(pointerInfo(L), range(R), Size)
                 : advanced(pointerInfo(R), range(L), Size);
    }
    if (const auto *Choice = dyn_cast<ConditionalOperator>(E))
      return pointerInfo(Choice->getTrueExpr())
          .join(pointerInfo(Choice->getFalseExpr()));
    const auto *Call = dyn_cast<CallExpr>(E);
    return Call && !Values.isClobbered(Call) ? infoOfCall(*Call)
                                             : PointerInfo();
  };
  PointerInfo Facts = Evaluate(Pointer->IgnoreParens());
  Facts.Capacity = std::max(Facts.Capacity, Where.Capacity);
  return Facts;
}

/// Returns true if \p Size is `strlen(s) + n` with n >= 1, where \p String is
/// the variable s.
bool Evaluator::isStrlenPlusOne(const Expr *Size, const Expr *String) const {
  const auto *Sum = dyn_cast<BinaryOperator>(stripValueCasts(Size));
  if (!Sum || Sum->getOpcode() != BO_Add || range(Sum->getRHS()).Low < 1 ||
      (range(Sum->getRHS()).High > 1 && !resultOf(Sum).isExact()))
    return false;
  const Expr *Length = stripValueCasts(Sum->getLHS());
  const VarDecl *V = Vars.variableAt(String->IgnoreParenImpCasts());
  return V && Vars.isCall(Length, Trait::MeasuresString) &&
         cast<CallExpr>(Length)->getNumArgs() == 1 &&
         Vars.variableAt(
             cast<CallExpr>(Length)->getArg(0)->IgnoreParenImpCasts()) == V;
}

/// Returns an upper bound of the length of the string that \p Call leaves in
/// its first argument, or Extent::Unbounded.
uint64_t Evaluator::lengthAfter(const CallExpr &Call) const {
  const FunctionDecl *F = libraryCallee(Call);
  constexpr uint64_t Unbounded = Extent::Unbounded;
  if (!F || Call.getNumArgs() < 2)
    return Unbounded;
  const Expr *From = Call.getArg(1);
  const AbstractValue Limit =
      Call.getNumArgs() > 2 && Call.getArg(2)->getType()->isIntegerType()
          ? range(Call.getArg(2))
          : AnyValue;
  if (From->getType()->isIntegerType()) {
    const AbstractValue Value = range(From);
    // After `snprintf(to, size, ...)`, the string is shorter than size.
    if (has(*F, Trait::WritesString))
      return Value.Low > 0 && Value.High < AnyValue.High
                 ? uint64_t(Value.High) - 1
                 : Unbounded;
    return has(*F, Trait::WritesBytes) && Value.isNull() && Limit.Low > 0
               ? 0
               : Unbounded;
  }
  // The third argument of vsprintf() is a va_list, not a size.
  if (!From->getType()->isPointerType() || F->isVariadic() ||
      (Call.getNumArgs() > 2 && Limit == AnyValue))
    return Unbounded;
  uint64_t Length = pointerInfo(From).Last;
  // A bounded copy yields a string only if it includes the terminator.
  if (has(*F, Trait::CopiesPrefix) && Call.getNumArgs() > 2 &&
      isStrlenPlusOne(Call.getArg(2), From))
    return Length;
  if (has(*F, Trait::CopiesPrefix))
    return Limit.Low >= 0 && Length < uint64_t(Limit.Low) ? Length : Unbounded;
  if (!has(*F, Trait::WritesString))
    return Unbounded;
  if (!has(*F, Trait::AppendsString))
    return Length;
  if (Limit.Low >= 0 && Limit.High < AnyValue.High)
    Length = std::min(Length, uint64_t(Limit.High));
  return saturatingAdd(Length, pointerInfo(Call.getArg(0)).Last);
}

/// Returns an upper bound of the integer \p E, using known string lengths for
/// calls of strlen().
Wide Evaluator::upperBound(const Expr *E) const {
  const Wide High = range(E).High;
  E = stripValueCasts(E);
  if (const auto *B = dyn_cast<BinaryOperator>(E);
      B && B->getOpcode() == BO_Add && !mayWrapUpward(B))
    return std::min(High, upperBound(B->getLHS()) + upperBound(B->getRHS()));
  if (!Vars.isCall(E, Trait::MeasuresString) ||
      !cast<CallExpr>(E)->getNumArgs())
    return High;
  return std::min<Wide>(High, pointerInfo(cast<CallExpr>(E)->getArg(0)).Last);
}

/// Returns true if \p Call copies its second argument to its first within the
/// bounds of both, and the two do not overlap.
bool Evaluator::isSafeCopy(const CallExpr &Call) const {
  const FunctionDecl *F = libraryCallee(Call);
  const bool IsPart = has(*F, Trait::CopiesPrefix);
  if ((!IsPart && !has(*F, Trait::WritesString)) || Call.getNumArgs() < 2 ||
      !Call.getArg(0)->getType()->isPointerType() ||
      !Call.getArg(1)->getType()->isPointerType() ||
      range(Call.getArg(0)).Low <= 0 || range(Call.getArg(1)).Low <= 0 ||
      Call.getArg(0)->HasSideEffects(Context) ||
      Call.getArg(1)->HasSideEffects(Context))
    return false;
  const PointerInfo To = pointerInfo(Call.getArg(0)),
                    From = pointerInfo(Call.getArg(1));
  if (!To.Base.isDisjointFrom(From.Base))
    return false;
  if (!IsPart)
    return From.isString() && To.Capacity > lengthAfter(Call);
  if (Call.getNumArgs() < 3)
    return false;
  const Wide Size = upperBound(Call.getArg(2));
  // strncpy() does not read past the terminator.
  return isNonNegative(Call.getArg(2)) && Size <= Wide(To.Capacity) &&
         (Size <= Wide(From.Capacity) ||
          (F->getParamDecl(1)->getType()->getPointeeType()->isCharType() &&
           From.isString()));
}

} // namespace transver::bounds
