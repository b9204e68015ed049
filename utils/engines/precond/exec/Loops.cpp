//===- Loops.cpp - Abstraction of loops by one arbitrary iteration --------===//
// SPDX-License-Identifier: Apache-2.0
//
// Everything that the loop modifies is havocked at the header, and one
// iteration is executed. The modified set starts as a guess; if the iteration
// exceeds it, the execution is rolled back and repeated with a larger set.
// Invariants.h later constrains the header symbols.
//
//===----------------------------------------------------------------------===//

#include "engines/precond/exec/Frame.h"
#include "engines/precond/memory/TermPrinter.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::precond {
namespace {

constexpr unsigned MaxTries = 12;
/// The number of instructions by which repeated executions of loop bodies may
/// exceed the instruction budget. Nested loops multiply the repetitions.
constexpr int64_t MaxOverdraft = 30000;

/// A location whose value is tracked from one loop iteration to the next:
/// either a local variable, or a memory location with a loop-invariant address.
struct Carried {
  unsigned Variable = 0;
  /// The object that contains the memory location; null for a local variable.
  Object *Of = nullptr;
  Ref Offset = nullptr;
  Scalar Kind = {0};
  CType Type = nullptr;
  std::string Name;
  SymValue Entry, Next;
  /// True if the latest execution of the loop body wrote to this location.
  bool IsWritten = true;
  /// The symbol for the value at the loop header. For a pointer, the symbol
  /// counts the steps of Stride bytes that the pointer has moved since loop
  /// entry.
  Ref Symbol = nullptr;

  // The remaining members describe the possible values of a pointer at the loop
  // header.

  /// The objects that the pointer may point to. A null entry stands for the
  /// null pointer.
  std::vector<Object *> Pointees;
  /// The pointer stays in the object that it pointed to on loop entry.
  bool Stays = true;
  /// The pointer's offset always differs from its offset on loop entry by a
  /// multiple of this number of bytes.
  Int Stride = 0;
  /// If the pointer traverses a linked input structure, the object that stands
  /// for its current node.
  Object *Node = nullptr;
  bool IsUntracked = false;

