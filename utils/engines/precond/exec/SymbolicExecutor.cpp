//===- SymbolicExecutor.cpp - State of symbolic execution -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/SymbolicExecutor.h"
#include "engines/precond/exec/Conventions.h"
#include "engines/precond/memory/TermPrinter.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace transver::precond {

/// Returns the innermost entry of the call stack \p At that is in the program
/// itself, and not in the model of a library function.
static const Site *ownSite(const Site *At, const Project &Units) {
  while (At && At->Caller && Units.isLibrary(*At->At->getFunction()))
    At = At->Caller;
  return At;
}

static bool isIgnored(const SymbolicExecutor &M, StringRef CheckId) {
  const Site *Own = ownSite(M.At, M.Units);
  if (!Own)
    return false;
  const DebugLoc &Place = Own->At->getDebugLoc();
  return any_of(make_range(M.Q.Ignored.equal_range(Own->At->getFunction())),
                [&](const auto &Rule) {
                  const auto &[Line, Which] = Rule.second;
                  return Which == CheckId &&
                         (!Line || (Place && Place.getLine() == Line));
                });
}

bool SymbolicExecutor::isCheckEnabled(StringRef CheckId) const {
  // Invalid accesses and divisions by zero are checked even if not requested,
  // because execution cannot be modeled after them.
  return (CheckId == MayAccessInvalid || CheckId == MayDivideByZero ||
          Q.Checks.count(CheckId)) &&
         !isIgnored(*this, CheckId);
}

void SymbolicExecutor::check(StringRef CheckId, Ref Condition,
                             const Twine &Message) {
  if (!Where || isTrue(Condition))
    return;
  if (!isCheckEnabled(CheckId)) {
    if (Q.Checks.count(CheckId))
      Done.Ignored.insert(ownSite(At, Units)->At);
    return;
  }
  if (!Stated.empty() && !StatedFor)
    return fact(Condition);
  for (Ref Each : conjuncts(Condition))
    if (!Where->has(Each))
      Done.Steps.push_back({Step::Check, Where, Each,
                            Stated.empty() ? ownSite(At, Units) : StatedFor,
                            CheckId.str(),
                            Stated.empty() ? Message.str() : Stated.str()});
}

void SymbolicExecutor::checkOwn(StringRef CheckId, Ref Condition,
                                const Twine &Message) {
  const size_t First = Done.Steps.size();
  check(CheckId, Condition, Message);
  for (Step &S : drop_begin(Done.Steps, First))
    S.IsOwn = true;
}

void SymbolicExecutor::fact(Ref Condition) {
  if (Where && !isTrue(Condition))
    Done.Steps.push_back({Step::Fact, Where, Condition});
}

void SymbolicExecutor::markUnsupported(const Twine &Reason, Ref When) {
  if (Where && !isFalse(When))
    Done.Steps.push_back({Step::Unsupported, Where, negate(When),
                          ownSite(At, Units), "", Reason.str()});
}

void SymbolicExecutor::assume(Ref When, const Twine &Message,
                              const Twine &Subject) {
  if (For != ExecutionMode::Proof || !Where || !Where->then(When))
    return;
  Done.Steps.push_back(
      {Step::Assumption, Where, negate(When), At, "", Message.str()});
  Done.Steps.back().Subject = Subject.str();
}

void SymbolicExecutor::stop() {
  fact(truth(false));
  Where = nullptr;
}

void SymbolicExecutor::forEachTarget(const SymValue &Pointer,
                                     function_ref<void(const Target &)> Body) {
  const SaveAndRestore<const Path *> Whole(Where);
  const Path *Before = Where;
  for (const Target &T : Pointer.Targets)
    if (T.Of && Before && (Where = Before->then(T.If)))
      Body(T);
}

bool isInScope(const Object &O, const Site *At) {
  if (O.IsDead || !isa_and_nonnull<DILexicalBlock>(O.Scope))
    return !O.IsDead;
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
  if (O.K == Object::Block)
    return "the allocated block";
  return O.Name.empty() && !O.IsInput ? "the accessed object" : toSource(O);
}

UnsizedCall *SymbolicExecutor::getUnsizedCall() {
  const auto Found = At && At->Caller ? Done.UnsizedCalls.find(At->outermost())
                                      : Done.UnsizedCalls.end();
  return Found == Done.UnsizedCalls.end() ? nullptr : &Found->second;
}

