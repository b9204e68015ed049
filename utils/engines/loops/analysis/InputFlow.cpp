//===- InputFlow.cpp - Where the input of a project goes ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/InputFlow.h"
#include "engines/loops/analysis/KnownCalls.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::loops {

std::string nameOfCallee(const CallBase &Call, const Program &P) {
  const std::string Text = P.spell(*Call.getCalledOperand(), 3).Text;
  return Text.substr(Text.find_last_of(">.") + 1);
}

InputFlow::InputFlow(Program &P, Effects &Writes) : P(P), Writes(Writes) {
  for (const Function *F : P.Functions)
    for (const Instruction &I : instructions(*F))
      if (const auto *Store = dyn_cast<StoreInst>(&I))
        Stores[memoryAt(*Store->getPointerOperand())].push_back(Store);
  findReaders();
  for (const Function *F : P.Functions)
    for (const Instruction &I : instructions(*F))
      addEdges(I);
  for (size_t I = 0; I < Filled.size(); ++I)
    for (const Node &To : Edges.lookup(Filled[I]))
      if (To.second)
        Filled.insert(To);
  Reached.set_union(Filled);
  for (size_t I = 0; I < Reached.size(); ++I)
    Reached.set_union(Edges.lookup(Reached[I]));
  for (const Function *F : P.Functions)
    for (const Instruction &I : instructions(*F))
      if (isa<ICmpInst>(I) && cast<ICmpInst>(I).isEquality() &&
          carries(*I.getOperand(0)) && carries(*I.getOperand(1)))
        for (const Value *Key : I.operand_values())
          if (const auto *Load = dyn_cast<LoadInst>(
                  isa<CastInst>(Key) ? cast<User>(Key)->getOperand(0) : Key))
            Matched.insert(Writes.locate(*Load->getOperand(0), nullptr).Base);
}

InputFlow::Node InputFlow::memoryAt(const Value &Pointer) {
  const Location &L = Writes.locate(Pointer, nullptr);
  if (L.IsMember)
    return {nullptr, L.Class + 1};
  const SmallVector<const Value *> Bases = basesOf(*L.Base);
  const Value *Base = Bases.empty() ? L.Base : Bases[0];
  // An array on the heap goes by the member that points to it.
  if (const auto *Load = dyn_cast<LoadInst>(Base))
    if (const Location &Owner = Writes.locate(*Load->getOperand(0), nullptr);
        Owner.IsMember)
      return {nullptr, ~Owner.Class};
  return {Base, 1};
}

bool InputFlow::pointsToBytes(const Value &Pointer) {
  const Location &L = Writes.locate(Pointer, nullptr);
  if (isa<GlobalVariable>(L.Base) &&
      P.Units.isConstant(*cast<GlobalVariable>(L.Base)))
    return false;
  // The spelling omits casts, so this holds for `*(uint16_t *)bytes` too.
  const CType T = P.spellPointee(L.IsMember ? Pointer : *L.Base, 4).Type;
  if (L.IsMember)
    return sizeOf(elementOf(T)) == 1 && (!L.Offset || sizeOf(T) != 1);
  return isa<AllocaInst, GlobalVariable>(L.Base)
             ? sizeOf(elementOf(T)) == 1 && sizeOf(T) > 1
             : sizeOf(T) <= 1;
}

bool InputFlow::readsRawInput(const LoadInst &Load) {
  const Value &Pointer = *Load.getPointerOperand();
  if (!Load.getType()->isIntegerTy() || isErrno(Pointer, P))
    return false;
  const auto *Member = dyn_cast<GetElementPtrInst>(&Pointer);
  return pointsToBytes(Pointer) || Filled.count(memoryAt(Pointer)) ||
         (Member && Member->getSourceElementType()->isStructTy() &&
          !isa<GlobalValue>(Writes.locate(Pointer, nullptr).Base) &&
          !Stores.count(memoryAt(Pointer)));
}

bool InputFlow::movesCursor(const Function &F) {
  DenseSet<Node> Moved;
  SmallSetVector<const Value *, 16> Addresses;
  for (const Instruction &I : instructions(F))
    if (isa<StoreInst>(I) &&
        isa<GetElementPtrInst, BinaryOperator>(I.getOperand(0)))
      Moved.insert(memoryAt(*I.getOperand(1)));
    else if (isa<LoadInst>(I) && I.getType()->isIntegerTy() &&
             pointsToBytes(*I.getOperand(0)))
      Addresses.insert(I.getOperand(0));
    else if (isa<MemTransferInst>(I) && pointsToBytes(*I.getOperand(1)))
      Addresses.insert(I.getOperand(1));
  for (size_t I = 0; I < Addresses.size(); ++I)
    if (const auto *Load = dyn_cast<LoadInst>(Addresses[I])) {
      if (Moved.count(memoryAt(*Load->getPointerOperand())))
        return true;
    } else if (isa<GetElementPtrInst, CastInst, BinaryOperator, PHINode>(
                   Addresses[I])) {
      for (const Value *Operand : cast<User>(Addresses[I])->operand_values())
        Addresses.insert(Operand);
    }
  return false;
}

bool InputFlow::callsReader(const CallBase &Call) {
  const Function *Callee = P.targetOf(Call);
  if (Callee && !Callee->isDeclaration())
    return Readers.count(Callee);
  static const Regex Reads("(^|[^h])read|recv|get_?(c$|char|byte|buf)",
                           Regex::IgnoreCase);
  const LibraryModel Model = modelOf(Call, P);
  return !isa<IntrinsicInst>(Call) && Model.Result != LibraryModel::Option &&
         (Model.Input == InputUse::Consumes ||
          Model.Result == LibraryModel::Status ||
          Reads.match(nameOfCallee(Call, P)));
}

