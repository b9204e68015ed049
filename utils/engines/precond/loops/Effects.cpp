//===- Effects.cpp - What an instruction may modify -----------------------===//

#include "engines/precond/loops/Effects.h"
#include "engines/precond/loops/Library.h"
#include "llvm/Analysis/ValueTracking.h"
#include "llvm/IR/GetElementPtrTypeIterator.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/IntrinsicInst.h"

using namespace llvm;

namespace transver::precond {

/// Returns the tag of the struct \p T, or else its innermost typedef.
static StringRef recordName(CType T) {
  StringRef Name;
  for (; isRecord(T);
       T = T == plain(T) ? nullptr : cast<DIDerivedType>(T)->getBaseType())
    if (!T->getName().empty())
      Name = T->getName();
  return Name;
}

/// Returns the same name for an IR type such as `struct.name.12`.
static StringRef recordName(const StructType &T) {
  return T.hasName() ? T.getName().split('.').second.split('.').first : "";
}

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

/// Returns true if \p F is used other than by calls, or to make Clang emit it.
static bool isAddressTaken(const Value &F) {
  return any_of(F.uses(), [](const Use &U) {
    const User *By = U.getUser();
    if (const auto *Call = dyn_cast<CallBase>(By))
      return !Call->isCallee(&U);
    if (isa<ConstantExpr>(By))
      return isAddressTaken(*By);
    return !isa<BlockAddress>(By) &&
           !By->getName().contains("__transver_keeps_");
  });
}

Effects::Effects(Program &P)
    : P(P), Layout(P.Units.units()[0]->getDataLayout()) {
  for (const std::unique_ptr<Module> &Unit : P.Units.units())
    for (const Function &F : *Unit)
      if (isAddressTaken(F))
        if (const auto *Own = dyn_cast<Function>(&P.Units.resolve(F));
            Own && !Own->isDeclaration())
          AddressTaken.insert(Own);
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
  while (const auto *Element = dyn_cast<GEPOperator>(L.Base)) {
    APInt Offset(Layout.getIndexTypeSizeInBits(Element->getType()), 0);
    if (L.Offset && Element->accumulateConstantOffset(Layout, Offset) &&
        Offset.isSignedIntN(32))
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
              recordName(*Record), Layout.getTypeAllocSize(Record),
              Layout.getStructLayout(Record)->getElementOffset(
                  cast<ConstantInt>(Step.getOperand())->getZExtValue()));
      }
    L.Base = skipCopies(Element->getPointerOperand());
  }
  if (const auto *Global = dyn_cast<GlobalValue>(L.Base)) {
    const GlobalValue &Defined = P.Units.resolve(*Global);
    L.Base = &Defined;
    L.Modifies.set(classOf("@" + Defined.getName()));
    if (L.Offset)
      addMembersAt(P.spellPointee(Defined).Type, *L.Offset, L);
    if (Defined.isDeclaration())
      L.PartOf.set(classOf("extern"));
  }
  const bool IsPlain =
      !L.IsMember || Exposed.test(L.Class) || isa<GlobalValue>(L.Base);
  const CType T = !Scalar || (IsPlain && Scalar->isPointerTy())
                      ? elementOf(P.spellPointee(Pointer, 5).Type)
                      : nullptr;
  if (IsPlain) {
    const unsigned ByType =
        (Scalar ? Scalar->isPointerTy() : isPointer(T))
            ? classOf("*" + recordName(pointeeOf(T)))
            : classOf(
                  Twine(Scalar ? L.Size : std::max<uint64_t>(sizeOf(T), 1)));
    L.Modifies.set(ByType);
    L.Class = L.IsMember ? L.Class : ByType;
  }
  L.Modifies.set(L.Class);
  L.PartOf |= L.Modifies;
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

