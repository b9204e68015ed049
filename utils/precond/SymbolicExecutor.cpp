//===- SymbolicExecutor.cpp - The function, executed on symbols -----------===//

#include "SymbolicExecutor.h"
#include "TermPrinter.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::precond {

/// The innermost site that is the user's own.
static const Site *ownSite(const Site *At, const Project &Units) {
  while (At && At->Caller && Units.isLibrary(*At->At->getFunction()))
    At = At->Caller;
  return At;
}

static bool isIgnored(const Machine &M, StringRef Word) {
  const Site *Own = ownSite(M.At, M.Units);
  if (!Own)
    return false;
  const DebugLoc &Place = Own->At->getDebugLoc();
  return any_of(make_range(M.Q.Ignored.equal_range(Own->At->getFunction())),
                [&](const auto &Rule) {
                  const auto &[Line, Which] = Rule.second;
                  return Which == Word &&
                         (!Line || (Place && Place.getLine() == Line));
                });
}

bool Machine::asks(StringRef Word) const {
  // Behind these two nothing can be said of a run.
  return (Word == MayAccessInvalid || Word == MayDivideByZero ||
          Q.Checks.count(Word)) &&
         !isIgnored(*this, Word);
}

void Machine::check(StringRef Word, Ref Condition, const Twine &Else) {
  if (!Where || isTrue(Condition))
    return;
  if (!asks(Word)) {
    if (Q.Checks.count(Word))
      Done.Ignored.insert(ownSite(At, Units)->At);
    return;
  }
  if (!Stated.empty() && !StatedFor)
    return fact(Condition);
  for (Ref Each : conjuncts(Condition))
    if (!Where->has(Each))
      Done.Steps.push_back({Step::Check, Where, Each,
                            Stated.empty() ? ownSite(At, Units) : StatedFor,
                            Word.str(),
                            Stated.empty() ? Else.str() : Stated.str()});
}

void Machine::checkOwn(StringRef Word, Ref Condition, const Twine &Else) {
  const size_t First = Done.Steps.size();
  check(Word, Condition, Else);
  for (Step &S : drop_begin(Done.Steps, First))
    S.IsOwn = true;
}

void Machine::fact(Ref Condition) {
  if (Where && !isTrue(Condition))
    Done.Steps.push_back({Step::Fact, Where, Condition});
}

void Machine::doubt(const Twine &Why, Ref When) {
  if (Where && !isFalse(When))
    Done.Steps.push_back(
        {Step::Doubt, Where, negate(When), ownSite(At, Units), "", Why.str()});
}

void Machine::stop() {
  fact(truth(false));
  Where = nullptr;
}

void Machine::forEachTarget(const Datum &Pointer,
                            function_ref<void(const Target &)> Body) {
  const SaveAndRestore<const Path *> Whole(Where);
  const Path *Before = Where;
  for (const Target &T : Pointer.Targets)
    if (T.Of && Before && (Where = Before->then(T.If)))
      Body(T);
}

/// Whether the local variable O still exists at At.
static bool isInScope(const Object &O, const Site *At) {
  if (O.IsGone || !isa_and_nonnull<DILexicalBlock>(O.Scope))
    return !O.IsGone;
  for (; At; At = At->Caller) {
    if (At->At->getFunction()->getSubprogram() != O.Scope->getSubprogram())
      continue;
    const DILocation *Place = At->At->getDebugLoc().get();
    for (const DIScope *S = Place ? Place->getScope() : O.Scope; S;
         S = S->getScope())
      if (S == O.Scope)
        return true;
    return false;
  }
  return false;
}

static std::string called(const Object &O) {
  if (O.What == Object::Block)
    return "its block";
  return O.Name.empty() && !O.IsGiven ? "its object" : phrase(O);
}

Loan *Machine::loan() {
  const auto Found =
      At && At->Caller ? Done.Loans.find(At->outermost()) : Done.Loans.end();
  return Found == Done.Loans.end() ? nullptr : &Found->second;
}

void Machine::branch(Ref If) {
  if (Loan *L = Where ? loan() : nullptr)
    if (const Path *Behind = Where->then(If); Behind && Behind != Where)
      L->Branches.push_back(Behind);
}

