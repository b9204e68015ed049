//===- FitsText.cpp - Whether a result fits, as C text --------------------===//

#include "Compat.h"
#include "support/Fits.h"
#include "support/Types.h"
#include "clang/Basic/TargetInfo.h"

using namespace clang;
using llvm::APInt;

namespace transver {
namespace {

std::string number(const APInt &Value) {
  llvm::SmallString<40> Text;
  Value.toString(Text, 10, /*Signed=*/true);
  return Text.str().str();
}

/// An integer type of exactly twice the width that the dialect has: its name
/// and suffix.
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
    return "(" + Name + ")(~(" + Unsigned + ")0" + (Signed ? " >> 1)" : ")");
  }
  APInt Max =
      Signed ? APInt::getSignedMaxValue(Width) : APInt::getMaxValue(Width);
  llvm::SmallString<40> Text;
  Max.toString(Text, 10, Signed);
  std::string Suffix;
  if (const auto *Builtin = Type->getAs<BuiltinType>())
    switch (Builtin->getKind()) {
    case BuiltinType::UInt:
      Suffix = "U";
      break;
    case BuiltinType::Long:
      Suffix = "L";
      break;
    case BuiltinType::ULong:
      Suffix = "UL";
      break;
    case BuiltinType::LongLong:
      Suffix = "LL";
      break;
    case BuiltinType::ULongLong:
      Suffix = "ULL";
      break;
    default:
      break;
    }
  return Text.str().str() + Suffix;
}

std::string minOf(QualType Type, const ASTContext &Context) {
  if (!bare(Type, Context)->isSignedIntegerType())
    return "0";
  return "(-" + maxOf(Type, Context) + " - 1)";
}

/// `<<` without bits lost, where only the value counts: the left operand lies
/// between the limits shifted down by the amount, or the amount is none.
static std::string shiftKeepsValue(const Arith &A, const std::string &Left,
                                   const std::string &Amount,
                                   const std::string &Max, unsigned Width,
                                   const Interval *L, const Interval *R) {
  constexpr unsigned Bits = Interval::IntervalBits;
  bool IsPoint = R && R->isPoint();
  APInt All(Bits, Width);
  if (IsPoint && (R->Low.isNegative() || R->Low.sge(All)))
    return "1";
  // Compilers warn of a comparison that the type alone decides.
  APInt Most = APInt::getSignedMaxValue(Width).zext(Bits);
  if (IsPoint)
    Most.ashrInPlace(R->Low.getZExtValue());
  std::string Limit = Max + " >> " + Amount, Value;
  if (!(L && IsPoint && L->High.sle(Most)))
    Value = Left + " <= " + Limit;
  if (!(L && (L->Low.isNonNegative() || (IsPoint && L->Low.sge(-Most - 1)))))
    Value += (Value.empty() ? "" : " && ") + Left + " >= -(" + Limit + ") - 1";
  if (Value.empty())
    return "1";
  std::string None;
  if (A.AmountType->isSignedIntegerType() && !(R && R->Low.isNonNegative()))
    None = Amount + " < 0 || ";
  if (!(R && R->High.slt(All)))
    None += Amount + " >= " + std::to_string(Width) + " || ";
  return None.empty() ? Value : None + "(" + Value + ")";
}

/// The amount of a shift as text, and what keeps it in the width, each part
/// with `&&` behind it.
struct ShiftAmount {
  std::string Text, IsInside;
  bool IsNever = false; ///< it is outside for all values
};
static ShiftAmount shiftAmount(const Arith &A, const std::string &R,
                               unsigned Width, const Interval *Right) {
  APInt All(Interval::IntervalBits, Width);
  if (Right && Right->isPoint())
    return {number(Right->Low), "",
            Right->Low.isNegative() || Right->Low.sge(All)};
  ShiftAmount Amount{R, "", false};
  if (A.AmountType->isSignedIntegerType() &&
      !(Right && Right->Low.isNonNegative()))
    Amount.IsInside = R + " >= 0 && ";
  if (!(Right && Right->High.slt(All)))
    Amount.IsInside += R + " < " + std::to_string(Width) + " && ";
  return Amount;
}

