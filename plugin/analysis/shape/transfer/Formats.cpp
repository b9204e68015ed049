//===- Formats.cpp - Surplus arguments, and what printf makes of them -----===//

#include "analysis/shape/transfer/Arithmetic.h"
#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/transfer/Primitives.h"
#include "support/Formats.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver::shape {

NodeId cellOfList(Path &On, Value List) {
  List = target(On, std::move(List));
  NodeId N = List.To;
  if (On.S[N].K == Node::Row && On.S[N].Length == 1)
    N = element(On, N, 0);
  if (On.S[N].K == Node::Record)
    for (NodeId Member : On.S[N].Members)
      if (On.S[Member].K == Node::Cell && On.S[Member].T->isPointerType())
        N = On.S[N].K == Node::Record ? Member : N;
  return On.require(List.N == 0 && On.S[N].K == Node::Cell &&
                        On.S[N].T->isPointerType(),
                    "this list of arguments is not followed")
             ? N
             : 0;
}

static bool isSurplus(const Node &N) {
  return N.K == Node::Record && N.T->isVoidType();
}

/// The argument that Next points to, which goes on to the next one; node 0 if the path
/// is over.
static NodeId takeArgument(Path &On, Value &Next) {
  Next = On.S.resolved(std::move(Next));
  const Node Surplus = On.S[Next.To];
  const bool IsList = isSurplus(Surplus) && On.known().isAtMost(0, Next.N);
  for (unsigned I = 0; IsList && I < Surplus.Members.size(); ++I)
    if (On.decideAtMost(Next.N, I)) {
      Next.N = I + 1;
      return Surplus.Members[I];
    }
  On.giveUp("an argument may be asked for that is not there");
  return 0;
}

Value nextArgument(Path &On, Value List, const Type *T) {
  const NodeId Cell = cellOfList(On, std::move(List));
  Value Next = On.S[Cell].V;
  const NodeId Argument = takeArgument(On, Next);
  if (On.isOver())
    return Value::any();
  On.S.edit(Cell).V = std::move(Next);
  return load(On, Value::pointer(Argument), T);
}

namespace {

using analyze_format_string::OptionalAmount;
using Conversion = analyze_format_string::ConversionSpecifier;

class Printer {
public:
  Printer(Path &On, const Value &To, Value Next, Int Plain)
      : Length(Plain), On(On), To(To), Next(std::move(Next)) {}

  bool addConversion(const analyze_printf::PrintfSpecifier &Says,
                     StringRef Spelling) {
    // Clang knows the formats of other libraries, too.
    static const llvm::Regex OfC(
        "^%(%|[-+ #0']*([0-9]{0,7}|\\*)(\\.([0-9]{0,7}|\\*))?"
        "((hh|h|l|ll|j|z|t)?[diouxX]|[lL]?[aAeEfFgG]|[csp]))$");
    if (!On.require(OfC.match(Spelling), NotFollowed))
      return false;
    const std::optional<Linear> Width = amount(Says.getFieldWidth());
    std::optional<Linear> Precision = amount(Says.getPrecision());
    if (Precision && !On.decideAtMost(0, *Precision))
      Precision.reset();
    Linear Own = converted(Says, Precision);
    if (Width) {
      const Linear Least = On.decideAtMost(0, *Width) ? *Width : -*Width;
      if (!On.known().isAtMost(Least, Own))
        Own = On.greater(Own, Least);
    }
    Length = Length + Own - Int(Spelling.size());
    return !On.isOver();
  }

  Linear Length;

private:
  static constexpr char NotFollowed[] = "this format is not followed";

  /// The next argument; else they are not where the library looks for them.
  Node argument(bool IsFloating) {
    const Node Own = On.S[takeArgument(On, Next)];
    On.require(Own.K == Node::Cell && Own.T->isRealFloatingType() == IsFloating,
               "an argument does not fit to its format");
    return Own;
  }

  std::optional<Linear> amount(const OptionalAmount &Of) {
    if (Of.getHowSpecified() == OptionalAmount::Constant)
      return Of.getConstantAmount();
    if (Of.getHowSpecified() != OptionalAmount::Arg)
      return std::nullopt;
    const Value V = argument(false).V;
    const Range Ints = On.P.rangeOf(plain(On.P.Context.IntTy));
    return V.K == Value::Number ? wrap(On, V.N, Ints) : On.any(Ints);
  }

