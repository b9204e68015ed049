//===- SliceMemory.cpp - The loads and stores of a slice ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/KnownCalls.h"
#include "engines/loops/analysis/Slice.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace transver::loops {

constexpr size_t MaxCursors = 3, MaxComparedReads = 6, MaxTableCases = 6;

/// Follows the base of \p Pointer through the calls on the stack.
Location Slice::locate(const Activation &A, const Value &Pointer,
                       Type *Scalar) {
  Location Own = Writes.locate(Pointer, Scalar);
  // As in `*out++ = 0`.
  if (SmallVector<const Value *> Bases;
      A.Caller && isa<PHINode>(Own.Base) &&
      (Bases = basesOf(*Own.Base)).size() == 1 && isa<Argument>(Bases[0])) {
    Own.Base = Bases[0];
    Own.Offset.reset();
  }
  const auto *Parameter = dyn_cast<Argument>(Own.Base);
  const Value *Passed =
      Parameter && A.Caller ? argumentFor(*Parameter, *A.Call) : nullptr;
  if (!Passed)
    return Own;
  const Location Outer = locate(*A.Caller, *Passed, Scalar);
  Location Whole = Own.IsMember ? Own : Outer;
  Whole.Base = Outer.Base;
  Whole.Offset = Own.Offset && Outer.Offset
                     ? std::optional(*Own.Offset + *Outer.Offset)
                     : std::nullopt;
  if (isa<GlobalValue>(Outer.Base))
    Whole.PartOf |= Outer.PartOf;
  return Whole;
}

bool Slice::mayWrite(Activation &A, const Instruction &I, const Cell &C,
                     AliasClasses Effect::*Which) {
  if (!I.mayWriteToMemory() && !isa<CallBase>(I))
    return false;
  --MemoryBudget;
  const Effect &Own = Writes.of(I);
  if (&C == &InputCell)
    return Own.Input != InputUse::None;
  Overlap Worst = Overlap::No;
  for (const Value *Pointer : Own.Pointers)
    Worst = std::max(
        Worst, Writes.overlap(C.Where, locate(A, *Pointer,
                                              isa<StoreInst>(I)
                                                  ? I.getOperand(0)->getType()
                                                  : nullptr)));
  // A struct is assigned through a cast, which hides its type.
  if (const auto *Copy = dyn_cast<MemIntrinsic>(&I);
      Copy && Worst == Overlap::NotByType &&
      Copy->getDestAlign().valueOrOne() > 1 &&
      !plain(P.spellPointee(*Copy->getRawDest()).Type))
    return true;
  if (Own.WritesElsewhere) {
    const bool IsPassed =
        (isa<AllocaInst>(C.Where.Base) ||
         (!C.Where.IsMember && isInvariant(C.Address, *Main))) &&
        any_of(I.operand_values(), [&](const Value *Each) {
          return Each->getType()->isPointerTy() &&
                 locate(A, *Each, nullptr).Base == C.Where.Base;
        });

    if (IsPassed || !Writes.isPrivate(*C.Where.Base))
      Worst = std::max(Worst, (IsPassed && !C.Where.IsMember) ||
                                      (Own.*Which).intersects(C.Where.PartOf)
                                  ? Overlap::Possible
                                  : Overlap::NotByType);
  }
  // Nearly every callee writes some bytes, but hardly those that are being parsed.
  if (Worst == Overlap::Possible && C.IsConst && isa<CallBase>(I) &&
      !isInvariant(C.Address, *Main) &&
      none_of(basesOf(*C.Where.Base), [&](const Value *Base) {
        return isa<AllocaInst, GlobalValue>(Base) ||
               any_of(Own.Pointers, [&](const Value *Each) {
                 return is_contained(basesOf(*locate(A, *Each, nullptr).Base),
                                     Base);
               });
      })) {
    DependsOnTypes = true;
    if (Within.TrustsTypes)
      ConstCells.insert(&C);
    return !Within.TrustsTypes;
  }
  if (Worst != Overlap::NotByType)
    return Worst == Overlap::Possible;
  DependsOnTypes = true;
  if (Within.TrustsTypes)
    TrustedCells.insert(&C);
  return !Within.TrustsTypes;
}