void SymbolicExecutor::branch(Ref If) {
  if (UnsizedCall *L = Where ? getUnsizedCall() : nullptr)
    if (const Path *Extended = Where->then(If); Extended && Extended != Where)
      L->Branches.push_back(Extended);
}

void SymbolicExecutor::use(const SymValue &Pointer, Ref Size, bool Writes) {
  if (!Where)
    return;
  const SaveAndRestore<const Path *> Whole(Where,
                                           Where->then(less(number(0), Size)));
  const Path *ToAll = Where;
  for (const Target &T : Pointer.Targets)
    if (!T.Of && !T.IsUnknown)
      check(MayAccessInvalid, negate(T.If), NullUse);
    else if (!T.Of)
      markUnsupported("the target of a pointer is unknown", T.If);
  forEachTarget(Pointer, [&](const Target &T) {
    Object &O = *T.Of;
    check(MayAccessInvalid, negate(isZero(O.Address)), NullUse);
    check(MayAccessInvalid, truth(isInScope(O, At)),
          "a variable is used after its lifetime has ended");
    checkOwn(MayAccessInvalid, Store.isAlive(&O, Where), FreedUse);
    checkConventionalAccess(*this, T, Size);
    assumeNotIntoDead(O, truth(true));
    const Ref Excess = subtract(add(T.Offset, Size), O.Capacity);
    const Ref IsInside =
        all({atMost(Excess, number(0)), atMost(times(O.Before, -1), T.Offset)});
    const size_t First = Done.Steps.size();
    if (UnsizedCall *L =
            Where && O.K != Object::Foreign ? getUnsizedCall() : nullptr)
      L->Uses.push_back({&O, Where});
    if (!isTrue(IsInside))
      check(MayAccessInvalid, IsInside,
            Twine(Writes ? "a write" : "a read") + " is outside of " +
                called(O));
    if (Done.Steps.size() > First && O.K != Object::Foreign &&
        Excess->High > 0) {
      Done.Steps[First].Bound = Excess;
      Done.Steps[First].Into = &O;
    }
    for (Step &S : drop_begin(Done.Steps, First))
      S.Whole = ToAll;
    check(MayAccessInvalid,
          truth(!Writes || (O.K != Object::Fixed && !O.IsReadOnly)),
          "a constant is written to");
    if (Writes && O.K == Object::Foreign && isConst(O.Type))
      assume(truth(true), "there is writable memory at ", toSource(O));
  });
}

SymValue SymbolicExecutor::load(const SymValue &Pointer, Scalar S) {
  SymValue Result;
  forEachTarget(Pointer, [&](const Target &T) {
    Result =
        choose(T.If, Store.read(T.Of, T.Offset, S, Where), Result, S.bits());
  });
  if (!Result.Number && Result.Targets.empty()) {
    const Ref Uninit = Result.Uninit;
    Result = Store.makeNondet(S);
    Result.Uninit = Uninit;
  }
  return Where ? narrowed(Result, Where) : Result;
}

void SymbolicExecutor::write(const SymValue &Pointer, Ref Size, Event E) {
  use(Pointer, Size, /*Writes=*/true);
  forEachTarget(Pointer, [&](const Target &T) {
    E.Where = Where;
    E.Of = T.Of;
    E.Offset = T.Offset;
    E.Size = Size;
    if (E.K == Event::Store)
      E.Member = memberSize(*T.Of, T.Offset, {Size->Constant, !E.Value.Number});
    Store.record(E);
  });
}

void SymbolicExecutor::copy(const SymValue &To, const SymValue &From,
                            Ref Size) {
  use(From, Size, /*Writes=*/false);
  for (const Target &T : From.Targets)
    if (!T.Of && T.IsUnknown)
      write(To, Size, {Event::Havoc, nullptr, nullptr});
  forEachTarget(From, [&](const Target &T) {
    write(To, Size, {Event::Copy, nullptr, nullptr, nullptr, nullptr, {}, T});
  });
}

void SymbolicExecutor::checkInitialized(const SymValue &Pointer, Ref Size) {
  forEachTarget(Pointer, [&](const Target &T) {
    if (T.Of->K == Object::Fixed || Size->High <= 0 ||
        (T.Of->isShared() && Store.isUntouched(T.Of)))
      return;
    const Ref Any = symbol(0, Size->High - 1);
    check(MayReadUninit,
          implies(
              less(Any, Size),
              negate(Store.read(T.Of, add(T.Offset, Any), {1}, Where).Uninit)),
          "uninitialized memory is read");
  });
}