void Machine::use(const Datum &Pointer, Ref Size, bool Writes) {
  if (!Where)
    return;
  const SaveAndRestore<const Path *> Whole(Where,
                                           Where->then(less(number(0), Size)));
  const Path *ToAll = Where;
  for (const Target &T : Pointer.Targets)
    if (!T.Of && !T.IsUnknown)
      check(MayAccessInvalid, negate(T.If), NullUse);
    else if (!T.Of)
      doubt("it is not known where a pointer leads", T.If);
  forEachTarget(Pointer, [&](const Target &T) {
    Object &O = *T.Of;
    check(MayAccessInvalid, negate(isZero(O.Address)), NullUse);
    check(MayAccessInvalid, truth(isInScope(O, At)),
          "a variable is used that is gone");
    checkOwn(MayAccessInvalid, Store.isAlive(&O, Where), FreedUse);
    const Ref Beyond = subtract(add(T.Offset, Size), O.Room);
    const Ref IsInside =
        all({atMost(Beyond, number(0)), atMost(times(O.Before, -1), T.Offset)});
    const size_t First = Done.Steps.size();
    if (Loan *L = Where && O.What != Object::Foreign ? loan() : nullptr)
      L->Uses.push_back({&O, Where});
    if (!isTrue(IsInside))
      check(MayAccessInvalid, IsInside,
            Twine(Writes ? "a write" : "a read") + " is outside of " +
                called(O));
    if (Done.Steps.size() > First && O.What != Object::Foreign &&
        Beyond->High > 0) {
      Done.Steps[First].Bound = Beyond;
      Done.Steps[First].Into = &O;
    }
    for (Step &S : drop_begin(Done.Steps, First))
      S.Whole = ToAll;
    check(MayAccessInvalid,
          truth(!Writes || (O.What != Object::Fixed && !O.IsReadOnly)),
          "a constant is written to");
  });
}

Datum Machine::load(const Datum &Pointer, Scalar S) {
  Datum Result;
  forEachTarget(Pointer, [&](const Target &T) {
    Result =
        choose(T.If, Store.read(T.Of, T.Offset, S, Where), Result, S.bits());
  });
  if (!Result.Number && Result.Targets.empty()) {
    const Ref Unset = Result.Unset;
    Result = Store.anything(S);
    Result.Unset = Unset;
  }
  return Where ? narrowed(Result, Where) : Result;
}

void Machine::write(const Datum &Pointer, Ref Size, Event E) {
  use(Pointer, Size, /*Writes=*/true);
  forEachTarget(Pointer, [&](const Target &T) {
    E.Where = Where;
    E.Of = T.Of;
    E.Offset = T.Offset;
    E.Size = Size;
    if (E.What == Event::Store)
      E.Member = memberSize(*T.Of, T.Offset, {Size->Constant, !E.Value.Number});
    Store.record(E);
  });
}

void Machine::copy(const Datum &To, const Datum &From, Ref Size) {
  use(From, Size, /*Writes=*/false);
  for (const Target &T : From.Targets)
    if (!T.Of && T.IsUnknown)
      write(To, Size, {Event::Havoc, nullptr, nullptr});
  forEachTarget(From, [&](const Target &T) {
    write(To, Size, {Event::Copy, nullptr, nullptr, nullptr, nullptr, {}, T});
  });
}

void Machine::needValues(const Datum &Pointer, Ref Size) {
  forEachTarget(Pointer, [&](const Target &T) {
    if (T.Of->What == Object::Fixed || Size->High <= 0 ||
        (T.Of->isShared() && Store.isUntouched(T.Of)))
      return;
    const Ref Any = symbol(0, Size->High - 1);
    check(
        MayReadUninit,
        implies(less(Any, Size),
                negate(Store.read(T.Of, add(T.Offset, Any), {1}, Where).Unset)),
        "memory is read that has no value yet");
  });
}

/// Where the event E has left a zero, perhaps.
static Ref zeroOf(const Event &E) {
  if (!E.Size)
    return E.Of->Length;
  const Ref Value = E.Value.Number;
  if (!Value || Value->Low > 0 || Value->High < 0 ||
      (E.Size != number(1) && !Value->isConstant()))
    return nullptr;
  return add(E.Offset, add(E.Size, -1));
}

