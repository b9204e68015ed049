//===- MemoryAccess.cpp - Reading and writing abstract memory -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/MemoryAccess.h"
#include "engines/shapes/domain/Patterns.h"
#include "engines/shapes/domain/SizeRelations.h"
#include "engines/shapes/transfer/Arithmetic.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver::shape {

//===----------------------------------------------------------------------===//
// Materialization of patterns
//===----------------------------------------------------------------------===//

static NodeId makeListSegment(Path &Exec, const Pattern &Each,
                              LinearExpr Length, Value Out, Value Back) {
  Node New;
  New.K = Node::ListSegment;
  New.Lifetime = Storage::Heap;
  New.T = Each.T;
  New.V = std::move(Out);
  New.Back = std::move(Back);
  New.Length = std::move(Length);
  New.Segments.push_back({0, 0, Each});
  return Exec.S.add(std::move(New));
}

static Value makeValue(Path &Exec, const Pattern &Like, const ValueDecl *Name) {
  if (Like.K == Pattern::ListSegment)
    return Value::pointer(
        makeListSegment(Exec, Like.Parts[0],
                        Exec.fresh({!Like.MayBeNull, Exec.Ctx.maxListLength()}),
                        Value::null(), Value::null()));
  if (Like.K == Pattern::Null || (Like.MayBeNull && Exec.choose(2)))
    return Value::null();
  switch (Like.K) {
  case Pattern::Uninit:
    return Value();
  case Pattern::Number:
    return Value::number(
        Exec.fresh(Like.Values.meet(Exec.Ctx.rangeOf(Like.T, Name))));
  case Pattern::Owns:
  case Pattern::String: {
    const NodeId Block = materialize(Exec, Like.Parts[0]);
    Node &New = Exec.S.edit(Block);
    New.Lifetime =
        Like.K == Pattern::String ? Storage::Immortal : Like.Lifetime;
    New.IsReadOnly = Like.IsReadOnly;
    if (Like.K == Pattern::String)
      New.Elements.KnownNul = New.Length - 1;
    return Value::pointer(Block);
  }
  case Pattern::Into: {
    const LinearExpr At =
        Exec.fresh(Like.Values.meet({0, Exec.Ctx.maxObjectSize()}));
    if (Like.Bound)
      Exec.assumeAtMost(At, *Like.Bound);
    return Value::pointer(Like.To, At);
  }
  case Pattern::Function:
    return {Value::Function, 0,
            Like.Functions[Exec.choose(Like.Functions.size())], 0};
  default:
    return Value::any();
  }
}

static Contents makeContents(Path &Exec, const Pattern &Like,
                             const LinearExpr &Length) {
  Contents Elements;
  Elements.Values = Like.Values;
  if ((Elements.IsString = Like.IsString)) {
    const Interval Inside = {0, Exec.Ctx.maxObjectSize()};
    Elements.FirstNul = Exec.fresh(Like.FirstNul.meet(Inside));
    Elements.KnownNul = Exec.fresh(Like.KnownNul.meet(Inside));
    Exec.assumeAtMost(Elements.FirstNul, Elements.KnownNul);
    Exec.assumeAtMost(Elements.KnownNul + 1, Length);
  }
  Elements.InitLength = Like.IsInitialized         ? Length
                        : Like.IsStringInitialized ? Elements.FirstNul
                                                   : 0;
  return Elements;
}