void InputFlow::findReaders() {
  DenseMap<const Function *, std::vector<const Function *>> Callers;
  for (const Function *F : P.Functions) {
    if (movesCursor(*F))
      Readers.insert(F);
    for (const CallBase *Call : P.graphOf(*F).Calls)
      if (callsReader(*Call))
        Readers.insert(F);
      else if (const Function *Callee = P.targetOf(*Call))
        Callers[Callee].push_back(F);
  }
  for (size_t I = 0; I < Readers.size(); ++I)
    Readers.set_union(Callers[Readers[I]]);
}

void InputFlow::addCall(const CallBase &Call) {
  const Function *Callee = P.targetOf(Call);
  const bool IsForeign = !Callee || Callee->isDeclaration(),
             Reads = callsReader(Call),
             IsNumber = Call.getType()->isIntegerTy();
  if (Reads && IsNumber)
    Reached.insert({&Call, 0});
  if (isa<MemTransferInst>(Call) && pointsToBytes(*Call.getOperand(1)))
    Filled.insert(memoryAt(*Call.getOperand(0)));
  for (const Value *Each : Call.args())
    if (!Each->getType()->isPointerTy()) {
      if (IsForeign && IsNumber)
        connect({Each, 0}, {&Call, 0});
    } else if (Reads && (IsForeign || Callee->isVarArg())) {
      Filled.insert(memoryAt(*Each));
    } else if (IsForeign && IsNumber && Callee && pointsToBytes(*Each) &&
               (Callee->onlyReadsMemory() ||
                Callee->getName().contains("strto"))) {
      Reached.insert({&Call, 0});
    }
  for (const Function *Target : Writes.targetsOf(Call)) {
    if (IsNumber)
      connect({Target, 0}, {&Call, 0});
    for (const Argument &Parameter : Target->args())
      if (const Value *Passed = argumentFor(Parameter, Call)) {
        if (Passed->getType()->isPointerTy())
          connect({&Parameter, 1}, memoryAt(*Passed));
        else
          connect({Passed, 0}, {&Parameter, 0});
      }
  }
}

void InputFlow::addEdges(const Instruction &I) {
  if (const auto *Call = dyn_cast<CallBase>(&I))
    return addCall(*Call);
  if (isa<StoreInst>(I))
    return connect({I.getOperand(0), 0}, memoryAt(*I.getOperand(1)));
  if (isa<ReturnInst>(I) && I.getNumOperands())
    return connect({I.getOperand(0), 0}, {I.getFunction(), 0});
  if (!I.getType()->isIntegerTy())
    return;
  const auto *Load = dyn_cast<LoadInst>(&I);
  if (!Load) {
    for (const Value *Operand : I.operand_values())
      if (!isa<Constant>(Operand))
        connect({Operand, 0}, {&I, 0});
    return;
  }
  const Value &Pointer = *Load->getPointerOperand();
  if (readsRawInput(*Load))
    Reached.insert({Load, 0});
  connect(memoryAt(Pointer), {Load, 0});
  connect({Writes.locate(Pointer, nullptr).Base, 1}, {Load, 0});
  if (const auto *Element = dyn_cast<GetElementPtrInst>(&Pointer))
    for (const Value *Index : Element->indices())
      if (!isa<Constant>(Index))
        connect({Index, 0}, {Load, 0});
}

bool InputFlow::isChosen(const Value &Pointer, unsigned Depth) {
  const auto *I = dyn_cast<Instruction>(skipCopies(&Pointer));
  if (!I || !Depth)
    return false;
  if (Matched.count(I))
    return true;
  const auto Carries = [&](const Value *V) { return carries(*V); };
  if (isa<PHINode>(I))
    return any_of(I->operand_values(),
                  [&](const Value *V) { return isChosen(*V, Depth - 1); });
  if (isa<GetElementPtrInst>(I))
    return any_of(I->operand_values(), Carries);
  if (isa<LoadInst>(I))
    return isChosen(*I->getOperand(0), Depth - 1);
  // A function that changes nothing returns a node that exists already.
  const Function *Callee = P.targetOf(*I);
  return Callee && !Callee->isDeclaration() && Writes.of(*I).Classes.empty() &&
         any_of(I->operand_values(), Carries) &&
         none_of(P.graphOf(*Callee).Calls, [](const CallBase *Call) {
           return Call->getType()->isPointerTy() && Call->returnDoesNotAlias();
         });
}

const StoreInst *InputFlow::findChosenLink(const Value &Link) {
  for (const StoreInst *Store : Stores.lookup(memoryAt(Link))) {
    const Location &Written = Writes.locate(*Store->getOperand(1), nullptr);
    const Value *From = Written.Base, *To = skipCopies(Store->getOperand(0));
    // A node that a call has returned or a caller has passed is probably new, and so on no cycle.
    const auto IsOld = [&](const Value *V) {
      return !isa<CallBase, Argument, Constant>(V) || isChosen(*V, 1);
    };
    const bool IsInArray = !Written.Offset || isa<GetElementPtrInst>(To);
    if (!(IsInArray || IsOld(From)) || !IsOld(To) ||
        Writes.onlyUnlinks(*Store) ||
        !(isChosen(*To, 3) || Matched.count(From)))
      continue;
    // Nor does `node->next = table[hash]; table[hash] = node;` close a cycle.
    if (const auto *Head = dyn_cast<LoadInst>(To);
        !Head || none_of(Stores.lookup(memoryAt(*Head->getPointerOperand())),
                         [&](const StoreInst *Push) {
                           return skipCopies(Push->getValueOperand()) == From;
                         }))
      return Store;
  }
  return nullptr;
}

} // namespace transver::loops