  IntType range() const { return rangeOf(Type, Kind.bits()); }
};

/// Returns the offset of the pointer \p C in \p O on loop entry.
Ref firstOffset(const Carried &C, const Object *O) {
  for (const Target &T : C.Entry.Targets)
    if (T.Of == O && (O || C.Stays))
      return T.Offset;
  return number(0);
}

/// Returns the number of bytes by which the pointer \p C has moved since loop
/// entry when the next iteration starts.
Ref wayOf(const Carried &C) {
  return C.Next.Targets.empty()
             ? number(0)
             : forTargets(C.Next, [&](const Target &T) {
                 return subtract(T.Offset, firstOffset(C, T.Of));
               });
}

bool isAlike(const Event &A, const Event &B) {
  const auto Of = [](const Event &E) {
    return std::tie(E.K, E.Of, E.Offset, E.Size, E.Does, E.Stride, E.Width,
                    E.IsDeep, E.IsRecursiveCall, E.IsEarlier, E.IsEachAnother);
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
  SymValue atHead(const Carried &C);
  bool widen(Carried &C);
  bool carryCell(const Event &E);
  const Carried *stepping(Ref Offset, Int &Step) const;
  bool walksList(const Carried &C) const;
  Ref endOfList(const Carried &C, size_t Begin);
  std::optional<LoopVariable> changeOf(const Carried &C) const;
  Event summarize(const Event &E);
  bool learn(size_t FirstEvent);
  void markRepeated();
  bool isOld(Ref T) const { return T->Birth < Birth; }

  Frame &In;
  SymbolicExecutor &M;
  const Loop &L;
  const Path *const EnteredOn;
  const unsigned Birth;
  std::vector<Carried> All;
  /// Events that summarize the effect of earlier iterations on the memory that
  /// is not tracked as a loop-carried location.
  std::vector<Event> Earlier;
  /// The conditions that must hold for the events in Earlier to cover all
  /// earlier iterations, each with the path on which it must hold.
  std::vector<std::pair<const Path *, Ref>> SideConditions;
  const Path *Back = nullptr;
  unsigned Tries = 0;
  size_t FirstOfLoop = 0; ///< The index of the loop's first memory event.
};

void LoopRunner::carry(Carried C) {
  if (!C.Kind.IsPointer) {
    C.Symbol = symbol(C.range().min(), C.range().max());
  } else {
    C.Symbol = symbol(-Unbounded, Unbounded);
    for (const Target &T : C.Entry.Targets)
      C.Pointees.push_back(T.Of);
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

SymValue LoopRunner::atHead(const Carried &C) {
  SymValue D;
  if (!C.Kind.IsPointer)
    D.Number = C.Symbol;
  else if (C.IsUntracked)
    D = M.Store.makeNondet(C.Kind);
  else if (C.Node)
    D = SymValue::pointer(C.Node);
  else if (C.Stays)
    for (const Target &T : C.Entry.Targets)
      D.Targets.push_back(
          {T.If, T.Of, add(T.Offset, times(C.Symbol, C.Stride)), T.IsUnknown});
  else
    for (Object *O : C.Pointees) {
      const Ref Offset = add(firstOffset(C, O), times(C.Symbol, C.Stride));
      const SymValue One = SymValue::pointer(O, O ? Offset : number(0));
      D = D.Targets.empty() ? One : choose(flag(), One, D, 0);
    }
  D.Uninit = isFalse(C.Entry.Uninit) && isFalse(C.Next.Uninit) ? truth(false)
             : isFalse(C.Next.Uninit) ? all({C.Entry.Uninit, flag()})
                                      : flag();
  return D;
}

/// Widens the abstraction of the pointer \p C to cover its next value. Returns
/// true if it changed.
bool LoopRunner::widen(Carried &C) {
  if (!C.Kind.IsPointer || C.IsUntracked)
    return false;
  const auto IsNull = [](const Target &T) {
    return !T.Of && T.Offset == number(0);
  };
  const auto IsKnown = [&](const Target &T) {
    if (!T.Of)
      return IsNull(T);
    const bool IsChildOfPointee = any_of(
        C.Pointees, [&](const Object *O) { return O && T.Of->Parent == O; });
    return T.Of->Birth < Birth && !IsChildOfPointee;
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
      (!C.Node && all_of(C.Next.Targets, IsKnown) && C.Pointees.size() < 6 &&
       all_of(C.Entry.Targets, [&](auto &T) { return T.Of || IsNull(T); }))) {
    const size_t Before = C.Pointees.size();
    for (const Target &T : C.Next.Targets)
      if (!is_contained(C.Pointees, T.Of))
        C.Pointees.push_back(T.Of);
    const Int Stride = gcd(C.Stride, divisorOf(wayOf(C)));
    return std::exchange(C.Stride, Stride) != Stride ||
           C.Pointees.size() > Before || Stayed != C.Stays;
  }
  const CType Type = pointeeOf(C.Type);
  const auto IsNode = [&](const Target &T) {
    return IsNull(T) || (T.Of && T.Of->K == Object::Foreign && T.Of->IsInput &&
                         T.Offset == number(0) && isSame(T.Of->Type, Type));
  };
  C.IsUntracked =
      !all_of(C.Entry.Targets, IsNode) || !all_of(C.Next.Targets, IsNode);
  if (C.IsUntracked || C.Node)
    return C.IsUntracked;
  C.Node = M.Store.foreign(Type, true, now());
  C.Node->IsNode = true;
  C.Node->Name = C.Name;
  C.Node->First = C.Entry.Targets.size() == 1 ? C.Entry.Targets[0].Of : nullptr;
  for (const Target &T : C.Entry.Targets)
    if (T.Of)
      C.Node->Starts.push_back(T.Of);
  // Whether the current node is null is not an input of the function. Give its
  // address a non-input symbol, so that no precondition can constrain it.
  C.Node->Address =
      symbol(0, C.Node->Address->High, {Meaning::Address, "", C.Node}, false,
             C.Node->Birth);
  if (C.Node->Index)
    C.Node->Index->Means->Axiom = nullptr;
  return true;
}

/// If \p E stores to a loop-invariant location, makes that location
/// loop-carried and returns true.
bool LoopRunner::carryCell(const Event &E) {
  if (E.K != Event::Store || !isOld(E.Offset) || E.Of->Birth >= Birth ||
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

std::optional<LoopVariable> LoopRunner::changeOf(const Carried &C) const {
  if (!C.Kind.IsPointer)
    return LoopVariable{C.Symbol,
                        C.Entry.Number ? C.Entry.as(C.range()) : nullptr,
                        C.Next.Number ? C.Next.as(C.range()) : C.Symbol};
  if (C.IsUntracked || C.Next.Targets.empty())
    return std::nullopt;
  if (C.Node)
    return LoopVariable{C.Node->Address,
                        C.Entry.Targets.empty() ? nullptr : addressOf(C.Entry),
                        addressOf(C.Next), false, true};
  const Ref Way = wayOf(C);
  if (!C.Stride || divisorOf(Way) % C.Stride)
    return std::nullopt;
  const Int Size = std::max<Int>(sizeOf(pointeeOf(C.Type)), 1);
  return LoopVariable{
      C.Symbol, number(0), dividedBy(Way, C.Stride),
      true,     false,     C.Stride % Size ? 1 : C.Stride / Size};
}

/// Returns the induction variable with a constant step that \p Offset depends
/// on, or null. Sets \p Step to the change of Offset per iteration.
const Carried *LoopRunner::stepping(Ref Offset, Int &Step) const {
  for (const Carried &C : All) {
    const Int Factor = factorOf(C.Symbol, Offset);
    if (!Factor || !isOld(subtract(Offset, times(C.Symbol, Factor))))
      continue;
    const std::optional<LoopVariable> Change = changeOf(C);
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

/// Returns the condition that the list traversed by \p C reaches the end that
/// the loop tests for, either null or a particular node. Returns null if there
/// is no such test. \p Begin is the index of the loop's first step.
Ref LoopRunner::endOfList(const Carried &C, size_t Begin) {
  const Ref Link = C.Next.Targets[0].Of->Offset, Here = C.Node->Address;
  if (Back->has(negate(isZero(Here))) ||
      Back->has(negate(isZero(addressOf(C.Next)))))
    return M.Store.listEnds(C.Node->First, Link);
  for (Ref Literal : Back->literals()) {
    const Ref Test = negate(Literal);
    if (Test->Kind != Op::Zero || partsOf((*Test)[0]).size() != 2)
      continue;
    // Summands are sorted by creation time, so the current node comes second
    // and the value that it is compared with first.
    const Ref Other = partsOf((*Test)[0])[0].first;
    Object *Of = Other->Means && Other->IsInput && isOld(Other)
                     ? const_cast<Object *>(Other->Means->Of)
                     : nullptr;
    const Target Last = {nullptr, Of, number(constantOf((*Test)[0]))};
    if (!Of || Test != isZero(distance({nullptr, C.Node, number(0)}, Last)))
      continue;
    const Ref There = add(Of->Address, Last.Offset);
    const Ref Ends = flag({Meaning::Ends,
                           Last.Offset == number(0) && Of->K == Object::Foreign
                               ? toSource(*Of)
                               : toSource(There),
                           C.Node->First, Link},
                          true, std::max(C.Node->First->Birth, Other->Birth));
    // No node before the final one is null.
    const Ref IsNode = choice(Test, equal(Here, There), negate(isZero(Here)));
    M.Done.Steps.insert(
        M.Done.Steps.begin() + Begin + 1,
        {{Step::Check, EnteredOn, Ends, M.At, MayAccessInvalid.str(),
          "a loop runs past the end of a list"},
         {Step::Fact, EnteredOn, IsNode}});
    return Ends;
  }
  return nullptr;
}

/// Returns a memory event that over-approximates the combined effect that the
/// event \p E had in all earlier iterations of the loop.
Event LoopRunner::summarize(const Event &E) {
  Event Sum = {E.K == Event::Free ? Event::Free : Event::Havoc, EnteredOn,
               E.Of};
  Sum.IsDeep = E.IsDeep;
  Sum.IsRecursiveCall = E.IsRecursiveCall;
  Sum.Member = E.Member;
  if (M.Store.mayDeinitialize(E))
    Sum.Does = Event::MayDeinitialize;
  if (!E.Of)
    return Sum;
  Int Step = 0;
  // Records the side condition that the induction variable C does not wrap
  // around.
  const auto RelyOn = [&](const Carried &C) {
    const Ref Next = changeOf(C)->Next;
    SideConditions.push_back({Back, equal(Next, withoutWraps(Next))});
  };
  Sum.IsEarlier = E.IsEarlier || E.Of->Birth >= Birth;
  for (const Object *O = E.Of; O && O->Birth >= Birth && !E.IsEarlier;
       O = O->Parent) {
    const Carried *By =
        O->Offset ? stepping(withoutWraps(O->Offset), Step) : nullptr;
    if (By && O->Parent->Birth < Birth) {
      RelyOn(*By);
      SideConditions.push_back(
          {E.Where, equal(O->Offset, withoutWraps(O->Offset))});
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
    SideConditions.push_back({E.Where, equal(Plain, E.Offset)});
    const Ref Made = times(subtract(By->Symbol, changeOf(*By)->Entry),
                           factorOf(By->Symbol, Plain));
    Sum.Offset = Step > 0 ? subtract(Plain, Made) : add(Plain, -Step);
    Sum.Size = Step > 0 ? Made : times(Made, -1);
    Sum.Stride = magnitude(Step);
    Sum.Width = Width;
    if (Sum.Does == Event::MayInitialize && isTrue(E.Where->given(Back)) &&
        !E.Stride && (E.K != Event::Havoc || E.Does == Event::Initializes))
      Sum.Does = Event::Initializes;
    return Sum;
  }
  // A write to an array member leaves the other members of the struct
  // unchanged.
  const Member Within = memberAt(*E.Of, E.Offset, Width < 16 ? Width : 1,
                                 E.K == Event::Store && !E.Value.Number);
  if (Within.IsFound && (isRecord(E.Of->Type) || !E.Of->Views.empty()) &&
      (Within.ArrayBegin || Within.ArrayEnd)) {
    Sum.Offset = number(Within.ArrayBegin);
    Sum.Size = number((Within.ArrayEnd ? Within.ArrayEnd : Unbounded / 4) -
                      Within.ArrayBegin);
    SideConditions.push_back(
        {E.Where,
         all({atMost(Sum.Offset, E.Offset),
              atMost(add(E.Offset, E.Size), add(Sum.Offset, Sum.Size))})});
  } else if (const Int Stride = strideOf(E.Offset); Stride > Width) {
    Sum.Offset = number(modulo(constantOf(E.Offset), Stride));
    Sum.Stride = Stride;
    Sum.Width = Width;
  }
  return Sum;
}

/// Extends the set of locations that are havocked at the loop header, so that
/// it covers everything that the iteration just executed has modified.
/// \p FirstEvent is the index of the iteration's first memory event. Returns
/// true if the iteration must be executed again.
bool LoopRunner::learn(size_t FirstEvent) {
  bool IsMore = false;
  const auto HasNode = [](const Carried &C) { return C.Node; };
  const auto Nodes = count_if(All, HasNode);
  for (Carried &C : All) {
    C.IsWritten = !C.Of || Tries > MaxTries / 2;
    const bool WasSet = isFalse(C.Next.Uninit);
    C.Next = C.Of ? M.Store.read(C.Of, C.Offset, C.Kind, Back)
                  : narrowed(In.Variables[C.Variable], Back);
    // A variable becomes uninitialized only at its declaration.
    if (!C.Of || (WasSet && !M.Store.mayBeUninit(*C.Of)))
      C.Next.Uninit = truth(false);
    else if (!WasSet)
      C.Next.Uninit = truth(true);
    IsMore |= widen(C) || (WasSet && !isFalse(C.Next.Uninit));
  }
  // If a pointer has just been found to traverse a list, this execution saw
  // only the first node, so its memory events do not cover other iterations.
  if (count_if(All, HasNode) > Nodes)
    return true;
  const size_t Count = All.size();
  std::vector<Event> Now;
  SideConditions.clear();
  for (size_t I = FirstEvent; I < M.Store.Events.size(); ++I) {
    const Event E = M.Store.Events[I];
    if (E.K == Event::Note || isFalse(E.Where->given(Back)) ||
        (E.Of && !E.Of->isShared() && E.Of->Birth >= Birth))
      continue;
    if (carryCell(E))
      continue;
    const Event Sum = summarize(E);
    if (none_of(Now, [&](const Event &Each) { return isAlike(Each, Sum); }))
      Now.push_back(Sum);
  }
  // Stop tracking the locations that this execution of the body did not write.
  // For example, `*p` is no longer a loop-invariant location once p is found to
  // move.
  IsMore |=
      All.size() > Count || any_of(All, [](auto &C) { return !C.IsWritten; });
  erase_if(All, [](const Carried &C) { return !C.IsWritten; });
  // Each execution of the loop body creates new Object instances for the
  // objects that are not function inputs, so compare such objects by type
  // instead of by identity.
  const auto IsCovered = [&](Event E) {
    return any_of(Earlier, [&](const Event &Old) {
      if (E.Of && Old.Of && !E.Of->IsInput && !Old.Of->IsInput && E.IsEarlier &&
          Old.IsEarlier && isSame(E.Of->Type, Old.Of->Type))
        E.Of = Old.Of;
      return isAlike(E, Old);
    });
  };
  const bool ClaimsTooMuch = any_of(Earlier, [&](const Event &Old) {
    return (Old.Does == Event::Initializes || Old.IsEachAnother) &&
           none_of(Now, [&](const Event &E) { return isAlike(E, Old); });
  });
  if (!IsMore && all_of(Now, IsCovered) && !ClaimsTooMuch)
    return false;
  if (Tries > MaxTries / 2)
    copy_if(Earlier, std::back_inserter(Now), [](const Event &Old) {
      return Old.Does != Event::Initializes && !Old.IsEachAnother;
    });
  // Put the events that may make memory uninitialized last, because a later
  // iteration may undo the initialization done by an earlier iteration.
  Earlier.clear();
  for (const bool IsLast : {false, true})
    copy_if(Now, std::back_inserter(Earlier), [&](const Event &E) {
      return IsLast == (E.Does == Event::MayDeinitialize);
    });
  return true;
}

/// Sets Event::RepeatedOn for the events of the iteration just executed.
void LoopRunner::markRepeated() {
  for (Event &E : drop_begin(M.Store.Events, FirstOfLoop + Earlier.size())) {
    const bool IsCarried =
        E.K == Event::Store && isOld(E.Offset) && E.Of->Birth < Birth;
    if (!IsCarried && !E.IsEarlier &&
        !isFalse((E.RepeatedOn ? E.RepeatedOn : E.Where)->given(Back)))
      E.RepeatedOn = EnteredOn;
  }
}

void LoopRunner::run() {
  carryVariables();
  Checkpoint One(In);
  FirstOfLoop = One.FirstEvent;
  Iteration &R = M.Done.Iterations.emplace_back();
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
      M.markUnsupported("cannot determine which memory a loop modifies");
      break;
    }
    One.rollBack();
  }
  if (Back) {
    for (const auto &[Where, Holds] : SideConditions) {
      const SaveAndRestore<const Path *> There(M.Where, Where);
      M.check(MayAccessInvalid, Holds, "an array index is out of bounds");
    }
    M.checkLeaks(One.FirstBlock, nullptr);
    markRepeated();
  }
  R.Back = Back;
  for (const Carried &C : All) {
    if (std::optional<LoopVariable> Change = changeOf(C))
      R.Numbers.push_back(*Change);
    if (walksList(C) && C.Node->First && Back)
      if (const Ref Ends = endOfList(C, One.FirstStep))
        R.ListEnds = Ends;
  }
  R.Length = M.Done.Steps.size() - One.FirstStep;
  R.MustTerminate = M.isCheckEnabled(MayDiverge);
  M.Done.Steps.push_back({Step::End, EnteredOn, truth(true), M.At, "", "", &R});
  // Execution continues only along the exit edges of the iteration.
  M.stop();
}

} // namespace

void runLoop(Frame &In, const Loop &L) {
  if (In.M.For >= ExecutionMode::ShortRuns)
    runFirstIterations(In, L);
  else if (!unroll(In, L))
    LoopRunner(In, L).run();
}

} // namespace transver::precond
