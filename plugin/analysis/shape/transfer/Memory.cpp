//===- Memory.cpp - Reading and writing abstract memory -------------------===//

#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/transfer/Arithmetic.h"
#include "analysis/shape/domain/Patterns.h"
#include "analysis/shape/domain/SizeRelations.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver::shape {

//===----------------------------------------------------------------------===//
// Materialization of patterns
//===----------------------------------------------------------------------===//

static NodeId makeChain(Path &On, const Pattern &Each, Linear Length, Value Out,
                        Value Back) {
  Node New;
  New.K = Node::Chain;
  New.Lives = Storage::Heap;
  New.T = Each.T;
  New.V = std::move(Out);
  New.Back = std::move(Back);
  New.Length = std::move(Length);
  New.Runs.push_back({0, 0, Each});
  return On.S.add(std::move(New));
}

static Value makeValue(Path &On, const Pattern &Like, const ValueDecl *Name) {
  if (Like.K == Pattern::Chain)
    return Value::pointer(makeChain(On, Like.Parts[0],
                                    On.any({!Like.MayBeNull, On.P.mostNodes()}),
                                    Value::null(), Value::null()));
  if (Like.K == Pattern::Null || (Like.MayBeNull && On.choose(2)))
    return Value::null();
  switch (Like.K) {
  case Pattern::Unset:
    return Value();
  case Pattern::Number:
    return Value::number(On.any(Like.Values.meet(On.P.rangeOf(Like.T, Name))));
  case Pattern::Owns:
  case Pattern::Text: {
    const NodeId Block = make(On, Like.Parts[0]);
    Node &New = On.S.edit(Block);
    New.Lives = Like.K == Pattern::Text ? Storage::Forever : Like.Lives;
    New.IsReadOnly = Like.IsReadOnly;
    if (Like.K == Pattern::Text)
      New.Has.Far = New.Length - 1;
    return Value::pointer(Block);
  }
  case Pattern::Into: {
    const Linear At = On.any(Like.Values.meet({0, On.P.largestSize()}));
    if (Like.Bound)
      On.assumeAtMost(At, *Like.Bound);
    return Value::pointer(Like.To, At);
  }
  case Pattern::Function:
    return {Value::Function, 0,
            Like.Functions[On.choose(Like.Functions.size())], 0};
  default:
    return Value::any();
  }
}

static Contents makeContents(Path &On, const Pattern &Like,
                             const Linear &Length) {
  Contents Has;
  Has.Values = Like.Values;
  if ((Has.IsText = Like.IsText)) {
    const Range Inside = {0, On.P.largestSize()};
    Has.First = On.any(Like.First.meet(Inside));
    Has.Far = On.any(Like.Far.meet(Inside));
    On.assumeAtMost(Has.First, Has.Far);
    On.assumeAtMost(Has.Far + 1, Length);
  }
  Has.Set = Like.IsSet ? Length : Like.IsTextSet ? Has.First : 0;
  return Has;
}

NodeId make(Path &On, const Pattern &Like, NodeId Parent,
            const ValueDecl *Name) {
  const NodeId Own = On.S.add(Node());
  Node New;
  New.Parent = Parent;
  New.T = Like.T;
  New.Name = Name;
  if (Like.K == Pattern::Record) {
    New.K = Node::Record;
    for (const FieldDecl *Field : recordOf(Like.T)->fields())
      New.Members.push_back(
          make(On, Like.Parts[New.Members.size()], Own, Field));
  } else if (Like.K == Pattern::Flat || Like.K == Pattern::Row) {
    New.K = Like.K == Pattern::Flat ? Node::Flat : Node::Row;
    const Range Length =
        Like.Length.meet({0, On.P.largestSize() / On.P.sizeOf(Like.T)});
    New.Length = Like.Bound ? *Like.Bound : On.any(Length);
    if (Like.Bound)
      On.S.learn().assume(New.Length, Length);
    if (New.K == Node::Flat)
      New.Has = makeContents(On, Like, New.Length);
    else
      New.Runs.push_back({New.Length, 0, Like.Parts[0]});
  } else {
    New.K = Node::Cell;
    New.V = makeValue(On, Like, Name);
  }
  On.S.edit(Own) = std::move(New);
  assumeTies(On, Own, Like.Ties);
  return Own;
}