NodeId materialize(Path &Exec, const Pattern &Like, NodeId Parent,
                   const ValueDecl *Name) {
  const NodeId Obj = Exec.S.add(Node());
  Node New;
  New.Parent = Parent;
  New.T = Like.T;
  New.Name = Name;
  if (Like.K == Pattern::Struct) {
    New.K = Node::Struct;
    for (const FieldDecl *Field : recordOf(Like.T)->fields())
      New.Members.push_back(
          materialize(Exec, Like.Parts[New.Members.size()], Obj, Field));
  } else if (Like.K == Pattern::NumericArray || Like.K == Pattern::Array) {
    New.K = Like.K == Pattern::NumericArray ? Node::NumericArray : Node::Array;
    const Interval Length = Like.Length.meet(
        {0, Exec.Ctx.maxObjectSize() / Exec.Ctx.sizeOf(Like.T)});
    New.Length = Like.Bound ? *Like.Bound : Exec.fresh(Length);
    if (Like.Bound)
      Exec.S.editNumbers().assume(New.Length, Length);
    if (New.K == Node::NumericArray)
      New.Elements = makeContents(Exec, Like, New.Length);
    else
      New.Segments.push_back({New.Length, 0, Like.Parts[0]});
  } else {
    New.K = Node::Cell;
    New.V = makeValue(Exec, Like, Name);
  }
  Exec.S.edit(Obj) = std::move(New);
  assumeSizeRelations(Exec, Obj, Like.SizeRelations);
  return Obj;
}

constexpr char NoSuchObjects[] = "unsupported: object of this type";

NodeId makeBlank(Path &Exec, const Type *T, bool IsZero,
                 const ValueDecl *Name) {
  const std::optional<Pattern> Like = blankPattern(T, IsZero, Exec.Ctx);
  if (!Like)
    return Exec.giveUp(NoSuchObjects), 0;
  return materialize(Exec, *Like, 0, Name);
}

NodeId makeArray(Path &Exec, const Type *Element, const LinearExpr &Length,
                 bool IsZero) {
  std::optional<Pattern> Like = blankArrayPattern(Element, IsZero, Exec.Ctx);
  if (!Like)
    return Exec.giveUp(NoSuchObjects), 0;
  Like->Length = {};
  Like->Bound = Length;
  const NodeId New = materialize(Exec, *Like);
  if (IsZero && Element->isCharType() && Exec.decideAtMost(1, Length)) {
    Contents &Elements = Exec.S.edit(New).Elements;
    Elements.IsString = true;
    Elements.KnownNul = Length - 1;
  }
  return New;
}

NodeId clone(Path &Exec, NodeId N, NodeId Parent) {
  const NodeId Obj = Exec.S.add(Node());
  Node New = Exec.S[N];
  New.Parent = Parent;
  New.Lifetime = Storage::Variable;
  New.IsReadOnly = false;
  New.Elements.Literal = nullptr;
  for (NodeId &Member : New.Members)
    Member = clone(Exec, Member, Obj);
  for (size_t I = 0; I < New.Segments.size(); ++I)
    if (NodeId &Single = New.Segments[I].Single)
      Single = clone(Exec, Single, Obj);
    else
      disown(Exec.S.edit(N).Segments[I].Each);
  Exec.S.edit(Obj) = std::move(New);
  return Obj;
}

/// Moves the contents of the object \p From into \p To. Unlike assign(), does
/// not invalidate the other members of unions that enclose \p To.
static void moveContents(Path &Exec, NodeId To, NodeId From) {
  const Node New = Exec.S[From];
  if (New.K == Node::Struct) {
    for (size_t I = 0; I < New.Members.size(); ++I)
      // A flexible array member is not part of its struct's value.
      if (!Exec.S[New.Members[I]].isArray() ||
          Exec.S[New.Members[I]].Length != 0)
        moveContents(Exec, Exec.S[To].Members[I], New.Members[I]);
    return;
  }
  killSegments(Exec, To, 0, Exec.S[To].Segments.size());
  Node &Old = Exec.S.edit(To);
  Old.V = New.V;
  Old.Elements = New.Elements;
  Old.Segments = New.Segments;
  Exec.S.edit(From).Segments.clear();
  for (const ArraySegment &R : New.Segments)
    if (R.Single)
      Exec.S.edit(R.Single).Parent = To;
}

void assign(Path &Exec, NodeId To, NodeId From) {
  prepareWrite(Exec, To);
  if (Exec.isOver())
    return;
  moveContents(Exec, To, From);
  kill(Exec, From);
}

void kill(Path &Exec, NodeId N) {
  if (!N)
    return;
  for (NodeId Member : llvm::to_vector<4>(Exec.S[N].Members))
    kill(Exec, Member);
  killSegments(Exec, N, 0, Exec.S[N].Segments.size());
  Exec.S.edit(N) = Node();
}

