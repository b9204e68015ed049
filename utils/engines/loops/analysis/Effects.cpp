//===- Effects.cpp - What an instruction may modify -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Effects.h"
#include "engines/loops/analysis/KnownCalls.h"
#include "llvm/Analysis/ValueTracking.h"
#include "llvm/IR/GetElementPtrTypeIterator.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::loops {

static bool isVariable(const Value *Base) {
  return isa<AllocaInst, GlobalVariable>(Base);
}

/// Returns true if \p Pointer is stored, returned or merged with another.
static bool isKept(const Value &Pointer) {
  return any_of(Pointer.users(), [&](const User *U) {
    return isa<PHINode, SelectInst, ReturnInst>(U) ||
           (isa<StoreInst>(U) && U->getOperand(0) == &Pointer) ||
           (isa<BitCastInst>(U) && isKept(*U));
  });
}

/// Returns true for `f(s, &s->member)`, which gives a function two names for the member.
static bool isPassedWithOwner(const GetElementPtrInst &Member) {
  return Member.getResultElementType()->isIntOrPtrTy() &&
         any_of(Member.users(), [&](const User *U) {
           return isa<CallBase>(U) &&
                  any_of(U->operand_values(), [&](const Value *Other) {
                    return skipCopies(Other) == getUnderlyingObject(&Member);
                  });
         });
}

SmallVector<const Value *> basesOf(const Value &Pointer) {
  SmallVector<const Value *> Bases;
  getUnderlyingObjects(&Pointer, Bases, nullptr, /*MaxLookup=*/64);
  return Bases;
}

Effects::Effects(Program &P)
    : P(P), Layout(P.Units.units()[0]->getDataLayout()) {
  traceFunctionPointers();
  DenseMap<const Function *, SetVector<const Function *>> Callers;
  for (const Function *F : P.Functions)
    for (const Instruction &I : instructions(*F)) {
      if (isa<GetElementPtrInst>(I) && I.getNumOperands() > 2 &&
          (isKept(I) || isPassedWithOwner(cast<GetElementPtrInst>(I))))
        Exposed.set(locate(I, nullptr).Class);
      if (const auto *Call = dyn_cast<CallBase>(&I))
        for (const Function *Callee : targetsOf(*Call))
          Callers[Callee].insert(F);
    }
  Locations.clear();
  for (SetVector<const Function *> Work(P.Functions.rbegin(),
                                        P.Functions.rend());
       !Work.empty();)
    for (const Function *F : Work.takeVector())
      if (summarize(*F))
        Work.set_union(Callers[F]);
}

unsigned Effects::classOf(const Twine &Name) {
  return ClassNumbers.try_emplace(Name.str(), ClassNumbers.size())
      .first->second;
}

void Effects::addRecords(CType T, AliasClasses &To) {
  T = elementOf(T);
  if (!recordName(T).empty() && !To.test_and_set(classOf(recordName(T))))
    return;
  for (const DIDerivedType *M : membersOf(T))
    addRecords(M->getBaseType(), To);
}

unsigned Effects::memberClass(StringRef Record, uint64_t RecordSize,
                              uint64_t Offset) {
  return classOf((Record.empty() ? "anon" : Record) + "." + Twine(RecordSize) +
                 "." + Twine(Offset));
}

unsigned Effects::memberClass(StructType &Record, unsigned Index) {
  return memberClass(recordName(Record), Layout.getTypeAllocSize(&Record),
                     Layout.getStructLayout(&Record)->getElementOffset(Index));
}

/// Constant addresses are folded, so the IR does not show the members of a global.
void Effects::addMembersAt(CType T, uint64_t Offset, Location &To) {
  T = elementOf(T);
  for (const DIDerivedType *M : membersOf(T)) {
    const uint64_t Start = M->getOffsetInBits() / 8,
                   Within = Offset % std::max<uint64_t>(sizeOf(T), 1);
    if (Within < Start || Within - Start >= sizeOf(M->getBaseType()))
      continue;
    To.PartOf.set(classOf(recordName(T)));
    To.Modifies.set(memberClass(recordName(T), sizeOf(T), Start));
    addMembersAt(M->getBaseType(), Within - Start, To);
  }
}