/// Returns the offset at which \p E may have written a zero byte, or null.
static Ref zeroOf(const Event &E) {
  if (!E.Size)
    return E.Of->Length;
  const Ref Value = E.Value.Number;
  if (!Value || Value->Low > 0 || Value->High < 0 ||
      (E.Size != number(1) && !Value->isConstant()))
    return nullptr;
  return add(E.Offset, add(E.Size, -1));
}

Ref SymbolicExecutor::length(const SymValue &Pointer, Ref Max) {
  use(Pointer, Max ? choice(isZero(Max), Max, number(1)) : number(1), false);
  Ref Result = nullptr;
  forEachTarget(Pointer, [&](const Target &T) {
    Object *O = T.Of;
    std::vector<Ref> Places;
    if (O->Length)
      Places.push_back(O->Length);
    for (const auto &[Of, Place] : Store.placesOf(zeroOf))
      if (Of == O && !is_contained(Places, Place))
        Places.push_back(Place);
    if (O->K == Object::Fixed)
      Places.push_back(add(O->Capacity, -1));
    const auto IsZero = [&](Ref Place) {
      const SymValue Byte = Store.read(O, Place, {1}, Where);
      return Byte.Number
                 ? all({negate(Byte.Uninit), isZero(Byte.as({8, false}))})
                 : truth(false);
    };
    const bool IsPlain =
        O->Length && Store.isUntouched(O) &&
        (O->K != Object::Fixed || T.Offset->High <= O->Length->Low);
    Ref Own =
        IsPlain ? subtract(O->Length, T.Offset) : symbol(0, O->Capacity->High);
    std::vector<Ref> Ends, Facts;
    for (Ref Place :
         ArrayRef<Ref>(Places).take_front(IsPlain ? 1 : Places.size())) {
      const Ref IsEnd = all({atMost(T.Offset, Place), IsZero(Place)});
      Ends.push_back(all({less(Place, O->Capacity), IsEnd}));
      Facts.push_back(implies(IsEnd, atMost(add(T.Offset, Own), Place)));
    }
    if (Max)
      Ends.push_back(atMost(add(T.Offset, Max), O->Capacity));
    check(MayAccessInvalid, any(Ends),
          "a string is not null-terminated in " + called(*O));
    if (IsPlain)
      Own = choice(all({atMost(number(0), T.Offset),
                        Max ? atMost(number(0), Own) : truth(true)}),
                   Own, symbol(0, O->Capacity->High));
    if (IsPlain && !Max)
      fact(atMost(add(T.Offset, Own), O->Length));
    if (!IsPlain) {
      fact(all(Facts));
      // Record the terminator, so that a copy of the string is known to have
      // one too.
      if (const Ref End = add(T.Offset, Own); !Max) {
        fact(all({less(End, O->Capacity), IsZero(End)}));
        Store.Events.push_back(
            {Event::Note, Where, O, End, number(1), {number(0)}});
      }
    }
    if (Max)
      Own = choice(atMost(Own, Max), Own, Max);
    checkInitialized(SymValue::pointer(O, T.Offset), Own);
    Result = Result ? choice(T.If, Own, Result) : Own;
  });
  return Result ? Result : symbol(0, Max ? Max->High : powerOfTwo(30));
}

SymValue SymbolicExecutor::allocate(Object::Kind Category, Ref Size) {
  Object *O = Store.make(Category, Size);
  if (Category != Object::Block)
    return SymValue::pointer(O);
  const Ref Fails =
      any({negate(fits(Size, {Layout.getPointerSizeInBits(), true})),
           Q.MallocMayFail ? flag() : truth(false)});
  O->Made = ownSite(At, Units);
  if ((O->MadeOn = Where->then(negate(Fails))))
    Blocks.push_back(O);
  return choose(Fails, SymValue::pointer(nullptr), SymValue::pointer(O), 0);
}