Node &prepareWrite(Path &Exec, NodeId N) {
  NodeId Part = N;
  for (; Exec.S[Part].Parent; Part = Exec.S[Part].Parent) {
    const Node &Whole = Exec.S[Exec.S[Part].Parent];
    if (!isUnion(Whole))
      continue;
    for (NodeId Other : llvm::to_vector<4>(Whole.Members))
      if (Other != Part)
        if (const NodeId None = makeBlank(
                Exec, canonicalType(Exec.S[Other].Name->getType()), false)) {
          moveContents(Exec, Other, None);
          kill(Exec, None);
        }
  }
  Exec.require(!Exec.S[Part].IsReadOnly, "a read-only object may be modified");
  return Exec.S.edit(N);
}

//===----------------------------------------------------------------------===//
// Dereferencing
//===----------------------------------------------------------------------===//

/// Returns true if the tree segment \p C has a non-null outgoing link, or if
/// some pointer points to the node that holds that link. Only then does it
/// matter which subtree contains the outgoing link.
static bool hasOutgoingLink(const State &S, NodeId C) {
  bool Has = !S.resolved(S[C].V).isNull();
  const auto Look = [&](const Value &V) {
    Has |= S.resolved(V).isAt(C, AtLast);
  };
  for (NodeId N = 1; N < S.end(); ++N)
    if (S.has(N))
      forEachValue(S[N], Look);
  for (size_t I = 0; I < S.depth(); ++I)
    for (const auto &Slot : S.frame(I).Slots)
      Look(Slot.second);
  return Has;
}

/// Splits the first node, or the last node if \p IsLast is set, off the list
/// segment \p C and represents it as a separate struct. On the path on which
/// the segment is empty, removes the segment instead.
static void unfold(Path &Exec, NodeId C, bool IsLast) {
  const Node Old = Exec.S[C];
  const auto Become = [&](Value First, Value Last) {
    Node &Alias = Exec.S.edit(C) = Node();
    Alias.K = Node::Forwarding;
    Alias.T = Old.T;
    Alias.V = std::move(First);
    Alias.Back = std::move(Last);
  };
  if (Exec.decideAtMost(Old.Length, 0)) {
    const Value Out = Exec.S.resolved(Old.V), Back = Exec.S.resolved(Old.Back);
    // A segment that links to itself is a cyclic list and cannot be empty, so
    // this path is infeasible.
    if (Out.isAt(C, AtFirst) || Back.isAt(C, AtLast) ||
        (Out.isAt(C, AtLast) && Back.isAt(C, AtFirst))) {
      Exec.end();
      return Become(Value::any(), Value::any());
    }
    return Become(Out, Back);
  }
  const RecordLinks::Links &Links = Exec.Ctx.Records.linksOf(Old.T);
  const Pattern &Each = Old.Segments[0].Each;
  const bool Leads =
      Links.Forward.size() == 1 || IsLast || hasOutgoingLink(Exec.S, C);
  const unsigned Way =
      Links.Forward[Leads ? Exec.choose(Links.Forward.size()) : 0];
  const NodeId Obj = materialize(Exec, Each);
  Exec.S.edit(Obj).Lifetime = Storage::Heap;
  const Value Here = Value::pointer(Obj),
              BackLink = Links.Back ? Here : Value::null();
  const auto Link = [&](unsigned Member, Value To) {
    Exec.S.edit(Links.cellOf(Exec.S, Obj, Member)).V = std::move(To);
  };
  LinearExpr Left = Old.Length - 1;
  for (unsigned Member : Links.Forward)
    if (Member != Way) {
      const LinearExpr Below = Exec.between(0, Left);
      Left.add(Below, -1);
      Link(Member, Value::pointer(makeListSegment(Exec, Each, Below,
                                                  Value::null(), BackLink)));
    }
  const NodeId Rest = makeListSegment(Exec, Each, Left, IsLast ? Here : Old.V,
                                      IsLast ? Old.Back : BackLink);
  const Value First = Value::pointer(Rest), Last = Value::pointer(Rest, AtLast);
  Link(Way, IsLast ? Old.V : First);
  if (Links.Back)
    Link(*Links.Back, IsLast ? Last : Old.Back);
  IsLast ? Become(First, Here) : Become(Here, Leads ? Last : Value::any());
}