const Location &Effects::locate(const Value &Pointer, Type *Scalar) {
  const auto [At, IsNew] = Locations.try_emplace({&Pointer, Scalar});
  Location &L = At->second;
  if (!IsNew)
    return L;
  L.Size = Scalar ? uint64_t(Layout.getTypeStoreSize(Scalar)) : 0;
  L.Offset = 0;
  L.Base = skipCopies(&Pointer);
  int64_t Folded = 0;
  while (const auto *Element = dyn_cast<GEPOperator>(L.Base)) {
    APInt Offset(Layout.getIndexTypeSizeInBits(Element->getType()), 0);
    const bool IsFixed = Element->accumulateConstantOffset(Layout, Offset) &&
                         Offset.isSignedIntN(32);
    if (IsFixed && isa<Constant>(Element))
      Folded += Offset.getSExtValue();
    if (L.Offset && IsFixed)
      *L.Offset += Offset.getSExtValue();
    else
      L.Offset.reset();
    const bool HasInnerMember = L.IsMember;
    for (auto Step = gep_type_begin(Element); Step != gep_type_end(Element);
         ++Step)
      if (StructType *Record = Step.getStructTypeOrNull()) {
        L.PartOf.set(classOf(recordName(*Record)));
        L.IsMember = true;
        if (!HasInnerMember)
          L.Class = memberClass(
              *Record, cast<ConstantInt>(Step.getOperand())->getZExtValue());
      }
    L.Base = skipCopies(Element->getPointerOperand());
  }
  if (const auto *Global = dyn_cast<GlobalValue>(L.Base)) {
    const GlobalValue &Defined = P.Units.resolve(*Global);
    L.Base = &Defined;
    L.Modifies.set(classOf("@" + Defined.getName()));
    if (L.Offset || !L.IsMember)
      addMembersAt(P.spellPointee(Defined).Type, L.Offset.value_or(Folded), L);
    if (Defined.isDeclaration())
      L.PartOf.set(classOf("extern"));
  }
  if (L.IsMember)
    L.Modifies.set(L.Class);
  L.PartOf |= L.Modifies;
  const bool IsPlain =
      !L.IsMember || Exposed.test(L.Class) || isa<GlobalValue>(L.Base);
  const CType T = !Scalar || (IsPlain && Scalar->isPointerTy())
                      ? elementOf(P.spellPointee(Pointer, 5).Type)
                      : nullptr;
  if (IsPlain) {
    const std::string Name =
        (Scalar ? Scalar->isPointerTy() : isPointer(T))
            ? "*" + recordName(pointeeOf(T)).str()
            : utostr(Scalar ? L.Size : std::max<uint64_t>(sizeOf(T), 1));
    // A plain pointer may refer to any of these members and variables, but they do not overlap each other.
    const unsigned Plain = classOf(Name), Named = classOf("&" + Name);
    const bool IsNamed = L.IsMember || isa<GlobalValue>(L.Base);
    L.Modifies.set(IsNamed ? Named : Plain);
    L.PartOf.set(Plain);
    if (!IsNamed)
      L.PartOf.set(Named);
    if (!L.IsMember)
      L.Class = IsNamed ? Named : Plain;
  }
  if (!Scalar)
    addRecords(T, L.Modifies);
  return L;
}

bool Effects::escapes(const Value &Pointer) {
  if (const auto [At, IsNew] = Escapes.try_emplace(&Pointer, true); !IsNew)
    return At->second;
  const bool Result = any_of(Pointer.uses(), [&](const Use &U) {
    const User *By = U.getUser();
    if (isa<GetElementPtrInst, BitCastInst>(By))
      return escapes(*By);
    const auto *Call = dyn_cast<CallInst>(By);
    const unsigned N = U.getOperandNo();
    if (!Call)
      return !isa<LoadInst, ICmpInst>(By) && !(isa<StoreInst>(By) && N == 1);
    const Function *Callee = P.targetOf(*Call);
    if (!Callee || N >= Callee->arg_size())
      return true;
    return Callee->isDeclaration() ? !Callee->getArg(N)->hasNoCaptureAttr()
                                   : escapes(*Callee->getArg(N));
  });
  return Escapes[&Pointer] = Result;
}

