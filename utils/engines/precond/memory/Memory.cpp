//===- Memory.cpp - Symbolic memory as a log of events --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/memory/Memory.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// The maximum number of writes that a read takes into account. If more writes
/// may affect the location, the read returns an arbitrary value.
constexpr size_t MaxHits = 48;

/// Returns true if an access of \p Size bytes at the offset \p Distance may
/// overlap a range of \p Width bytes that starts at offset 0 and repeats every
/// \p Stride bytes. If \p Stride is 0, the range does not repeat.
bool mayMeet(Ref Distance, Int Size, Int Width, Int Stride) {
  Stride = gcd(Stride, strideOf(Distance));
  if (!Stride)
    return Distance->Constant < Width && Distance->Constant + Size > 0;
  const Int Rest = modulo(constantOf(Distance), Stride);
  return Rest < Width || Rest + Size > Stride;
}

/// Returns true if \p A and \p B may have the same access path, in the same
/// iteration or, with \p InOtherIterations, in different ones. No precondition
/// can make such objects disjoint.
bool mayBeSameObject(const Object *A, const Object *B, bool InOtherIterations) {
  if (A == B || ((A->IsNode || B->IsNode) && isSame(A->Type, B->Type)))
    return true;
  if (!A->Parent || !B->Parent ||
      !mayBeSameObject(A->Parent, B->Parent, InOtherIterations))
    return false;
  const Ref Own = withoutWraps(A->Offset), Other = withoutWraps(B->Offset);
  if (A->IsInput && !Own->Birth && !Other->Birth)
    return Own == Other;
  return mayMeet(subtract(Own, Other), 1, 1,
                 InOtherIterations ? gcd(strideOf(Own), strideOf(Other)) : 0);
}

/// Returns true if \p O may be \p Root or be reached by following pointers from
/// \p Root. One of the two objects is the one that the event \p E affects; if
/// \p E summarizes several loop iterations, all of them are considered.
bool mayBeBelow(const Object *O, const Object *Root, const Event &E) {
  for (; O; O = O->Parent) {
    if (O == Root)
      return O->IsNode || O != E.Of || !E.IsEachAnother;
    if (mayBeSameObject(O, Root, E.IsEarlier))
      return true;
    if (!O->IsNode)
      continue;
    // O stands for an arbitrary list node, so it may be reachable from Root,
    // unless Root is itself reached from that node.
    const Object *Top = Root;
    while (Top->Parent)
      Top = Top->Parent;
    return Top != O || (E.IsEarlier && !E.IsEachAnother);
  }
  return false;
}

bool isBytes(CType T) { return sizeOf(elementOf(T)) <= 1; }

/// Returns true if the types allow the object \p Inner to lie within the object
/// \p Outer. \p Size is the size in bytes of the accessed member of \p Outer,
/// or 0 if any part of \p Outer may be accessed.
bool mayPointInto(const Object *Inner, const Object *Outer, Int Size) {
  if (Inner->K != Object::Foreign)
    return false;
  if (!plain(Inner->Type) || (Outer->K == Object::Global && !Outer->Type))
    return true;
  const auto HasPart = [&](CType Part) {
    return contains(Outer->Type, Part) ||
           any_of(Outer->Views,
                  [&](const auto &View) { return contains(View.first, Part); });
  };
  if (any_of(Inner->Views, [&](const auto &View) {
        return isRecord(View.first) && HasPart(View.first);
      }))
    return true;
  const CType Element = elementOf(Inner->Type);
  if (isRecord(elementOf(Outer->Type)) && !isRecord(Element) && Size &&
      Size != sizeOf(Element))
    return false;
  return HasPart(Element);
}

/// Returns true if the byte at \p Offset may lie in the flexible array of \p O.
/// Another struct of the same type may start anywhere in that array.
bool mayBeInTail(const Object &O, Ref Offset) {
  return Offset && Offset->High >= sizeOf(O.Type) && isFlexible(O.Type);
}

/// Returns false for a static variable whose address is never taken.
bool mayBePointedTo(const Object &O) {
  if (!O.Symbol)
    return O.K == Object::Foreign;
  return !O.Symbol->hasLocalLinkage() ||
         any_of(O.Symbol->users(), [&](const User *U) {
           return !isa<LoadInst>(U) &&
                  !(isa<StoreInst>(U) && U->getOperand(0) != O.Symbol);
         });
}

