//===- FitsExpression.cpp - C expressions for overflow checks -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Compat.h"
#include "support/Fits.h"
#include "support/Types.h"
#include "clang/Basic/TargetInfo.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;
using llvm::APInt;

namespace transver {
namespace {

std::string number(const APInt &Value) {
  return llvm::toString(Value, 10, /*Signed=*/true);
}

/// The names and the literal suffix of a 64-bit integer type. All are null if
/// the C dialect and target have none.
struct WiderType {
  const char *Signed = nullptr, *Unsigned = nullptr, *Suffix = nullptr;
};
WiderType widerThan32(const ASTContext &Context) {
  const LangOptions &Language = Context.getLangOpts();
  if (Language.C99 || Language.CPlusPlus)
    return {"long long", "unsigned long long", "LL"};
  if (Context.getTargetInfo().getLongWidth() == 64)
    return {"long", "unsigned long", "L"};
  return {};
}

} // namespace

std::string maxOf(QualType Type, const ASTContext &Context) {
  Type = bare(Type, Context);
  unsigned Width = Context.getIntWidth(Type);
  bool Signed = Type->isSignedIntegerType();
  if (Width > 64 || Type->isBitIntType()) {
    std::string Name = typeName(Type, Context);
    std::string Unsigned = typeName(
        Signed ? Context.getCorrespondingUnsignedType(Type) : Type, Context);
    return c::quote(Signed ? "($0)(~($1)0 >> 1)" : "($0)(~($1)0)", Name,
                    Unsigned)
        .str();
  }
  APInt Max =
      Signed ? APInt::getSignedMaxValue(Width) : APInt::getMaxValue(Width);
  llvm::SmallString<40> Text;
  Max.toString(Text, 10, Signed);
  constexpr std::pair<BuiltinType::Kind, const char *> Suffixes[] = {
      {BuiltinType::UInt, "U"},
      {BuiltinType::Long, "L"},
      {BuiltinType::ULong, "UL"},
      {BuiltinType::LongLong, "LL"},
      {BuiltinType::ULongLong, "ULL"}};
  for (const auto &[Kind, Suffix] : Suffixes)
    if (Type->isSpecificBuiltinType(Kind))
      Text += Suffix;
  return Text.str().str();
}

std::string minOf(QualType Type, const ASTContext &Context) {
  if (!bare(Type, Context)->isSignedIntegerType())
    return "0";
  return c::quote("(-$0 - 1)", maxOf(Type, Context)).str();
}

/// Returns the check of a signed `<<` when Arith::ShiftIsValue is set: either
/// the amount is out of range, or the left operand lies between the type's
/// limits shifted right by the amount.
static Code shiftKeepsValue(const Arith &A, const Code &Left,
                            const Code &Amount, const Code &Max, unsigned Width,
                            const Interval *L, const Interval *R) {
  constexpr unsigned Bits = Interval::IntervalBits;
  bool IsPoint = R && R->isPoint();
  APInt All(Bits, Width);
  if (IsPoint && (R->Low.isNegative() || R->Low.sge(All)))
    return "1";
  // Omit comparisons that are always true; compilers warn about them.
  APInt Limit = APInt::getSignedMaxValue(Width).zext(Bits);
  if (IsPoint)
    Limit.ashrInPlace(R->Low.getZExtValue());
  Codes Both, Alternatives;
  if (!(L && IsPoint && L->High.sle(Limit)))
    Both.push_back(c::quote("$0 <= $1 >> $2", Left, Max, Amount));
  if (!(L && (L->Low.isNonNegative() || (IsPoint && L->Low.sge(-Limit - 1)))))
    Both.push_back(c::quote("$0 >= -($1 >> $2) - 1", Left, Max, Amount));
  if (Both.empty())
    return "1";
  if (A.AmountType->isSignedIntegerType() && !(R && R->Low.isNonNegative()))
    Alternatives.push_back(c::quote("$0 < 0", Amount));
  if (!(R && R->High.slt(All)))
    Alternatives.push_back(c::quote("$0 >= $1", Amount, Width));
  const Code Value = c::list(Both, " && ");
  Alternatives.push_back(Alternatives.empty() ? Value : c::parens(Value));
  return c::list(Alternatives, " || ");
}

/// A shift amount, and the condition that it is less than the width. The
/// condition is empty if it always holds.
struct ShiftAmount {
  Code Text, IsInside;
  bool IsNever = false; ///< The amount is always out of range.
};
static ShiftAmount shiftAmount(const Arith &A, const Code &R, unsigned Width,
                               const Interval *Right) {
  APInt All(Interval::IntervalBits, Width);
  if (Right && Right->isPoint())
    return {
        number(Right->Low), {}, Right->Low.isNegative() || Right->Low.sge(All)};
  Codes Inside;
  if (A.AmountType->isSignedIntegerType() &&
      !(Right && Right->Low.isNonNegative()))
    Inside.push_back(c::quote("$0 >= 0", R));
  if (!(Right && Right->High.slt(All)))
    Inside.push_back(c::quote("$0 < $1", R, Width));
  return {R, c::list(Inside, " && "), false};
}

/// Returns the check that an unsigned operation does not wrap around. \p L and
/// \p R have the operation's type, except that a shift amount keeps its own.
static Code unsignedFits(const Arith &A, const Code &L, const Code &R,
                         const Code &Max, const ASTContext &Context,
                         const Interval *Left, const Interval *Right) {
  unsigned Width = Context.getIntWidth(A.Type);
  // $0 and $1 are the operands, $2 is the largest value.
  const auto Format = [&](const char *Form, const Code &More = {}) {
    return c::quote(Form, L, R, Max, More);
  };
  switch (A.Kind) {
  case ArithKind::Add:
    return Format("$0 <= $2 - $1");
  case ArithKind::Sub:
    return Format("$0 >= $1");
  case ArithKind::Neg:
    return Format("$0 == 0");
  case ArithKind::Mul: {
    WiderType Twice = Width <= 32 && !A.Type->isBitIntType()
                          ? widerThan32(Context)
                          : WiderType();
    if (Twice.Unsigned)
      return Format("($3)$0 * $1 <= $2", Twice.Unsigned);
    if (Right && Right->isPoint() && !Right->Low.isZero())
      return Format("$0 <= $2 / $1");
    if (Left && Left->isPoint() && !Left->Low.isZero())
      return Format("$1 <= $2 / $0");
    if (Width % 2 || Width < 8)
      return Format("$0 == 0 || $1 <= $2 / $0");
    // Test the common case first, without a division: both factors fit in half
    // the width.
    return Format("(($0 | $1) >> $3) == 0 || $0 == 0 || $1 <= $2 / $0",
                  Width / 2);
  }
  case ArithKind::Shl: {
    ShiftAmount Amount = shiftAmount(A, R, Width, Right);
    if (Amount.IsNever)
      return A.ShiftIsValue ? "1" : "0";
    const Code Value = Format("$0 <= $2 >> $3", Amount.Text);
    if (!A.ShiftIsValue || Amount.IsInside.empty())
      return c::list({Amount.IsInside, Value}, " && ");
    return c::list({c::negated(Amount.IsInside), Value}, " || ");
  }
  case ArithKind::Div:
  case ArithKind::Rem:
    break;
  }
  return "1";
}

Code fitsExpression(const Arith &A, const FitsOperands &Operands,
                    const ASTContext &Context, const Interval *Left,
                    const Interval *Right) {
  QualType T = A.Type;
  unsigned Width = Context.getIntWidth(T);
  const Code &L = Operands.Left, &R = Operands.Right;
  const Code Max = Operands.Max.empty() ? maxOf(T, Context) : Operands.Max;
  // Comparisons need both sides in the operation's type.
  Code LC = Operands.LeftIsConverted ? L : c::cast(typeName(T, Context), L);
  Code RC = Operands.RightIsConverted ? R : c::cast(typeName(T, Context), R);
  bool LPoint = Left && Left->isPoint(), RPoint = Right && Right->isPoint();
  if (!T->isSignedIntegerType()) {
    if (LPoint && Left->High.getActiveBits() < 32)
      LC = number(Left->Low);
    if (RPoint && Right->High.getActiveBits() < 32)
      RC = number(Right->Low);
    return unsignedFits(A, LC, A.Kind == ArithKind::Shl ? R : RC, Max, Context,
                        Left, Right);
  }
  // $0 and $1 are the operands, $2 and $3 the smallest and the largest value.
  const auto Format = [&](const char *Form, const Code &More = {}) {
    return c::quote(Form, LC, RC,
                    Operands.Min.empty() ? c::quote("(-$0 - 1)", Max)
                                         : Operands.Min,
                    Max, More);
  };
  WiderType Wider =
      Width <= 32 && !T->isBitIntType() ? widerThan32(Context) : WiderType();
  auto Widened = [&](const char *Operator) {
    const uint64_t Bias = uint64_t(1) << (Width - 1);
    return c::quote("($0)(($1)$2 $3 $4 + $5$7) <= $6U$7", Wider.Unsigned,
                    Wider.Signed, L, Operator, R, Bias, 2 * Bias - 1,
                    Wider.Suffix);
  };
  switch (A.Kind) {
  case ArithKind::Add:
    if (RPoint)
      return Format(Right->Low.isNegative() ? "$0 >= $2 - $1"
                                            : "$0 <= $3 - $1");
    if (LPoint)
      return Format(Left->Low.isNegative() ? "$1 >= $2 - $0" : "$1 <= $3 - $0");
    return Wider.Signed ? Widened("+")
                        : Format("$1 >= 0 ? $0 <= $3 - $1 : $0 >= $2 - $1");
  case ArithKind::Sub:
    if (RPoint)
      return Format(Right->Low.isNegative() ? "$0 <= $3 + $1"
                                            : "$0 >= $2 + $1");
    return Wider.Signed ? Widened("-")
                        : Format("$1 >= 0 ? $0 >= $2 + $1 : $0 <= $3 + $1");
  case ArithKind::Mul: {
    // Compare the product with both limits. Adding an offset to need only one
    // comparison takes a bounded model checker about a hundred times as long.
    if (Wider.Signed)
      return c::quote("($0)$1 * $2 < $3$4 && ($0)$1 * $2 >= -$3$4",
                      Wider.Signed, L, R, uint64_t(1) << (Width - 1),
                      Wider.Suffix);
    const Code Full =
        Format("($0 > 0 ? ($1 > 0 ? $0 <= $3 / $1 : $1 >= $2 / $0) : "
               "($1 > 0 ? $0 >= $2 / $1 : $0 == 0 || $1 >= $3 / $0))");
    if (Width % 2 || Width < 8)
      return Full;
    // Test the common case first, without a division: both factors fit in half
    // the width.
    const Code Unsigned =
        typeName(Context.getCorrespondingUnsignedType(T), Context);
    auto IsSmall = [&](const Code &X) {
      return c::quote("($0)$1 + (($0)1 << $2) < (($0)1 << $3)", Unsigned, X,
                      Width / 2 - 1, Width / 2);
    };
    return c::quote("($0 && $1) || $2", IsSmall(L), IsSmall(R), Full);
  }
  case ArithKind::Div:
  case ArithKind::Rem:
    // If the divisor is constant, it is -1: no other constant needs a check.
    return Format(RPoint   ? "$0 != $2"
                  : LPoint ? "$1 != -1"
                           : "$0 != $2 || $1 != -1");
  case ArithKind::Neg:
    return Format("$0 != $2");
  case ArithKind::Shl: {
    ShiftAmount Amount = shiftAmount(A, R, Width, Right);
    if (A.ShiftIsValue)
      return shiftKeepsValue(A, LC, Amount.Text, Max, Width, Left, Right);
    if (Amount.IsNever)
      return "0";
    const char *Form = "$0 >= 0 && $0 <= $3 >> $4";
    // Omit comparisons that are always true; compilers warn about them.
    if (RPoint && Left) {
      APInt Limit = APInt::getSignedMaxValue(Width)
                        .zext(Interval::IntervalBits)
                        .ashr(Right->Low);
      if (Left->Low.isNonNegative())
        Form = "$0 <= $3 >> $4";
      else if (Left->High.sle(Limit))
        Form = "$0 >= 0";
    }
    return c::list({Amount.IsInside, Format(Form, Amount.Text)}, " && ");
  }
  }
  return "1";
}

} // namespace transver
