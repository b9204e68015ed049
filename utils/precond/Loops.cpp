//===- Loops.cpp - One round from any state -------------------------------===//
//
// At the head of a loop all that it changes is given any value, and one round is executed.
// What it changes is guessed, and the round shows whether the guess covers it; if not, the
// round is taken back and tried again with more. Which values the symbols at the head can
// really have is left to Invariants.h.
//
//===----------------------------------------------------------------------===//

#include "Frame.h"
#include "TermPrinter.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::precond {
namespace {

constexpr unsigned MaxTries = 12;
/// Loops in loops are tried again and again: so many instructions beyond all that are allowed.
constexpr int64_t MaxOverdraft = 30000;

/// A variable, or a place in memory that is the same in each round.
struct Carried {
  unsigned Variable = 0;
  Object *Of = nullptr; ///< null for a variable
  Ref Offset = nullptr;
  Scalar Kind = {0};
  CType Type = nullptr;
  std::string Name;
  Datum Entry, Next;
  bool IsWritten = true; ///< in the last try
  Ref Symbol =
      nullptr; ///< the number; of a pointer, the steps that it has made

  // Of a pointer, one of these:
  std::vector<Object *>
      Leads;         ///< into one of them; null stands for the null pointer
  bool Stays = true; ///< into the one that it led into at first
  Int Stride = 0;    ///< by multiples of this from where it was at first
  Object *Node = nullptr; ///< to any object that was given
  bool IsLost = false;

  Range range() const { return rangeOf(Type, Kind.bits()); }
};

/// Where the pointer C was in O at first.
Ref firstOffset(const Carried &C, const Object *O) {
  for (const Target &T : C.Entry.Targets)
    if (T.Of == O && (O || C.Stays))
      return T.Offset;
  return number(0);
}

/// How far the pointer C is from there in the next round.
Ref wayOf(const Carried &C) {
  return C.Next.Targets.empty()
             ? number(0)
             : forTargets(C.Next, [&](const Target &T) {
                 return subtract(T.Offset, firstOffset(C, T.Of));
               });
}

bool isAlike(const Event &A, const Event &B) {
  const auto Of = [](const Event &E) {
    return std::tie(E.What, E.Of, E.Offset, E.Size, E.Does, E.Stride, E.Width,
                    E.IsDeep, E.IsDescent, E.IsEarlier, E.IsEachAnother);
  };
  return Of(A) == Of(B);
}

class LoopRunner {
public:
  LoopRunner(Frame &In, const Loop &L)
      : In(In), M(In.M), L(L), EnteredOn(M.Where), Birth(now()) {}
  void run();

private:
  void carryVariables();
  void carry(Carried C);
  Datum atHead(const Carried &C);
  bool widen(Carried &C);
  bool carryCell(const Event &E);
  const Carried *stepping(Ref Offset, Int &Step) const;
  bool walksList(const Carried &C) const;
  Ref endOfList(const Carried &C, size_t Begin);
  std::optional<Changed> changeOf(const Carried &C) const;
  Event summarise(const Event &E);
  bool learn(size_t FirstEvent);
  bool isOld(Ref T) const { return T->Birth < Birth; }