/// FITS of an unsigned operation, over operands that have its type (of `<<`,
/// the amount has its own): nothing is borrowed, carried or shifted out.
static std::string unsignedFits(const Arith &A, const std::string &L,
                                const std::string &R, const ASTContext &Context,
                                const Interval *Left, const Interval *Right) {
  unsigned Width = Context.getIntWidth(A.Type);
  std::string Max = maxOf(A.Type, Context);
  switch (A.Kind) {
  case ArithKind::Add:
    return L + " <= " + Max + " - " + R;
  case ArithKind::Sub:
    return L + " >= " + R;
  case ArithKind::Neg:
    return L + " == 0";
  case ArithKind::Mul: {
    WiderType Twice = Width <= 32 && !A.Type->isBitIntType()
                          ? widerThan32(Context)
                          : WiderType();
    if (Twice.Unsigned)
      return std::string("(") + Twice.Unsigned + ")" + L + " * " + R +
             " <= " + Max;
    if (Right && Right->isPoint() && !Right->Low.isZero())
      return L + " <= " + Max + " / " + R;
    if (Left && Left->isPoint() && !Left->Low.isZero())
      return R + " <= " + Max + " / " + L;
    std::string Full = L + " == 0 || " + R + " <= " + Max + " / " + L;
    if (Width % 2 || Width < 8)
      return Full;
    // Both factors in half the width is the common case, and cheap to see.
    return "((" + L + " | " + R + ") >> " + std::to_string(Width / 2) +
           ") == 0 || " + Full;
  }
  case ArithKind::Shl: {
    ShiftAmount Amount = shiftAmount(A, R, Width, Right);
    if (Amount.IsNever)
      return A.ShiftIsValue ? "1" : "0";
    std::string Value = L + " <= " + Max + " >> " + Amount.Text;
    if (!A.ShiftIsValue || Amount.IsInside.empty())
      return Amount.IsInside + Value;
    return "!(" + StringRef(Amount.IsInside).drop_back(4).str() + ") || " +
           Value;
  }
  case ArithKind::Div:
  case ArithKind::Rem:
    break;
  }
  return "1";
}