SymValue converted(SymValue D, Scalar S) {
  if (S.IsPointer && D.Number) {
    if (D.Targets.empty())
      D.Targets = SymValue::at(D.as({S.bits(), false})).Targets;
    D.Number = nullptr;
  } else if (!S.IsPointer && !D.Number && !D.Targets.empty()) {
    D.Number = addressOf(D);
  }
  return D;
}

/// Returns the caller-supplied callback that the function pointer \p D refers
/// to. Returns null unless all possible targets of \p D refer to the same
/// callback.
const Object *hookOf(const SymValue &D) {
  const Object *Hook =
      D.Targets.empty() || !D.Targets[0].Of ? nullptr : D.Targets[0].Of->hook();
  return all_of(D.Targets,
                [&](auto &T) { return T.Of && T.Of->hook() == Hook; })
             ? Hook
             : nullptr;
}

} // namespace

Int memberSize(const Object &O, Ref Offset, Scalar S) {
  const Member M =
      O.isShared() ? memberAt(O, Offset, S.Size, S.IsPointer) : Member();
  return M.IsFound && !M.IsInUnion ? S.Size : 0;
}

void Memory::record(const Event &E) {
  Events.push_back(E);
  HasSharedUninit |= E.Of && E.Of->isShared() && mayDeinitialize(E);
}

bool Memory::mayDeinitialize(const Event &E) const {
  return E.Does >= Event::MayDeinitialize || !isFalse(E.Value.Uninit) ||
         (E.K == Event::Copy && E.From.Of->K != Object::Fixed &&
          mayBeUninit(*E.From.Of));
}

void Memory::rewind(size_t Count, size_t Pairs) {
  while (AssumedDisjoint.size() > Pairs)
    AssumedDisjoint.pop_back();
  Events.erase(Events.begin() + Count, Events.end());
  Known.erase(Known.lower_bound({Count + 1, nullptr, nullptr, 0, false}),
              Known.end());
}

Memory::Relation Memory::relate(const Event &E, const Object *O, Int Size,
                                Ref Offset) {
  if (O->K == Object::Fixed)
    return Relation::Distinct;
  if (!E.Of)
    return O->isShared() || !O->EscapePaths.empty() ? Relation::MayOverlap
                                                    : Relation::Distinct;
  if (E.Of == O && !E.IsEarlier)
    return Relation::Same;
  if (E.Size == number(0) && !E.IsDeep)
    return Relation::Distinct;
  // The program has no pointers to the library's internal state.
  const auto IsOfLibrary = [](const Object *Each) {
    return Each->Symbol && !Each->IsInput;
  };
  if (IsOfLibrary(O) || IsOfLibrary(E.Of))
    return Relation::Distinct;
  // A pointer produced by an unknown function may alias any escaped object.
  if (!O->isShared() || !E.Of->isShared()) {
    const Object *Own = O->isShared() ? E.Of : O,
                 *Other = O->isShared() ? O : E.Of;
    return !Own->EscapePaths.empty() && Other->K == Object::Foreign &&
                   !Other->IsInput
               ? Relation::MayOverlap
               : Relation::Distinct;
  }
  if (E.IsRecursiveCall)
    return !O->IsInput || mayBeBelow(O, E.Of, E) ? Relation::MayOverlap
                                                 : Relation::Distinct;
  if (E.IsDeep) {
    for (const Object *Above = O->Parent; Above; Above = Above->Parent)
      if (mayBeSameObject(Above, E.Of, E.IsEarlier))
        return Relation::MayOverlap;
    if (O->K == Object::Foreign && isRecord(O->Type) &&
        contains(E.Of->Type, O->Type, /*Far=*/true))
      return Relation::MayOverlap;
    if (Filter == EventFilter::All && O != E.Of && mayBePointedTo(*O) &&
        mayHoldPointer(E.Of->Type))
      AssumedUnreachable.insert({E.Of, O});
  }
  const bool AreTwins =
      O->K == Object::Foreign && E.Of->K == Object::Foreign &&
      isRecord(O->Type) && isSame(O->Type, E.Of->Type) &&
      !mayBeInTail(*O, Offset) &&
      !(E.Size && mayBeInTail(*E.Of, add(add(E.Offset, E.Size), -1)));
  const bool IsAnother = E.Of == O && E.IsEachAnother;
  if (AreTwins && E.K != Event::Free && !IsAnother)
    return Relation::Twin;
  // A freed pointer to a scalar can alias a struct only if it points to the
  // struct's first member.
  const bool MayBeFirst = E.K != Event::Free || !isRecord(O->Type) ||
                          isRecord(E.Of->Type) || !plain(E.Of->Type) ||
                          memberAt(O->Type, false, number(0),
                                   sizeOf(E.Of->Type), isPointer(E.Of->Type))
                              .IsFound;
  if (E.Of != O && !mayPointInto(O, E.Of, E.Member) &&
      !(MayBeFirst && mayPointInto(E.Of, O, Size)))
    return Relation::Distinct;
  const bool IsDisjoint =
      O->IsInput && E.Of->IsInput &&
      (IsAnother || !mayBeSameObject(O, E.Of, E.IsEarlier)) &&
      (Taken == Disjointness::All ||
       (Taken == Disjointness::AllButBytes &&
        !(isBytes(O->Type) && isBytes(E.Of->Type))));
  if (!IsDisjoint)
    return AreTwins && E.K != Event::Free ? Relation::Twin
                                          : Relation::MayOverlap;
  if (!AssumedDisjoint.count({O, E.Of}))
    AssumedDisjoint.insert({E.Of, O});
  return Relation::Distinct;
}

