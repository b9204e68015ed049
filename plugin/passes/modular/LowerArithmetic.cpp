//===- LowerArithmetic.cpp - Lowering operators ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/CParser.h"
#include "passes/modular/Lowering.h"

using namespace clang;

namespace transver::modular {

static unsigned magnitudeOf(Scalar Type) { return Type.Bits - Type.IsSigned; }

Value Lowering::any(Scalar Type) {
  return Type ? Value{"any_" + Type.name().str() + "()", Type, Value::Primary,
                      magnitudeOf(Type)}
              : Value();
}

Value Lowering::number(int64_t N, Scalar Type) {
  if (!Type)
    return {};
  N = Type.Bits == 1  ? N != 0
      : Type.IsSigned ? llvm::SignExtend64(N, Type.Bits)
                      : int64_t(N & llvm::maxUIntN(Type.Bits));
  const bool IsNegative = Type.IsSigned && N < 0;
  const uint64_t Size = IsNegative ? -uint64_t(N) : N;
  const std::string Suffix =
      std::string(!Type.IsSigned && Type.Bits >= Int.Bits ? "u" : "") +
      (Type.Bits > Int.Bits ? "ll" : "");
  Value V{std::to_string(Size) + Suffix,       Type,          Value::Primary,
          Size ? llvm::Log2_64_Ceil(Size) : 0, Linear{{}, N}, N};
  if (IsNegative)
    V.Text = N == llvm::minIntN(Type.Bits)
                 ? "(-" + std::to_string(Size - 1) + Suffix + " - 1)"
                 : "(-" + V.Text + ")";
  return V;
}

Value Lowering::between(int64_t Low, int64_t High, Scalar Type) {
  const Value First = number(Low, Wide), Last = number(High, Wide);
  return convert({"between(" + First.Text + ", " + Last.Text + ")", Wide,
                  Value::Primary, std::max(First.Magnitude, Last.Magnitude)},
                 Type);
}

Value Lowering::convert(Value V, Scalar To, bool IsImplicit) {
  if (!V.Type || !To) {
    // Accesses through the pointer must still be attributed to its object.
    Value Other = any(To);
    Other.Target = V.Target.whole();
    return Other;
  }
  const Scalar From = std::exchange(V.Type, To);
  if (From.Bits == To.Bits && From.IsSigned == To.IsSigned)
    return V;
  if (V.Constant)
    return number(*V.Constant, To);
  V.Variable = nullptr;
  if (IsImplicit && From.Bits < Int.Bits && To.Bits == Int.Bits &&
      To.IsSigned) {
    V.Magnitude = std::min(V.Magnitude, magnitudeOf(From));
    return V;
  }
  V.Text = "(" + To.name().str() + ")" + V.operand();
  V.Precedence = Value::Unary;
  V.Magnitude =
      From.IsSigned && !To.IsSigned
          ? To.Bits
          : std::min({V.Magnitude, magnitudeOf(From), magnitudeOf(To)});
  if (To.Bits == 1)
    V.Form.reset();
  return V;
}

Value Lowering::infix(StringRef Op, const Value &Left, const Value &Right,
                      Scalar Type) {
  const unsigned Precedence = binaryPrecedence(Op);
  return {Left.operand(Precedence) + " " + Op.str() + " " +
              Right.operand(Precedence + 1),
          Type, Precedence, magnitudeOf(Type)};
}

Value Lowering::advance(const Value &Pointer, const Value &Index,
                        int Sign) const {
  const int64_t Stride = Pointer.Type.Stride;
  Value Moved = any(Pointer.Type);
  if (Index.Type && Stride > 0) {
    Value Bytes = convert(Index, P.Pointer);
    if (Stride > 1)
      Bytes =
          Bytes.Constant
              ? number(int64_t(uint64_t(*Bytes.Constant) * Stride), P.Pointer)
              : infix("*", Bytes, number(Stride, P.Pointer), P.Pointer);
    Moved = infix(Sign > 0 ? "+" : "-", Pointer, Bytes, Pointer.Type);
    if (Pointer.Form && Index.Form)
      Moved.Form = *Pointer.Form + *Index.Form * (Stride * Sign);
  }
  Location &Target = Moved.Target = Pointer.Target;
  if (Target.Extent == Location::Reach::Nothing)
    Target = {};
  if (!Target.Root || Target.IsVague)
    return Moved;
  const StringRef Array = StringRef(Target.Text).take_front() == "*"
                              ? StringRef(Target.Text).drop_front()
                              : "";
  const std::string Base = Array.empty()     ? "(&" + Target.Text + ")"
                           : Array[0] == '*' ? "(" + Array.str() + ")"
                                             : Array.str();
  if (Index.Constant && Stride > 0 && Index.Magnitude < 20 &&
      Stride < INT32_MAX) {
    Target = Target.shifted(*Index.Constant * Stride * Sign);
    Target.Text = Base + "[" + std::to_string(*Index.Constant * Sign) + "]";
  } else if (Index.Variable && Stride > 0 && !Target.Steps.back().Index) {
    Target.Steps.back().Index = Index.Variable;
    Target.Steps.back().Scale = Stride * Sign;
    Target.Text = Base + (Sign > 0 ? "[" : "[-") +
                  Index.Variable->getNameAsString() + "]";
  } else {
    Target = Target.whole();
  }
  return Moved;
}

static std::optional<Linear> formOf(BinaryOperatorKind Op, const Value &Left,
                                    const Value &Right) {
  if (!Left.Form || !Right.Form)
    return std::nullopt;
  if (Op == BO_Add || Op == BO_Sub)
    return *Left.Form + *Right.Form * (Op == BO_Add ? 1 : -1);
  if (Op == BO_Mul && (Left.Constant || Right.Constant))
    return Left.Constant ? *Right.Form * *Left.Constant
                         : *Left.Form * *Right.Constant;
  return std::nullopt;
}

Value Lowering::arithmetic(BinaryOperatorKind Op, const Value &Left,
                           const Value &Right, Scalar Type) const {
  if (Type.Stride)
    return Left.Type.Stride ? advance(Left, Right, Op == BO_Add ? 1 : -1)
                            : advance(Right, Left, 1);
  if (!Type || !Left.Type || !Right.Type || Left.Type.Stride < 0) {
    Value Other = any(Type);
    Other.Target = (Left.Target.Root ? Left : Right).Target.whole();
    return Other;
  }
  if (const int64_t Stride = Left.Type.Stride) {
    Value Distance = convert(infix("-", Left, Right, P.Pointer), Type);
    if (Stride > 1)
      Distance = infix("/", Distance, number(Stride, Type), Type);
    Distance.Form = formOf(Op, Left, Right);
    return Distance;
  }
  Value Result = infix(BinaryOperator::getOpcodeStr(Op), Left, Right, Type);
  const char *Helper = nullptr;
  const unsigned Widest = std::max(Left.Magnitude, Right.Magnitude);
  if (Op == BO_Add || Op == BO_Sub || Op == BO_Mul) {
    const unsigned Magnitude =
        Op == BO_Mul ? Left.Magnitude + Right.Magnitude : Widest + 1;
    if (Type.IsSigned && Magnitude >= magnitudeOf(Type))
      Helper = Op == BO_Add ? "add_" : Op == BO_Sub ? "sub_" : "mul_";
    else if (Type.IsSigned)
      Result.Magnitude = Magnitude;
    Result.MayOverflow = Helper || Left.MayOverflow || Right.MayOverflow;
  } else if (Op == BO_Div || Op == BO_Rem) {
    if (Right.Constant.value_or(0) <= 0)
      Helper = Op == BO_Div ? "div_" : "rem_";
    else
      Result.Magnitude = Op == BO_Div ? Left.Magnitude : Right.Magnitude;
  } else if (Op == BO_Shl || Op == BO_Shr) {
    // GCC and Clang let a signed shift wrap, which verifiers need not know.
    if (uint64_t(Right.Constant.value_or(-1)) >= Type.Bits ||
        (Op == BO_Shl && Type.IsSigned))
      Helper = Op == BO_Shl ? "shl_" : "shr_";
    else if (Op == BO_Shr)
      Result.Magnitude = Left.Magnitude;
  } else if (Op == BO_And && Right.Constant.value_or(-1) >= 0) {
    Result.Magnitude = Right.Magnitude;
  }
  if (Helper) {
    Result.Text =
        Helper + Type.name().str() + "(" + Left.Text + ", " + Right.Text + ")";
    Result.Precedence = Value::Primary;
  }
  Result.Form = formOf(Op, Left, Right);
  return Result;
}

} // namespace transver::modular