Value focus(Path &Exec, Value V) {
  for (;;) {
    V = Exec.S.resolved(std::move(V));
    if (V.K != Value::Pointer || Exec.S[V.To].K != Node::ListSegment)
      return V;
    if (Exec.isOver())
      return Value::any();
    unfold(Exec, V.To, V.N == AtLast);
  }
}

Value dereference(Path &Exec, Value Pointer) {
  Pointer = focus(Exec, std::move(Pointer));
  return Exec.require(!Pointer.isNull(), "a pointer may be null") &&
                 Exec.require(Pointer.K == Value::Pointer &&
                                  Exec.S[Pointer.To].K != Node::Invalid,
                              "a pointer may be invalid or dangling")
             ? Pointer
             : Value::pointer(0);
}

/// Returns true if Pointer is proved to be within the bounds of its target.
static bool isInside(const Path &Exec, const Value &Pointer) {
  const Node &To = Exec.S[Pointer.To];
  return Exec.numbers().isAtMost(0, Pointer.N) &&
         Exec.numbers().isLess(
             Pointer.N, To.isArray() || To.K == Node::Untyped ? To.Length : 1);
}

static bool isBitField(const Node &Member) {
  const auto *Field = dyn_cast_or_null<FieldDecl>(Member.Name);
  return Field && Field->isBitField();
}

constexpr char MayBeOutside[] = "an access may be out of bounds";
constexpr char OtherType[] =
    "unsupported: access to an object through a different type";

Value objectAt(Path &Exec, Value Pointer, const Type *T) {
  Pointer = dereference(Exec, assignType(Exec, std::move(Pointer), T));
  // A pointer to a first member also points to the enclosing struct.
  for (NodeId N = Pointer.To;
       T->isRecordType() && Pointer.N == 0 && Exec.S[N].Parent;) {
    const NodeId Whole = Exec.S[N].Parent;
    if (Exec.S[Whole].K != Node::Struct || Exec.S[Whole].Members[0] != N ||
        Exec.S[N].T == T)
      break;
    if (Exec.S[N = Whole].T == T)
      return Value::pointer(Whole);
  }
  while (Exec.require(isInside(Exec, Pointer), MayBeOutside)) {
    const Node &To = Exec.S[Pointer.To];
    if (To.K == Node::Array)
      Pointer = Value::pointer(focusElement(Exec, Pointer.To, Pointer.N));
    else if (To.K != Node::Untyped && Exec.Ctx.isCompatible(To.T, T))
      return Pointer;
    else if (Exec.require(!To.Members.empty() &&
                              !isBitField(Exec.S[To.Members[0]]),
                          OtherType))
      Pointer = Value::pointer(To.Members[0]);
  }
  return Value::pointer(0);
}

NodeId arrayAt(Path &Exec, Value Pointer, const ArrayType *T) {
  const Type *Element = canonicalType(T->getElementType());
  Pointer = dereference(Exec, assignType(Exec, std::move(Pointer), T));
  if (Exec.S[Pointer.To].K == Node::Array &&
      Exec.Ctx.isCompatible(Exec.S[Pointer.To].T, T) &&
      Exec.require(isInside(Exec, Pointer), MayBeOutside))
    return focusElement(Exec, Pointer.To, Pointer.N);
  const Node &To = Exec.S[Pointer.To];
  const int64_t Size = Exec.Ctx.sizeOf(T);
  return Exec.require(To.isArray() && Exec.Ctx.isCompatible(To.T, Element) &&
                          Exec.numbers().isEqual(Pointer.N, 0) &&
                          (!Size || To.Length * Exec.Ctx.sizeOf(To.T) == Size),
                      OtherType)
             ? Pointer.To
             : 0;
}