/// Returns the arbitrary value that the event with index \p I leaves at
/// \p Offset in \p O. Repeated calls for the same event and location return the
/// same value.
SymValue Memory::left(size_t I, Object *O, Ref Offset, Scalar S) {
  auto [At, IsNew] = Known.try_emplace({I + 1, O, Offset, S.Size, S.IsPointer});
  if (!IsNew)
    return At->second;
  const Member M = memberAt(*O, Offset, S.Size, S.IsPointer);
  if (S.IsPointer && !Events[I].IsDeep)
    return At->second = makeNondet(S);
  if (S.IsPointer) {
    Object *New = foreign(pointeeOf(M.Type), false, now());
    New->LeftIn = O;
    New->LeftAt = Offset;
    New->Name = M.Way.empty() ? "" : M.Way.back().first.str();
    // An unknown function may have overwritten this function pointer. Treat the
    // new value like the old one only if the old one was a callback supplied by
    // the caller. Otherwise the pointer may still refer to a function of the
    // program, whose effects must not be ignored.
    if (isa_and_nonnull<DISubroutineType>(plain(New->Type)) &&
        !Events[I].IsRecursiveCall)
      New->Replaces = hookOf(read(O, Offset, S, Events[I].Where, I));
    return At->second = SymValue::pointer(New);
  }
  if (Events[I].HasNoZero && Events[I].Of == O && S.Size == 1)
    return At->second = {symbol(1, 255)};
  const IntType Type = rangeOf(M.Type, S.bits());
  return At->second = {symbol(Type.min(), Type.max())};
}