constexpr char NoSuchObjects[] = "objects of this type are not followed";

NodeId makeBlank(Path &On, const Type *T, bool IsZero, const ValueDecl *Name) {
  const std::optional<Pattern> Like = blank(T, IsZero, On.P);
  if (!Like)
    return On.giveUp(NoSuchObjects), 0;
  return make(On, *Like, 0, Name);
}

NodeId makeArray(Path &On, const Type *Element, const Linear &Length,
                 bool IsZero) {
  std::optional<Pattern> Like = blankArray(Element, IsZero, On.P);
  if (!Like)
    return On.giveUp(NoSuchObjects), 0;
  Like->Length = {};
  Like->Bound = Length;
  const NodeId New = make(On, *Like);
  if (IsZero && Element->isCharType() && On.decideAtMost(1, Length)) {
    Contents &Has = On.S.edit(New).Has;
    Has.IsText = true;
    Has.Far = Length - 1;
  }
  return New;
}

NodeId clone(Path &On, NodeId N, NodeId Parent) {
  const NodeId Own = On.S.add(Node());
  Node New = On.S[N];
  New.Parent = Parent;
  New.Lives = Storage::Variable;
  New.IsReadOnly = false;
  New.Has.Literal = nullptr;
  for (NodeId &Member : New.Members)
    Member = clone(On, Member, Own);
  for (size_t I = 0; I < New.Runs.size(); ++I)
    if (NodeId &Single = New.Runs[I].Single)
      Single = clone(On, Single, Own);
    else
      disown(On.S.edit(N).Runs[I].Each);
  On.S.edit(Own) = std::move(New);
  return Own;
}

/// Like assign(), but does not affect the objects that enclose To.
static void moveContents(Path &On, NodeId To, NodeId From) {
  const Node New = On.S[From];
  if (New.K == Node::Record) {
    for (size_t I = 0; I < New.Members.size(); ++I)
      // A flexible array member is not part of its struct's value.
      if (!On.S[New.Members[I]].isArray() || On.S[New.Members[I]].Length != 0)
        moveContents(On, On.S[To].Members[I], New.Members[I]);
    return;
  }
  killRuns(On, To, 0, On.S[To].Runs.size());
  Node &Old = On.S.edit(To);
  Old.V = New.V;
  Old.Has = New.Has;
  Old.Runs = New.Runs;
  On.S.edit(From).Runs.clear();
  for (const Run &R : New.Runs)
    if (R.Single)
      On.S.edit(R.Single).Parent = To;
}

void assign(Path &On, NodeId To, NodeId From) {
  change(On, To);
  if (On.isOver())
    return;
  moveContents(On, To, From);
  kill(On, From);
}

void kill(Path &On, NodeId N) {
  if (!N)
    return;
  for (NodeId Member : llvm::to_vector<4>(On.S[N].Members))
    kill(On, Member);
  killRuns(On, N, 0, On.S[N].Runs.size());
  On.S.edit(N) = Node();
}

Node &change(Path &On, NodeId N) {
  NodeId Part = N;
  for (; On.S[Part].Parent; Part = On.S[Part].Parent) {
    const Node &Whole = On.S[On.S[Part].Parent];
    if (!isUnion(Whole))
      continue;
    for (NodeId Other : llvm::to_vector<4>(Whole.Members))
      if (Other != Part)
        if (const NodeId None =
                makeBlank(On, plain(On.S[Other].Name->getType()), false)) {
          moveContents(On, Other, None);
          kill(On, None);
        }
  }
  On.require(!On.S[Part].IsReadOnly, "a constant may be written to");
  return On.S.edit(N);
}

//===----------------------------------------------------------------------===//
// Dereferencing
//===----------------------------------------------------------------------===//

