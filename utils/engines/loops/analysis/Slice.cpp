//===- Slice.cpp - Control flow and loops of a slice ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Slice.h"
#include "llvm/IR/CFG.h"

using namespace llvm;

namespace transver::loops {

// Exceeding one of these limits only loses precision.
constexpr size_t MaxTransitions = 40, MaxActivations = 24, MaxCallDepth = 5,
                 MaxCalleeSize = 2500;
/// The number of blocks up to which the paths to a join are always told apart.
constexpr size_t MaxInnerRegion = 24, MaxOuterRegion = 10;
/// The size from which a sparse slice takes no further branches.
constexpr size_t MaxSparseSize = 500;

/// Returns true if \p L is not like `for (;;)`, and does not call a function in its test.
static bool hasCondition(const AbstractLoop &L) {
  return L.L && L.L->isLoopExiting(L.L->getHeader()) &&
         none_of(*L.L->getHeader(),
                 [](const Instruction &I) { return isa<CallBase>(I); });
}

Slice::Slice(Program &P, Effects &Writes, const Cycle &C, Scope Within)
    : P(P), Within(Within), Writes(Writes),
      Layout(C.F->getParent()->getDataLayout()),
      PointerType{Layout.getPointerSizeInBits(), false},
      MaxAddress(PointerType.Bits == 64 ? powerOfTwo(62)
                                        : PointerType.max() - 1),
      InputCell{number(-1), {}, {"the input left"}, {64, false}} {
  const Function &Outermost =
      Within.Caller ? *Within.Caller->getFunction() : *C.F;
  Activation *Root =
      &Activations.emplace_back(Activation{Outermost, P.graphOf(Outermost)});
  Main = nullptr;
  if (Within.Caller)
    Root = &enter(*Root, *Within.Caller);
  Main = &loopAt(*Root, C.L);
  // A loop that can only end by overrunning its buffer may overwrite its counter.
  TrustsAccesses = !C.L || !hasFixedExits();
  const Ref Choice =
      C.L ? nullptr : record(symbol(0, C.Chains.size() - 1), {Main->Begin});
  for (const ArrayRef<const CallBase *> Chain : C.Chains) {
    Activation *In = Root;
    for (const CallBase *Call : Chain.drop_back())
      In = &enter(*In, *Call);
    RecursiveCalls.push_back(
        {In, Chain.back(), equal(Choice, number(RecursiveCalls.size()))});
  }
  addConditions(*Main);
  if (Within.Reach > Scope::LoopOnly &&
      !(Within.IsSparse && hasCondition(*Main)))
    Input = originOf(readAtHeader(*Main, InputCell)).Variable;
  complete();
}

static bool isFixedIn(const Value *V, const Loop &L, unsigned Depth) {
  return L.isLoopInvariant(V) ||
         (Depth && isa<CastInst, CmpInst, BinaryOperator>(V) &&
          all_of(cast<User>(V)->operand_values(), [&](const Value *Each) {
            return isFixedIn(Each, L, Depth - 1);
          }));
}

bool Slice::hasFixedExits() const {
  return all_of(Main->L->blocks(), [&](const BasicBlock *B) {
    return !Main->L->isLoopExiting(B) ||
           isFixedIn(B->getTerminator()->getOperand(0), *Main->L, 6);
  });
}

bool Slice::isInside(const Activation &A, const BasicBlock &B) const {
  return A.IsInside ||
         (Main && &A == Main->In && (!Main->L || Main->L->contains(&B)));
}

Activation &Slice::enter(Activation &A, const CallBase &Call) {
  for (Activation &Each : Activations)
    if (Each.Caller == &A && Each.Call == &Call)
      return Each;
  const Function &F = *P.targetOf(Call);
  return Activations.emplace_back(Activation{
      F, P.graphOf(F), &A, &Call, A.at(&Call), isInside(A, *Call.getParent())});
}

bool Slice::dependsOnOrder(const CallBase &Call) {
  return any_of(P.unsequencedWith(Call), [&](const Instruction *Other) {
    return Writes.of(*Other).WritesElsewhere ||
           !Writes.of(*Other).Pointers.empty();
  });
}

Activation *Slice::inlineCall(Activation &A, const CallBase &Call) {
  const Function *F = P.targetOf(Call);
  if (!F || F->isDeclaration() || F == &Main->In->F)
    return nullptr;
  for (Activation &Each : Activations)
    if (Each.Caller == &A && Each.Call == &Call && Returned.count(&Each))
      return &Each;
  const FlowGraph &G = P.graphOf(*F);
  if (!G.Return || G.Unsupported || G.Index.size() > MaxCalleeSize ||
      F == &A.F || A.Prefix.size() >= MaxCallDepth ||
      Activations.size() >= MaxActivations || ValueBudget <= 0)
    return nullptr;
  // Accessors are as cheap as macros. Large callees matter only in the iteration.
  const bool IsSmall = G.Loops.empty() && G.Index.size() < 60;
  if (!isInside(A, *Call.getParent()) &&
      G.Index.size() > (Within.IsSparse ? 20 : 200))
    return nullptr;
  if (Within.Reach < (IsSmall ? Scope::Context : Scope::Callees)) {
    DependsOnCallees = true;
    return nullptr;
  }
  if (dependsOnOrder(Call))
    return nullptr;
  Activation &Callee = enter(A, Call);
  Returned.insert(&Callee);
  assume(A, *Call.getNextNode(), reaches(Callee, *G.Return->getParent()));
  return &Callee;
}

Ref Slice::record(Ref Symbol, Origin From) {
  if (Symbol->isSymbol())
    Origins.emplace(Symbol, std::move(From));
  return Symbol;
}

const Slice::Origin &Slice::originOf(Ref Symbol) const {
  // Arithmetic.h makes symbols too. They are invariant in no loop.
  static const Origin Unknown = {{UINT_MAX}};
  const auto At = Origins.find(Symbol);
  return At == Origins.end() ? Unknown : At->second;
}

const Position &Slice::birthOf(Ref T) {
  if (T->isSymbol())
    return originOf(T).Birth;
  if (const Position *Known = Births.lookup(T))
    return *Known;
  static const Position Start;
  const Position *Latest = &Start;
  const auto Include = [&](Ref Each) {
    Latest = &std::max(*Latest, birthOf(Each));
  };
  for_each(T->Operands, Include);
  for_each(make_first_range(T->Parts), Include);
  return *(Births[T] = Latest);
}

bool Slice::isOfHeader(Ref T, const AbstractLoop &In) {
  bool Result = true;
  visit(T, [&](Ref Each) {
    if (!Each->isSymbol() || isInvariant(Each, In))
      return;
    const SliceVariable *V = originOf(Each).Variable;
    Result &= V && V->Of == &In && V->Next;
  });
  return Result;
}

Ref Slice::idealize(Ref T, const AbstractLoop &In) {
  return rewrite(T, [&](Ref Each) {
    return isInvariant(Each, In)    ? nullptr
           : Each->Kind == Op::Wrap ? (*Each)[0]
                                    : WithoutOverflow.lookup(Each);
  });
}

Ref Slice::hasPassed(const Position &At) {
  Ref &Flag = Passed[At];
  return Flag ? Flag : Flag = flag();
}

void Slice::assume(Activation &A, const Instruction &At, Ref Fact) {
  if (isTrue(Fact))
    return;
  const Ref IsReached = reaches(A, *At.getParent());
  Facts.push_back(implies(all({hasPassed(A.at(&At)), IsReached}), Fact));
}

std::vector<Ref> Slice::facts() const {
  std::vector<Ref> All = Facts;
  Ref Earlier = truth(true);
  for (Ref Flag : make_second_range(Passed))
    All.push_back(implies(Flag, std::exchange(Earlier, Flag)));
  return All;
}

static const Value &conditionOf(const BasicBlock &B) {
  return *B.getTerminator()->getOperand(0);
}

bool Slice::isMainExit(const Activation &A, const BasicBlock &B) const {
  if (&A != Main->In || A.G.Loops.getLoopFor(&B) != Main->L)
    return false;
  if (!Main->L || &B == Main->L->getHeader())
    return true;
  return Main->L->isLoopExiting(&B) &&
         (Main->L->isLoopLatch(&B) || !hasCondition(*Main) ||
          Main->Variables.empty());
}

size_t Slice::size() const {
  std::vector<Ref> Roots = Facts;
  Roots.push_back(Main->Back);
  for (const SliceVariable &V : Variables)
    if (V.Next)
      Roots.push_back(V.Next);
  size_t Count = 0;
  loops::visit(Roots, [&](Ref) { ++Count; });
  return Count;
}

Ref Slice::selectorOf(Activation &A, const BasicBlock &B) {
  if (Ref Known = A.Selectors.lookup(&B))
    return Known;
  const bool IsDeferred =
      (!isInside(A, B) || (Within.IsSparse && !isMainExit(A, B))) &&
      !isa<Constant>(conditionOf(B));
  if (IsDeferred)
    Deferred.emplace_back(&A, &B);
  const Ref Selector =
      IsDeferred ? arbitrary(A, conditionOf(B)) : valueOf(A, conditionOf(B));
  return A.Selectors[&B] = Selector;
}

/// Returns the condition that execution gets from \p Start, which dominates \p
/// From, to the edge between \p From and \p To.
Ref Slice::takesEdge(Activation &A, const BasicBlock &Start,
                     const BasicBlock &From, const BasicBlock &To) {
  std::vector<Ref> Conditions;
  for (const BasicBlock *B = &From; B != &Start; B = A.G.dominatorOf(*B))
    Conditions.push_back(guardOf(A, *B));
  std::reverse(Conditions.begin(), Conditions.end());
  if (From.getUniqueSuccessor())
    return all(Conditions);
  const Ref Selector = selectorOf(A, From);
  const auto *Switch = dyn_cast<SwitchInst>(From.getTerminator());
  if (!Switch) {
    Conditions.push_back(From.getTerminator()->getSuccessor(0) == &To
                             ? Selector
                             : negate(Selector));
  } else if (widthOf(conditionOf(From)) <= 1) {
    Conditions.push_back(flag());
  } else {
    const IntType Type = typeOf(conditionOf(From));
    const bool IsDefault = Switch->getDefaultDest() == &To;
    std::vector<Ref> Cases;
    for (const auto &Case : Switch->cases())
      if ((Case.getCaseSuccessor() == &To) != IsDefault)
        Cases.push_back(
            equal(wrap(Selector, Type),
                  wrap(number(Case.getCaseValue()->getSExtValue()), Type)));
    Conditions.push_back(IsDefault ? negate(any(Cases)) : any(Cases));
  }
  return all(Conditions);
}

Ref Slice::guardOf(Activation &A, const BasicBlock &B) {
  if (Ref Known = A.Guards.lookup(&B))
    return Known;
  const BasicBlock &Start = *A.G.dominatorOf(B);
  const auto Entries = A.G.entriesOf(B);
  if (Entries.size() == 1) {
    const Ref Edge = takesEdge(A, Start, *Entries[0], B);
    return A.Guards[&B] = Edge;
  }
  SetVector<const BasicBlock *> Region(Entries.begin(), Entries.end());
  for (size_t I = 0; I < Region.size(); ++I)
    if (Region[I] != &Start)
      Region.set_union(A.G.entriesOf(*Region[I]));
  const bool IsInevitable = all_of(Region, [&](const BasicBlock *From) {
    return all_of(successors(From), [&](const BasicBlock *To) {
      return To == &B || (Region.count(To) &&
                          A.G.Index.lookup(From) < A.G.Index.lookup(To));
    });
  });
  if (IsInevitable)
    return A.Guards[&B] = truth(true);
  const Ref Flag = A.Guards[&B] = record(flag(), {A.at(&B)});
  const size_t Limit = !isInside(A, B)                  ? MaxOuterRegion
                       : Within.Reach == Scope::Callees ? 16 * MaxInnerRegion
                                                        : MaxInnerRegion;
  if (Within.Reach > Scope::LoopOnly && Region.size() <= Limit)
    defineJoin(A, B);
  else
    DependsOnCallees |= isInside(A, B);
  return Flag;
}

void Slice::defineJoin(Activation &A, const BasicBlock &B) {
  const Ref Flag = guardOf(A, B);
  if (isTrue(Flag) || !DefinedJoins.insert(Flag).second)
    return;
  std::vector<Ref> Edges;
  for (const BasicBlock *From : A.G.entriesOf(B))
    Edges.push_back(takesEdge(A, *A.G.dominatorOf(B), *From, B));
  Facts.push_back(implies(Flag, any(Edges)));
  Facts.push_back(implies(any(Edges), Flag));
}

Ref Slice::reaches(Activation &A, const BasicBlock &B) {
  if (Ref Known = A.Reached.lookup(&B))
    return Known;
  // At this level, all code outside the loop that is in the slice dominates it.
  if (Within.Reach == Scope::LoopOnly &&
      (!isInside(A, B) || (Main->L && &B == Main->L->getHeader())))
    return truth(true);
  const BasicBlock *Start = A.G.dominatorOf(B);
  Ref Condition = Start      ? all({reaches(A, *Start), guardOf(A, B)})
                  : A.Caller ? reaches(*A.Caller, *A.Call->getParent())
                             : truth(true);
  // Name a long conjunction, so that the conditions have linear size together.
  if (Condition->Kind == Op::All && Condition->Operands.size() > 12) {
    const Ref Name = flag();
    Facts.insert(Facts.end(),
                 {implies(Name, Condition), implies(Condition, Name)});
    Condition = Name;
  }
  return A.Reached[&B] = Condition;
}

static SmallVector<const BasicBlock *> latchesOf(const Loop &L) {
  SmallVector<BasicBlock *> Latches;
  L.getLoopLatches(Latches);
  return {Latches.begin(), Latches.end()};
}

Ref Slice::merge(Activation &A, const BasicBlock &B, bool IsBackward,
                 BlockValue At) {
  MapVector<Ref, SmallVector<const BasicBlock *>> Sources;
  for (const BasicBlock *From :
       IsBackward ? latchesOf(*A.G.Loops.getLoopFor(&B)) : A.G.entriesOf(B)) {
    const Ref Value = At(*From);
    Sources[Value].push_back(From);
  }
  if (Sources.size() > 1 && !IsBackward)
    defineJoin(A, B);
  // The most frequent value needs no condition.
  const Ref Default =
      std::max_element(Sources.begin(), Sources.end(), [](auto &X, auto &Y) {
        return X.second.size() < Y.second.size();
      })->first;
  Ref Merged = Default;
  for (const auto &[Value, Blocks] : Sources) {
    if (Value == Default)
      continue;
    std::vector<Ref> Edges;
    for (const BasicBlock *From : Blocks)
      Edges.push_back(
          takesEdge(A, IsBackward ? B : *A.G.dominatorOf(B), *From, B));
    Merged = choice(any(Edges), Value, Merged);
  }
  return Merged;
}

AbstractLoop &Slice::loopAt(Activation &A, const Loop *L) {
  for (AbstractLoop &Each : Loops)
    if (Each.In == &A && Each.L == L)
      return Each;
  return Loops.emplace_back(
      AbstractLoop{&A, L, A.at(L ? L->getHeader() : nullptr)});
}

void Slice::addConditions(AbstractLoop &L) {
  Activation &A = *L.In;
  std::vector<Ref> Ways;
  if (L.L) {
    const BasicBlock &Header = *L.L->getHeader();
    Position Before = L.Begin;
    --Before.back();
    L.Entered = all({reaches(A, Header), hasPassed(Before)});
    L.Started = all({reaches(A, Header), hasPassed(L.Begin)});
    for (const BasicBlock *Latch : latchesOf(*L.L))
      Ways.push_back(all({takesEdge(A, Header, *Latch, Header),
                          hasPassed(A.at(Latch->getTerminator()))}));
  } else {
    L.Entered = L.Started = truth(true);
    for (const auto &[In, Call, IsChosen] : RecursiveCalls)
      Ways.push_back(all({IsChosen, reaches(*In, *Call->getParent()),
                          hasPassed(In->at(Call))}));
  }
  std::vector<Ref> Common = conjuncts(Ways[0]);
  for (Ref Way : Ways)
    erase_if(Common,
             [&](Ref Each) { return !is_contained(conjuncts(Way), Each); });
  L.Back = all({L.Started, all(Common), any(Ways)});
  if (Within.Reach > Scope::LoopOnly &&
      (&L == Main || isInside(A, *L.L->getHeader())))
    addCursors(L);
}

SliceVariable &Slice::addVariable(AbstractLoop &To, const Value *Source,
                                  const Cell *InMemory) {
  const IntType Type = Source ? typeOf(*Source) : InMemory->Type;
  SliceVariable &V = Variables.emplace_back(SliceVariable{
      symbol(Type.min(), Type.max()), nullptr, nullptr,
      Source ? P.spell(*Source) : InMemory->Name, Type,
      Source ? Source->getType()->isPointerTy() : InMemory->IsPointer, Source,
      InMemory, &To});
  record(V.Head, {To.Begin, Source, nullptr, &V});
  To.Variables.push_back(&V);
  return V;
}

void Slice::addTransition(SliceVariable &V) {
  AbstractLoop &L = *V.Of;
  if (!L.Back)
    addConditions(L);
  if (V.InMemory && !isInvariant(V.InMemory->Address, L)) {
    // See readAtHeader(). Reading on each path separately keeps the addresses simple.
    const std::function<Ref(const BasicBlock &, Ref)> ReadAt =
        [&](const BasicBlock &From, Ref Address) {
          if (Address->Kind == Op::Choice && Address->Size < 200) {
            const Ref Then = ReadAt(From, (*Address)[1]);
            return choice((*Address)[0], Then, ReadAt(From, (*Address)[2]));
          }
          Cell Moved = *V.InMemory;
          Moved.Address = Address;
          return readBefore(*L.In, *From.getTerminator(), internCell(Moved));
        };
    const auto &Link =
        cast<PHINode>(*originOf(V.InMemory->Address).Variable->Source);
    V.Next =
        wrap(merge(*L.In, *L.L->getHeader(), /*IsBackward=*/true,
                   [&](const BasicBlock &From) {
                     return ReadAt(
                         From,
                         valueOf(*L.In, *Link.getIncomingValueForBlock(&From)));
                   }),
             V.Type);
    return;
  }
  if (L.L) {
    const auto At = [&](const BasicBlock &From) {
      return V.Source
                 ? valueOf(*L.In,
                           *cast<PHINode>(V.Source)->getIncomingValueForBlock(
                               &From))
                 : readBefore(*L.In, *From.getTerminator(), *V.InMemory);
    };
    V.Next =
        wrap(merge(*L.In, *L.L->getHeader(), /*IsBackward=*/true, At), V.Type);
    if (Within.Reach > Scope::LoopOnly)
      V.Entry = wrap(merge(*L.In, *L.L->getHeader(), /*IsBackward=*/false, At),
                     V.Type);
    return;
  }
  for (const auto &[In, Call, IsChosen] : RecursiveCalls) {
    const Value *Passed =
        V.Source ? argumentFor(*cast<Argument>(V.Source), *Call) : nullptr;
    const Ref Own = wrap(Passed     ? valueOf(*In, *Passed)
                         : V.Source ? symbol(V.Type.min(), V.Type.max())
                                    : readBefore(*In, *Call, *V.InMemory),
                         V.Type);
    V.Next = V.Next ? choice(IsChosen, Own, V.Next) : Own;
  }
}

/// Returns true if \p V is computed from something that is in the slice.
bool Slice::isRelevant(const Activation &A, const Value &V, unsigned Depth) {
  if (isa<Constant>(V))
    return false;
  if (A.Values.count(&V))
    return true;
  if (const auto *Load = dyn_cast<LoadInst>(&V))
    return ReadClasses.test(
        Writes.locate(*Load->getPointerOperand(), Load->getType()).Class);
  if (const auto *Parameter = dyn_cast<Argument>(&V)) {
    const Value *Passed = A.Caller ? argumentFor(*Parameter, *A.Call) : nullptr;
    return Passed &&
           (isa<Constant>(Passed) || isRelevant(*A.Caller, *Passed, Depth));
  }
  if (any_of(Returned,
             [&](const Activation *Callee) { return Callee->Call == &V; }))
    return true;
  return Depth && isa<Instruction>(V) &&
         (!isa<PHINode>(V) || !P.isVariable(V)) &&
         any_of(cast<User>(V).operand_values(), [&](const Value *Each) {
           return !(isa<CallBase>(V) && Each->getType()->isPointerTy()) &&
                  isRelevant(A, *Each, Depth - 1);
         });
}

/// Returns true if \p B holds the condition of an inner loop that has variables.
bool Slice::endsLoopOfSlice(const Activation &A, const BasicBlock &B) const {
  return isInside(A, B) && any_of(Loops, [&](const AbstractLoop &L) {
           return L.In == &A && L.L && L.Back && L.L->contains(&B) &&
                  (L.L->getHeader() == &B || L.L->isLoopLatch(&B));
         });
}

void Slice::complete() {
  for (unsigned Round = 0;; ++Round) {
    for (; Transitions < Variables.size(); ++Transitions)
      if (SliceVariable &V = Variables[Transitions];
          V.Of == Main ||
          (Within.Reach > Scope::LoopOnly && Transitions < MaxTransitions &&
           (!Within.IsSparse || isInside(*V.Of->In, *V.Of->L->getHeader()))))
        addTransition(V);
    if (Round == 3 || (Round && Within.IsSparse && size() > MaxSparseSize))
      return;
    auto Relevant = std::exchange(Deferred, {});
    erase_if(Relevant, [&](const auto &Branch) {
      const bool Stays =
          !endsLoopOfSlice(*Branch.first, *Branch.second) &&
          !isRelevant(*Branch.first, conditionOf(*Branch.second), 6);
      if (Stays)
        Deferred.push_back(Branch);
      return Stays;
    });
    for (const auto &[A, B] : Relevant) {
      const Ref Value = valueOf(*A, conditionOf(*B)),
                Selector = A->Selectors[B];
      Facts.push_back(
          isCondition(Value)
              ? all({implies(Value, Selector), implies(Selector, Value)})
              : equal(Selector, wrap(Value, typeOf(conditionOf(*B)))));
    }
  }
}

} // namespace transver::loops