  Linear number(const analyze_printf::PrintfSpecifier &Says, Int Base,
                Int Precision) {
    const Node Given = argument(false);
    const QualType Wanted = Says.getArgType(On.P.Context, false)
                                .getRepresentativeType(On.P.Context);
    if (On.isOver() ||
        !On.require(!Wanted.isNull() && Wanted->isIntegerType() &&
                        On.P.sizeOf(plain(Wanted)) <= On.P.sizeOf(Given.T),
                    "an argument does not fit to its format"))
      return 0;
    // (Clang does not tell `%zd` from `%zu`, or `%hhd` from a `char`, on each target.)
    const Int Count = Int(1) << 8 * On.P.sizeOf(plain(Wanted));
    const auto Kind = Says.getConversionSpecifier().getKind();
    Range Is = Kind == Conversion::dArg || Kind == Conversion::iArg
                   ? Range{-Count / 2, Count / 2 - 1}
                   : Range{0, Count - 1};
    if (Given.V.K == Value::Number && On.known().isWithin(Given.V.N, Is))
      Is = On.known().range(Given.V.N);
    Int Digits = 1;
    for (Int Rest = std::max(-Is.Lo, Is.Hi); Rest >= Base; Rest /= Base)
      ++Digits;
    // (Some languages have three bytes between thousands.)
    Digits =
        std::max(Says.hasThousandsGrouping() ? 4 * Digits : Digits, Precision);
    return On.any(
        {Says.getPrecision().getHowSpecified() == OptionalAmount::NotSpecified,
         Digits + (Says.hasAlternativeForm() ? 2 : 0) +
             (Is.Lo < 0 || Says.hasPlusPrefix() || Says.hasSpacePrefix())});
  }

  Linear converted(const analyze_printf::PrintfSpecifier &Says,
                   const std::optional<Linear> &Precision) {
    const Conversion &What = Says.getConversionSpecifier();
    const auto Modifier = Says.getLengthModifier().getKind();
    const Int Digits = Precision ? On.known().most(*Precision) : 0;
    switch (What.getKind()) {
    case Conversion::PercentArg:
      return 1;
    case Conversion::dArg:
    case Conversion::iArg:
    case Conversion::uArg:
      return number(Says, 10, Digits);
    case Conversion::xArg:
    case Conversion::XArg:
      return number(Says, 16, Digits);
    case Conversion::oArg:
      return number(Says, 8, Digits);
    case Conversion::pArg:
      return argument(false), On.any({1, 20 + Digits});
    case Conversion::cArg:
      return argument(false), 1;
    case Conversion::sArg: {
      const Value Text = argument(false).V;
      On.require(!mayOverlap(On, To, Text),
                 "what is printed may overlap with where it goes");
      return lengthOfText(On, Text, Precision);
    }
    default:
      break;
    }
    const bool IsLong =
        Modifier == analyze_format_string::LengthModifier::AsLongDouble;
    if (On.require(What.isDoubleArg() && !Says.hasThousandsGrouping(),
                   NotFollowed))
      if (const Type *Given = argument(true).T; !On.isOver())
        On.require(Given->isSpecificBuiltinType(IsLong ? BuiltinType::LongDouble
                                                       : BuiltinType::Double),
                   "an argument does not fit to its format");
    const bool IsFixed = What.getKind() == Conversion::fArg ||
                         What.getKind() == Conversion::FArg;
    return On.any({1, Digits + (!IsFixed ? 48 : IsLong ? 4950 : 325)});
  }

  Path &On;
  const Value &To;
  Value Next;
};

} // namespace

Linear lengthOfPrinted(Path &On, const Value &To, Value Format, Value List) {
  Format = target(On, std::move(Format));
  const StringLiteral *const Literal = On.S[Format.To].Has.Literal;
  if (!On.require(Literal && Literal->getCharByteWidth() == 1 && Format.N == 0,
                  "a format is not known"))
    return 0;
  // Where a list is a pointer, the caller keeps its own.
  List = On.S.resolved(std::move(List));
  if (!isSurplus(On.S[List.To]))
    if (const NodeId Cell = cellOfList(On, List))
      List = std::exchange(On.S.edit(Cell).V, Value());
  if (On.isOver())
    return 0;
  const StringRef Text = Literal->getString().split('\0').first;
  Printer Parts(On, To, std::move(List), Text.size());
  const bool IsSupported = parsePrintfFormat(
      Text, On.P.Context, [&](const auto &S, StringRef Spelling) {
        return Parts.addConversion(S, Spelling);
      });
  On.require(IsSupported, "this format is not followed");
  return Parts.Length;
}

} // namespace transver::shape