/// Returns true if it matters which link of the tree segment C is the outgoing
/// one.
static bool hasWayOut(const State &S, NodeId C) {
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

/// Materializes the first or last node of the list segment C, or removes the
/// segment on the path on which it is empty.
static void open(Path &On, NodeId C, bool IsLast) {
  const Node Old = On.S[C];
  const auto Become = [&](Value First, Value Last) {
    Node &Alias = On.S.edit(C) = Node();
    Alias.K = Node::Alias;
    Alias.T = Old.T;
    Alias.V = std::move(First);
    Alias.Back = std::move(Last);
  };
  if (On.decideAtMost(Old.Length, 0)) {
    const Value Out = On.S.resolved(Old.V), Back = On.S.resolved(Old.Back);
    // A cyclic list is not empty.
    if (Out.isAt(C, AtFirst) || Back.isAt(C, AtLast) ||
        (Out.isAt(C, AtLast) && Back.isAt(C, AtFirst))) {
      On.end();
      return Become(Value::any(), Value::any());
    }
    return Become(Out, Back);
  }
  const RecordLinks::Links &Links = On.P.Records.linksOf(Old.T);
  const Pattern &Each = Old.Runs[0].Each;
  const bool Leads = Links.Forward.size() == 1 || IsLast || hasWayOut(On.S, C);
  const unsigned Way =
      Links.Forward[Leads ? On.choose(Links.Forward.size()) : 0];
  const NodeId Own = make(On, Each);
  On.S.edit(Own).Lives = Storage::Heap;
  const Value Here = Value::pointer(Own),
              Behind = Links.Back ? Here : Value::null();
  const auto Link = [&](unsigned Member, Value To) {
    On.S.edit(On.S[Own].Members[Member]).V = std::move(To);
  };
  Linear Left = Old.Length - 1;
  for (unsigned Member : Links.Forward)
    if (Member != Way) {
      const Linear Below = On.between(0, Left);
      Left.add(Below, -1);
      Link(Member,
           Value::pointer(makeChain(On, Each, Below, Value::null(), Behind)));
    }
  const NodeId Rest = makeChain(On, Each, Left, IsLast ? Here : Old.V,
                                IsLast ? Old.Back : Behind);
  const Value First = Value::pointer(Rest), Last = Value::pointer(Rest, AtLast);
  Link(Way, IsLast ? Old.V : First);
  if (Links.Back)
    Link(*Links.Back, IsLast ? Last : Old.Back);
  IsLast ? Become(First, Here) : Become(Here, Leads ? Last : Value::any());
}

Value focus(Path &On, Value V) {
  for (;;) {
    V = On.S.resolved(std::move(V));
    if (V.K != Value::Pointer || On.S[V.To].K != Node::Chain)
      return V;
    if (On.isOver())
      return Value::any();
    open(On, V.To, V.N == AtLast);
  }
}

Value target(Path &On, Value Pointer) {
  Pointer = focus(On, std::move(Pointer));
  return On.require(!Pointer.isNull(), "a pointer may be null") &&
                 On.require(Pointer.K == Value::Pointer &&
                                On.S[Pointer.To].K != Node::Gone,
                            "a pointer may lead to no valid memory")
             ? Pointer
             : Value::pointer(0);
}

/// Returns true if Pointer is proved to be within the bounds of its target.
static bool isInside(const Path &On, const Value &Pointer) {
  const Node &To = On.S[Pointer.To];
  return On.known().isAtMost(0, Pointer.N) &&
         On.known().isLess(Pointer.N,
                           To.isArray() || To.K == Node::Blob ? To.Length : 1);
}

static bool isBitField(const Node &Member) {
  const auto *Field = dyn_cast_or_null<FieldDecl>(Member.Name);
  return Field && Field->isBitField();
}

constexpr char MayBeOutside[] = "an access may be outside of its object";
constexpr char OtherType[] = "memory is used with another type than it has";

Value object(Path &On, Value Pointer, const Type *T) {
  Pointer = target(On, typed(On, std::move(Pointer), T));
  // A pointer to a first member also points to the enclosing struct.
  for (NodeId N = Pointer.To;
       T->isRecordType() && Pointer.N == 0 && On.S[N].Parent;) {
    const NodeId Whole = On.S[N].Parent;
    if (On.S[Whole].K != Node::Record || On.S[Whole].Members[0] != N ||
        On.S[N].T == T)
      break;
    if (On.S[N = Whole].T == T)
      return Value::pointer(Whole);
  }
  while (On.require(isInside(On, Pointer), MayBeOutside)) {
    const Node &To = On.S[Pointer.To];
    if (To.K == Node::Row)
      Pointer = Value::pointer(element(On, Pointer.To, Pointer.N));
    else if (To.K != Node::Blob && On.P.isAlike(To.T, T))
      return Pointer;
    else if (On.require(!To.Members.empty() && !isBitField(On.S[To.Members[0]]),
                        OtherType))
      Pointer = Value::pointer(To.Members[0]);
  }
  return Value::pointer(0);
}

NodeId arrayAt(Path &On, Value Pointer, const ArrayType *T) {
  const Type *Element = plain(T->getElementType());
  Pointer = target(On, typed(On, std::move(Pointer), T));
  if (On.S[Pointer.To].K == Node::Row && On.P.isAlike(On.S[Pointer.To].T, T) &&
      On.require(isInside(On, Pointer), MayBeOutside))
    return element(On, Pointer.To, Pointer.N);
  const Node &To = On.S[Pointer.To];
  const int64_t Size = On.P.sizeOf(T);
  return On.require(To.isArray() && On.P.isAlike(To.T, Element) &&
                        On.known().isEqual(Pointer.N, 0) &&
                        (!Size || To.Length * On.P.sizeOf(To.T) == Size),
                    OtherType)
             ? Pointer.To
             : 0;
}

/// Gives up if structs of type T cannot be copied: they have a flexible array
/// member or a volatile member.
static bool requireWhole(Path &On, const Type *T) {
  return On.require(!recordOf(T)->hasFlexibleArrayMember(),
                    "a structure is copied without its last member") &&
         On.require(!recordOf(T)->hasVolatileMember(),
                    "what is volatile is not followed");
}

Value load(Path &On, const Value &Pointer, const Type *T) {
  const Value At = object(On, Pointer, T);
  if (On.isOver())
    return Value::any();
  const Node &From = On.S[At.To];
  if (From.K == Node::Record)
    return requireWhole(On, T) ? Value::pointer(clone(On, At.To))
                               : Value::any();
  if (From.K == Node::Cell && From.Lives == Storage::Forever) // errno
    return anyOf(On, T);
  const ValueDecl *const Name = From.K == Node::Cell ? From.Name : nullptr;
  Value V = From.K == Node::Cell ? From.V : readElement(On, At.To, At.N);
  if (V.K == Value::Unset) {
    On.doubt(MayReadUnset, "something may be read that has no value");
    return anyOf(On, T, Name);
  }
  if (!T->isIntegerType())
    return V;
  if (V.K == Value::Number)
    return Value::number(wrap(On, V.N, On.P.rangeOf(T, Name)));
  V = anyOf(On, T, Name);
  // Store the chosen value so that later reads agree.
  if (Node &Same = On.S.edit(At.To); Same.K == Node::Cell && Same.T == T)
    Same.V = V;
  return V;
}

Value store(Path &On, const Value &Pointer, const Type *T, Value V) {
  const Value At = object(On, Pointer, T);
  if (On.isOver())
    return V;
  const Node &To = On.S[At.To];
  if (To.K == Node::Record) {
    if (requireWhole(On, T))
      assign(On, At.To, object(On, V, T).To);
    return Value();
  }
  const bool IsCell = To.K == Node::Cell;
  Value There = V;
  if (V.K == Value::Number && T->isIntegerType()) {
    const ValueDecl *const Name = IsCell ? To.Name : nullptr;
    const Range Own = On.P.rangeOf(To.T, Name);
    V.N = wrap(On, V.N, On.P.rangeOf(T, Name));
    There.N = wrap(On, V.N, Own);
  }
  if (IsCell)
    change(On, At.To).V = std::move(There);
  else
    writeElement(On, At.To, At.N, There);
  return V;
}

//===----------------------------------------------------------------------===//
// Pointer arithmetic
//===----------------------------------------------------------------------===//

Value advance(Path &On, Value Pointer, const Type *T, const Linear &Count) {
  const int64_t Size = On.P.sizeOf(T);
  if (!On.require(Size, "objects whose size varies are not followed") ||
      Count == 0)
    return Pointer;
  Pointer = focus(On, typed(On, std::move(Pointer),
                            T->isVoidType() ? plain(On.P.Context.CharTy) : T));
  if (Pointer.isNull() && On.known().isEqual(Count, 0))
    return Pointer;
  if (Pointer.K != Value::Pointer || !On.S[Pointer.To].T)
    return Value::any();
  const int64_t Own = On.P.sizeOf(On.S[Pointer.To].T);
  if (Own == Size)
    return Value::pointer(Pointer.To, Pointer.N + Count);
  if (!Own || Size > MaxFactor || !(Count * Size).isMultipleOf(Own))
    return Value::any();
  return Value::pointer(Pointer.To, Pointer.N + (Count * Size).dividedBy(Own));
}

/// Returns true if Pointer is so close to its object that the address cannot
/// have wrapped around.
static bool isNear(const Path &On, const Value &Pointer) {
  const Node &To = On.S[Pointer.To];
  const int64_t Size = To.T ? On.P.sizeOf(To.T) : 1;
  // No object lies in the first page or near the end of a 64-bit address space.
  constexpr Int Page = 4096, Far = Int(1) << 56;
  return Size && On.known().isAtMost(-Page / Size, Pointer.N) &&
         (On.known().isAtMost(Pointer.N,
                              (To.isArray() ? To.Length : 1) + Page / Size) ||
          (On.P.largestSize() > Far &&
           On.known().isAtMost(Pointer.N, Far / Size)));
}

std::optional<Linear> distance(Path &On, Value A, Value B, const Type *T) {
  A = focus(On, std::move(A));
  B = focus(On, std::move(B));
  if (A.isNull() && B.isNull())
    return 0;
  if (A.K != Value::Pointer || B.K != Value::Pointer || A.To != B.To ||
      !On.S[A.To].T || !isNear(On, A) || !isNear(On, B))
    return std::nullopt;
  const int64_t Own = On.P.sizeOf(On.S[A.To].T),
                Size = T ? On.P.sizeOf(T) : Own;
  if (Size == Own)
    return A.N - B.N;
  if (!Size || Own > MaxFactor || !((A.N - B.N) * Own).isMultipleOf(Size))
    return std::nullopt;
  return ((A.N - B.N) * Own).dividedBy(Size);
}

bool decideSame(Path &On, Value A, Value B) {
  A = On.S.resolved(std::move(A));
  B = On.S.resolved(std::move(B));
  if (A.K == Value::Pointer && B.K == A.K && A.To == B.To && A.N == B.N)
    return true;
  A = focus(On, std::move(A));
  B = focus(On, std::move(B));
  if (A.K > B.K)
    std::swap(A, B);
  if (A.K < Value::Number)
    return On.choose(2);
  if (B.K == Value::Function) {
    // A weak function may be null, and library functions may be aliases of each
    // other.
    const bool IsKnown =
        A.K == B.K
            ? A.F == B.F || (hasOwnBody(*A.F) && hasOwnBody(*B.F))
            : A.K == Value::Number && !B.F->getMostRecentDecl()->isWeak();
    return IsKnown ? A.F == B.F : On.choose(2);
  }
  if (B.K != Value::Pointer)
    return true;
  if (!isNear(On, B) || (A.K == Value::Pointer && !isNear(On, A)))
    return On.choose(2);
  if (A.K != Value::Pointer)
    return false;
  if (A.To == B.To)
    return On.decideZero(A.N - B.N);
  const NodeId One = On.S.rootOf(A.To), Other = On.S.rootOf(B.To);
  const auto IsApart = [&](const Value &V) {
    const Node &To = On.S[V.To];
    return To.K != Node::Gone && isInside(On, V) &&
           (!To.T || On.P.sizeOf(To.T));
  };
  if (One == Other || !IsApart(A) || !IsApart(B) ||
      On.S[One].Lives == Storage::Forever ||
      On.S[Other].Lives == Storage::Forever)
    return On.choose(2);
  return false;
}

} // namespace transver::shape
