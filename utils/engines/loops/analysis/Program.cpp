//===- Program.cpp - A project in SSA form, with source names -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Program.h"
#include "shared/LibraryTable.h"
#include "llvm/ADT/PostOrderIterator.h"
#include "llvm/Analysis/TargetLibraryInfo.h"
#include "llvm/Config/llvm-config.h"
#include "llvm/IR/CFG.h"
#include "llvm/IR/GetElementPtrTypeIterator.h"
#include "llvm/IR/IRBuilder.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/IR/LegacyPassManager.h"
#include "llvm/InitializePasses.h"
#include "llvm/Pass.h"
#include "llvm/PassRegistry.h"
#include "llvm/Transforms/Utils.h"
#include "llvm/Transforms/Utils/BuildLibCalls.h"
#include "llvm/Transforms/Utils/Local.h"
#include "llvm/Transforms/Utils/PromoteMemToReg.h"

using namespace llvm;

namespace transver::loops {

/// Returns a branch that closes a cycle with several entries, or null.
static const Instruction *findIrreducible(const FlowGraph &G) {
  for (const BasicBlock *B : G.Order)
    for (const BasicBlock *To : successors(B))
      if (G.Index.lookup(To) <= G.Index.lookup(B) &&
          !G.Dominators.dominates(To, B))
        return B->getTerminator();
  return nullptr;
}

FlowGraph::FlowGraph(const Function &F)
    : Dominators(const_cast<Function &>(F)), Loops(Dominators) {
  append_range(Order, ReversePostOrderTraversal<const Function *>(&F));
  unsigned Count = 0, Returns = 0;
  for (const BasicBlock *B : Order) {
    Index[B] = Count += 2;
    for (const Instruction &I : *B) {
      Index[&I] = ++Count;
      if (const auto *Call = dyn_cast<CallBase>(&I))
        Calls.push_back(Call);
      if (const auto *Exit = dyn_cast<ReturnInst>(&I))
        Return = Returns++ ? nullptr : Exit;
    }
  }
  Unsupported = findIrreducible(*this);
  for (const CallBase *Call : Calls)
    if (const StringRef Name =
            calleeOf(*Call) ? calleeOf(*Call)->getName() : "";
        Call->isTerminator() || Call->hasFnAttr(Attribute::ReturnsTwice) ||
        has(Name, Trait::ResemblesSetjmp) || has(Name, Trait::ReturnsTwice))
      HasOnlySetjmp =
          !std::exchange(Unsupported, Call) && !Call->isTerminator();
}

SmallVector<const BasicBlock *>
FlowGraph::entriesOf(const BasicBlock &B) const {
  SmallSetVector<const BasicBlock *, 8> Entries;
  for (const BasicBlock *From : predecessors(&B))
    if (Index.count(From) && Index.lookup(From) < Index.lookup(&B))
      Entries.insert(From);
  return {Entries.begin(), Entries.end()};
}

const BasicBlock *FlowGraph::dominatorOf(const BasicBlock &B) const {
  const DomTreeNode *Parent = Dominators.getNode(&B)->getIDom();
  return Parent ? Parent->getBlock() : nullptr;
}

static void lowerComputedGoto(IndirectBrInst &Jump) {
  IRBuilder<> Builder(&Jump);
  Value *Case = Builder.getInt32(0);
  for (unsigned I = 1; I < Jump.getNumDestinations(); ++I)
    Case = Builder.CreateSelect(
        Builder.CreateICmpEQ(Jump.getAddress(),
                             BlockAddress::get(Jump.getDestination(I))),
        Builder.getInt32(I), Case);
  // A slice does not look through a `freeze`.
  SwitchInst *Switch =
      Builder.CreateSwitch(Builder.CreateFreeze(Case), Jump.getDestination(0));
  for (unsigned I = 1; I < Jump.getNumDestinations(); ++I)
    Switch->addCase(Builder.getInt32(I), Jump.getDestination(I));
  Jump.eraseFromParent();
}

static void makeReducible(Function &F) {
  if (!findIrreducible(FlowGraph(F)) || any_of(F, [](const BasicBlock &B) {
        return isa<CallBase>(B.getTerminator());
      }))
    return;
  // In LLVM 22, these passes do not register all the analyses that they need.
  initializeAnalysis(*PassRegistry::getPassRegistry());
  legacy::FunctionPassManager Passes(F.getParent());
  Passes.add(createLowerSwitchPass());
  Passes.add(createFixIrreduciblePass());
  Passes.doInitialization();
  Passes.run(F);
  Passes.doFinalization();
}

/// Returns true if \p A is a scalar that is only loaded and stored as a whole.
static bool isPlainScalar(const AllocaInst &A) {
  const Type *Own = A.getAllocatedType();
  return !A.isArrayAllocation() && Own->isIntOrPtrTy() &&
         all_of(A.users(), [&](const User *U) {
           if (const auto *Load = dyn_cast<LoadInst>(U))
             return Load->getType() == Own && !Load->isVolatile();
           const auto *Store = dyn_cast<StoreInst>(U);
           return Store && Store->getValueOperand() != &A &&
                  Store->getValueOperand()->getType() == Own;
         });
}

void Program::promoteVariables(Function &F) {
  DenseMap<const Value *, const DILocalVariable *> Declared;
  for (Instruction &I : make_early_inc_range(instructions(F))) {
#if LLVM_VERSION_MAJOR >= 19
    for (const DbgVariableRecord &D : filterDbgVars(I.getDbgRecordRange()))
      Declared[D.getVariableLocationOp(0)] = D.getVariable();
    I.dropDbgRecords();
#endif
    if (const auto *D = dyn_cast<DbgVariableIntrinsic>(&I))
      Declared[D->getVariableLocationOp(0)] = D->getVariable();
    if (isa<DbgInfoIntrinsic>(I))
      I.eraseFromParent();
  }
  for (const DILocalVariable *Name : make_second_range(Declared))
    if (Name->isParameter() && Name->getArg() <= F.arg_size() &&
        F.getSubprogram()->getType()->getTypeArray().size() == F.arg_size() + 1)
      Variables[F.getArg(Name->getArg() - 1)] = {Name->getName().str(),
                                                 Name->getType()};
  std::vector<AllocaInst *> Promoted;
  std::vector<std::optional<Spelling>> Names;
  for (Instruction &I : instructions(F)) {
    auto *Slot = dyn_cast<AllocaInst>(&I);
    if (!Slot)
      continue;
    // A declaration before the first case of a switch has no debug information.
    std::optional<Spelling> Name;
    if (const DILocalVariable *Info = Declared.lookup(Slot))
      Name = {Info->getName().str(), Info->getType()};
    else if (Slot->hasName() && Slot->getName() != "retval" &&
             !Slot->getName().contains('.'))
      Name = {Slot->getName().str()};
    if (!isPlainScalar(*Slot) || !isAllocaPromotable(Slot)) {
      if (Name)
        Variables[Slot] = *Name;
      continue;
    }
    // The phi nodes inherit this name.
    Slot->setName("variable " + Twine(Promoted.size()));
    Promoted.push_back(Slot);
    Names.push_back(Name);
    for (User *U : Slot->users())
      if (auto *Load = dyn_cast<LoadInst>(U); Load && Name) {
        auto *Copy = new BitCastInst(Load, Load->getType());
        Copy->insertAfter(Load);
        Copy->setDebugLoc(Load->getDebugLoc());
        Load->replaceAllUsesWith(Copy);
        Copy->setOperand(0, Load);
        Variables[Copy] = *Name;
      }
  }
  DominatorTree Dominators(F);
  PromoteMemToReg(Promoted, Dominators);
  for (const BasicBlock &B : F)
    for (const PHINode &Phi : B.phis()) {
      StringRef Name = Phi.getName();
      if (size_t I = 0; Name.consume_front("variable ") &&
                        !Name.consumeInteger(10, I) && Names[I])
        Variables[&Phi] = *Names[I];
    }
}

Program::Program(Project &Units) : Units(Units) {
  for (const std::unique_ptr<Module> &Unit : Units.units()) {
    const TargetLibraryInfoImpl Library{Triple(Unit->getTargetTriple())};
    for (Function &F : *Unit) {
      if (F.isDeclaration()) {
#if LLVM_VERSION_MAJOR >= 15
        inferNonMandatoryLibFuncAttrs(F, TargetLibraryInfo(Library));
#else
        inferLibFuncAttributes(F, TargetLibraryInfo(Library));
#endif
        continue;
      }
      Functions.push_back(&F);
      for (BasicBlock &B : F) {
        if (auto *Jump = dyn_cast<IndirectBrInst>(B.getTerminator());
            Jump && Jump->getNumDestinations())
          lowerComputedGoto(*Jump);
        const auto Fatal = find_if(B, [&](const Instruction &I) {
          const Function *Callee = isa<CallInst>(I) ? targetOf(I) : nullptr;
          return Callee && Units.neverReturns(*Callee);
        });
        if (Fatal != B.end())
          changeToUnreachable(Fatal->getNextNode());
      }
      makeReducible(F);
      promoteVariables(F);
    }
  }
}

const FlowGraph &Program::graphOf(const Function &F) {
  return Graphs.try_emplace(&F, F).first->second;
}

/// Returns the store of `++` or `--` if \p I loads its operand.
static const Instruction *storeOfIncrement(const Instruction &I) {
  const Instruction *Sum = isa<LoadInst>(I) ? I.getNextNode() : nullptr;
  const auto *Store =
      dyn_cast_or_null<StoreInst>(Sum ? Sum->getNextNode() : nullptr);
  return Store && Store->getPointerOperand() == I.getOperand(0) &&
                 Store->getValueOperand() == Sum
             ? Store
             : nullptr;
}

SmallVector<const Instruction *>
Program::unsequencedWith(const Instruction &I) const {
  // Without optimization, only a variable takes a value to another statement.
  SmallSetVector<const Instruction *, 16> Enclosing, Others;
  Enclosing.insert(&I);
  for (size_t Next = 0; Next < Enclosing.size(); ++Next)
    for (const User *U : Enclosing[Next]->users())
      if (!isVariable(*U))
        Enclosing.insert(cast<Instruction>(U));
  const auto AddOperands = [&](const Instruction &Of) {
    for (const Value *V : Of.operand_values())
      if (const auto *Operand = dyn_cast<Instruction>(V);
          Operand && !isVariable(*V) && !Enclosing.count(Operand))
        Others.insert(Operand);
  };
  for (const Instruction *Each : drop_begin(Enclosing))
    if (!isa<PHINode>(Each))
      AddOperands(*Each);
  SmallVector<const Instruction *> Effects;
  for (size_t Next = 0; Next < Others.size(); ++Next) {
    const Instruction &Each = *Others[Next];
    if (const Instruction *Effect =
            isa<CallBase>(Each) ? &Each : storeOfIncrement(Each))
      Effects.push_back(Effect);
    AddOperands(Each);
  }
  return Effects;
}

std::string Spelling::operand() const {
  int Depth = 0;
  for (const char C : Text)
    if (Depth += (C == '(' || C == '[') - (C == ')' || C == ']');
        C == ' ' && !Depth)
      return "(" + Text + ")";
  return Text;
}

static StringRef operatorOf(const Instruction &I) {
  if (const auto *Test = dyn_cast<ICmpInst>(&I)) {
    static const char *const Names[] = {"==", "!=", ">",  ">=", "<",
                                        "<=", ">",  ">=", "<",  "<="};
    return Names[Test->getPredicate() - CmpInst::ICMP_EQ];
  }
  static const StringMap<StringRef> Names = {
      {"add", "+"},   {"sub", "-"},   {"mul", "*"},  {"sdiv", "/"},
      {"udiv", "/"},  {"srem", "%"},  {"urem", "%"}, {"shl", "<<"},
      {"lshr", ">>"}, {"ashr", ">>"}, {"and", "&"},  {"or", "|"},
      {"xor", "^"}};
  return Names.lookup(I.getOpcodeName());
}

static std::string spellBinary(const Spelling &A, StringRef Operator,
                               const Spelling &B) {
  if (Operator == "+" && B.Text[0] == '-')
    return A.operand() + " - " + B.Text.substr(1);
  return A.operand() + " " + Operator.str() + " " + B.operand();
}

/// Appends the member of \p Record that starts at \p Offset bits.
static Spelling selectMember(Spelling Of, CType Record, uint64_t Offset) {
  for (const DIDerivedType *M : membersOf(Record)) {
    if (M->getOffsetInBits() != Offset)
      continue;
    if (!M->getName().empty())
      Of.Text = (StringRef(Of.Text).take_front(2) == "**"
                     ? "(" + Of.Text.substr(1) + ")->"
                 : Of.Text[0] == '*' ? Of.Text.substr(1) + "->"
                                     : Of.Text + ".") +
                M->getName().str();
    return {Of.Text, M->getBaseType()};
  }
  return {};
}

Spelling Program::spell(const Value &V, unsigned Depth) const {
  if (isVariable(V) && !isa<AllocaInst>(V))
    return Variables.lookup(&V);
  if (const auto *Number = dyn_cast<ConstantInt>(&V))
    return {toString(Number->getValue(), 10, Number->getBitWidth() > 1)};
  if (isa<ConstantPointerNull>(V))
    return {"NULL"};
  if (const auto *F = dyn_cast<Function>(&V))
    return {F->getName().str()};
  if (!Depth)
    return {};
  if (const auto *Load = dyn_cast<LoadInst>(&V)) {
    // The first member has no address computation of its own in a union or global.
    Spelling Read = spellPointee(*Load->getPointerOperand(), Depth - 1);
    while (isStructure(Read.Type))
      Read = selectMember(Read, Read.Type, 0);
    return {Read.Text, isRecord(Read.Type) ? nullptr : Read.Type};
  }
  if (const auto *Call = dyn_cast<CallBase>(&V)) {
    const Function *Callee = targetOf(*Call);
    const DISubprogram *Info = Callee ? Callee->getSubprogram() : nullptr;
    return {spell(*Call->getCalledOperand(), Depth - 1).Text +
                (Call->arg_empty() ? "()" : "(...)"),
            Info && Info->getType()->getTypeArray().size()
                ? Info->getType()->getTypeArray()[0]
                : nullptr};
  }
  if (const auto *Element = dyn_cast<GEPOperator>(&V);
      Element && Element->getNumIndices() == 1) {
    const Spelling Base = spell(*Element->getOperand(0), Depth - 1);
    return {spellBinary(Base, "+", spell(*Element->getOperand(1), Depth - 1)),
            Base.Type};
  }
  if (isa<GEPOperator, AllocaInst, GlobalVariable>(V))
    return {"&" + spellPointee(V, Depth - 1).Text};
  if (Instruction::isCast(Operator::getOpcode(&V)))
    return spell(*cast<User>(V).getOperand(0), Depth);
  const auto *I = dyn_cast<Instruction>(&V);
  if (!I || operatorOf(*I).empty())
    return {};
  const Spelling Left = spell(*I->getOperand(0), Depth - 1);
  if (operatorOf(*I) == "^" && I->getType()->isIntegerTy(1))
    return {"!" + Left.operand()};
  // The difference of two pointers is divided by their element size.
  if (I->isIntDivRem() && isa<PossiblyExactOperator>(I) && I->isExact())
    return {Left.Text};
  return {
      spellBinary(Left, operatorOf(*I), spell(*I->getOperand(1), Depth / 2)),
      Left.Type};
}

Spelling Program::spellPointee(const Value &Pointer, unsigned Depth) const {
  if (isa<AllocaInst>(Pointer))
    return Variables.lookup(&Pointer);
  if (!Depth)
    return {};
  if (const auto *Byval = dyn_cast<Argument>(&Pointer);
      Byval && Byval->hasByValAttr())
    return spell(Pointer);
  if (const auto *Global = dyn_cast<GlobalVariable>(&Pointer)) {
    SmallVector<DIGlobalVariableExpression *> Info;
    if (const auto *Defined = dyn_cast<GlobalVariable>(&Units.resolve(*Global)))
      Defined->getDebugInfo(Info);
    if (Info.empty() || Info[0]->getVariable()->getName().empty())
      return {Global->hasPrivateLinkage() ? "\"...\""
                                          : Global->getName().str()};
    return {Info[0]->getVariable()->getName().str(),
            Info[0]->getVariable()->getType()};
  }
  if (isa<BitCastOperator>(Pointer) && !isVariable(Pointer))
    return spellPointee(*cast<User>(Pointer).getOperand(0), Depth);
  const auto *Element = dyn_cast<GEPOperator>(&Pointer);
  if (!Element || Element->getNumIndices() < 2) {
    const bool IsIndexed = Element && Element->getNumIndices();
    const Spelling Base =
        spell(IsIndexed ? *Element->getOperand(0) : Pointer, Depth - 1);
    return {IsIndexed ? Base.operand() + "[" +
                            spell(*Element->getOperand(1), Depth / 2).Text + "]"
                      : "*" + Base.operand(),
            pointeeOf(Base.Type)};
  }
  const auto *Global = dyn_cast<GlobalValue>(Element->stripInBoundsOffsets());
  const Module *Unit = isa<Instruction>(Pointer)
                           ? cast<Instruction>(Pointer).getModule()
                       : Global ? Global->getParent()
                                : nullptr;
  Spelling Part = spellPointee(*Element->getOperand(0), Depth - 1);
  for (auto Step = std::next(gep_type_begin(Element));
       Unit && Step != gep_type_end(Element); ++Step) {
    StructType *Record = Step.getStructTypeOrNull();
    if (!Record) {
      Part = {Part.Text + "[" + spell(*Step.getOperand(), Depth / 2).Text + "]",
              elementOf(Part.Type)};
      continue;
    }
    const CType Named = Units.typeOf(*Record, *Unit);
    Part = selectMember(
        Part, Named ? Named : Part.Type,
        Unit->getDataLayout().getStructLayout(Record)->getElementOffsetInBits(
            cast<ConstantInt>(Step.getOperand())->getZExtValue()));
  }
  return Part;
}

const Value *argumentFor(const Argument &Parameter, const CallBase &Call) {
  if (Parameter.getArgNo() >= Call.arg_size() || Parameter.hasByValAttr())
    return nullptr;
  const Value *Passed = Call.getArgOperand(Parameter.getArgNo());
  return Passed->getType() == Parameter.getType() ||
                 (Passed->getType()->isPointerTy() &&
                  Parameter.getType()->isPointerTy())
             ? Passed
             : nullptr;
}

std::string describeJump(const Instruction &Jump) {
  return "jumps such as that at line " + utostr(noteAt(Jump, "").Line) +
         " are not analyzed";
}

const Value *skipCopies(const Value *V) {
  while (isa<BitCastOperator>(V))
    V = cast<User>(V)->getOperand(0);
  return V;
}

LoopNote noteAt(const Instruction &I, std::string Text) {
  for (const Instruction *Near = &I; Near; Near = Near->getNextNode())
    if (const DILocation *At = Near->getDebugLoc().get(); At && At->getLine())
      return {At->getFilename().str(), At->getLine(), At->getColumn(),
              std::move(Text)};
  const DISubprogram *F = I.getFunction()->getSubprogram();
  return {F ? F->getFilename().str() : "", F ? F->getLine() : 0, 0,
          std::move(Text)};
}

} // namespace transver::loops