Overlap Effects::overlap(const Location &Read, const Location &Written) {
  if (Read.Base != Written.Base) {
    if ((isVariable(Read.Base) && isVariable(Written.Base)) ||
        isPrivate(*Read.Base) || isPrivate(*Written.Base))
      return Overlap::No;
  } else if (Read.Offset && Written.Offset && Written.Size) {
    if (*Read.Offset < *Written.Offset + int64_t(Written.Size) &&
        *Written.Offset < *Read.Offset + int64_t(Read.Size))
      return Overlap::Possible;
    // Another base may have a different value in each iteration.
    if (isVariable(Read.Base))
      return Overlap::No;
  } else if (!Read.IsMember || !Written.IsMember) {
    return Overlap::Possible;
  }
  return Read.PartOf.intersects(Written.Modifies) ? Overlap::Possible
                                                  : Overlap::NotByType;
}

void Effects::addForeignCall(const CallBase &Call, Effect &To) {
  const LibraryModel Model = modelOf(Call, P);
  To.Input = Model.Input;
  if (Model.WritesNothing || Call.onlyReadsMemory() || Call.doesNotReturn())
    return;
  To.WritesElsewhere = !Call.onlyAccessesInaccessibleMemOrArgMem() &&
                       !Call.onlyAccessesArgMemory();
  if (To.WritesElsewhere)
    To.Classes.set(classOf("extern"));
  const bool IsCallback = !P.targetOf(Call) && !Call.isInlineAsm();
  for (unsigned I = 0; I < Call.arg_size() && !Model.IsAllocatorHook; ++I) {
    const Value *Each = Call.getArgOperand(I);
    if (!Each->getType()->isPointerTy() || Call.onlyReadsMemory(I) ||
        isa<ConstantPointerNull>(Each))
      continue;
    // WritesElsewhere still covers the arguments that are unlikely to be written.
    const CType T = P.spellPointee(*Each, 5).Type;
    if (!To.WritesElsewhere || !(isConst(T) || (IsCallback && isRecord(T))))
      To.Pointers.insert(Each);
  }
}

Effect Effects::compute(const Instruction &I) {
  Effect Own;
  const auto *Call = dyn_cast<CallBase>(&I);
  if (!Call) {
    // Another thread's writes become visible at an atomic operation.
    Own.WritesElsewhere = I.isAtomic();
    if (isa<StoreInst>(I) && skipCopies(I.getOperand(1))->getName() == "optind")
      Own.Input = InputUse::Rewinds;
    if (I.mayWriteToMemory() && !isa<LoadInst, FenceInst>(I))
      Own.Pointers.insert(I.getOperand(isa<StoreInst>(I)));
    return Own;
  }
  const Function *Callee = P.targetOf(*Call);
  if (!Callee || Callee->isDeclaration())
    addForeignCall(*Call, Own);

  constexpr size_t MaxRelinkingTargets = 3;
  const bool IsModeled = Own.Input != InputUse::None,
             IsAllocator = !Callee && modelOf(*Call, P).IsAllocatorHook;
  for (const Function *Target : targetsOf(*Call)) {
    // Any destructor has the type of free(). A pointer that only the user sets is foreign code.
    if (IsAllocator ? !Flows.count({Target, Call})
                    : !Callee && !mayReach(*Target, *Call))
      continue;
    // Control comes back from it only by a longjmp(), which is unsupported.
    if (P.Units.neverReturns(*Target) &&
        !P.graphOf(*I.getFunction()).Unsupported)
      continue;
    const Effect &Summary = Known[Target];
    Own.WritesElsewhere |= Summary.WritesElsewhere;
    Own.Classes |= Summary.Classes;
    if (targetsOf(*Call).size() <= MaxRelinkingTargets ||
        Flows.count({Target, Call}))
      Own.Relinked |= Summary.Relinked;
    Own.Input = IsModeled ? Own.Input : std::max(Own.Input, Summary.Input);
    // What an allocator writes into a freed block is never read.
    if (IsAllocator)
      continue;
    for (const Value *Parameter : Summary.Pointers) {
      const unsigned N = cast<Argument>(Parameter)->getArgNo();
      if (N < Call->arg_size() &&
          Call->getArgOperand(N)->getType()->isPointerTy())
        Own.Pointers.insert(Call->getArgOperand(N));
      else
        Own.WritesElsewhere = true;
    }
  }
  return Own;
}