/// Returns the size of the variable \p Base in bytes, or 0 if it is unknown.
static uint64_t sizeOfVariable(const Value &Base, const DataLayout &Layout) {
  if (const auto *Local = dyn_cast<AllocaInst>(&Base);
      Local && !Local->isArrayAllocation())
    return Layout.getTypeAllocSize(Local->getAllocatedType());
  const auto *Global = dyn_cast<GlobalVariable>(&Base);
  return Global && Global->hasDefinitiveInitializer()
             ? uint64_t(Layout.getTypeAllocSize(Global->getValueType()))
             : 0;
}

bool Slice::mayGrow(Activation &A, const User &Element) {
  bool IsCounted = false;
  visit(idealize(offsetOf(A, Element), *Main), [&](Ref Each) {
    IsCounted |= originOf(Each).Variable && !isInvariant(Each, *Main);
  });
  const Value &Array = *Element.getOperand(0);
  return IsCounted && !isInvariant(valueOf(A, Array), *Main) &&
         any_of(basesOf(*locate(A, Array, nullptr).Base),
                [&](const Value *Base) {
                  const auto *I = dyn_cast<Instruction>(Base);
                  return I && !isa<AllocaInst>(I) &&
                         (I->getFunction() != &Main->In->F ||
                          isInside(*Main->In, *I->getParent()));
                });
}

void Slice::assumeSmallIndex(Activation &A, const Instruction &At,
                             const User &Element) {
  const Value &Last = *Element.getOperand(Element.getNumOperands() - 1);
  const Ref Index = wrap(valueOf(A, Last), {typeOf(Last).Bits, true});
  assumeSmall(A, At, Index);
}

void Slice::assumeSmall(Activation &A, const Instruction &At, Ref Count) {
  const Ref IsSmall = fits(Count, {31, true});
  if (isTrue(IsSmall) || !TrustsAccesses || Within.Reach == Scope::LoopOnly)
    return;
  AreArraysSmall = AreArraysSmall ? AreArraysSmall : flag();
  assume(A, At, implies(AreArraysSmall, IsSmall));
}

void Slice::assumeValid(Activation &A, const Instruction &Access,
                        const Value *Pointer) {
  const Value *Base = Pointer;
  if (!TrustsAccesses || Access.isVolatile() || !widthOf(*Pointer) ||
      isInvariant(valueOf(A, *Pointer), *Main))
    return;
  Ref Offset = number(0);
  while (isa<GEPOperator>(Base) ||
         (isa<BitCastOperator>(Base) && !P.isVariable(*Base))) {
    const User &Step = *cast<User>(Base);
    Base = Step.getOperand(0);
    if (!isa<GEPOperator>(Step))
      continue;
    if (mayGrow(A, Step))
      return;
    Offset = add(Offset, offsetOf(A, Step));
    assumeSmallIndex(A, Access, Step);
  }
  const Ref Start = wrap(valueOf(A, *Base), PointerType),
            Address = add(Start, Offset);
  const Value *Variable =
      Start->isSymbol() && !originOf(Start).Read ? originOf(Start).By : nullptr;
  if (const uint64_t Size = Variable ? sizeOfVariable(*Variable, Layout) : 0)
    assume(A, Access,
           all({atMost(number(0), Offset), less(Offset, number(Size))}));
  else
    assume(A, Access,
           all({less(number(0), Start), less(number(0), Address),
                atMost(Address, number(MaxAddress))}));
  if (isInside(A, *Access.getParent()))
    Accesses.insert({Address, Pointer});
}

/// Returns the variable of \p L or the load that \p Pointer moves with, or null.
static const Value *cursorOf(const Value &Pointer, const Loop &L,
                             unsigned Depth) {
  const auto *I = dyn_cast<Instruction>(&Pointer);
  if (!I || !L.contains(I) || !Depth)
    return nullptr;
  if (isa<PHINode>(I) && I->getParent() == L.getHeader())
    return I;
  if (isa<CastInst, GetElementPtrInst, OverflowingBinaryOperator>(I))
    for (const Value *Each : I->operand_values())
      if (const Value *Cursor = cursorOf(*Each, L, Depth - 1))
        return Cursor;
  // As in `*s->next++`.
  const auto IsStored = [](const User *U) {
    return any_of(U->users(), [&](const User *By) {
      return isa<StoreInst>(By) && By->getOperand(0) == U;
    });
  };
  return isa<LoadInst>(I) && any_of(I->users(), IsStored) ? I : nullptr;
}