Ref Machine::length(const Datum &Pointer, Ref Most) {
  use(Pointer, Most ? choice(isZero(Most), Most, number(1)) : number(1), false);
  Ref Result = nullptr;
  forEachTarget(Pointer, [&](const Target &T) {
    Object *O = T.Of;
    std::vector<Ref> Places;
    if (O->Length)
      Places.push_back(O->Length);
    for (const auto &[Of, Place] : Store.placesOf(zeroOf))
      if (Of == O && !is_contained(Places, Place))
        Places.push_back(Place);
    if (O->What == Object::Fixed)
      Places.push_back(add(O->Room, -1));
    const auto IsZero = [&](Ref Place) {
      const Datum Byte = Store.read(O, Place, {1}, Where);
      return Byte.Number
                 ? all({negate(Byte.Unset), isZero(Byte.as({8, false}))})
                 : truth(false);
    };
    const bool IsPlain =
        O->Length && Store.isUntouched(O) &&
        (O->What != Object::Fixed || T.Offset->High <= O->Length->Low);
    Ref Own =
        IsPlain ? subtract(O->Length, T.Offset) : symbol(0, O->Room->High);
    std::vector<Ref> Ends, Facts;
    for (Ref Place :
         ArrayRef<Ref>(Places).take_front(IsPlain ? 1 : Places.size())) {
      const Ref IsEnd = all({atMost(T.Offset, Place), IsZero(Place)});
      Ends.push_back(all({less(Place, O->Room), IsEnd}));
      Facts.push_back(implies(IsEnd, atMost(add(T.Offset, Own), Place)));
    }
    if (Most)
      Ends.push_back(atMost(add(T.Offset, Most), O->Room));
    check(MayAccessInvalid, any(Ends), "a text has no end in " + called(*O));
    if (IsPlain)
      Own = choice(all({atMost(number(0), T.Offset),
                        Most ? atMost(number(0), Own) : truth(true)}),
                   Own, symbol(0, O->Room->High));
    if (IsPlain && !Most)
      fact(atMost(add(T.Offset, Own), O->Length));
    if (!IsPlain) {
      fact(all(Facts));
      // (So that a copy of these bytes is known to have an end, too.)
      if (const Ref End = add(T.Offset, Own); !Most) {
        fact(all({less(End, O->Room), IsZero(End)}));
        Store.Events.push_back(
            {Event::Note, Where, O, End, number(1), {number(0)}});
      }
    }
    if (Most)
      Own = choice(atMost(Own, Most), Own, Most);
    needValues(Datum::pointer(O, T.Offset), Own);
    Result = Result ? choice(T.If, Own, Result) : Own;
  });
  return Result ? Result : symbol(0, Most ? Most->High : powerOfTwo(30));
}

Datum Machine::allocate(Object::Kind What, Ref Size) {
  Object *O = Store.make(What, Size);
  if (What != Object::Block)
    return Datum::pointer(O);
  const Ref Fails =
      any({negate(fits(Size, {Layout.getPointerSizeInBits(), true})),
           Q.MallocMayFail ? flag() : truth(false)});
  O->Made = ownSite(At, Units);
  if ((O->MadeOn = Where->then(negate(Fails))))
    Blocks.push_back(O);
  return choose(Fails, Datum::pointer(nullptr), Datum::pointer(O), 0);
}

void Machine::release(const Datum &Pointer, bool IsBlock) {
  const SaveAndRestore<const Path *> Whole(
      Where, Where->then(negate(isZero(addressOf(Pointer)))));
  for (const Target &T : Pointer.Targets)
    if (!T.Of && T.Offset != number(0))
      doubt("it is not known where a pointer leads", T.If);
  forEachTarget(Pointer, [&](const Target &T) {
    checkOwn(MayAccessInvalid, Store.isAlive(T.Of, Where), DoubleFree);
    check(MayAccessInvalid,
          IsBlock ? Store.isBlock(T)
                  : truth(T.Of->isShared() || T.Of->What == Object::Lent),
          "what is freed is no block");
    Event Freed = {Event::Free, Where, T.Of};
    Freed.Does = Event::Sets;
    Store.Events.push_back(Freed);
  });
}