void Memory::addHits(size_t I, Object *O, Ref Offset, Scalar S, Int Member,
                     const Path *Where, std::vector<Hit> &Hits) {
  const Event &E = Events[I];
  if (E.K >= Event::Free ||
      (E.Of && E.Of != O && !O->isShared() && O->EscapePaths.empty()))
    return;
  Ref If = E.Where->given(Where);
  const Relation How =
      isFalse(If) ? Relation::Distinct : relate(E, O, Member, Offset);
  if (How == Relation::Distinct)
    return;
  if (Filter != EventFilter::All && How == Relation::MayOverlap && !E.IsDeep)
    return;
  if (Filter == EventFilter::Certain && E.K == Event::Havoc &&
      (E.IsDeep || E.Does != Event::Initializes))
    return;
  const auto Unknown = [&](Ref When, Event::Effect Does) {
    if (isFalse(When))
      return;
    Hits.push_back({When, left(I, O, Offset, S), Does == Event::MayInitialize});
    if (Does == Event::MayDeinitialize || Does == Event::Deinitializes)
      Hits.back().Value.Uninit =
          Does == Event::Deinitializes ? truth(true) : flag();
  };
  const Event::Effect Perhaps =
      mayDeinitialize(E) ? Event::MayDeinitialize : Event::MayInitialize;
  if (How == Relation::MayOverlap || (!E.Size && !E.Stride))
    return Unknown(If, How == Relation::Same ? E.Does : Perhaps);

  Ref Distance = subtract(Offset, E.Offset);
  const Int Width = E.Stride               ? E.Width
                    : E.Size->isConstant() ? E.Size->Constant
                                           : Unbounded;
  if (How == Relation::Twin) {
    // The two objects have the same type, so they are either identical or whole
    // elements apart.
    const Int Each = sizeOf(O->Type);
    // An object that is accessed as a larger struct is not an array element.
    const auto IsElement = [&](const Object *Of) {
      return all_of(Of->Views, [&](const auto &View) {
        return View.second >= 0 && !contains(View.first, Of->Type);
      });
    };
    const bool IsInside = Each && IsElement(O) && IsElement(E.Of);
    if (!mayMeet(Distance, S.Size, Width,
                 IsInside ? gcd(Each, E.Stride) : E.Stride))
      return;
    if (E.IsEarlier)
      return Unknown(If, Perhaps);
    const Ref Between =
        distance({nullptr, O, number(0)}, {nullptr, E.Of, number(0)});
    if (IsInside)
      Distance = add(Distance, Between);
    else
      If = all({If, isZero(Between)});
  }
  if (!mayMeet(Distance, S.Size, Width, E.Stride))
    return;
  if (!E.Size)
    return Unknown(If, E.Does);
  const Ref End = add(Distance, S.Size);
  const Ref Meets = all({If, less(number(0), End), less(Distance, E.Size),
                         less(number(0), E.Size)});
  if (isFalse(Meets))
    return;
  const bool IsAligned =
      gcd(divisorOf(Distance), divisorOf(E.Size)) % S.Size == 0;
  Ref Inside = all({If, atMost(number(0), Distance), atMost(End, E.Size)});
  if (E.Stride > Width &&
      (strideOf(Distance) % E.Stride ||
       modulo(constantOf(Distance), E.Stride) + S.Size > Width))
    return Unknown(Meets, E.Does == Event::Initializes ? Event::MayInitialize
                                                       : E.Does);

  if (E.K == Event::Store && E.Size == number(S.Size) && IsAligned)
    return Hits.push_back({all({If, isZero(Distance)}), converted(E.Value, S)});
  if (Distance->isConstant() && E.Size->isConstant() && isFalse(Inside) &&
      S.Size > 1 && S.Size <= 8) {
    // The event covers only part of the value, so read the two halves
    // separately.
    const Scalar Half = {S.Size / 2};
    const SymValue Low = read(O, Offset, Half, Where, I + 1),
                   High = read(O, add(Offset, Half.Size), Half, Where, I + 1);
    SymValue Both = makeNondet({S.Size});
    if (Low.Number && High.Number && Layout.isLittleEndian() && S.Size % 2 == 0)
      Both.Number = add(Low.as({Half.bits(), false}),
                        times(High.Number, powerOfTwo(Half.bits())));
    Both.Uninit = any({Low.Uninit, High.Uninit});
    return Hits.push_back({truth(true), converted(Both, S)});
  }
  const SymValue Byte =
      E.K <= Event::Fill ? converted(E.Value, {1}) : SymValue();
  if (isFalse(Inside)) {
  } else if (E.K == Event::Copy) {
    Hits.push_back(
        {Inside, read(E.From.Of, add(E.From.Offset, Distance), S, Where, I)});
  } else if (E.K == Event::Fill && S.Size <= 8) {
    Hits.push_back({Inside, converted({times(Byte.as({8, false}),
                                             (powerOfTwo(S.bits()) - 1) / 255)},
                                      S)});
  } else if (E.K == Event::Store && Distance->isConstant() && Byte.Number &&
             E.Size->Constant <= 8 && Layout.isLittleEndian()) {
    SymValue Part = {floorOf(Byte.Number, powerOfTwo(8 * Distance->Constant))};
    Part.Uninit = Byte.Uninit;
    Hits.push_back({Inside, converted(Part, S)});
  } else {
    Unknown(Inside, E.K == Event::Havoc       ? E.Does
                    : isFalse(E.Value.Uninit) ? Event::Initializes
                                              : Event::MayDeinitialize);
  }
  if (!IsAligned && Inside != Meets)
    Unknown(Meets, Perhaps);
}