/// An access bounds a cursor even if no exit depends on the accessed value.
void Slice::addCursors(AbstractLoop &L) {
  if (!L.L)
    return;
  SmallVector<BasicBlock *> Latches;
  L.L->getLoopLatches(Latches);
  DenseMap<const Value *, const Instruction *>
      Cursors; // With the first access.
  for (const BasicBlock *B : L.L->blocks())
    if (all_of(Latches, [&](const BasicBlock *Latch) {
          return L.In->G.Dominators.dominates(B, Latch);
        }))
      for (const Instruction &I : *B) {
        for (const Value *Pointer : accessesOf(I, P))
          if (const Value *Cursor = cursorOf(*Pointer, *L.L, 8);
              Cursor && (&L == Main || L.In->Values.count(Cursor)) &&
              Cursors.size() < MaxCursors &&
              Cursors.try_emplace(Cursor, &I).first->second == &I)
            assumeValid(*L.In, I, Pointer);
        // An element that is passed to a function belongs to its array too.
        if (&L == Main && isa<GetElementPtrInst>(I) &&
            cursorOf(*I.getOperand(I.getNumOperands() - 1), *L.L, 8) &&
            any_of(I.users(), [](const User *U) { return isa<CallBase>(U); }) &&
            !mayGrow(*L.In, I))
          assumeSmallIndex(*L.In, I, I);
      }
}

/// Adds the integers of \p Type in \p Table to \p Range. Returns false if it has other contents.
static bool addElements(const Constant &Table, IntType Type,
                        std::set<Int> &Range) {
  if (const auto *Number = dyn_cast<ConstantInt>(&Table);
      Number && Number->getBitWidth() == Type.Bits) {
    Range.insert(Type.IsSigned ? Int(Number->getSExtValue())
                               : Number->getZExtValue());
    return true;
  }
  unsigned I = 0;
  for (; Table.getType()->isAggregateType() && Table.getAggregateElement(I);
       ++I)
    if (I > 1024 || !addElements(*Table.getAggregateElement(I), Type, Range))
      return false;
  return I;
}

const Cell &Slice::internCell(Cell C) {
  ReadClasses.set(C.Where.Class);
  const Value *Variable =
      isa<AllocaInst, GlobalValue>(C.Where.Base) ? C.Where.Base : nullptr;
  return Cells
      .try_emplace({C.Address, C.Where.Size, C.Where.Class, Variable}, C)
      .first->second;
}

Ref Slice::load(Activation &A, const LoadInst &I) {
  const Value &Pointer = *I.getPointerOperand();
  const Location Where = locate(A, Pointer, I.getType());

  if (!I.isSimple() || widthOf(I) != 8 * Where.Size || !widthOf(Pointer) ||
      isErrno(*Where.Base, P))
    return nullptr;
  const Cell &C = internCell({valueOf(A, Pointer), Where, P.spell(I), typeOf(I),
                              I.getType()->isPointerTy(),
                              !Where.IsMember && isConst(P.spell(I).Type)});
  assumeValid(A, I, &Pointer);
  if (any_of(P.unsequencedWith(I), [&](const Instruction *Other) {
        return isa<CallBase>(Other) && mayWrite(A, *Other, C);
      }))
    return nullptr;
  const auto *Table = dyn_cast<GlobalVariable>(Where.Base);
  if (!Table || !P.Units.isConstant(*Table))
    return readBefore(A, I, C);
  const Ref Element = readUnknown({}, nullptr, C);
  std::set<Int> Range;
  if (I.getAlign().value() < Where.Size ||
      !addElements(*Table->getInitializer(), C.Type, Range))
    return Element;
  if (Range.size() == 1)
    return number(*Range.begin());
  const Ref Read = wrap(Element, C.Type);
  std::vector<Ref> Cases;
  if (Range.size() > MaxTableCases)
    Cases = {all({atMost(number(*Range.begin()), Read),
                  atMost(Read, number(*Range.rbegin()))})};
  else
    for (const Int Each : Range)
      Cases.push_back(equal(Read, number(Each)));
  assume(A, I, any(Cases));
  return Element;
}