/// Gives up if structs of type T cannot be copied: they have a flexible array
/// member or a volatile member.
static bool requireCopyable(Path &Exec, const Type *T) {
  return Exec.require(
             !recordOf(T)->hasFlexibleArrayMember(),
             "unsupported: copy of a struct with a flexible array member") &&
         Exec.require(!recordOf(T)->hasVolatileMember(),
                      "unsupported: copy of a volatile struct or member");
}

Value load(Path &Exec, const Value &Pointer, const Type *T) {
  const Value At = objectAt(Exec, Pointer, T);
  if (Exec.isOver())
    return Value::any();
  const Node &From = Exec.S[At.To];
  if (From.K == Node::Struct)
    return requireCopyable(Exec, T) ? Value::pointer(clone(Exec, At.To))
                                    : Value::any();
  // The only scalar with Storage::Immortal is errno, whose value is arbitrary
  // at each read.
  if (From.K == Node::Cell && From.Lifetime == Storage::Immortal)
    return anyOf(Exec, T);
  const ValueDecl *const Name = From.K == Node::Cell ? From.Name : nullptr;
  Value V = From.K == Node::Cell ? From.V : readElement(Exec, At.To, At.N);
  if (V.K == Value::Uninit) {
    Exec.reportAlarm(MayReadUninit, "an uninitialized value may be read");
    return anyOf(Exec, T, Name);
  }
  if (!T->isIntegerType())
    return V;
  if (V.K == Value::Number)
    return Value::number(wrap(Exec, V.N, Exec.Ctx.rangeOf(T, Name)));
  V = anyOf(Exec, T, Name);
  // Store the chosen value so that later reads agree.
  if (Node &Same = Exec.S.edit(At.To); Same.K == Node::Cell && Same.T == T)
    Same.V = V;
  return V;
}

Value store(Path &Exec, const Value &Pointer, const Type *T, Value V) {
  const Value At = objectAt(Exec, Pointer, T);
  if (Exec.isOver())
    return V;
  const Node &To = Exec.S[At.To];
  if (To.K == Node::Struct) {
    if (requireCopyable(Exec, T))
      assign(Exec, At.To, objectAt(Exec, V, T).To);
    return Value();
  }
  const bool IsCell = To.K == Node::Cell;
  Value There = V;
  if (V.K == Value::Number && T->isIntegerType()) {
    const ValueDecl *const Name = IsCell ? To.Name : nullptr;
    const Interval Own = Exec.Ctx.rangeOf(To.T, Name);
    V.N = wrap(Exec, V.N, Exec.Ctx.rangeOf(T, Name));
    There.N = wrap(Exec, V.N, Own);
  }
  if (IsCell)
    prepareWrite(Exec, At.To).V = std::move(There);
  else
    writeElement(Exec, At.To, At.N, There);
  return V;
}

//===----------------------------------------------------------------------===//
// Pointer arithmetic
//===----------------------------------------------------------------------===//

Value advance(Path &Exec, Value Pointer, const Type *T,
              const LinearExpr &Count) {
  const int64_t Size = Exec.Ctx.sizeOf(T);
  if (!Exec.require(Size, "unsupported use of a variable-size type") ||
      Count == 0)
    return Pointer;
  Pointer = focus(
      Exec,
      assignType(Exec, std::move(Pointer),
                 T->isVoidType() ? canonicalType(Exec.Ctx.AST.CharTy) : T));
  if (Pointer.isNull() && Exec.numbers().isEqual(Count, 0))
    return Pointer;
  if (Pointer.K != Value::Pointer || !Exec.S[Pointer.To].T)
    return Value::any();
  const int64_t Own = Exec.Ctx.sizeOf(Exec.S[Pointer.To].T);
  if (Own == Size)
    return Value::pointer(Pointer.To, Pointer.N + Count);
  if (!Own || Size > MaxCoefficient || !(Count * Size).isMultipleOf(Own))
    return Value::any();
  return Value::pointer(Pointer.To, Pointer.N + (Count * Size).dividedBy(Own));
}