  Frame &In;
  Machine &M;
  const Loop &L;
  const Path *const EnteredOn;
  const unsigned Birth;
  std::vector<Carried> All;
  /// What earlier rounds have done to the rest of memory.
  std::vector<Event> Earlier;
  /// What has to hold for that to be all.
  std::vector<std::pair<const Path *, Ref>> Provisos;
  const Path *Back = nullptr;
  unsigned Tries = 0;
  size_t FirstOfLoop = 0; ///< of the events
};

void LoopRunner::carry(Carried C) {
  if (!C.Kind.IsPointer) {
    C.Symbol = symbol(C.range().least(), C.range().most());
  } else {
    C.Symbol = symbol(-Unbounded, Unbounded);
    for (const Target &T : C.Entry.Targets)
      C.Leads.push_back(T.Of);
  }
  All.push_back(std::move(C));
}

void LoopRunner::carryVariables() {
  for (const AllocaInst *V : In.Code.Numbered) {
    if (In.Code.isDeclaredIn(V, L) || none_of(V->users(), [&](const User *U) {
          return isa<StoreInst>(U) && L.contains(cast<Instruction>(U));
        }))
      continue;
    Carried C;
    C.Variable = In.Code.Variables.lookup(V);
    C.Kind = {uint64_t(M.Layout.getTypeStoreSize(V->getAllocatedType())),
              V->getAllocatedType()->isPointerTy()};
    C.Type = In.Code.typeOf(V);
    C.Name = C.Type ? In.Code.Names.lookup(V)->getName().str() : "p";
    C.Entry = In.Variables[C.Variable];
    if (bitsOf(V->getAllocatedType()) == 1)
      In.Variables[C.Variable] = {flag()};
    else
      carry(std::move(C));
  }
}

Datum LoopRunner::atHead(const Carried &C) {
  Datum D;
  if (!C.Kind.IsPointer)
    D.Number = C.Symbol;
  else if (C.IsLost)
    D = M.Store.anything(C.Kind);
  else if (C.Node)
    D = Datum::pointer(C.Node);
  else if (C.Stays)
    for (const Target &T : C.Entry.Targets)
      D.Targets.push_back(
          {T.If, T.Of, add(T.Offset, times(C.Symbol, C.Stride)), T.IsUnknown});
  else
    for (Object *O : C.Leads) {
      const Ref Offset = add(firstOffset(C, O), times(C.Symbol, C.Stride));
      const Datum One = Datum::pointer(O, O ? Offset : number(0));
      D = D.Targets.empty() ? One : choose(flag(), One, D, 0);
    }
  D.Unset = isFalse(C.Entry.Unset) && isFalse(C.Next.Unset) ? truth(false)
            : isFalse(C.Next.Unset) ? all({C.Entry.Unset, flag()})
                                    : flag();
  return D;
}

/// Makes the guess about the pointer C cover its next value; whether it did not.
bool LoopRunner::widen(Carried &C) {
  if (!C.Kind.IsPointer || C.IsLost)
    return false;
  const auto IsNull = [](const Target &T) {
    return !T.Of && T.Offset == number(0);
  };
  const auto IsKnown = [&](const Target &T) {
    if (!T.Of)
      return IsNull(T);
    const bool IsBehind = any_of(
        C.Leads, [&](const Object *O) { return O && T.Of->Parent == O; });
    return T.Of->Birth < Birth && !IsBehind;
  };
  const auto IsAsBefore = [&](const Target &T) {
    return any_of(C.Entry.Targets, [&](const Target &First) {
      return First.Of == T.Of && First.IsUnknown >= T.IsUnknown &&
             (First.If == T.If || Back->then(First.If) == Back ||
              narrowed(C.Entry, Back).Targets.size() == 1) &&
             Back->then(First.If);
    });
  };
  const bool Stayed = C.Stays;
  C.Stays &= all_of(C.Next.Targets, IsAsBefore);
  if (C.Stays ||
      (!C.Node && all_of(C.Next.Targets, IsKnown) && C.Leads.size() < 6 &&
       all_of(C.Entry.Targets, [&](auto &T) { return T.Of || IsNull(T); }))) {
    const size_t Before = C.Leads.size();
    for (const Target &T : C.Next.Targets)
      if (!is_contained(C.Leads, T.Of))
        C.Leads.push_back(T.Of);
    const Int Stride = gcd(C.Stride, divisorOf(wayOf(C)));
    return std::exchange(C.Stride, Stride) != Stride ||
           C.Leads.size() > Before || Stayed != C.Stays;
  }
  const CType Type = pointeeOf(C.Type);
  const auto IsNode = [&](const Target &T) {
    return IsNull(T) ||
           (T.Of && T.Of->What == Object::Foreign && T.Of->IsGiven &&
            T.Offset == number(0) && isSame(T.Of->Type, Type));
  };
  C.IsLost =
      !all_of(C.Entry.Targets, IsNode) || !all_of(C.Next.Targets, IsNode);
  if (C.IsLost || C.Node)
    return C.IsLost;
  C.Node = M.Store.foreign(Type, true, now());
  C.Node->IsNode = true;
  C.Node->Name = C.Name;
  C.Node->First = C.Entry.Targets.size() == 1 ? C.Entry.Targets[0].Of : nullptr;
  // Whether it is null is for the loop to say, not for callers.
  C.Node->Address =
      symbol(0, C.Node->Address->High, {Meaning::Address, "", C.Node}, false,
             C.Node->Birth);
  if (C.Node->Index)
    C.Node->Index->Means->Axiom = nullptr;
  return true;
}

/// Whether E writes a place that is the same in each round; then that is carried.
bool LoopRunner::carryCell(const Event &E) {
  if (E.What != Event::Store || !isOld(E.Offset) || E.Of->Birth >= Birth ||
      E.Size->Constant > 8)
    return false;
  const Scalar Kind = {E.Size->Constant, !E.Value.Number};
  for (Carried &C : All)
    if (C.Of == E.Of && C.Offset == E.Offset && C.Kind.Size == Kind.Size)
      return C.IsWritten = true;
  Carried C;
  C.Of = E.Of;
  C.Offset = E.Offset;
  C.Kind = Kind;
  C.Type = memberAt(*E.Of, E.Offset, Kind.Size, Kind.IsPointer).Type;
  C.Name = "node";
  C.Entry = M.Store.read(E.Of, E.Offset, Kind, EnteredOn, FirstOfLoop);
  carry(std::move(C));
  return true;
}

std::optional<Changed> LoopRunner::changeOf(const Carried &C) const {
  if (!C.Kind.IsPointer)
    return Changed{C.Symbol, C.Entry.Number ? C.Entry.as(C.range()) : nullptr,
                   C.Next.Number ? C.Next.as(C.range()) : C.Symbol};
  if (C.IsLost || C.Next.Targets.empty())
    return std::nullopt;
  if (C.Node)
    return Changed{C.Node->Address,
                   C.Entry.Targets.empty() ? nullptr : addressOf(C.Entry),
                   addressOf(C.Next), false, true};
  const Ref Way = wayOf(C);
  if (!C.Stride || divisorOf(Way) % C.Stride)
    return std::nullopt;
  const Int Size = std::max<Int>(sizeOf(pointeeOf(C.Type)), 1);
  return Changed{C.Symbol, number(0), dividedBy(Way, C.Stride),
                 true,     false,     C.Stride % Size ? 1 : C.Stride / Size};
}

/// The one number of the loop that Offset goes with, if it changes by the same in each
/// round; Step is what that makes of Offset.
const Carried *LoopRunner::stepping(Ref Offset, Int &Step) const {
  for (const Carried &C : All) {
    const Int Factor = factorOf(C.Symbol, Offset);
    if (!Factor || !isOld(subtract(Offset, times(C.Symbol, Factor))))
      continue;
    const std::optional<Changed> Change = changeOf(C);
    if (!Change || !Change->Entry)
      return nullptr;
    const Ref By = subtract(withoutWraps(Change->Next), C.Symbol);
    Step = By->isConstant() ? Factor * By->Constant : 0;
    return Step ? &C : nullptr;
  }
  return nullptr;
}

bool LoopRunner::walksList(const Carried &C) const {
  return C.Node && C.Next.Targets.size() == 1 && C.Next.Targets[0].Of &&
         C.Next.Targets[0].Of->Parent == C.Node &&
         C.Next.Targets[0].Of->Offset->isConstant();
}

/// The claim that the list which C walks has the end that the loop looks for: a null pointer, or
/// a certain node. Null if it looks for none. The loop begins with the step Begin.
Ref LoopRunner::endOfList(const Carried &C, size_t Begin) {
  const Ref Link = C.Next.Targets[0].Of->Offset, Here = C.Node->Address;
  if (Back->has(negate(isZero(Here))) ||
      Back->has(negate(isZero(addressOf(C.Next)))))
    return M.Store.listEnds(C.Node->First, Link);
  for (Ref Literal : Back->literals()) {
    const Ref Test = negate(Literal);
    if (Test->Kind != Op::Zero || partsOf((*Test)[0]).size() != 2)
      continue;
    // (The node is the younger part.)
    const Ref Other = partsOf((*Test)[0])[0].first;
    Object *Of = Other->Means && Other->IsGiven && isOld(Other)
                     ? const_cast<Object *>(Other->Means->Of)
                     : nullptr;
    const Target Last = {nullptr, Of, number(constantOf((*Test)[0]))};
    if (!Of || Test != isZero(distance({nullptr, C.Node, number(0)}, Last)))
      continue;
    const Ref There = add(Of->Address, Last.Offset);
    const Ref Ends =
        flag({Meaning::Ends,
              Last.Offset == number(0) && Of->What == Object::Foreign
                  ? phrase(*Of)
                  : phrase(There),
              C.Node->First, Link},
             true, std::max(C.Node->First->Birth, Other->Birth));
    // No node before that one is null.
    const Ref IsNode = choice(Test, equal(Here, There), negate(isZero(Here)));
    M.Done.Steps.insert(M.Done.Steps.begin() + Begin + 1,
                        {{Step::Check, EnteredOn, Ends, M.At, MayAccessInvalid.str(),
                          "a loop passes the end of a list"},
                         {Step::Fact, EnteredOn, IsNode}});
    return Ends;
  }
  return nullptr;
}

/// What E, in all rounds before this one, has done.
Event LoopRunner::summarise(const Event &E) {
  Event Sum = {E.What == Event::Free ? Event::Free : Event::Havoc, EnteredOn,
               E.Of};
  Sum.IsDeep = E.IsDeep;
  Sum.IsDescent = E.IsDescent;
  Sum.Member = E.Member;
  if (M.Store.mayUnset(E))
    Sum.Does = Event::MayUnset;
  if (!E.Of)
    return Sum;
  Int Step = 0;
  // That a number really steps on, and does not wrap around.
  const auto RelyOn = [&](const Carried &C) {
    const Ref Next = changeOf(C)->Next;
    Provisos.push_back({Back, equal(Next, withoutWraps(Next))});
  };
  Sum.IsEarlier = E.IsEarlier || E.Of->Birth >= Birth;
  for (const Object *O = E.Of; O && O->Birth >= Birth && !E.IsEarlier;
       O = O->Parent) {
    const Carried *By =
        O->Offset ? stepping(withoutWraps(O->Offset), Step) : nullptr;
    if (By && O->Parent->Birth < Birth) {
      RelyOn(*By);
      Provisos.push_back({E.Where, equal(O->Offset, withoutWraps(O->Offset))});
      Sum.IsEachAnother = true;
    }
    Sum.IsEachAnother |= any_of(
        All, [&](const Carried &C) { return C.Node == O && walksList(C); });
    if (O->Offset && !isOld(O->Offset))
      break;
  }
  if (!E.Size && !E.Stride)
    return Sum;
  if (isOld(E.Offset) && (!E.Size || isOld(E.Size))) {
    std::tie(Sum.Offset, Sum.Size, Sum.Stride, Sum.Width) =
        std::tie(E.Offset, E.Size, E.Stride, E.Width);
    return Sum;
  }
  if (!E.Size)
    return Sum;
  const Ref Plain = withoutWraps(E.Offset);
  const Int Width = E.Size->isConstant() ? E.Size->Constant : Unbounded;
  if (const Carried *By = Sum.IsEarlier || Tries > MaxTries / 2
                              ? nullptr
                              : stepping(Plain, Step);
      By && Width <= magnitude(Step)) {
    RelyOn(*By);
    Provisos.push_back({E.Where, equal(Plain, E.Offset)});
    const Ref Made = times(subtract(By->Symbol, changeOf(*By)->Entry),
                           factorOf(By->Symbol, Plain));
    Sum.Offset = Step > 0 ? subtract(Plain, Made) : add(Plain, -Step);
    Sum.Size = Step > 0 ? Made : times(Made, -1);
    Sum.Stride = magnitude(Step);
    Sum.Width = Width;
    if (Sum.Does == Event::MaySet && isTrue(E.Where->given(Back)) &&
        !E.Stride && (E.What != Event::Havoc || E.Does == Event::Sets))
      Sum.Does = Event::Sets;
    return Sum;
  }
  // Who writes into an array of a record leaves the other members alone.
  const Member Within = memberAt(*E.Of, E.Offset, Width < 16 ? Width : 1,
                                 E.What == Event::Store && !E.Value.Number);
  if (Within.IsFound && (isRecord(E.Of->Type) || !E.Of->Views.empty()) &&
      (Within.ArrayBegin || Within.ArrayEnd)) {
    Sum.Offset = number(Within.ArrayBegin);
    Sum.Size = number((Within.ArrayEnd ? Within.ArrayEnd : Unbounded / 4) -
                      Within.ArrayBegin);
    Provisos.push_back({E.Where, all({atMost(Sum.Offset, E.Offset),
                                      atMost(add(E.Offset, E.Size),
                                             add(Sum.Offset, Sum.Size))})});
  } else if (const Int Stride = strideOf(E.Offset); Stride > Width) {
    Sum.Offset = number(modulo(constantOf(E.Offset), Stride));
    Sum.Stride = Stride;
    Sum.Width = Width;
  }
  return Sum;
}

/// Lets the guess cover the round that has been executed; whether it did not.
bool LoopRunner::learn(size_t FirstEvent) {
  bool IsMore = false;
  const auto HasNode = [](const Carried &C) { return C.Node; };
  const auto Nodes = count_if(All, HasNode);
  for (Carried &C : All) {
    C.IsWritten = !C.Of || Tries > MaxTries / 2;
    const bool WasSet = isFalse(C.Next.Unset);
    C.Next = C.Of ? M.Store.read(C.Of, C.Offset, C.Kind, Back)
                  : narrowed(In.Variables[C.Variable], Back);
    // (A variable only loses its value where it is declared.)
    if (!C.Of || (WasSet && !M.Store.mayBeUnset(*C.Of)))
      C.Next.Unset = truth(false);
    else if (!WasSet)
      C.Next.Unset = truth(true);
    IsMore |= widen(C) || (WasSet && !isFalse(C.Next.Unset));
  }
  // What this round has done to the first node says little of the others.
  if (count_if(All, HasNode) > Nodes)
    return true;
  const size_t Count = All.size();
  std::vector<Event> Now;
  Provisos.clear();
  for (size_t I = FirstEvent; I < M.Store.Events.size(); ++I) {
    const Event E = M.Store.Events[I];
    if (E.What == Event::Note || isFalse(E.Where->given(Back)) ||
        (E.Of && !E.Of->isShared() && E.Of->Birth >= Birth))
      continue;
    if (carryCell(E))
      continue;
    const Event Sum = summarise(E);
    if (none_of(Now, [&](const Event &Each) { return isAlike(Each, Sum); }))
      Now.push_back(Sum);
  }
  // `*p` is the same place in each round only as long as p is not known to move.
  IsMore |=
      All.size() > Count || any_of(All, [](auto &C) { return !C.IsWritten; });
  erase_if(All, [](const Carried &C) { return !C.IsWritten; });
  // Objects that are made anew in each try are known by their type.
  const auto IsCovered = [&](Event E) {
    return any_of(Earlier, [&](const Event &Old) {
      if (E.Of && Old.Of && !E.Of->IsGiven && !Old.Of->IsGiven && E.IsEarlier &&
          Old.IsEarlier && isSame(E.Of->Type, Old.Of->Type))
        E.Of = Old.Of;
      return isAlike(E, Old);
    });
  };
  const bool ClaimsTooMuch = any_of(Earlier, [&](const Event &Old) {
    return (Old.Does == Event::Sets || Old.IsEachAnother) &&
           none_of(Now, [&](const Event &E) { return isAlike(E, Old); });
  });
  if (!IsMore && all_of(Now, IsCovered) && !ClaimsTooMuch)
    return false;
  if (Tries > MaxTries / 2)
    copy_if(Earlier, std::back_inserter(Now), [](const Event &Old) {
      return Old.Does != Event::Sets && !Old.IsEachAnother;
    });
  // A later round may take away the values that an earlier one has given.
  Earlier.clear();
  for (const bool IsLast : {false, true})
    copy_if(Now, std::back_inserter(Earlier), [&](const Event &E) {
      return IsLast == (E.Does == Event::MayUnset);
    });
  return true;
}

void LoopRunner::run() {
  carryVariables();
  Attempt One(In);
  FirstOfLoop = One.FirstEvent;
  Round &R = M.Done.Rounds.emplace_back();
  R.Birth = Birth;
  const Instruction &Head = *L.getHeader()->getTerminator();
  for (;; ++Tries) {
    In.goTo(Head);
    M.Done.Steps.push_back(
        {Step::Begin, EnteredOn, truth(true), M.At, "", "", &R});
    append_range(M.Store.Events, Earlier);
    for (const Carried &C : All)
      if (C.Of)
        M.Store.Events.push_back({Event::Store,
                                  EnteredOn,
                                  C.Of,
                                  C.Offset,
                                  number(C.Kind.Size),
                                  atHead(C),
                                  {},
                                  memberSize(*C.Of, C.Offset, C.Kind)});
      else
        In.Variables[C.Variable] = atHead(C);
    for (const PHINode &Phi : L.getHeader()->phis())
      In.forget(Phi);
    const size_t FirstEvent = M.Store.Events.size();
    In.runBlocks(&L);
    In.arrive(L.getHeader(), One.FirstEdge);
    Back = M.Where;
    In.goTo(Head);
    if (!Back || !learn(FirstEvent))
      break;
    if (Tries == MaxTries || M.Left < -MaxOverdraft) {
      M.doubt("what a loop changes is not followed");
      break;
    }
    One.takeBack();
  }
  if (Back) {
    for (const auto &[Where, Holds] : Provisos) {
      const SaveAndRestore<const Path *> There(M.Where, Where);
      M.check(MayAccessInvalid, Holds, "an index leaves its array");
    }
    M.checkBlocks(One.FirstBlock, nullptr);
  }
  R.Back = Back;
  for (const Carried &C : All) {
    if (std::optional<Changed> Change = changeOf(C))
      R.Numbers.push_back(*Change);
    if (walksList(C) && C.Node->First && Back)
      if (const Ref Ends = endOfList(C, One.FirstStep))
        R.ListEnds = Ends;
  }
  R.Length = M.Done.Steps.size() - One.FirstStep;
  R.HasToEnd = M.asks(MayDiverge);
  M.Done.Steps.push_back({Step::End, EnteredOn, truth(true), M.At, "", "", &R});
  // What comes behind the loop comes behind its last round.
  M.stop();
}

} // namespace

void runLoop(Frame &In, const Loop &L) {
  if (In.M.For >= Aim::ShortRuns)
    runFirstRounds(In, L);
  else if (!unroll(In, L))
    LoopRunner(In, L).run();
}

} // namespace transver::precond