Ref Slice::readUnknown(const Position &At, const Value *By, const Cell &C) {
  std::vector<Ref> &Earlier = UnknownReads[At];
  for (Ref Each : Earlier)
    if (const Cell &Other = *originOf(Each).Read;
        Other.Address == C.Address && Other.Where.Size == C.Where.Size)
      return Each;
  const Ref Value = record(symbol(C.Type.min(), C.Type.max()),
                           {std::max(At, birthOf(C.Address)), By, &C});
  // An inner loop often starts where the outer one has just read.
  size_t Compared = 0;
  for (Ref Each : Earlier)
    if (const Cell &Other = *originOf(Each).Read;
        Within.Reach > Scope::LoopOnly && Other.Where.Size == C.Where.Size &&
        Other.Where.Class == C.Where.Class &&
        !subtract(Other.Address, C.Address)->isConstant() &&
        Compared++ < MaxComparedReads)
      Facts.push_back(implies(equal(Other.Address, C.Address),
                              equal(wrap(Each, C.Type), Value)));
  Earlier.push_back(Value);
  return Value;
}

bool Slice::isCursor(Ref Address) const {
  const SliceVariable *V =
      originOf(add(Address, -constantOf(Address))).Variable;
  return V && V->Of == Main && V->Source;
}

Ref Slice::readAfterWrite(Activation &A, const Instruction &I, const Cell &C) {
  const auto Unknown = [&] { return readUnknown(A.at(&I), &I, C); };
  const auto *Store = dyn_cast<StoreInst>(&I);
  const auto *Fill = dyn_cast<MemIntrinsic>(&I);
  if (const auto *Call = dyn_cast<CallBase>(&I); Call && !Fill) {
    // The contents of arrays and the links of lists are rarely worth the slice of a callee.
    if (Activation *Callee =
            (C.Where.IsMember && !(C.IsPointer && isCursor(C.Address))) ||
                    isInvariant(C.Address, *Main) ||
                    isa<AllocaInst>(C.Where.Base)
                ? inlineCall(A, *Call)
                : nullptr)
      return readBefore(*Callee, *Callee->G.Return, C);
    return &C == &InputCell ? readInputAfter(A, *Call) : Unknown();
  }
  if (&C == &InputCell)
    return Unknown();
  if (Store ? Store->isAtomic() : !Fill || !isa<ConstantInt>(Fill->getLength()))
    return Unknown();
  const Value &Pointer = *I.getOperand(Store != nullptr),
              &Stored = *I.getOperand(Store == nullptr);
  const Int Size = Store ? uint64_t(Layout.getTypeStoreSize(Stored.getType()))
                         : cast<ConstantInt>(Fill->getLength())->getZExtValue();
  const Ref Offset =
      wrap(subtract(C.Address, valueOf(A, Pointer)), {PointerType.Bits, true});
  const Ref IsApart = any({atMost(number(Size), Offset),
                           atMost(add(Offset, C.Where.Size), number(0))});
  if (isTrue(IsApart))
    return readBefore(A, I, C);
  if (isa<MemTransferInst>(I) && !I.isVolatile() && Offset->isConstant() &&
      Offset->Constant >= 0 && Offset->Constant + C.Where.Size <= Size) {
    Cell Source = C;
    Source.Address = add(valueOf(A, Stored), Offset);
    const Location Whole = locate(A, Stored, nullptr);
    Source.Where.Base = Whole.Base;
    Source.Where.PartOf |= Whole.PartOf;
    Source.Where.Offset.reset();
    return readBefore(A, I, internCell(Source));
  }
  if (!Store || widthOf(Stored) != C.Type.Bits)
    return Unknown();
  if (Offset == number(0))
    return valueOf(A, Stored);
  // Two members or links of one type are the same or disjoint.
  if (!Within.TrustsTypes || (!C.Where.IsMember && !C.IsPointer) ||
      Offset->isConstant())
    return Unknown();
  TrustedCells.insert(&C);
  const Ref New = valueOf(A, Stored);
  return choice(isZero(Offset), New, readBefore(A, I, C));
}

