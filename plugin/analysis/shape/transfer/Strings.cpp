//===- Strings.cpp - Arrays of numbers, and strings -----------------------===//
//
// The index of the first null character in an array is a linear expression like
// any other, even if its value is unknown. Repeated calls of `strlen(s)`
// therefore agree. A read of `s[i]` with i <= FirstNul splits the path: either
// it yields 0 and i == FirstNul, or it yields another value and i < FirstNul.
//
//===----------------------------------------------------------------------===//

#include "analysis/shape/transfer/Arithmetic.h"
#include "analysis/shape/transfer/Memory.h"

using namespace clang;

namespace transver::shape {

/// Returns the index of the first null character at or after At, if it is
/// known.
static std::optional<Linear> nextZero(const Path &On, const Contents &Has,
                                      const Linear &At) {
  if (Has.IsText && On.known().isAtMost(At, Has.First))
    return Has.First;
  if (Has.Measured && On.known().isAtMost(Has.Measured->first, At) &&
      On.known().isAtMost(At, Has.Measured->second))
    return Has.Measured->second;
  return std::nullopt;
}

/// Returns the character at Index of Literal, converted to the type with the
/// given range.
static Int characterOf(const StringLiteral &Literal, Int Index, Range Of) {
  const Int Unit = Index < Literal.getLength() ? Literal.getCodeUnit(Index) : 0;
  return Unit > Of.Hi ? Unit - (Of.Hi - Of.Lo + 1) : Unit;
}

Value readElement(Path &On, NodeId Flat, const Linear &Index) {
  const Type *const T = On.S[Flat].T;
  const Contents Has = On.S[Flat].Has;
  if (Has.Seen && Has.Seen->first == Index)
    return Value::number(Has.Seen->second);
  if (Has.Literal && Index.isConstant())
    return Value::number(
        characterOf(*Has.Literal, Index.Constant, On.P.rangeOf(T)));
  const std::optional<Linear> Zero = nextZero(On, Has, Index);
  if (Zero ? On.decideAtMost(*Zero, Index)
           : Has.IsText && On.known().isAtMost(Index, Has.Far) &&
                 On.decideAtMost(Has.Far, Index)) {
    if (!On.known().isAtMost(Index, Has.Set) &&
        !On.known().isEqual(Index, Has.Far))
      On.doubt(MayReadUnset, "an element may be read that has no value");
    return Value::number(0);
  }
  const bool IsSet = On.known().isLess(Index, Has.Set);
  if (!IsSet)
    On.doubt(MayReadUnset, "an element may be read that has no value");
  if (!T->isIntegerType())
    return Value::any();
  const Range All = On.P.rangeOf(T), Some = Has.Values.meet(All);
  const Linear Any = On.any(IsSet && !Some.isEmpty() ? Some : All);
  if (Zero)
    On.S.learn().assumeNotZero(Any);
  if (IsSet)
    On.S.edit(Flat).Has.Seen = {Index, Any};
  return Value::number(Any);
}

void forgetTexts(Path &On, NodeId Except) {
  for (NodeId N = 1; N < On.S.end(); ++N) {
    if (N == Except || !On.S.has(N) || On.S[N].K != Node::Flat ||
        On.S[N].Lives != Storage::Forever || On.S[N].Has.Literal)
      continue;
    const Linear First = On.between(0, On.S[N].Has.Far);
    Contents &Has = On.S.edit(N).Has;
    Has.First = First;
    Has.Seen = Has.Measured = std::nullopt;
  }
}

/// Updates the terminator positions after a write to [From, To). The written
/// characters are arbitrary, or non-null if IsNotZero is set.
static void overwriteText(Path &On, Contents &Has, const Linear &From,
                          const Linear &To, bool IsNotZero) {
  const Polyhedron &Known = On.known();
  const bool FarStays =
                 Known.isAtMost(To, Has.Far) || Known.isLess(Has.Far, From),
             IsBefore = Known.isAtMost(To, Has.First),
             IsBehind = Known.isLess(Has.First, From),
             Begins = Known.isAtMost(From, Has.First);
  if (!FarStays) {
    Has.IsText = IsBefore || IsBehind;
    Has.Far = Has.First;
  }
  if (Has.IsText && !IsBehind && !(IsBefore && IsNotZero))
    Has.First = On.between(!Begins     ? 0
                           : IsNotZero ? To
                                       : From,
                           IsBefore ? Has.First : Has.Far);
}

/// Updates the terminator positions after null characters were written to the
/// nonempty range [From, To).
static void endText(Path &On, Contents &Has, const Linear &From,
                    const Linear &To) {
  Has.First = Has.IsText ? On.lesser(Has.First, From) : On.between(0, From);
  if (!Has.IsText || !On.known().isLess(To - 2, Has.Far))
    Has.Far = To - 1;
  Has.IsText = true;
}

void writeElements(Path &On, NodeId Flat, const Linear &From, const Linear &To,
                   Written What) {
  const Node Old = change(On, Flat);
  if (On.isOver() || On.known().isAtMost(To, From))
    return;
  // Split off the empty write: shifting zero elements up by one starts past the
  // initialized prefix.
  if (!On.known().isAtMost(From, Old.Has.Set) && On.decideAtMost(To, From))
    return;
  Contents Has = Old.Has;
  const bool IsZero = What.IsSure && What.Values == Range{0, 0};
  if (Old.Lives == Storage::Forever) {
    if (!On.require(On.known().isAtMost(To - IsZero, Has.Far),
                    "the end of a text may be written to"))
      return;
    On.P.WritesTexts = true;
    forgetTexts(On, Flat);
  }
  Has.Seen.reset();
  if (Has.Measured && !On.known().isAtMost(To, Has.Measured->first) &&
      !On.known().isLess(Has.Measured->second, From))
    Has.Measured.reset();
  if (Old.T->isCharType() && IsZero) {
    if (On.decideAtMost(From + 1, To))
      endText(On, Has, From, To);
  } else if (Has.IsText) {
    overwriteText(On, Has, From, To, What.IsNotZero && What.IsSure);
  }
  if (Old.Lives == Storage::Forever)
    Has.Far = Old.Has.Far;
  // Do not track the range of a string's characters, which would take extra
  // iterations to stabilize.
  const bool IsAll =
      What.IsSure && From == 0 && On.known().isAtMost(Has.Set, To);
  Has.Values = isPlainChar(Old.T) ? Range()
               : IsAll            ? What.Values
                                  : Has.Values.hull(What.Values);
  if (What.IsSure && On.known().isAtMost(From, Has.Set)) {
    Has.Set = On.greater(Has.Set, To);
    On.assumeAtMost(Has.Set, Old.Length);
  }
  On.S.edit(Flat).Has = std::move(Has);
}

void writeElement(Path &On, NodeId Flat, const Linear &Index, const Value &V) {
  Written What;
  if (V.K == Value::Number) {
    What.Values = On.known().range(V.N);
    What.IsNotZero = On.known().isNotZero(V.N);
  }
  writeElements(On, Flat, Index, Index + 1, What);
  if (V.K == Value::Number && !On.isOver())
    On.S.edit(Flat).Has.Seen = {Index, V.N};
}

void writeText(Path &On, NodeId Flat, const Linear &From, const Linear &To) {
  const Contents &Before = On.S[Flat].Has;
  const bool IsFirst =
      On.known().isAtMost(From, Before.IsText ? Before.First : 0);
  writeElements(On, Flat, From, To, {Range(), /*IsNotZero=*/false});
  writeElements(On, Flat, To, To + 1, {{0, 0}});
  if (On.isOver())
    return;
  Contents &Has = On.S.edit(Flat).Has;
  if (IsFirst)
    Has.First = To;
  else
    Has.Measured = {From, To};
}

Linear lengthOfText(Path &On, Value Pointer,
                    const std::optional<Linear> &Most) {
  if (Most && On.known().isAtMost(*Most, 0))
    return 0;
  const Value At = target(On, std::move(Pointer));
  const Contents Has = On.S[At.To].Has;
  const bool IsText = Has.IsText && On.known().isAtMost(0, At.N);
  std::optional<Linear> End = IsText ? nextZero(On, Has, At.N) : std::nullopt;
  if (!End && IsText && On.known().isAtMost(At.N, Has.Far)) {
    End = On.between(At.N, Has.Far);
    On.S.edit(At.To).Has.Measured = {At.N, *End};
  }
  if (!End && Most) {
    requireBytes(On, At, *Most, /*IsRead=*/true);
    return On.between(0, *Most);
  }
  if (!End)
    return On.giveUp("a text may have no end"), 0;
  const Linear Length = *End - At.N;
  const bool IsCut = Most && On.decideAtMost(*Most, Length);
  if (!On.known().isAtMost(IsCut ? At.N + *Most : *End, Has.Set))
    On.doubt(MayReadUnset, "a text may have characters without a value");
  return IsCut ? *Most : Length;
}

void spell(Path &On, NodeId Flat, const StringLiteral &Literal) {
  Node &Own = On.S.edit(Flat);
  const Range All = On.P.rangeOf(Own.T);
  const Int Length = Own.Length.Constant;
  Contents &Has = Own.Has = Contents();
  Has.Set = Length;
  for (Int I = 0; I < Length && I <= Literal.getLength(); ++I) {
    const Int Character = characterOf(Literal, I, All);
    Has.Values = Has.Values.hull({Character, Character});
    if (Character || !Own.T->isCharType())
      continue;
    if (!std::exchange(Has.IsText, true))
      Has.First = I;
    Has.Far = I == Literal.getLength() ? Length - 1 : I;
  }
}

Value makeText(Path &On, Int Most, bool IsReadOnly) {
  const Linear End = On.any({0, Most});
  const NodeId Text = makeArray(On, plain(On.P.Context.CharTy), End + 1, false);
  if (!Text)
    return Value::any();
  Node &New = On.S.edit(Text);
  New.Lives = Storage::Forever;
  New.IsReadOnly = IsReadOnly;
  New.Has.Set = New.Length;
  New.Has.Values = {};
  New.Has.IsText = true;
  New.Has.First = New.Has.Far = End;
  return Value::pointer(Text);
}

} // namespace transver::shape