/// Returns true if a pointer of the C type \p Declared may point to \p F.
static bool hasSignature(const Function &F, const DISubroutineType &Declared) {
  if (!F.getSubprogram())
    return true;
  for (const auto [A, B] : zip(F.getSubprogram()->getType()->getTypeArray(),
                               Declared.getTypeArray()))
    if (plain(pointeeOf(A)) && plain(pointeeOf(B)) &&
        recordName(pointeeOf(A)) != recordName(pointeeOf(B)))
      return false;
  return true;
}

const std::vector<const Function *> &Effects::targetsOf(const CallBase &Call) {
  const auto [At, IsNew] = Targets.try_emplace(&Call);
  std::vector<const Function *> &All = At->second;
  if (!IsNew || Call.isInlineAsm() || isa<IntrinsicInst>(Call))
    return All;
  const Function *Callee = P.targetOf(Call);
  if (Callee && !Callee->isDeclaration())
    return All = {Callee};
  const auto AddPointees = [&](const Value &Pointer) {
    if (const auto *Named = dyn_cast<Function>(skipCopies(&Pointer))) {
      if (const auto *F = dyn_cast<Function>(&P.Units.resolve(*Named));
          F && !F->isDeclaration())
        All.push_back(F);
      return;
    }
    const auto *Declared = dyn_cast_or_null<DISubroutineType>(
        plain(pointeeOf(P.spell(Pointer, 5).Type)));
    if (Callee && !Declared)
      return;
    const size_t Count = Callee ? Declared->getTypeArray().size() - 1
                                : Call.getFunctionType()->getNumParams();
    copy_if(AddressTaken, std::back_inserter(All), [&](const Function *F) {
      return F->arg_size() == Count &&
             (!Declared || hasSignature(*F, *Declared)) &&
             (Callee || all_of(F->args(), [&](const Argument &A) {
                return A.getType()->isPointerTy() ==
                       Call.getArgOperand(A.getArgNo())
                           ->getType()
                           ->isPointerTy();
              }));
    });
  };
  if (!Callee)
    AddPointees(*Call.getCalledOperand());
  else
    for (const Value *Each : Call.args())
      if (Each->getType()->isPointerTy())
        for (const Value *Base : basesOf(*Each))
          AddPointees(isa<Function>(Base) || !P.isVariable(*Each) ? *Base
                                                                  : *Each);
  // Its handler is in a struct.
  if (Callee && Callee->getName() == "sigaction")
    copy_if(AddressTaken, std::back_inserter(All), [](const Function *F) {
      return F->arg_size() % 2 && F->getArg(0)->getType()->isIntegerTy() &&
             F->getReturnType()->isVoidTy();
    });
  return All;
}

std::vector<const CallBase *> Effects::allCallsOf(const Function &F) const {
  std::vector<const CallBase *> Calls;
  if (F.hasLocalLinkage() && !AddressTaken.count(&F))
    for (const User *U : F.users()) {
      if (isa<ConstantExpr>(U))
        return {};
      if (const auto *Call = dyn_cast<CallBase>(U))
        Calls.push_back(Call);
    }
  return Calls;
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
  const bool IsModeled = Own.Input != InputUse::None;
  for (const Function *Target : targetsOf(*Call)) {
    // Control comes back from it only by a longjmp(), which is unsupported.
    if (P.Units.neverReturns(*Target) &&
        !P.graphOf(*I.getFunction()).Unsupported)
      continue;
    const Effect &Summary = Known[Target];
    Own.WritesElsewhere |= Summary.WritesElsewhere;
    Own.Classes |= Summary.Classes;
    if (targetsOf(*Call).size() <= MaxRelinkingTargets)
      Own.Relinked |= Summary.Relinked;
    Own.Input = IsModeled ? Own.Input : std::max(Own.Input, Summary.Input);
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
        if (isa<StoreInst>(I) ? !isa<ConstantData>(I.getOperand(0))
                              : !isa<MemSetInst>(I))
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

} // namespace transver::precond