Ref Slice::readBefore(Activation &A, const Instruction &I, const Cell &C) {
  const Instruction *Write = I.getPrevNode();
  while (Write && !mayWrite(A, *Write, C))
    Write = Write->getPrevNode();
  const Value *Point =
      Write ? static_cast<const Value *>(Write) : I.getParent();
  if (Ref Known = Contents.lookup({&A, Point, &C}))
    return Known;
  const Ref Result = --MemoryBudget < 0 || ValueBudget < 0
                         ? readUnknown(A.at(Point), nullptr, C)
                     : Write ? readAfterWrite(A, *Write, C)
                             : readAtStart(A, *I.getParent(), C);
  return Contents[{&A, Point, &C}] = Result;
}

Ref Slice::readAtHeader(AbstractLoop &L, const Cell &C) {
  Activation &A = *L.In;
  const auto Modifies = [&](const BasicBlock *B) {
    return any_of(*B, [&](const Instruction &I) { return mayWrite(A, I, C); });
  };

  if (L.L ? none_of(L.L->blocks(), Modifies) : none_of(A.G.Order, Modifies)) {
    if (!L.L ||
        (&L == Main && (Within.Reach == Scope::LoopOnly || &C == &InputCell))) {
      Position Before = L.L ? L.Begin : Position();
      if (L.L)
        --Before.back();
      return readUnknown(Before, nullptr, C);
    }
    return merge(A, *L.L->getHeader(), /*IsBackward=*/false,
                 [&](const BasicBlock &From) {
                   return readBefore(A, *From.getTerminator(), C);
                 });
  }
  // In `for (p = &first; *p;)`, the variable is `*p` for the current p.
  const SliceVariable *Link = originOf(C.Address).Variable;
  const bool IsIndirect = Link && Link->Of == &L && &L == Main && L.L &&
                          Link->Source && C.IsPointer && !C.Where.IsMember &&
                          Within.TrustsTypes;
  if (!isInvariant(C.Address, L) && !IsIndirect)
    return readUnknown(L.Begin, nullptr, C);
  for (const SliceVariable *V : L.Variables)
    if (V->InMemory && V->InMemory->Address == C.Address &&
        V->InMemory->Where.Size == C.Where.Size)
      return V->Head;
  return addVariable(L, nullptr, &C).Head;
}

Ref Slice::readAtStart(Activation &A, const BasicBlock &B, const Cell &C) {
  // What an array or the input held before the loop does not bound it.
  if (!isInside(A, B) && (&C == &InputCell || !isInvariant(C.Address, *Main) ||
                          (Within.IsSparse && A.G.entriesOf(B).size() > 2)))
    return readUnknown(A.at(&B), nullptr, C);
  if (A.G.Loops.isLoopHeader(&B))
    return readAtHeader(loopAt(A, A.G.Loops.getLoopFor(&B)), C);
  if (!B.isEntryBlock())
    return merge(A, B, /*IsBackward=*/false, [&](const BasicBlock &From) {
      return readBefore(A, *From.getTerminator(), C);
    });
  // The memory of locals and of copied arguments is new.
  const auto *Copied = dyn_cast_or_null<Argument>(C.Where.Base);
  const auto *Local = dyn_cast_or_null<AllocaInst>(C.Where.Base);
  if ((Copied && Copied->hasByValAttr() && Copied->getParent() == &A.F) ||
      (Local && Local->getFunction() == &A.F))
    return readUnknown(A.at(&B), nullptr, C);
  if (A.Caller)
    return readBefore(*A.Caller, *A.Call, C);
  return Main->L ? readUnknown({}, nullptr, C) : readAtHeader(*Main, C);
}

} // namespace transver::loops