/// Returns true if Pointer is so close to its object that the address cannot
/// have wrapped around.
static bool isNear(const Path &Exec, const Value &Pointer) {
  const Node &To = Exec.S[Pointer.To];
  const int64_t Size = To.T ? Exec.Ctx.sizeOf(To.T) : 1;
  // No object lies in the first page or near the end of a 64-bit address space.
  constexpr Int Page = 4096, Far = Int(1) << 56;
  return Size && Exec.numbers().isAtMost(-Page / Size, Pointer.N) &&
         (Exec.numbers().isAtMost(Pointer.N, (To.isArray() ? To.Length : 1) +
                                                 Page / Size) ||
          (Exec.Ctx.maxObjectSize() > Far &&
           Exec.numbers().isAtMost(Pointer.N, Far / Size)));
}

void checkComputedPointer(Path &Exec, const Value &Result, bool IsFromArray) {
  if (const FunctionInfo *In = Exec.S.top().Func;
      Exec.isOver() || !In || In->IsLibrary)
    return;
  const Value Pointer = focus(Exec, Result);
  if (Pointer.K != Value::Pointer || !isNear(Exec, Pointer) ||
      (IsFromArray &&
       !(Exec.numbers().isAtMost(0, Pointer.N) &&
         Exec.numbers().isAtMost(Pointer.N, Exec.S[Pointer.To].Length))))
    Exec.reportAlarm(
        MayHaveInvalidOperand,
        "pointer arithmetic may start from null or leave its object");
}

std::optional<LinearExpr> distance(Path &Exec, Value A, Value B,
                                   const Type *T) {
  A = focus(Exec, std::move(A));
  B = focus(Exec, std::move(B));
  if (A.isNull() && B.isNull())
    return 0;
  if (A.K != Value::Pointer || B.K != Value::Pointer || A.To != B.To ||
      !Exec.S[A.To].T || !isNear(Exec, A) || !isNear(Exec, B))
    return std::nullopt;
  const int64_t Own = Exec.Ctx.sizeOf(Exec.S[A.To].T),
                Size = T ? Exec.Ctx.sizeOf(T) : Own;
  if (Size == Own)
    return A.N - B.N;
  if (!Size || Own > MaxCoefficient || !((A.N - B.N) * Own).isMultipleOf(Size))
    return std::nullopt;
  return ((A.N - B.N) * Own).dividedBy(Size);
}

bool decideSame(Path &Exec, Value A, Value B) {
  A = Exec.S.resolved(std::move(A));
  B = Exec.S.resolved(std::move(B));
  if (A.K == Value::Pointer && B.K == A.K && A.To == B.To && A.N == B.N)
    return true;
  A = focus(Exec, std::move(A));
  B = focus(Exec, std::move(B));
  if (A.K > B.K)
    std::swap(A, B);
  if (A.K < Value::Number)
    return Exec.choose(2);
  if (B.K == Value::Function) {
    // A weak function may be null, and library functions may be aliases of each
    // other.
    const bool IsKnown =
        A.K == B.K
            ? A.F == B.F || (hasOwnBody(*A.F) && hasOwnBody(*B.F))
            : A.K == Value::Number && !B.F->getMostRecentDecl()->isWeak();
    return IsKnown ? A.F == B.F : Exec.choose(2);
  }
  if (B.K != Value::Pointer)
    return true;
  if (!isNear(Exec, B) || (A.K == Value::Pointer && !isNear(Exec, A)))
    return Exec.choose(2);
  if (A.K != Value::Pointer)
    return false;
  if (A.To == B.To)
    return Exec.decideZero(A.N - B.N);
  const NodeId One = Exec.S.rootOf(A.To), Other = Exec.S.rootOf(B.To);
  const auto IsApart = [&](const Value &V) {
    const Node &To = Exec.S[V.To];
    return To.K != Node::Invalid && isInside(Exec, V) &&
           (!To.T || Exec.Ctx.sizeOf(To.T));
  };
  if (One == Other || !IsApart(A) || !IsApart(B) ||
      Exec.S[One].Lifetime == Storage::Immortal ||
      Exec.S[Other].Lifetime == Storage::Immortal)
    return Exec.choose(2);
  return false;
}

} // namespace transver::shape
