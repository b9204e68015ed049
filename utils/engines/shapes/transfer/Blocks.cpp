//===- Blocks.cpp - Allocation and byte-wise access -----------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Library functions operate on bytes, but abstract memory is typed. A byte
// range is therefore interpreted as whole elements of an array or as one whole
// object. Partly written elements get unknown contents.
//
//===----------------------------------------------------------------------===//

#include "engines/shapes/abstraction/Fold.h"
#include "engines/shapes/domain/Patterns.h"
#include "engines/shapes/transfer/Arithmetic.h"
#include "engines/shapes/transfer/MemoryAccess.h"

using namespace clang;

namespace transver::shape {

static bool allocationFails(Path &Exec, const LinearExpr &Bytes) {
  return !Exec.decideAtMost(Bytes, Exec.Ctx.maxObjectSize()) ||
         (Exec.Ctx.Opts.AllocationsFail && Exec.choose(2));
}

Value allocate(Path &Exec, const LinearExpr &Bytes, Storage Lifetime,
               bool IsZero) {
  if (Lifetime == Storage::Heap && allocationFails(Exec, Bytes))
    return Value::null();
  Node New;
  New.K = Node::Untyped;
  New.Lifetime = Lifetime;
  New.Length = Bytes;
  if (IsZero)
    New.V = Value::null();
  return Value::pointer(Exec.S.add(std::move(New)));
}

/// Returns the flexible array member of T, or null.
static const FieldDecl *flexibleMemberOf(const Type *T) {
  const RecordDecl *Record = recordOf(T);
  const FieldDecl *Last = nullptr;
  if (Record && !Record->isUnion())
    for (const FieldDecl *Field : Record->fields())
      Last = Field;
  return Last && Last->getType()->isIncompleteArrayType() ? Last : nullptr;
}

/// Returns the length of the flexible array member End in a block of Bytes
/// bytes.
static LinearExpr flexibleLength(Path &Exec, const FieldDecl &End,
                                 const LinearExpr &Bytes) {
  const Int Before = Exec.Ctx.AST.getFieldOffset(&End) / 8;
  Exec.require(Exec.numbers().isAtMost(Before, Bytes),
               "an allocation may be too small for its struct");
  return Exec.quotient(
      Bytes - Before,
      Exec.Ctx.sizeOf(End.getType()->getArrayElementTypeNoTypeQual()));
}

Value assignType(Path &Exec, Value Pointer, const Type *T) {
  Pointer = Exec.S.resolved(std::move(Pointer));
  const int64_t Size = Exec.Ctx.sizeOf(T);
  if (Pointer.K != Value::Pointer || Exec.S[Pointer.To].K != Node::Untyped ||
      !Size || T->isVoidType())
    return Pointer;
  const Node Old = Exec.S[Pointer.To];
  const bool IsZero = Old.V.isNull();
  NodeId New = 0;
  if (const FieldDecl *End = flexibleMemberOf(T)) {
    if (!(New = makeBlank(Exec, T, IsZero)))
      return Pointer;
    const NodeId Rest =
        makeArray(Exec, Exec.S[Exec.S[New].Members.back()].T,
                  flexibleLength(Exec, *End, Old.Length), IsZero);
    if (Exec.isOver())
      return Pointer;
    Exec.S.edit(Rest).Parent = New;
    Exec.S.edit(Rest).Name = End;
    kill(Exec, std::exchange(Exec.S.edit(New).Members.back(), Rest));
  } else if (const LinearExpr Count = Exec.quotient(Old.Length, Size);
             Count == 1 && !Old.WillGrow && !T->isCharType() &&
             !T->isArrayType()) {
    New = makeBlank(Exec, T, IsZero);
  } else {
    New = makeArray(Exec, T, Count, IsZero);
    if (New)
      Exec.S.edit(New).Dimensions = factorsOf(Exec, Count);
  }
  if (Exec.isOver())
    return Pointer;
  Exec.S.edit(New).Lifetime = Old.Lifetime;
  Node &Alias = Exec.S.edit(Pointer.To) = Node();
  Alias.K = Node::Forwarding;
  return Alias.V = Value::pointer(New);
}

/// Returns the allocation whose start \p Pointer points to, which must have the
/// kind of storage \p Lifetime. If there is no such allocation, abandons the
/// analysis and returns 0.
static NodeId blockAt(Path &Exec, Value Pointer, Storage Lifetime) {
  Pointer = dereference(Exec, std::move(Pointer));
  NodeId N = Pointer.To;
  for (; Exec.S[N].Parent; N = Exec.S[N].Parent) {
    const Node &Whole = Exec.S[Exec.S[N].Parent];
    if (Whole.Members.empty() || Whole.Members[0] != N)
      break;
  }
  return Exec.require(
             !Exec.S[N].Parent && Exec.S[N].Lifetime == Lifetime &&
                 Exec.numbers().isEqual(Pointer.N, 0),
             "a pointer that is freed may not come from a matching allocation")
             ? N
             : 0;
}

void release(Path &Exec, Value Pointer, Storage Lifetime) {
  Pointer = focus(Exec, std::move(Pointer));
  if (!Pointer.isNull() || Lifetime != Storage::Heap)
    kill(Exec, blockAt(Exec, std::move(Pointer), Lifetime));
}

static void setLength(Path &Exec, NodeId Array, const LinearExpr &Length) {
  const Node Old = Exec.S[Array];
  const bool Grows = Exec.decideAtMost(Old.Length, Length);
  if (Old.K == Node::Array && Grows) {
    Exec.S.edit(Array).Segments.push_back(
        {Length, 0, *blankPattern(Old.T, false, Exec.Ctx)});
  } else if (Old.K == Node::Array) {
    const size_t Left = splitAt(Exec, Array, Length);
    killSegments(Exec, Array, Left, Exec.S[Array].Segments.size());
    Exec.S.edit(Array).Segments.resize(Left);
  } else if (!Grows) {
    Contents Elements = Old.Elements;
    Elements.LastAccess = Elements.LastScan = std::nullopt;
    Elements.InitLength = Exec.decideAtMost(Elements.InitLength, Length)
                              ? Elements.InitLength
                              : Length;
    if (Elements.IsString &&
        !Exec.numbers().isLess(Elements.KnownNul, Length)) {
      Elements.IsString = Exec.numbers().isLess(Elements.FirstNul, Length);
      Elements.KnownNul = Elements.FirstNul;
    }
    Exec.S.edit(Array).Elements = std::move(Elements);
  }
  Exec.S.edit(Array).Length = Length;
  Exec.S.edit(Array).Dimensions = factorsOf(Exec, Length);
}

Value resize(Path &Exec, Value Pointer, const LinearExpr &Bytes) {
  Pointer = focus(Exec, std::move(Pointer));
  if (Pointer.isNull()) {
    Pointer = allocate(Exec, Bytes, Storage::Heap, false);
    if (Pointer.To)
      Exec.S.edit(Pointer.To).WillGrow = true;
    return Pointer;
  }
  const NodeId Old = blockAt(Exec, std::move(Pointer), Storage::Heap);
  if (!Old || allocationFails(Exec, Bytes))
    return Value::null();
  const Type *const T = Exec.S[Old].T;
  // realloc(p, 0) may free the block and return null, depending on the C
  // library.
  const bool IsFreed = Exec.decideAtMost(Bytes, 0) && Exec.choose(2);
  if (IsFreed || !T) {
    kill(Exec, Old);
    return IsFreed ? Value::null()
                   : allocate(Exec, Bytes, Storage::Heap, false);
  }
  NodeId New = clone(Exec, Old);
  kill(Exec, Old);
  if (const FieldDecl *End =
          Exec.S[New].isArray() ? nullptr : flexibleMemberOf(T)) {
    setLength(Exec, Exec.S[New].Members.back(),
              flexibleLength(Exec, *End, Bytes));
  } else {
    if (const NodeId One = New; !Exec.S[One].isArray()) {
      if (!(New = makeArray(Exec, T, 1, false)))
        return Value::any();
      if (Exec.S[New].K == Node::Array)
        replaceSegments(Exec, New, 0, 1, {{1, One, {}}});
      else if (const Value V = Exec.S[One].V; V.K != Value::Uninit)
        writeElement(Exec, New, 0, V);
    }
    setLength(Exec, New, Exec.quotient(Bytes, Exec.Ctx.sizeOf(T)));
  }
  Exec.S.edit(New).Lifetime = Storage::Heap;
  return Value::pointer(New);
}

namespace {

/// The memory that a range of bytes covers: either the elements [From, To) of
/// an array, or a whole object that is not an array.
struct ElementRange {
  /// The array or object. 0 if the range is empty or execution of the path has
  /// ended.
  NodeId Obj = 0;
  LinearExpr From, To;
  /// False if the bytes may cover only part of the last element.
  bool IsExact = true;
};

ElementRange elementRangeAt(Path &Exec, Value Pointer,
                            const LinearExpr &Bytes) {
  Pointer = focus(Exec, std::move(Pointer));
  const bool IsNumericArray =
      Pointer.K == Value::Pointer && Exec.S[Pointer.To].K == Node::NumericArray;
  if (IsNumericArray ? Exec.numbers().isAtMost(Bytes, 0)
                     : Exec.decideAtMost(Bytes, 0))
    return {};
  Pointer = dereference(Exec, assignType(Exec, std::move(Pointer),
                                         canonicalType(Exec.Ctx.AST.CharTy)));
  if (Exec.isOver())
    return {};
  const Node &Obj = Exec.S[Pointer.To];
  const LinearExpr Length = Obj.isArray() ? Obj.Length : 1;
  const int64_t Size = Exec.Ctx.sizeOf(Obj.T);
  // A flexible array member may overlap the tail padding of its struct.
  const FieldDecl *Open = flexibleMemberOf(Obj.T);
  const RecordDecl *Record = recordOf(Obj.T);
  if (!Exec.require(Size && !Obj.T->isVoidType() &&
                        (!Record || !Record->hasFlexibleArrayMember() ||
                         (Open && Exec.Ctx.AST.getFieldOffset(Open) ==
                                      8 * static_cast<uint64_t>(Size))),
                    "unsupported: byte-wise access to an object of this type"))
    return {};
  const LinearExpr End = Pointer.N + Exec.quotient(Bytes + (Size - 1), Size);
  if (!Exec.require(Exec.numbers().isAtMost(0, Pointer.N) &&
                        Exec.numbers().isAtMost(End, Length),
                    "a buffer may be too small"))
    return {};
  return {Pointer.To, Pointer.N, End, Bytes.isMultipleOf(Size)};
}

bool isInitialized(const Pattern &Of) {
  return Of.K != Pattern::Uninit &&
         (Of.K != Pattern::NumericArray || Of.IsInitialized) &&
         (Of.K < Pattern::Struct || llvm::all_of(Of.Parts, isInitialized));
}

/// Returns true if the whole range is initialized.
bool isInitialized(const Path &Exec, const ElementRange &Span) {
  const Node &Obj = Exec.S[Span.Obj];
  if (Obj.K == Node::NumericArray)
    return Exec.numbers().isAtMost(Span.To, Obj.Elements.InitLength) ||
           (Obj.Elements.IsString &&
            Exec.numbers().isAtMost(Span.To - 1, Obj.Elements.InitLength) &&
            (Exec.numbers().isEqual(Span.To - 1, Obj.Elements.FirstNul) ||
             Exec.numbers().isEqual(Span.To - 1, Obj.Elements.KnownNul)));
  const auto IsWhole = [&](NodeId N) {
    return isInitialized(Exec, {N, 0, Exec.S[N].Length});
  };
  for (size_t I = 0; I < Obj.Segments.size(); ++I)
    if (const ArraySegment &R = Obj.Segments[I];
        !Exec.numbers().isAtMost(R.End, Span.From) &&
        !Exec.numbers().isAtMost(Span.To, Obj.beginOf(I)) &&
        !(R.Single ? IsWhole(R.Single) : isInitialized(R.Each)))
      return false;
  return (Obj.K != Node::Cell || Obj.V.K != Value::Uninit) &&
         llvm::all_of(Obj.Members, IsWhole);
}

/// Like isInitialized(), but includes padding, which never counts as initialized.
bool areBytesInitialized(const Path &Exec, const ElementRange &Span) {
  const Type *const T = Exec.S[Span.Obj].T;
  const bool HasPadding =
      (!isNumeric(T) ||
       T->isSpecificBuiltinType(clang::BuiltinType::LongDouble)) &&
      !Exec.Ctx.AST.hasUniqueObjectRepresentations(QualType(T, 0));
  return !HasPadding && isInitialized(Exec, Span);
}

/// Returns the pattern of an object of type T whose bytes have been set to
/// Data.
Pattern filled(const Type *T, Written Data, const ShapeContext &Ctx) {
  Pattern Like = *blankPattern(T, Data.IsSure, Ctx);
  if (Data.IsSure && !(Data.Values == Interval{0, 0}))
    forEachPattern(Like, [&](Pattern &Part) {
      if (Part.K == Pattern::Null)
        Part.K = Pattern::Unknown;
      if (Part.K == Pattern::Number || Part.K == Pattern::NumericArray)
        Part.Values = {};
      Part.IsString = Part.IsStringInitialized = false;
    });
  return Like;
}

/// Sets each byte of \p Span to a value that \p Data describes. If \p HasValue
/// is false, the elements become uninitialized instead.
void fill(Path &Exec, const ElementRange &Span, Written Data,
          bool HasValue = true) {
  const Node &Obj = Exec.S[Span.Obj];
  const Type *const T = Obj.T;
  // Copies of an immortal string are not updated.
  if (!Exec.require(HasValue || Obj.Lifetime != Storage::Immortal,
                    "an argument may become uninitialized"))
    return;
  // A partly written last element keeps some of its old bytes.
  Data.IsSure &= Span.IsExact && HasValue;
  if (Obj.K == Node::Array)
    return replaceSegments(Exec, Span.Obj, Span.From, Span.To,
                           {{0, 0, filled(T, Data, Exec.Ctx)}});
  if (Obj.K != Node::NumericArray)
    return assign(Exec, Span.Obj, materialize(Exec, filled(T, Data, Exec.Ctx)));
  const bool IsSame =
      Data.Values == Interval{0, 0} ||
      (Data.Values == Interval{-1, -1} && T->isSignedIntegerType());
  if (!IsSame || !Span.IsExact)
    Data.Values = {};
  writeElements(Exec, Span.Obj, Span.From, Span.To, Data);
  if (!HasValue && !Exec.isOver()) {
    const LinearExpr Set =
        Exec.lowerBoundOf(Exec.S[Span.Obj].Elements.InitLength, Span.From);
    Exec.S.edit(Span.Obj).Elements.InitLength = Set;
  }
}

void copyElements(Path &Exec, const ElementRange &To,
                  const ElementRange &From) {
  const Contents Elements = Exec.S[From.Obj].Elements;
  const Polyhedron Known = Exec.numbers();
  const bool IsSame = Exec.S[To.Obj].T == Exec.S[From.Obj].T,
             KeepsZeros = Elements.IsString && Exec.S[To.Obj].T->isCharType(),
             IsAtFirst =
                 KeepsZeros && Known.isAtMost(From.From, Elements.FirstNul);
  // Zero is the index in the destination of a null character that is known to
  // be copied. IsFirst is true if no earlier copied character is null.
  std::optional<LinearExpr> Zero;
  bool IsFirst = false;
  const auto NoteNul = [&](const LinearExpr &At, bool Begins) {
    if (!Zero && Known.isAtMost(From.From, At) && Known.isLess(At, From.To)) {
      Zero = At - From.From + To.From;
      IsFirst = Begins;
    }
  };
  if (KeepsZeros) {
    NoteNul(Elements.FirstNul, true);
    if (Elements.LastScan)
      NoteNul(Elements.LastScan->second,
              Known.isAtMost(Elements.LastScan->first, From.From));
    NoteNul(Elements.KnownNul, false);
  }
  const bool IsAll = isInitialized(Exec, From);
  // A string may be initialized even though the rest of its array is not.
  const bool IsUpToZero =
      Zero && Known.isAtMost(*Zero - To.From + From.From, Elements.InitLength);
  if (IsAll)
    writeElements(Exec, To.Obj, To.From, To.To,
                  {IsSame && Known.isAtMost(From.To, Elements.InitLength)
                       ? Elements.Values
                       : Interval(),
                   IsAtFirst && Known.isAtMost(From.To, Elements.FirstNul)});
  else
    fill(Exec, To, {}, /*HasValue=*/false);
  if (Zero && IsFirst && (IsAll || IsUpToZero))
    writeString(Exec, To.Obj, To.From, *Zero);
  else if (Zero)
    writeElements(Exec, To.Obj, *Zero, *Zero + 1, {{0, 0}});
}

} // namespace

void requireBytes(Path &Exec, Value Pointer, const LinearExpr &Bytes,
                  bool IsRead) {
  Pointer = Exec.S.resolved(std::move(Pointer));
  // Only checking the bounds of an untyped block must not assign a type to the
  // block.
  if (Pointer.K == Value::Pointer && Exec.S[Pointer.To].K == Node::Untyped &&
      !IsRead && Exec.numbers().isAtMost(Bytes, Exec.S[Pointer.To].Length))
    return;
  const ElementRange Span = elementRangeAt(Exec, std::move(Pointer), Bytes);
  if (Span.Obj && IsRead && !areBytesInitialized(Exec, Span))
    Exec.reportAlarm(MayReadUninit, "uninitialized bytes may be read");
}

void fillBytes(Path &Exec, Value Pointer, const LinearExpr &Bytes,
               Written Data) {
  Pointer = Exec.S.resolved(std::move(Pointer));
  if (Pointer.K == Value::Pointer && Exec.S[Pointer.To].K == Node::Untyped &&
      Data.IsSure && Data.Values == Interval{0, 0} &&
      Exec.numbers().isEqual(Bytes, Exec.S[Pointer.To].Length))
    Exec.S.edit(Pointer.To).V = Value::null();
  else if (const ElementRange Span =
               elementRangeAt(Exec, std::move(Pointer), Bytes);
           Span.Obj)
    fill(Exec, Span, Data);
}

void copyBytes(Path &Exec, Value To, Value From, const LinearExpr &Bytes) {
  // Resolving the destination may unfold list segments, but this does not
  // invalidate the source nodes that are resolved first.
  const ElementRange Source = elementRangeAt(Exec, std::move(From), Bytes);
  if (!Source.Obj)
    return;
  const Type *const T = Exec.S[Source.Obj].T;
  const ElementRange Dest =
      elementRangeAt(Exec, assignType(Exec, std::move(To), T), Bytes);
  if (!Dest.Obj)
    return;
  const Node::Kind Is = Exec.S[Dest.Obj].K, Was = Exec.S[Source.Obj].K;
  if (!Dest.IsExact || !Exec.Ctx.isCompatible(T, Exec.S[Dest.Obj].T))
    return fill(Exec, Dest, {}, areBytesInitialized(Exec, Source));
  if (Is == Node::NumericArray && Was == Is)
    return copyElements(Exec, Dest, Source);
  if (Is == Node::Array && Was == Is && T == Exec.S[Dest.Obj].T)
    return replaceSegments(
        Exec, Dest.Obj, Dest.From, Dest.To,
        copySegments(Exec, Source.Obj, Source.From, Source.To));
  if (T->isArrayType() || !Exec.numbers().isEqual(Bytes, Exec.Ctx.sizeOf(T)) ||
      (!T->isRecordType() && !isInitialized(Exec, Source)))
    return fill(Exec, Dest, {}, isInitialized(Exec, Source));
  store(Exec, Value::pointer(Dest.Obj, Dest.From), T,
        load(Exec, Value::pointer(Source.Obj, Source.From), T));
}

bool mayOverlap(Path &Exec, const Value &A, const Value &B) {
  const NodeId One = focus(Exec, A).To, Other = focus(Exec, B).To;
  const State &S = Exec.S;
  if (S[One].Lifetime == Storage::Immortal &&
      S[Other].Lifetime == Storage::Immortal)
    return !S[One].Elements.Literal && !S[Other].Elements.Literal;
  for (NodeId Left = One; Left; Left = S[Left].Parent)
    for (NodeId Right = Other; Right; Right = S[Right].Parent)
      if (Left == Right)
        return Left == One || Right == Other || isUnion(S[Left]);
  return false;
}

void permute(Path &Exec, Value Pointer, const LinearExpr &Count,
             const LinearExpr &Size) {
  const ElementRange Span =
      elementRangeAt(Exec, std::move(Pointer), product(Exec, Count, Size));
  if (!Span.Obj ||
      !Exec.require(Span.IsExact && Size == Exec.Ctx.sizeOf(Exec.S[Span.Obj].T),
                    "unsupported: sorting with an element size that differs "
                    "from the array's"))
    return;
  const Node &Obj = Exec.S[Span.Obj];
  if (Obj.K == Node::NumericArray) {
    if (!isInitialized(Exec, Span))
      return fill(Exec, Span, {}, /*HasValue=*/false);
    // The value range omits a terminator that follows the initialized prefix.
    const bool IsInPrefix =
        Exec.numbers().isAtMost(Span.To, Obj.Elements.InitLength);
    return writeElements(Exec, Span.Obj, Span.From, Span.To,
                         {IsInPrefix ? Obj.Elements.Values : Interval()});
  }
  prepareWrite(Exec, Span.Obj);
  if (Exec.S[Span.Obj].K != Node::Array)
    return;
  const size_t Begin = splitAt(Exec, Span.Obj, Span.From),
               End = splitAt(Exec, Span.Obj, Span.To);
  if (!Exec.isOver() && Begin < End)
    Exec.require(foldSegments(Exec.S, Exec.Ctx, Span.Obj, Begin, End),
                 "unsupported: sorting elements of different shapes");
}

} // namespace transver::shape