void Machine::handOn(const Datum &Pointer, bool MayWrite) {
  // Anything may be written by a pointer that was made of a number.
  const auto DoubtUnknown = [&](const Datum &D) {
    for (const Target &T : D.Targets)
      if (MayWrite && !T.Of && T.IsUnknown)
        doubt("it is not known where a pointer leads that is handed on", T.If);
  };
  DoubtUnknown(Pointer);
  forEachTarget(Pointer, [&](const Target &T) {
    // So is all that has been put there.
    SetVector<Object *> Handed;
    Handed.insert(T.Of);
    const size_t Count = Store.Events.size();
    for (size_t Next = 0; Next < Handed.size(); ++Next) {
      Object *O = Handed[Next];
      if (O->What == Object::Fixed)
        continue;
      O->HandedOn.push_back(Where);
      for (const Event &E : Store.Events)
        if (E.Of == O && E.What == Event::Store)
          DoubtUnknown(E.Value);
      for (const Event &E : ArrayRef<Event>(Store.Events).take_front(Count))
        if (E.Of == O && E.What == Event::Copy && !E.From.Of->isShared())
          Handed.insert(E.From.Of);
        else if (E.What == Event::Store &&
                 (E.Of == O || (E.Of->isShared() && O->isShared())))
          for (const Target &Inner : E.Value.Targets)
            if (Inner.Of && (E.Of == O ? !Inner.Of->isShared() || !O->isShared()
                                       : !Inner.Of->isShared()))
              Handed.insert(Inner.Of);
      Event Written = {Event::Havoc, Where, O};
      Written.IsDeep = true;
      Written.Does = Event::Sets;
      if (MayWrite)
        Store.Events.push_back(Written);
    }
  });
}

bool Machine::isPossible() {
  if (!Pruner)
    Pruner.emplace(Until);
  std::vector<Ref> Known = {Where->Condition};
  for (const Step &S : Done.Steps)
    if (S.What == Step::Fact)
      Known.push_back(implies(S.Where->Condition, S.Condition));
  return !Pruner->excludes(Known);
}

void Machine::abandon(const Twine &Why) {
  if (!Done.Abandoned)
    Done.Abandoned = {Step::Doubt,        Where, truth(false),
                      ownSite(At, Units), "",    Why.str()};
  Where = nullptr;
}

static Ref leadsTo(const Datum &D, const Object *O) {
  std::vector<Ref> Ways;
  for (const Target &T : D.Targets)
    if (T.Of == O)
      Ways.push_back(T.If);
  for (const Datum &Each : D.Members)
    Ways.push_back(leadsTo(Each, O));
  return any(Ways);
}

static Ref isHandedOn(const Object &O, const Path *Where) {
  std::vector<Ref> Ways;
  for (const Path *Each : O.HandedOn)
    Ways.push_back(Each->given(Where));
  return any(Ways);
}

Ref Machine::isHeld(Object *Block, const Datum &Result,
                    std::vector<const Object *> &Asked) {
  if (Block->isShared())
    return truth(true);
  if (Block->What != Object::Block || is_contained(Asked, Block) ||
      Asked.size() > 4)
    return truth(false);
  Asked.push_back(Block);
  std::vector<Ref> Ways = {leadsTo(Result, Block), isHandedOn(*Block, Where)};
  for (const auto &[Holder, Place] : Store.placesOf([&](const Event &E) {
         return isFalse(leadsTo(E.Value, Block)) ? nullptr : E.Offset;
       }))
    Ways.push_back(
        all({leadsTo(Store.read(Holder, Place, {Layout.getPointerSize(), true},
                                Where),
                     Block),
             Store.isAlive(Holder, Where), isHeld(Holder, Result, Asked)}));
  Asked.pop_back();
  return any(Ways);
}

void Machine::checkBlocks(size_t First, const Datum *Result) {
  for (Object *Block : drop_begin(Blocks, First)) {
    const SaveAndRestore<const Site *> There(At, Block->Made);
    const SaveAndRestore<const Path *> Whole(
        Where, Where ? Where->then(Block->MadeOn->given(Where)) : nullptr);
    if (!Where || !asks(MayLeak))
      continue;
    const Ref IsFreed = negate(Store.isAlive(Block, Where));
    std::vector<const Object *> Asked;
    if (Result)
      checkOwn(MayLeak, any({IsFreed, isHeld(Block, *Result, Asked)}),
               "the block that is allocated here can no longer be freed");
    else
      doubt("a block outlives the round in which it is allocated",
            negate(any({IsFreed, isHandedOn(*Block, Where)})));
  }
}

} // namespace transver::precond
