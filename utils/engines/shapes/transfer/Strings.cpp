//===- Strings.cpp - Arrays of numbers, and strings -----------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The index of the first null character in an array is a linear expression like
// any other, even if its value is unknown. Repeated calls of `strlen(s)`
// therefore agree. A read of `s[i]` with i <= FirstNul splits the path: either
// it yields 0 and i == FirstNul, or it yields another value and i < FirstNul.
//
//===----------------------------------------------------------------------===//

#include "engines/shapes/transfer/Arithmetic.h"
#include "engines/shapes/transfer/MemoryAccess.h"

using namespace clang;

namespace transver::shape {

/// Returns the index of the first null character at or after At, if it is
/// known.
static std::optional<LinearExpr>
nextNul(const Path &Exec, const Contents &Elements, const LinearExpr &At) {
  if (Elements.IsString && Exec.numbers().isAtMost(At, Elements.FirstNul))
    return Elements.FirstNul;
  if (Elements.LastScan &&
      Exec.numbers().isAtMost(Elements.LastScan->first, At) &&
      Exec.numbers().isAtMost(At, Elements.LastScan->second))
    return Elements.LastScan->second;
  return std::nullopt;
}

/// Returns the character at Index of Literal, converted to the type with the
/// given range.
static Int characterOf(const StringLiteral &Literal, Int Index, Interval Of) {
  const Int Unit = Index < Literal.getLength() ? Literal.getCodeUnit(Index) : 0;
  return Unit > Of.Hi ? Unit - (Of.Hi - Of.Lo + 1) : Unit;
}

Value readElement(Path &Exec, NodeId Array, const LinearExpr &Index) {
  const Type *const T = Exec.S[Array].T;
  const Contents Elements = Exec.S[Array].Elements;
  if (Elements.LastAccess && Elements.LastAccess->first == Index)
    return Value::number(Elements.LastAccess->second);
  if (Elements.Literal && Index.isConstant())
    return Value::number(
        characterOf(*Elements.Literal, Index.Constant, Exec.Ctx.rangeOf(T)));
  const std::optional<LinearExpr> Zero = nextNul(Exec, Elements, Index);
  if (Zero ? Exec.decideAtMost(*Zero, Index)
           : Elements.IsString &&
                 Exec.numbers().isAtMost(Index, Elements.KnownNul) &&
                 Exec.decideAtMost(Elements.KnownNul, Index)) {
    if (!Exec.numbers().isAtMost(Index, Elements.InitLength) &&
        !Exec.numbers().isEqual(Index, Elements.KnownNul))
      Exec.reportAlarm(MayReadUninit,
                       "an uninitialized array element may be read");
    return Value::number(0);
  }
  const bool IsInitialized = Exec.numbers().isLess(Index, Elements.InitLength);
  if (!IsInitialized)
    Exec.reportAlarm(MayReadUninit,
                     "an uninitialized array element may be read");
  if (!T->isIntegerType())
    return Value::any();
  const Interval All = Exec.Ctx.rangeOf(T), Some = Elements.Values.meet(All);
  const LinearExpr Any =
      Exec.fresh(IsInitialized && !Some.isEmpty() ? Some : All);
  if (Zero)
    Exec.S.editNumbers().assumeNotZero(Any);
  if (IsInitialized)
    Exec.S.edit(Array).Elements.LastAccess = {Index, Any};
  return Value::number(Any);
}

void forgetImmortalStrings(Path &Exec, NodeId Except) {
  for (NodeId N = 1; N < Exec.S.end(); ++N) {
    if (N == Except || !Exec.S.has(N) || Exec.S[N].K != Node::NumericArray ||
        Exec.S[N].Lifetime != Storage::Immortal || Exec.S[N].Elements.Literal)
      continue;
    const LinearExpr First = Exec.between(0, Exec.S[N].Elements.KnownNul);
    Contents &Elements = Exec.S.edit(N).Elements;
    Elements.FirstNul = First;
    Elements.LastAccess = Elements.LastScan = std::nullopt;
  }
}

/// Updates the terminator positions after a write to [From, To). The written
/// characters are arbitrary, or non-null if IsNotZero is set.
static void overwriteString(Path &Exec, Contents &Elements,
                            const LinearExpr &From, const LinearExpr &To,
                            bool IsNotZero) {
  const Polyhedron &Known = Exec.numbers();
  const bool KeepsKnownNul = Known.isAtMost(To, Elements.KnownNul) ||
                             Known.isLess(Elements.KnownNul, From),
             IsBefore = Known.isAtMost(To, Elements.FirstNul),
             IsAfter = Known.isLess(Elements.FirstNul, From),
             Begins = Known.isAtMost(From, Elements.FirstNul);
  if (!KeepsKnownNul) {
    Elements.IsString = IsBefore || IsAfter;
    Elements.KnownNul = Elements.FirstNul;
  }
  if (Elements.IsString && !IsAfter && !(IsBefore && IsNotZero))
    Elements.FirstNul =
        Exec.between(!Begins     ? 0
                     : IsNotZero ? To
                                 : From,
                     IsBefore ? Elements.FirstNul : Elements.KnownNul);
}

/// Updates the terminator positions after null characters were written to the
/// nonempty range [From, To).
static void terminateString(Path &Exec, Contents &Elements,
                            const LinearExpr &From, const LinearExpr &To) {
  Elements.FirstNul = Elements.IsString
                          ? Exec.lowerBoundOf(Elements.FirstNul, From)
                          : Exec.between(0, From);
  if (!Elements.IsString || !Exec.numbers().isLess(To - 2, Elements.KnownNul))
    Elements.KnownNul = To - 1;
  Elements.IsString = true;
}

void writeElements(Path &Exec, NodeId Array, const LinearExpr &From,
                   const LinearExpr &To, Written Data) {
  const Node Old = prepareWrite(Exec, Array);
  if (Exec.isOver() || Exec.numbers().isAtMost(To, From))
    return;
  // Treat an empty range as a separate case, since it may start past the
  // initialized prefix, as when memmove() shifts zero elements up by one.
  if (!Exec.numbers().isAtMost(From, Old.Elements.InitLength) &&
      Exec.decideAtMost(To, From))
    return;
  Contents Elements = Old.Elements;
  const bool IsZero = Data.IsSure && Data.Values == Interval{0, 0};
  if (Old.Lifetime == Storage::Immortal) {
    if (!Exec.require(Exec.numbers().isAtMost(To - IsZero, Elements.KnownNul),
                      "the null terminator of a string may be overwritten"))
      return;
    Exec.Ctx.WritesImmortalStrings = true;
    forgetImmortalStrings(Exec, Array);
  }
  Elements.LastAccess.reset();
  if (Elements.LastScan &&
      !Exec.numbers().isAtMost(To, Elements.LastScan->first) &&
      !Exec.numbers().isLess(Elements.LastScan->second, From))
    Elements.LastScan.reset();
  if (Old.T->isCharType() && IsZero) {
    if (Exec.decideAtMost(From + 1, To))
      terminateString(Exec, Elements, From, To);
  } else if (Elements.IsString) {
    overwriteString(Exec, Elements, From, To, Data.IsNotZero && Data.IsSure);
  }
  if (Old.Lifetime == Storage::Immortal)
    Elements.KnownNul = Old.Elements.KnownNul;
  // Do not track the range of values in an array of plain `char`, because the
  // range would take extra fixpoint iterations to stabilize.
  const bool IsAll = Data.IsSure && From == 0 &&
                     Exec.numbers().isAtMost(Elements.InitLength, To);
  Elements.Values = isPlainChar(Old.T) ? Interval()
                    : IsAll            ? Data.Values
                                       : Elements.Values.join(Data.Values);
  if (Data.IsSure && Exec.numbers().isAtMost(From, Elements.InitLength)) {
    Elements.InitLength = Exec.upperBoundOf(Elements.InitLength, To);
    Exec.assumeAtMost(Elements.InitLength, Old.Length);
  }
  Exec.S.edit(Array).Elements = std::move(Elements);
}

void writeElement(Path &Exec, NodeId Array, const LinearExpr &Index,
                  const Value &V) {
  Written Data;
  if (V.K == Value::Number) {
    Data.Values = Exec.numbers().bounds(V.N);
    Data.IsNotZero = Exec.numbers().isNotZero(V.N);
  }
  writeElements(Exec, Array, Index, Index + 1, Data);
  if (V.K == Value::Number && !Exec.isOver())
    Exec.S.edit(Array).Elements.LastAccess = {Index, V.N};
}

void writeString(Path &Exec, NodeId Array, const LinearExpr &From,
                 const LinearExpr &To) {
  const Contents &Before = Exec.S[Array].Elements;
  const bool IsFirst =
      Exec.numbers().isAtMost(From, Before.IsString ? Before.FirstNul : 0);
  writeElements(Exec, Array, From, To, {Interval(), /*IsNotZero=*/false});
  writeElements(Exec, Array, To, To + 1, {{0, 0}});
  if (Exec.isOver())
    return;
  Contents &Elements = Exec.S.edit(Array).Elements;
  if (IsFirst)
    Elements.FirstNul = To;
  else
    Elements.LastScan = {From, To};
}

LinearExpr stringLength(Path &Exec, Value Pointer,
                        const std::optional<LinearExpr> &Max) {
  if (Max && Exec.numbers().isAtMost(*Max, 0))
    return 0;
  const Value At = dereference(Exec, std::move(Pointer));
  const Contents Elements = Exec.S[At.To].Elements;
  const bool IsString = Elements.IsString && Exec.numbers().isAtMost(0, At.N);
  std::optional<LinearExpr> End =
      IsString ? nextNul(Exec, Elements, At.N) : std::nullopt;
  if (!End && IsString && Exec.numbers().isAtMost(At.N, Elements.KnownNul)) {
    End = Exec.between(At.N, Elements.KnownNul);
    Exec.S.edit(At.To).Elements.LastScan = {At.N, *End};
  }
  if (!End && Max) {
    requireBytes(Exec, At, *Max, /*IsRead=*/true);
    return Exec.between(0, *Max);
  }
  if (!End)
    return Exec.giveUp("a string may not be null-terminated"), 0;
  const LinearExpr Length = *End - At.N;
  const bool IsCut = Max && Exec.decideAtMost(*Max, Length);
  if (!Exec.numbers().isAtMost(IsCut ? At.N + *Max : *End, Elements.InitLength))
    Exec.reportAlarm(MayReadUninit,
                     "a string may contain uninitialized characters");
  return IsCut ? *Max : Length;
}

void initFromLiteral(Path &Exec, NodeId Array, const StringLiteral &Literal) {
  Node &Obj = Exec.S.edit(Array);
  const Interval All = Exec.Ctx.rangeOf(Obj.T);
  const Int Length = Obj.Length.Constant;
  Contents &Elements = Obj.Elements = Contents();
  Elements.InitLength = Length;
  for (Int I = 0; I < Length && I <= Literal.getLength(); ++I) {
    const Int Character = characterOf(Literal, I, All);
    Elements.Values = Elements.Values.join({Character, Character});
    if (Character || !Obj.T->isCharType())
      continue;
    if (!std::exchange(Elements.IsString, true))
      Elements.FirstNul = I;
    Elements.KnownNul = I == Literal.getLength() ? Length - 1 : I;
  }
}

Value makeImmortalString(Path &Exec, Int Max, bool IsReadOnly) {
  const LinearExpr End = Exec.fresh({0, Max});
  const NodeId Text =
      makeArray(Exec, canonicalType(Exec.Ctx.AST.CharTy), End + 1, false);
  if (!Text)
    return Value::any();
  Node &New = Exec.S.edit(Text);
  New.Lifetime = Storage::Immortal;
  New.IsReadOnly = IsReadOnly;
  New.Elements.InitLength = New.Length;
  New.Elements.Values = {};
  New.Elements.IsString = true;
  New.Elements.FirstNul = New.Elements.KnownNul = End;
  return Value::pointer(Text);
}

} // namespace transver::shape
