//===- Formats.cpp - Variadic arguments and printf formats ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Formats.h"
#include "engines/shapes/transfer/Arithmetic.h"
#include "engines/shapes/transfer/MemoryAccess.h"
#include "engines/shapes/transfer/Primitives.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver::shape {

NodeId vaListCell(Path &Exec, Value List) {
  List = dereference(Exec, std::move(List));
  NodeId N = List.To;
  if (Exec.S[N].K == Node::Array && Exec.S[N].Length == 1)
    N = focusElement(Exec, N, 0);
  if (Exec.S[N].K == Node::Struct)
    for (NodeId Member : Exec.S[N].Members)
      if (Exec.S[Member].K == Node::Cell && Exec.S[Member].T->isPointerType())
        N = Exec.S[N].K == Node::Struct ? Member : N;
  return Exec.require(List.N == 0 && Exec.S[N].K == Node::Cell &&
                          Exec.S[N].T->isPointerType(),
                      "unsupported use of a va_list")
             ? N
             : 0;
}

static bool isVarArgs(const Node &N) {
  return N.K == Node::Struct && N.T->isVoidType();
}

/// Returns the variadic argument that Next points to, and advances Next.
/// Returns 0 if the path is over.
static NodeId takeArgument(Path &Exec, Value &Next) {
  Next = Exec.S.resolved(std::move(Next));
  const Node VarArgs = Exec.S[Next.To];
  const bool IsList = isVarArgs(VarArgs) && Exec.numbers().isAtMost(0, Next.N);
  for (unsigned I = 0; IsList && I < VarArgs.Members.size(); ++I)
    if (Exec.decideAtMost(Next.N, I)) {
      Next.N = I + 1;
      return VarArgs.Members[I];
    }
  Exec.giveUp("a variadic argument may be missing");
  return 0;
}

Value nextArgument(Path &Exec, Value List, const Type *T) {
  const NodeId Cell = vaListCell(Exec, std::move(List));
  Value Next = Exec.S[Cell].V;
  const NodeId Argument = takeArgument(Exec, Next);
  if (Exec.isOver() ||
      !Exec.require(Exec.S[Argument].K == Node::Cell || Exec.S[Argument].T == T,
                    "a variadic argument has another type"))
    return Value::any();
  Exec.S.edit(Cell).V = std::move(Next);
  return load(Exec, Value::pointer(Argument), T);
}

namespace {

using analyze_format_string::OptionalAmount;
using Conversion = analyze_format_string::ConversionSpecifier;

/// Computes bounds on the length of printf's output, one conversion at a time.
class Printer {
public:
  Printer(Path &Exec, const Value &To, Value Next, Int Plain)
      : Length(Plain), Exec(Exec), To(To), Next(std::move(Next)) {}

  bool addConversion(const analyze_printf::PrintfSpecifier &Spec,
                     StringRef Spelling) {
    // Clang's format parser also accepts the extensions of various C libraries,
    // so check the conversion against the supported syntax.
    static const llvm::Regex OfC(
        "^%(%|[-+ #0']*([0-9]{0,7}|\\*)(\\.([0-9]{0,7}|\\*))?"
        "((hh|h|l|ll|j|z|t)?[diouxX]|[lL]?[aAeEfFgG]|[csp]))$");
    if (!Exec.require(OfC.match(Spelling), Unsupported))
      return false;
    const std::optional<LinearExpr> Width = amount(Spec.getFieldWidth());
    std::optional<LinearExpr> Precision = amount(Spec.getPrecision());
    if (Precision && !Exec.decideAtMost(0, *Precision))
      Precision.reset();
    else if (!Precision && Spelling.contains('.'))
      Precision = 0;
    LinearExpr Own = converted(Spec, Precision);
    if (Width) {
      const LinearExpr Least = Exec.decideAtMost(0, *Width) ? *Width : -*Width;
      if (!Exec.numbers().isAtMost(Least, Own))
        Own = Exec.upperBoundOf(Own, Least);
    }
    Length = Length + Own - Int(Spelling.size());
    return !Exec.isOver();
  }

  LinearExpr Length;

private:
  static constexpr char Unsupported[] =
      "unsupported: conversion specifier in a format string";

  /// Returns the next variadic argument. Abandons the analysis unless the
  /// argument is a floating-point value exactly if \p IsFloating is set,
  /// because integers and floating-point values are passed in different
  /// registers.
  Node argument(bool IsFloating) {
    const Node Obj = Exec.S[takeArgument(Exec, Next)];
    Exec.require(Obj.K == Node::Cell &&
                     Obj.T->isRealFloatingType() == IsFloating,
                 "an argument does not match its conversion specifier");
    return Obj;
  }

  std::optional<LinearExpr> amount(const OptionalAmount &Of) {
    if (Of.getHowSpecified() == OptionalAmount::Constant)
      return Of.getConstantAmount();
    if (Of.getHowSpecified() != OptionalAmount::Arg)
      return std::nullopt;
    const Value V = argument(false).V;
    const Interval Ints = Exec.Ctx.rangeOf(canonicalType(Exec.Ctx.AST.IntTy));
    return V.K == Value::Number ? wrap(Exec, V.N, Ints) : Exec.fresh(Ints);
  }

