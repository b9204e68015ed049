//===- Blocks.cpp - Allocation and byte-wise access -----------------------===//
//
// Library functions operate on bytes, but abstract memory is typed. A byte
// range is therefore interpreted as whole elements of an array or as one whole
// object. Partly written elements get unknown contents.
//
//===----------------------------------------------------------------------===//

#include "analysis/shape/transfer/Arithmetic.h"
#include "analysis/shape/abstraction/Fold.h"
#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/domain/Patterns.h"

using namespace clang;

namespace transver::shape {

static bool fails(Path &On, const Linear &Bytes) {
  return !On.decideAtMost(Bytes, On.P.largestSize()) ||
         (On.P.Asked.AllocationsFail && On.choose(2));
}

Value allocate(Path &On, const Linear &Bytes, Storage Lives, bool IsZero) {
  if (Lives == Storage::Heap && fails(On, Bytes))
    return Value::null();
  Node New;
  New.K = Node::Blob;
  New.Lives = Lives;
  New.Length = Bytes;
  if (IsZero)
    New.V = Value::null();
  return Value::pointer(On.S.add(std::move(New)));
}

/// Returns the flexible array member of T, or null.
static const FieldDecl *openEnd(const Type *T) {
  const RecordDecl *Record = recordOf(T);
  const FieldDecl *Last = nullptr;
  if (Record && !Record->isUnion())
    for (const FieldDecl *Field : Record->fields())
      Last = Field;
  return Last && Last->getType()->isIncompleteArrayType() ? Last : nullptr;
}

/// Returns the length of the flexible array member End in a block of Bytes
/// bytes.
static Linear lengthOfEnd(Path &On, const FieldDecl &End, const Linear &Bytes) {
  const Int Before = On.P.Context.getFieldOffset(&End) / 8;
  On.require(On.known().isAtMost(Before, Bytes),
             "a block may be too small for its structure");
  return On.quotient(
      Bytes - Before,
      On.P.sizeOf(End.getType()->getArrayElementTypeNoTypeQual()));
}

Value typed(Path &On, Value Pointer, const Type *T) {
  Pointer = On.S.resolved(std::move(Pointer));
  const int64_t Size = On.P.sizeOf(T);
  if (Pointer.K != Value::Pointer || On.S[Pointer.To].K != Node::Blob ||
      !Size || T->isVoidType())
    return Pointer;
  const Node Old = On.S[Pointer.To];
  const bool IsZero = Old.V.isNull();
  NodeId New = 0;
  if (const FieldDecl *End = openEnd(T)) {
    if (!(New = makeBlank(On, T, IsZero)))
      return Pointer;
    const NodeId Rest = makeArray(On, On.S[On.S[New].Members.back()].T,
                                  lengthOfEnd(On, *End, Old.Length), IsZero);
    if (On.isOver())
      return Pointer;
    On.S.edit(Rest).Parent = New;
    On.S.edit(Rest).Name = End;
    kill(On, std::exchange(On.S.edit(New).Members.back(), Rest));
  } else if (const Linear Count = On.quotient(Old.Length, Size);
             Count == 1 && !Old.WillGrow && !T->isCharType() &&
             !T->isArrayType()) {
    New = makeBlank(On, T, IsZero);
  } else {
    New = makeArray(On, T, Count, IsZero);
    if (New)
      On.S.edit(New).Sides = factorsOf(On, Count);
  }
  if (On.isOver())
    return Pointer;
  On.S.edit(New).Lives = Old.Lives;
  Node &Alias = On.S.edit(Pointer.To) = Node();
  Alias.K = Node::Alias;
  return Alias.V = Value::pointer(New);
}

/// Returns the block with the given storage whose start Pointer points to.
/// Otherwise gives up and returns 0.
static NodeId blockAt(Path &On, Value Pointer, Storage Lives) {
  Pointer = target(On, std::move(Pointer));
  NodeId N = Pointer.To;
  for (; On.S[N].Parent; N = On.S[N].Parent) {
    const Node &Whole = On.S[On.S[N].Parent];
    if (Whole.Members.empty() || Whole.Members[0] != N)
      break;
  }
  return On.require(!On.S[N].Parent && On.S[N].Lives == Lives &&
                        On.known().isEqual(Pointer.N, 0),
                    "what is released may be no such block")
             ? N
             : 0;
}

void release(Path &On, Value Pointer, Storage Lives) {
  Pointer = focus(On, std::move(Pointer));
  if (!Pointer.isNull() || Lives != Storage::Heap)
    kill(On, blockAt(On, std::move(Pointer), Lives));
}

static void setLength(Path &On, NodeId Array, const Linear &Length) {
  const Node Old = On.S[Array];
  const bool Grows = On.decideAtMost(Old.Length, Length);
  if (Old.K == Node::Row && Grows) {
    On.S.edit(Array).Runs.push_back({Length, 0, *blank(Old.T, false, On.P)});
  } else if (Old.K == Node::Row) {
    const size_t Left = cut(On, Array, Length);
    killRuns(On, Array, Left, On.S[Array].Runs.size());
    On.S.edit(Array).Runs.resize(Left);
  } else if (!Grows) {
    Contents Has = Old.Has;
    Has.Seen = Has.Measured = std::nullopt;
    Has.Set = On.decideAtMost(Has.Set, Length) ? Has.Set : Length;
    if (Has.IsText && !On.known().isLess(Has.Far, Length)) {
      Has.IsText = On.known().isLess(Has.First, Length);
      Has.Far = Has.First;
    }
    On.S.edit(Array).Has = std::move(Has);
  }
  On.S.edit(Array).Length = Length;
  On.S.edit(Array).Sides = factorsOf(On, Length);
}

Value resize(Path &On, Value Pointer, const Linear &Bytes) {
  Pointer = focus(On, std::move(Pointer));
  if (Pointer.isNull()) {
    Pointer = allocate(On, Bytes, Storage::Heap, false);
    if (Pointer.To)
      On.S.edit(Pointer.To).WillGrow = true;
    return Pointer;
  }
  const NodeId Old = blockAt(On, std::move(Pointer), Storage::Heap);
  if (!Old || fails(On, Bytes))
    return Value::null();
  const Type *const T = On.S[Old].T;
  // realloc(p, 0) may free the block and return null, depending on the C
  // library.
  const bool IsFreed = On.decideAtMost(Bytes, 0) && On.choose(2);
  if (IsFreed || !T) {
    kill(On, Old);
    return IsFreed ? Value::null() : allocate(On, Bytes, Storage::Heap, false);
  }
  NodeId New = clone(On, Old);
  kill(On, Old);
  if (const FieldDecl *End = On.S[New].isArray() ? nullptr : openEnd(T)) {
    setLength(On, On.S[New].Members.back(), lengthOfEnd(On, *End, Bytes));
  } else {
    if (const NodeId One = New; !On.S[One].isArray()) {
      if (!(New = makeArray(On, T, 1, false)))
        return Value::any();
      if (On.S[New].K == Node::Row)
        replaceRuns(On, New, 0, 1, {{1, One, {}}});
      else if (const Value V = On.S[One].V; V.K != Value::Unset)
        writeElement(On, New, 0, V);
    }
    setLength(On, New, On.quotient(Bytes, On.P.sizeOf(T)));
  }
  On.S.edit(New).Lives = Storage::Heap;
  return Value::pointer(New);
}

namespace {

/// The elements [From, To) of an array, or the whole of another node.
struct Stretch {
  NodeId Of = 0; ///< 0 if the range is empty or the path is over.
  Linear From, To;
  /// False if the bytes may cover only part of the last element.
  bool IsExact = true;
};

Stretch stretchAt(Path &On, Value Pointer, const Linear &Bytes) {
  Pointer = focus(On, std::move(Pointer));
  const bool IsFlat =
      Pointer.K == Value::Pointer && On.S[Pointer.To].K == Node::Flat;
  if (IsFlat ? On.known().isAtMost(Bytes, 0) : On.decideAtMost(Bytes, 0))
    return {};
  Pointer =
      target(On, typed(On, std::move(Pointer), plain(On.P.Context.CharTy)));
  if (On.isOver())
    return {};
  const Node &Own = On.S[Pointer.To];
  const Linear Length = Own.isArray() ? Own.Length : 1;
  const int64_t Size = On.P.sizeOf(Own.T);
  // A flexible array member may overlap the tail padding of its struct.
  const FieldDecl *Open = openEnd(Own.T);
  const RecordDecl *Record = recordOf(Own.T);
  if (!On.require(Size && !Own.T->isVoidType() &&
                      (!Record || !Record->hasFlexibleArrayMember() ||
                       (Open && On.P.Context.getFieldOffset(Open) ==
                                    8 * static_cast<uint64_t>(Size))),
                  "the bytes of this object are not followed"))
    return {};
  const Linear End = Pointer.N + On.quotient(Bytes + (Size - 1), Size);
  if (!On.require(On.known().isAtMost(0, Pointer.N) &&
                      On.known().isAtMost(End, Length),
                  "there may be too little room"))
    return {};
  return {Pointer.To, Pointer.N, End, Bytes.isMultipleOf(Size)};
}

bool isSet(const Pattern &Of) {
  return Of.K != Pattern::Unset && (Of.K != Pattern::Flat || Of.IsSet) &&
         (Of.K < Pattern::Record || llvm::all_of(Of.Parts, isSet));
}

/// Returns true if the whole range is initialized.
bool isSet(const Path &On, const Stretch &Some) {
  const Node &Own = On.S[Some.Of];
  if (Own.K == Node::Flat)
    return On.known().isAtMost(Some.To, Own.Has.Set) ||
           (Own.Has.IsText && On.known().isAtMost(Some.To - 1, Own.Has.Set) &&
            (On.known().isEqual(Some.To - 1, Own.Has.First) ||
             On.known().isEqual(Some.To - 1, Own.Has.Far)));
  const auto IsWhole = [&](NodeId N) {
    return isSet(On, {N, 0, On.S[N].Length});
  };
  for (size_t I = 0; I < Own.Runs.size(); ++I)
    if (const Run &R = Own.Runs[I];
        !On.known().isAtMost(R.End, Some.From) &&
        !On.known().isAtMost(Some.To, Own.beginOf(I)) &&
        !(R.Single ? IsWhole(R.Single) : isSet(R.Each)))
      return false;
  return (Own.K != Node::Cell || Own.V.K != Value::Unset) &&
         llvm::all_of(Own.Members, IsWhole);
}

/// Returns the pattern of an object of type T whose bytes have been set to
/// What.
Pattern filled(const Type *T, Written What, const Program &P) {
  Pattern Like = *blank(T, What.IsSure, P);
  if (What.IsSure && !(What.Values == Range{0, 0}))
    forEachPattern(Like, [&](Pattern &Part) {
      if (Part.K == Pattern::Null)
        Part.K = Pattern::Any;
      if (Part.K == Pattern::Number || Part.K == Pattern::Flat)
        Part.Values = {};
      Part.IsText = Part.IsTextSet = false;
    });
  return Like;
}

/// Sets the bytes of a range to What. If HasValue is false, the elements become
/// uninitialized.
void fill(Path &On, const Stretch &Some, Written What, bool HasValue = true) {
  const Node &Own = On.S[Some.Of];
  const Type *const T = Own.T;
  // A partly written last element keeps some of its old bytes.
  What.IsSure &= Some.IsExact && HasValue;
  if (Own.K == Node::Row)
    return replaceRuns(On, Some.Of, Some.From, Some.To,
                       {{0, 0, filled(T, What, On.P)}});
  if (Own.K != Node::Flat)
    return assign(On, Some.Of, make(On, filled(T, What, On.P)));
  const bool IsSame =
      What.Values == Range{0, 0} ||
      (What.Values == Range{-1, -1} && T->isSignedIntegerType());
  if (!IsSame || !Some.IsExact)
    What.Values = {};
  writeElements(On, Some.Of, Some.From, Some.To, What);
  if (!HasValue && !On.isOver()) {
    const Linear Set = On.lesser(On.S[Some.Of].Has.Set, Some.From);
    On.S.edit(Some.Of).Has.Set = Set;
  }
}

void copyElements(Path &On, const Stretch &To, const Stretch &From) {
  const Contents Has = On.S[From.Of].Has;
  const Polyhedron Known = On.known();
  const bool IsSame = On.S[To.Of].T == On.S[From.Of].T,
             KeepsZeros = Has.IsText && On.S[To.Of].T->isCharType(),
             IsAtFirst = KeepsZeros && Known.isAtMost(From.From, Has.First);
  // The destination index of a copied null character, and whether it is the
  // first one.
  std::optional<Linear> Zero;
  bool IsFirst = false;
  const auto Brings = [&](const Linear &At, bool Begins) {
    if (!Zero && Known.isAtMost(From.From, At) && Known.isLess(At, From.To)) {
      Zero = At - From.From + To.From;
      IsFirst = Begins;
    }
  };
  if (KeepsZeros) {
    Brings(Has.First, true);
    if (Has.Measured)
      Brings(Has.Measured->second,
             Known.isAtMost(Has.Measured->first, From.From));
    Brings(Has.Far, false);
  }
  const bool IsAll = isSet(On, From);
  // A string may be initialized even though the rest of its array is not.
  const bool IsUpToZero =
      Zero && Known.isAtMost(*Zero - To.From + From.From, Has.Set);
  if (IsAll)
    writeElements(
        On, To.Of, To.From, To.To,
        {IsSame && Known.isAtMost(From.To, Has.Set) ? Has.Values : Range(),
         IsAtFirst && Known.isAtMost(From.To, Has.First)});
  else
    fill(On, To, {}, /*HasValue=*/false);
  if (Zero && IsFirst && (IsAll || IsUpToZero))
    writeText(On, To.Of, To.From, *Zero);
  else if (Zero)
    writeElements(On, To.Of, *Zero, *Zero + 1, {{0, 0}});
}

} // namespace

void requireBytes(Path &On, Value Pointer, const Linear &Bytes, bool IsRead) {
  Pointer = On.S.resolved(std::move(Pointer));
  // A bounds check alone does not give the block a type.
  if (Pointer.K == Value::Pointer && On.S[Pointer.To].K == Node::Blob &&
      !IsRead && On.known().isAtMost(Bytes, On.S[Pointer.To].Length))
    return;
  const Stretch Some = stretchAt(On, std::move(Pointer), Bytes);
  const Type *const T = On.S[Some.Of].T;
  const bool HasGaps =
      Some.Of && !isNumeric(T) &&
      !On.P.Context.hasUniqueObjectRepresentations(QualType(T, 0));
  if (Some.Of && IsRead && (HasGaps || !isSet(On, Some)))
    On.doubt(MayReadUnset, "bytes may be read that have no value");
}

void fillBytes(Path &On, Value Pointer, const Linear &Bytes, Written What) {
  Pointer = On.S.resolved(std::move(Pointer));
  if (Pointer.K == Value::Pointer && On.S[Pointer.To].K == Node::Blob &&
      What.IsSure && What.Values == Range{0, 0} &&
      On.known().isEqual(Bytes, On.S[Pointer.To].Length))
    On.S.edit(Pointer.To).V = Value::null();
  else if (const Stretch Some = stretchAt(On, std::move(Pointer), Bytes);
           Some.Of)
    fill(On, Some, What);
}

void copyBytes(Path &On, Value To, Value From, const Linear &Bytes) {
  // Materializing the destination does not invalidate the nodes of the source.
  const Stretch Source = stretchAt(On, std::move(From), Bytes);
  if (!Source.Of)
    return;
  const Type *const T = On.S[Source.Of].T;
  const Stretch Goal = stretchAt(On, typed(On, std::move(To), T), Bytes);
  if (!Goal.Of)
    return;
  const Node::Kind Is = On.S[Goal.Of].K, Was = On.S[Source.Of].K;
  if (!Goal.IsExact || !On.P.isAlike(T, On.S[Goal.Of].T))
    return fill(On, Goal, {}, isSet(On, Source));
  if (Is == Node::Flat && Was == Is)
    return copyElements(On, Goal, Source);
  if (Is == Node::Row && Was == Is && T == On.S[Goal.Of].T)
    return replaceRuns(On, Goal.Of, Goal.From, Goal.To,
                       copyRuns(On, Source.Of, Source.From, Source.To));
  if (T->isArrayType() || !On.known().isEqual(Bytes, On.P.sizeOf(T)) ||
      (!T->isRecordType() && !isSet(On, Source)))
    return fill(On, Goal, {}, isSet(On, Source));
  store(On, Value::pointer(Goal.Of, Goal.From), T,
        load(On, Value::pointer(Source.Of, Source.From), T));
}

bool mayOverlap(Path &On, const Value &A, const Value &B) {
  const NodeId One = focus(On, A).To, Other = focus(On, B).To;
  const State &S = On.S;
  if (S[One].Lives == Storage::Forever && S[Other].Lives == Storage::Forever)
    return !S[One].Has.Literal && !S[Other].Has.Literal;
  for (NodeId Left = One; Left; Left = S[Left].Parent)
    for (NodeId Right = Other; Right; Right = S[Right].Parent)
      if (Left == Right)
        return Left == One || Right == Other || isUnion(S[Left]);
  return false;
}

void permute(Path &On, Value Pointer, const Linear &Count, const Linear &Size) {
  const Stretch Some =
      stretchAt(On, std::move(Pointer), product(On, Count, Size));
  if (!Some.Of ||
      !On.require(Some.IsExact && Size == On.P.sizeOf(On.S[Some.Of].T),
                  "parts of elements change places"))
    return;
  const Node &Own = On.S[Some.Of];
  if (Own.K == Node::Flat) {
    if (!isSet(On, Some))
      return fill(On, Some, {}, /*HasValue=*/false);
    return writeElements(On, Some.Of, Some.From, Some.To, {Own.Has.Values});
  }
  change(On, Some.Of);
  if (On.S[Some.Of].K != Node::Row)
    return;
  const size_t Begin = cut(On, Some.Of, Some.From),
               End = cut(On, Some.Of, Some.To);
  if (!On.isOver() && Begin < End)
    On.require(foldRuns(On.S, On.P, Some.Of, Begin, End),
               "elements change places that are not alike");
}

} // namespace transver::shape