SymValue Memory::read(Object *O, Ref Offset, Scalar S, const Path *Where,
                      size_t Count) {
  if (O->IsVolatile)
    return makeNondet(S);
  std::vector<Hit> Hits;
  const auto IsSure = [&] {
    return any_of(Hits, [&](const Hit &H) {
      return isTrue(H.If) && (!H.KeepsUninit || !mayBeUninit(*O));
    });
  };
  bool IsDecided = false;
  const Int Member = memberSize(*O, Offset, S);
  for (size_t I = std::min(Count, Events.size()); I-- > 0 && !IsDecided;) {
    const size_t Before = Hits.size();
    addHits(I, O, Offset, S, Member, Where, Hits);
    if (Hits.size() > MaxHits) {
      SymValue Any = makeNondet(S);
      Any.Uninit = mayBeUninit(*O) ? flag() : truth(false);
      return Any;
    }
    IsDecided = Hits.size() > Before && IsSure();
  }
  SymValue Result = IsDecided ? SymValue() : first(O, Offset, S);
  for (Hit &H : reverse(Hits)) {
    if (H.KeepsUninit)
      H.Value.Uninit = Result.Uninit;
    Result = choose(H.If, H.Value, Result, S.bits());
  }
  return Result;
}

Ref Memory::isAlive(Object *O, const Path *Where) {
  std::vector<Ref> Stays;
  for (const Event &E : Events) {
    if (E.K != Event::Free)
      continue;
    const Ref If = E.Where->given(Where);
    const Relation How = isFalse(If) ? Relation::Distinct : relate(E, O, 0);
    if (How == Relation::Same && E.Does == Event::Initializes)
      Stays.push_back(negate(If));
    else if (How != Relation::Distinct)
      Stays.push_back(negate(all({If, flag()})));
  }
  return all(Stays);
}

Ref Memory::isBlock(const Target &T) {
  if (T.Of->K != Object::Foreign)
    return all({truth(T.Of->K == Object::Block), isZero(T.Offset)});
  if (T.Offset->Kind == Op::Choice)
    return choice((*T.Offset)[0], isBlock({T.If, T.Of, (*T.Offset)[1]}),
                  isBlock({T.If, T.Of, (*T.Offset)[2]}));
  return claim(Meaning::IsBlock, T.Of, T.Offset);
}

Ref Memory::listEnds(const Object *First, Ref Offset) {
  return claim(Meaning::Ends, First, Offset);
}

Ref Memory::claim(Meaning::Role Role, const Object *O, Ref Offset) {
  Ref &Claim = Claims[{Role, O, Offset}];
  if (!Claim)
    Claim = flag({Role, "", O, Offset}, O->IsInput && Offset->IsInput,
                 std::max(O->Birth, Offset->Birth));
  return Claim;
}

std::vector<std::pair<Object *, Ref>> Memory::placesOf(Finder Finds) const {
  SetVector<std::pair<Object *, Ref>> Places;
  constexpr size_t Max = 64;
  for (const Event &E : Events) {
    if (Ref At = E.Of ? Finds(E) : nullptr)
      Places.insert({E.Of, At});
    if (E.K != Event::Copy)
      continue;
    const auto Moved = [&](Ref At) {
      const Ref Within = subtract(At, E.From.Offset);
      if (Places.size() < Max && Within->High >= 0 &&
          !isTrue(atMost(E.Size, Within)))
        Places.insert({E.Of, add(E.Offset, Within)});
    };
    for (size_t I = 0, Count = Places.size(); I < Count; ++I)
      if (Places[I].first == E.From.Of)
        Moved(Places[I].second);
    if (Ref At = Finds({Event::Havoc, E.Where, E.From.Of}))
      Moved(At);
  }
  return {Places.begin(), Places.end()};
}

bool Memory::isUnmodified(const Object *Root, const Path *Where) const {
  return none_of(Events, [&](const Event &E) {
    if (E.K == Event::Note || (E.Of && !E.Of->isShared()) ||
        isFalse(E.Where->given(Where)))
      return false;
    return !E.Of || E.Of->K == Object::Global || !E.Of->IsInput ||
           mayBeBelow(E.Of, Root, E) ||
           ((E.IsDeep || E.IsRecursiveCall) && mayBeBelow(Root, E.Of, E));
  });
}

bool Memory::isUntouched(const Object *O) {
  return none_of(Events, [&](const Event &E) {
    return E.K < Event::Free && relate(E, O, 0) != Relation::Distinct;
  });
}

} // namespace transver::precond