  LinearExpr number(const analyze_printf::PrintfSpecifier &Spec, Int Base,
                    const std::optional<LinearExpr> &Precision) {
    const Node Given = argument(false);
    const QualType Wanted = Spec.getArgType(Exec.Ctx.AST, false)
                                .getRepresentativeType(Exec.Ctx.AST);
    if (Exec.isOver() ||
        !Exec.require(!Wanted.isNull() && Wanted->isIntegerType() &&
                          Exec.Ctx.sizeOf(canonicalType(Wanted)) <=
                              Exec.Ctx.sizeOf(Given.T),
                      "an argument does not match its conversion specifier"))
      return 0;
    // Take the signedness from the conversion. On some targets Clang's type
    // does not distinguish `%zd` from `%zu`, or `%hhd` from `char`.
    const Int Count = Int(1) << 8 * Exec.Ctx.sizeOf(canonicalType(Wanted));
    const auto Kind = Spec.getConversionSpecifier().getKind();
    Interval Bounds = Kind == Conversion::dArg || Kind == Conversion::iArg
                          ? Interval{-Count / 2, Count / 2 - 1}
                          : Interval{0, Count - 1};
    if (Given.V.K == Value::Number &&
        Exec.numbers().isWithin(Given.V.N, Bounds))
      Bounds = Exec.numbers().bounds(Given.V.N);
    Int Digits = 1;
    for (Int Rest = std::max(-Bounds.Lo, Bounds.Hi); Rest >= Base; Rest /= Base)
      ++Digits;
    // In some locales the thousands separator takes three bytes.
    Digits = std::max(Spec.hasThousandsGrouping() ? 4 * Digits : Digits,
                      Precision ? Exec.numbers().upperBound(*Precision) : 0);
    return Exec.fresh(
        {!Precision,
         Digits + (Spec.hasAlternativeForm() ? 2 : 0) +
             (Bounds.Lo < 0 || Spec.hasPlusPrefix() || Spec.hasSpacePrefix())});
  }

  LinearExpr converted(const analyze_printf::PrintfSpecifier &Spec,
                       const std::optional<LinearExpr> &Precision) {
    const Conversion &Specifier = Spec.getConversionSpecifier();
    const auto Modifier = Spec.getLengthModifier().getKind();
    const Int Digits = Precision ? Exec.numbers().upperBound(*Precision) : 0;
    switch (Specifier.getKind()) {
    case Conversion::PercentArg:
      return 1;
    case Conversion::dArg:
    case Conversion::iArg:
    case Conversion::uArg:
      return number(Spec, 10, Precision);
    case Conversion::xArg:
    case Conversion::XArg:
      return number(Spec, 16, Precision);
    case Conversion::oArg:
      return number(Spec, 8, Precision);
    case Conversion::pArg:
      return argument(false), Exec.fresh({1, 20 + Digits});
    case Conversion::cArg:
      return argument(false), 1;
    case Conversion::sArg: {
      const Value Text = argument(false).V;
      Exec.require(!mayOverlap(Exec, To, Text),
                   "a string argument may overlap the output buffer");
      return stringLength(Exec, Text, Precision);
    }
    default:
      break;
    }
    const bool IsLong =
        Modifier == analyze_format_string::LengthModifier::AsLongDouble;
    if (Exec.require(Specifier.isDoubleArg() && !Spec.hasThousandsGrouping(),
                     Unsupported))
      if (const Type *Given = argument(true).T; !Exec.isOver())
        Exec.require(Given->isSpecificBuiltinType(IsLong
                                                      ? BuiltinType::LongDouble
                                                      : BuiltinType::Double),
                     "an argument does not match its conversion specifier");
    const bool IsFixed = Specifier.getKind() == Conversion::fArg ||
                         Specifier.getKind() == Conversion::FArg;
    return Exec.fresh({1, Digits + (!IsFixed ? 48 : IsLong ? 4950 : 325)});
  }

  Path &Exec;
  const Value &To;
  Value Next;
};

} // namespace

LinearExpr printedLength(Path &Exec, const Value &To, Value Format,
                         Value List) {
  Format = dereference(Exec, std::move(Format));
  const StringLiteral *const Literal = Exec.S[Format.To].Elements.Literal;
  if (!Exec.require(Literal && Literal->getCharByteWidth() == 1 &&
                        Format.N == 0,
                    "unsupported: format that is not a string literal"))
    return 0;
  // If va_list is a pointer type, it is passed by value and the caller's copy
  // stays valid.
  List = Exec.S.resolved(std::move(List));
  if (!isVarArgs(Exec.S[List.To]))
    if (const NodeId Cell = vaListCell(Exec, List))
      List = std::exchange(Exec.S.edit(Cell).V, Value());
  if (Exec.isOver())
    return 0;
  const StringRef Text = Literal->getString().split('\0').first;
  Printer Parts(Exec, To, std::move(List), Text.size());
  const bool IsSupported = parsePrintfFormat(
      Text, Exec.Ctx.AST, [&](const auto &S, StringRef Spelling) {
        return Parts.addConversion(S, Spelling);
      });
  Exec.require(IsSupported,
               "unsupported: conversion specifier in a format string");
  return Parts.Length;
}

} // namespace transver::shape