std::string fitsExpression(const Arith &A, const FitsText &Operands,
                           const ASTContext &Context, const Interval *Left,
                           const Interval *Right) {
  QualType T = A.Type;
  unsigned Width = Context.getIntWidth(T);
  std::string Name = typeName(T, Context);
  std::string Max = maxOf(T, Context), Min = minOf(T, Context);
  std::string L = Operands.Left, R = Operands.Right;
  // Comparisons need both sides in the operation's type.
  std::string LC = Operands.LeftIsConverted ? L : "(" + Name + ")" + L;
  std::string RC = Operands.RightIsConverted ? R : "(" + Name + ")" + R;
  bool LPoint = Left && Left->isPoint(), RPoint = Right && Right->isPoint();
  if (!T->isSignedIntegerType()) {
    if (LPoint && Left->High.getActiveBits() < 32)
      LC = number(Left->Low);
    if (RPoint && Right->High.getActiveBits() < 32)
      RC = number(Right->Low);
    return unsignedFits(A, LC, A.Kind == ArithKind::Shl ? R : RC, Context, Left,
                        Right);
  }
  WiderType Wider =
      Width <= 32 && !T->isBitIntType() ? widerThan32(Context) : WiderType();
  auto Widened = [&](const char *Operator) {
    APInt Bias = APInt(64, 1).shl(Width - 1);
    APInt Limit = APInt::getMaxValue(Width).zext(64);
    std::string Suffix = Wider.Suffix;
    llvm::SmallString<40> BiasText, LimitText;
    Bias.toString(BiasText, 10, false);
    Limit.toString(LimitText, 10, false);
    return std::string("(") + Wider.Unsigned + ")((" + Wider.Signed + ")" + L +
           " " + Operator + " " + R + " + " + BiasText.str().str() + Suffix +
           ") <= " + LimitText.str().str() + "U" + Suffix;
  };
  switch (A.Kind) {
  case ArithKind::Add:
    if (RPoint)
      return Right->Low.isNegative() ? LC + " >= " + Min + " - " + RC
                                     : LC + " <= " + Max + " - " + RC;
    if (LPoint)
      return Left->Low.isNegative() ? RC + " >= " + Min + " - " + LC
                                    : RC + " <= " + Max + " - " + LC;
    if (Wider.Signed)
      return Widened("+");
    return RC + " >= 0 ? " + LC + " <= " + Max + " - " + RC + " : " + LC +
           " >= " + Min + " - " + RC;
  case ArithKind::Sub:
    if (RPoint)
      return Right->Low.isNegative() ? LC + " <= " + Max + " + " + RC
                                     : LC + " >= " + Min + " + " + RC;
    if (Wider.Signed)
      return Widened("-");
    return RC + " >= 0 ? " + LC + " >= " + Min + " + " + RC + " : " + LC +
           " <= " + Max + " + " + RC;
  case ArithKind::Mul: {
    if (Wider.Signed) {
      // Two comparisons: a bounded verifier needs a hundred times as long for a
      // product that something is added to.
      const std::string Product =
          std::string("(") + Wider.Signed + ")" + L + " * " + R;
      const std::string Limit =
          std::to_string(uint64_t(1) << (Width - 1)) + Wider.Suffix;
      return Product + " < " + Limit + " && " + Product + " >= -" + Limit;
    }
    // Both factors in half the width is the common case, and cheap to see.
    std::string Full = "(" + LC + " > 0 ? (" + RC + " > 0 ? " + LC +
                       " <= " + Max + " / " + RC + " : " + RC + " >= " + Min +
                       " / " + LC + ") : (" + RC + " > 0 ? " + LC +
                       " >= " + Min + " / " + RC + " : " + LC + " == 0 || " +
                       RC + " >= " + Max + " / " + LC + "))";
    if (Width % 2 || Width < 8)
      return Full;
    unsigned Half = Width / 2;
    std::string Unsigned =
        typeName(Context.getCorrespondingUnsignedType(T), Context);
    std::string Shift =
        "((" + Unsigned + ")1 << " + std::to_string(Half - 1) + ")";
    std::string Limit = "((" + Unsigned + ")1 << " + std::to_string(Half) + ")";
    auto IsSmall = [&](const std::string &X) {
      return "(" + Unsigned + ")" + X + " + " + Shift + " < " + Limit;
    };
    return "(" + IsSmall(L) + " && " + IsSmall(R) + ") || " + Full;
  }
  case ArithKind::Div:
  case ArithKind::Rem:
    if (RPoint)
      return LC + " != " + Min; // by -1, else it would always fit
    if (LPoint)
      return RC + " != -1";
    return LC + " != " + Min + " || " + RC + " != -1";
  case ArithKind::Neg:
    return LC + " != " + Min;
  case ArithKind::Shl: {
    ShiftAmount Amount = shiftAmount(A, R, Width, Right);
    if (A.ShiftIsValue)
      return shiftKeepsValue(A, LC, Amount.Text, Max, Width, Left, Right);
    if (Amount.IsNever)
      return "0";
    std::string Value =
        LC + " >= 0 && " + LC + " <= " + Max + " >> " + Amount.Text;
    // Compilers warn of a comparison that the type alone decides.
    if (RPoint && Left) {
      APInt Most = APInt::getSignedMaxValue(Width)
                       .zext(Interval::IntervalBits)
                       .ashr(Right->Low);
      if (Left->Low.isNonNegative())
        Value = LC + " <= " + Max + " >> " + Amount.Text;
      else if (Left->High.sle(Most))
        Value = LC + " >= 0";
    }
    return Amount.IsInside + Value;
  }
  }
  return "1";
}

} // namespace transver