void SymbolicExecutor::release(const SymValue &Pointer, bool IsBlock) {
  const SaveAndRestore<const Path *> Whole(
      Where, Where->then(negate(isZero(addressOf(Pointer)))));
  for (const Target &T : Pointer.Targets)
    if (!T.Of && T.Offset != number(0))
      markUnsupported("the target of a pointer is unknown", T.If);
  forEachTarget(Pointer, [&](const Target &T) {
    checkOwn(MayAccessInvalid, Store.isAlive(T.Of, Where), DoubleFree);
    check(MayAccessInvalid,
          IsBlock ? Store.isBlock(T)
                  : truth(T.Of->isShared() || T.Of->K == Object::LibraryOwned),
          "an invalid pointer is freed");
    Event Freed = {Event::Free, Where, T.Of};
    Freed.Does = Event::Initializes;
    Store.Events.push_back(Freed);
  });
}

bool SymbolicExecutor::isPossible() {
  if (!Pruner)
    Pruner.emplace(Until);
  std::vector<Ref> Known = {Where->Condition};
  for (const Step &S : Done.Steps)
    if (S.K == Step::Fact)
      Known.push_back(implies(S.Where->Condition, S.Condition));
  return !Pruner->excludes(Known);
}

void SymbolicExecutor::abandon(const Twine &Reason) {
  if (!Done.Abandoned)
    Done.Abandoned = {Step::Unsupported,  Where, truth(false),
                      ownSite(At, Units), "",    Reason.str()};
  Where = nullptr;
}

static Ref pointsTo(const SymValue &D, const Object *O) {
  std::vector<Ref> Ways;
  for (const Target &T : D.Targets)
    if (T.Of == O)
      Ways.push_back(T.If);
  for (const SymValue &Each : D.Members)
    Ways.push_back(pointsTo(Each, O));
  return any(Ways);
}

static Ref hasEscaped(const Object &O, const Path *Where) {
  std::vector<Ref> Ways;
  for (const Path *Each : O.EscapePaths)
    Ways.push_back(Each->given(Where));
  return any(Ways);
}

Ref SymbolicExecutor::isReachable(Object *Block, const SymValue &Result,
                                  std::vector<const Object *> &Visited) {
  if (Block->Symbol && Units.isLibrary(*Block->Symbol))
    return truth(false);
  // The caller reaches its own objects unless the way to them has been freed.
  Ref IsRoot = truth(Block->isShared());
  for (const Object *Above = Block->Parent; Above; Above = Above->Parent)
    IsRoot = all({IsRoot, negate(isFreed(*this, *Above))});
  if (isTrue(IsRoot) || (Block->K != Object::Block && !Block->isShared()) ||
      is_contained(Visited, Block) || Visited.size() > 4)
    return IsRoot;
  Visited.push_back(Block);
  std::vector<Ref> Ways = {IsRoot, pointsTo(Result, Block),
                           Store.Filter == Memory::EventFilter::All
                               ? hasEscaped(*Block, Where)
                               : truth(false)};
  for (const auto &[Holder, Place] : Store.placesOf([&](const Event &E) {
         return isFalse(pointsTo(E.Value, Block)) ? nullptr : E.Offset;
       }))
    Ways.push_back(all(
        {pointsTo(
             Store.read(Holder, Place, {Layout.getPointerSize(), true}, Where),
             Block),
         Store.isAlive(Holder, Where), isReachable(Holder, Result, Visited)}));
  Visited.pop_back();
  return any(Ways);
}

void SymbolicExecutor::checkLeaks(size_t First, const SymValue *Result) {
  for (Object *Block : drop_begin(Blocks, First)) {
    const SaveAndRestore<const Site *> There(At, Block->Made);
    const SaveAndRestore<const Path *> Whole(
        Where, Where ? Where->then(Block->MadeOn->given(Where)) : nullptr);
    if (!Where || !isCheckEnabled(MayLeak))
      continue;
    const Ref IsFreed = negate(Store.isAlive(Block, Where));
    std::vector<const Object *> Visited;
    if (Result)
      checkOwn(MayLeak, any({IsFreed, isReachable(Block, *Result, Visited)}),
               "the block that is allocated here can no longer be freed");
    else
      markUnsupported("an allocation outlives the loop iteration that made it",
                      negate(any({IsFreed, hasEscaped(*Block, Where)})));
    if (Escaped.empty() || For != ExecutionMode::Proof)
      continue;
    // Find out whether the block is reachable without help from a callee.
    const Inspection Certain(Store, Memory::EventFilter::Certain);
    const Ref IsKept =
        Result ? isReachable(Block, *Result, Visited) : truth(false);
    assume(negate(any({IsFreed, IsKept})),
           "an undefined function takes ownership of ", describe(*Block));
  }
}

} // namespace transver::precond