bool isBackLink(StringRef Name) {
  static const Regex Backward(
      "(prev|pred|parent|back|blink|owner)[^>.]*$|[>.]up$", Regex::IgnoreCase);
  return Backward.match(Name);
}

/// Returns true if \p A and \p B are the same expression, with no write between them.
static bool isSameValue(const Value *A, const Value *B) {
  A = skipCopies(A), B = skipCopies(B);
  if (A == B || !isa<LoadInst, GetElementPtrInst>(A) || !isa<Instruction>(B))
    return A == B;
  const auto *X = cast<Instruction>(A), *Y = cast<Instruction>(B);
  if (isa<LoadInst>(X)) {
    if (X->getParent() != Y->getParent())
      return false;
    if (Y->comesBefore(X))
      std::swap(X, Y);
    if (std::any_of(X->getIterator(), Y->getIterator(),
                    [](const Instruction &I) { return I.mayWriteToMemory(); }))
      return false;
  }
  return X->isSameOperationAs(Y) &&
         std::equal(X->value_op_begin(), X->value_op_end(), Y->value_op_begin(),
                    isSameValue);
}

bool Effects::onlyUnlinks(const Instruction &I) {
  if (!isa<StoreInst>(I) || isa<ConstantData>(I.getOperand(0)))
    return isa<StoreInst, MemSetInst>(I);
  const auto *Next = dyn_cast<LoadInst>(skipCopies(I.getOperand(0)));
  if (!Next || !Next->getType()->isPointerTy())
    return false;
  const Location &From = locate(*Next->getPointerOperand(), Next->getType()),
                 &To = locate(*I.getOperand(1), Next->getType());
  if (!From.IsMember || (To.IsMember && To.Class != From.Class) ||
      isBackLink(P.spell(*Next).Text))
    return false;
  // As in `*p = (*p)->next`.
  if (const auto *Node = dyn_cast<LoadInst>(From.Base);
      Node && isSameValue(Node->getPointerOperand(), I.getOperand(1)))
    return true;
  // As in `p->prev->next = p->next`.
  const auto *Previous = dyn_cast<LoadInst>(To.Base);
  return Previous && isBackLink(P.spell(*Previous).Text) &&
         StringRef(P.spell(*Previous).Text).contains_insensitive("pre") &&
         isSameValue(
             locate(*Previous->getPointerOperand(), Previous->getType()).Base,
             From.Base);
}

bool Effects::summarize(const Function &F) {
  Effect &Summary = Known[&F];
  const auto Extent = [&] {
    return std::tuple(Summary.Pointers.size(), Summary.WritesElsewhere,
                      Summary.Classes.count(), Summary.Relinked.count(),
                      Summary.Input);
  };
  const auto Before = Extent();
  Summary.WritesElsewhere |= P.graphOf(F).Unsupported != nullptr;
  for (const Instruction &I : instructions(F)) {
    if (!I.mayWriteToMemory() && !isa<CallBase>(I))
      continue;
    const Effect Own = compute(I);
    Summary.WritesElsewhere |= Own.WritesElsewhere;
    Summary.Classes |= Own.Classes;
    Summary.Relinked |= Own.Relinked;
    Summary.Input = std::max(Summary.Input, Own.Input);
    for (const Value *Pointer : Own.Pointers) {
      const Location &L = locate(
          *Pointer, isa<StoreInst>(I) ? I.getOperand(0)->getType() : nullptr);
      if (isa<Argument>(L.Base) && !L.IsMember) {
        Summary.Pointers.insert(L.Base);
      } else if (!isa<AllocaInst>(L.Base)) {
        Summary.WritesElsewhere = true;
        if (!L.IsMember)
          for (const Value *Base : basesOf(*L.Base))
            if (isa<Argument>(Base))
              Summary.Pointers.insert(Base);
        // An object that the function has just allocated is none of its caller's.
        if (const auto *New = dyn_cast<CallBase>(L.Base);
            New && New->returnDoesNotAlias())
          continue;
        Summary.Classes |= L.Modifies;
        if (!onlyUnlinks(I))
          Summary.Relinked |= L.Modifies;
      }
    }
  }
  return Extent() != Before;
}

const Effect &Effects::of(const Instruction &I) {
  const auto At = Known.find(&I);
  return At != Known.end() ? At->second : Known[&I] = compute(I);
}

} // namespace transver::loops
